package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// An order change is checked without the usage of the redemptions that it replaces, and a retained
// code keeps its usage in the original periods.

// addRefundedUsage adds the refunded usage to o.meters.
func (o *redemption) addRefundedUsage() {
	free := func(name coupon.Hash, n int64) { o.meters.Edit(name).freed += n }

	for i := range o.replaces.refunds {
		b := &o.replaces.refunds[i]

		for m := journal.MeasureUses; m <= journal.MeasureCredits && !b.red.IsPast(); m++ {
			free(journal.CampaignMeter(b.red.Campaign, m), b.amountIn(m))
		}

		journal.EachUsage(&b.red, func(t journal.Usage) {
			if t.Measure != journal.MeasureShared || o.replaces.isFirstFreed(i, t) {
				free(t.Meter, b.amountIn(t.Measure))
			}
		})
	}
}

// spendLots takes points from a card's lots. A retained payment takes those that it was just
// refunded, so that an order change never extends an expiration.
func (o *redemption) spendLots(p *Part, all journal.Lots, points int64) (left, spent journal.Lots) {
	if !p.Keeps {
		return all.Take(points, 0)
	}

	var refunded journal.Lots
	for i := range o.replaces.refunds {
		if b := &o.replaces.refunds[i]; b.isOf(p.Slot, p.Ordinal) {
			refunded = refunded.Merge(b.lots())
		}
	}

	_, spent = refunded.Take(points, 0)
	left = slices.Clone(all)

	for i := range spent.Len() {
		left, _ = left.Take(spent.Amount(i), spent.Until(i))
	}

	return left, spent
}

// isFirstFreed reports whether no earlier refund counted the same order on the meter.
func (x *replacement) isFirstFreed(at int, t journal.Usage) bool {
	first := true

	for i := range at {
		if x.refunds[i].red.Ref == x.refunds[at].red.Ref {
			journal.EachUsage(&x.refunds[i].red, func(other journal.Usage) { first = first && other != t })
		}
	}

	return first
}

// mayKeep reports whether a part with Keeps may skip the checks of its code.
func (x *replacement) mayKeep(p *Part, v *tables.CodeView) bool {
	if journal.HasField(p.Details, journal.TagRestored) {
		return v.Found && !v.IsGift && p.Gift == 0 && !p.isHistorical()
	}

	return x.takesNoMore(p)
}

// takesNoMore reports whether a retained code needs no more value or uses than before.
func (x *replacement) takesNoMore(p *Part) bool {
	var discount, credits, units int64
	stays, used := false, false

	for i := range x.refunds {
		if b := &x.refunds[i]; b.isOf(p.Slot, p.Ordinal) {
			stays, used = true, used || !b.red.IsPast()
			discount += b.discount()
			credits += b.credits()
			units += b.units
		}
	}

	keepsItsUse := stays && used != p.isHistorical()

	return keepsItsUse && p.Applied <= discount && p.Gift <= credits && p.Units <= units
}

// retainHistoricalPayments excludes retained historical card payments from the refunds, since they are not debited
// again.
func (x *replacement) retainHistoricalPayments(parts []Part) {
	for i := range parts {
		p := &parts[i]
		paid := p.Gift

		for k := range x.refunds {
			if b := &x.refunds[k]; p.isHistorical() && b.continuesAs(p) {
				b.retained = min(paid, b.credits())
				paid -= b.retained
			}
		}
	}
}

// addedPayment returns the amount by which a card pays more than before.
func (x *replacement) addedPayment(p *Part) int64 {
	paid := p.Gift

	for i := range x.refunds {
		if b := &x.refunds[i]; b.isOf(p.Slot, p.Ordinal) {
			paid -= min(paid, b.credits())
		}
	}

	return paid
}

// excludeRefunded removes the order's existing usage from v.
func (rd *redeemer) excludeRefunded(o *redemption, v *tables.CodeView) {
	for i := range o.replaces.refunds {
		b := &o.replaces.refunds[i]
		if !b.isOf(v.Slot, v.Ordinal) {
			continue
		}

		if !b.red.IsPast() {
			v.Used--
		}

		v.Balance += b.credits()
		if b.red.Customer != (coupon.ID{}) && rd.customers.Canonical(b.red.Customer) == o.customer && tables.WasCounted(v, &b.red) {
			v.CustomerUses--
		}
	}
}

// carry collects the usage of retained codes before it is refunded.
func (rd *redeemer) carry(o *redemption) {
	x := o.replaces

	for i := range o.Parts {
		p := &o.Parts[i]

		for k := range x.refunds {
			b := &x.refunds[k]
			if !b.continuesAs(p) {
				continue
			}

			carries := p.Keeps && len(p.Takes) == 0 && !b.red.CountsOrder()
			journal.EachUsage(&b.red, func(t journal.Usage) {
				if t.Measure == journal.MeasureSharedUse {
					return // see continueSharedUse
				}

				if !journal.IgnoresAmounts(t.Measure) && !carries {
					return
				}

				if meter, exists := rd.meters.Get(t.Meter); exists {
					x.carried = append(x.carried, carriedTake{i, t, meter.Used, meter.Until})
				}
			})

			break // only one use carries over
		}
	}
}

func (x *replacement) appendCarried(all []journal.Usage, part int) []journal.Usage {
	for _, t := range x.carried {
		if t.part == part {
			all = append(all, t.Usage)
		}
	}

	return all
}

// chargeCarried charges the carried meters at the part's new amounts.
func (rd *redeemer) chargeCarried(o *redemption, part int) {
	for _, t := range o.replaces.carried {
		switch {
		case t.part != part:
		case journal.Enrolls(t.Measure):
			rd.usage.enroll(t.Usage, t.used, t.until)
		default:
			take := Take{Measure: t.Measure}
			rd.meters.Charge(t.Meter, take.cost(&o.Parts[part]), t.until)
		}
	}
}
