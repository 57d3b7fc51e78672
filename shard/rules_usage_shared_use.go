package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The parts of a campaign with a PerOrder take share one use of it. Each of their records lists all
// meters of that use as MeasureSharedUse, so that whichever is rolled back last can refund them. A
// reference count holds the number of parts beyond the first; a single part needs none.

// sharedUse is the use of a campaign by the order being decided.
type sharedUse struct {
	campaign uint32
	meters   []sharedMeter
	parts    int64

	// isHeld is set if a Replace continues the use. It then stays in its periods and is not checked.
	isHeld bool
}

type sharedMeter struct {
	name  coupon.Hash
	until int64
}

// sharedUseRefs names the reference count, which is in the slot of the parent record.
func sharedUseRefs(campaign uint32, parent coupon.ID) coupon.Hash {
	return refCountMeter(journal.CampaignMeter(campaign, journal.MeasureUses), parent).In(parent.Slot)
}

// sharedUseOf returns nil if a part has a use of its own.
func (o *redemption) sharedUseOf(p *Part) *sharedUse {
	for i := range o.sharedUses {
		if use := &o.sharedUses[i]; use.campaign == p.Campaign && !o.isHistorical(p) {
			return use
		}
	}

	return nil
}

// holdsUse reports whether a replaced order has already been counted for a take.
func (o *redemption) holdsUse(p *Part, t *Take) bool {
	if !t.PerOrder {
		return false
	}

	use := o.sharedUseOf(p)

	return use != nil && use.isHeld
}

// planSharedUses fills o.sharedUses. The customer and any replaced redemptions must be loaded.
func (ur *usageRules) planSharedUses(o *redemption) {
	o.sharedUses = o.sharedUses[:0]

	for i := range o.Parts {
		p := &o.Parts[i]
		if o.replaces != nil {
			ur.continueSharedUse(o, p)
		}

		for k := range p.Takes {
			if t := &p.Takes[k]; t.PerOrder {
				o.shareTake(p, t)
			}
		}
	}

	for i := range o.Parts {
		if use := o.sharedUseOf(&o.Parts[i]); use != nil {
			use.parts++
		}
	}
}

// addSharedUse reuses the memory of earlier commands.
func (o *redemption) addSharedUse(campaign uint32) *sharedUse {
	last := len(o.sharedUses)
	o.sharedUses = slices.Grow(o.sharedUses, 1)[:last+1]

	use := &o.sharedUses[last]
	*use = sharedUse{campaign: campaign, meters: use.meters[:0]}

	return use
}

// continueSharedUse takes over the replaced order's shared use of a part's campaign, if it has one.
func (ur *usageRules) continueSharedUse(o *redemption, p *Part) {
	if o.sharedUseOf(p) != nil {
		return
	}

	for i := range o.replaces.refunds {
		red := &o.replaces.refunds[i].red
		if red.Campaign != p.Campaign || !red.SharesUse() {
			continue
		}

		use := o.addSharedUse(p.Campaign)
		use.isHeld = true

		journal.EachUsage(red, func(t journal.Usage) {
			if meter, exists := ur.meters.Get(t.Meter); exists && t.Measure == journal.MeasureSharedUse {
				use.meters = append(use.meters, sharedMeter{t.Meter, meter.Until})
			}
		})

		return
	}
}

func (o *redemption) shareTake(p *Part, t *Take) {
	use := o.sharedUseOf(p)
	if use == nil {
		use = o.addSharedUse(p.Campaign)
	}

	meter := sharedMeter{t.meterOf(p.Campaign, o.customer), t.lifetime(p.Campaign)}
	if !use.isHeld && !t.Meter.IsZero() && !slices.Contains(use.meters, meter) {
		use.meters = append(use.meters, meter)
	}
}

// appendSharedUse appends a part's shared use to its usage. A reserved part lists only the meters of
// its own takes, which appendUsage adds.
func (o *redemption) appendSharedUse(all []journal.Usage, p *Part) []journal.Usage {
	use := o.sharedUseOf(p)
	if use == nil {
		return all
	}

	if o.ReserveUntil == 0 {
		for _, meter := range use.meters {
			all = append(all, journal.Usage{Meter: meter.name, Measure: journal.MeasureSharedUse})
		}
	}

	return append(all, journal.SharedUseMark(p.Campaign))
}

// addsSharedUseRefs reports whether a new use needs a reference count.
func (o *redemption) addsSharedUseRefs() bool {
	return slices.ContainsFunc(o.sharedUses, func(use sharedUse) bool { return use.parts > 1 && !use.isHeld })
}

// chargeSharedUses charges all meters of the shared uses.
func (ur *usageRules) chargeSharedUses(o *redemption, parent coupon.ID) {
	for _, use := range o.sharedUses {
		if use.parts == 0 {
			continue // only historical parts remain
		}

		for _, meter := range use.meters {
			ur.meters.Charge(meter.name, 1, meter.until)
		}

		if use.parts > 1 {
			ur.meters.Charge(sharedUseRefs(use.campaign, parent), use.parts-1, tables.CampaignLifetime(use.campaign))
		}
	}
}

// countSharedUsesOnce corrects the campaigns' counters directly after they have counted every part.
func (ur *usageRules) countSharedUsesOnce(o *redemption) {
	for _, use := range o.sharedUses {
		if use.parts > 1 {
			ur.campaigns.CountRedeemed(use.campaign, 1-use.parts, 0, 0)
		}
	}
}

// leaveSharedUse ends a redemption's part in a use, and reports whether others still have it.
func (ur *usageRules) leaveSharedUse(red *journal.Record) (remains bool) {
	if red.Flags&journal.RecordChild == 0 || !red.SharesUse() {
		return false
	}

	// The reference counts of an ended campaign may have been collected.
	if ur.campaigns.IsEnded(red.Campaign) {
		return true
	}

	refs := sharedUseRefs(red.Campaign, red.Ref)
	remains = ur.meters.Used(refs) > 0
	ur.meters.Charge(refs, -1, 0)

	return remains
}
