package redemption

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// loadStackingRules loads the project's stacking rules.
func (ld *loader) loadStackingRules() {
	ld.rules, _ = ld.Service.stacking.Find(ld.Project, func() (selection.Policy, error) { return domain.StackingPolicy(ld.Project), nil })
	if sold := ld.stackingProject(); sold != ld.Project {
		ld.rules = new(domain.StackingPolicy(sold))
	}
	ld.partial = ld.req.Sold || domain.IsPartial(ld.req, ld.rules.StackingRules)
}

// stackingProject returns the project with the stacking rules of the request. Those of the sale apply to
// a change, unless it is a report or lists its codes anew.
func (in *requestState) stackingProject() *catalog.Project {
	if in.replaces != nil && !in.replaces.IsReport && !in.replaces.ListsCodes {
		return in.replaces.Terms.Project
	}

	return in.Project
}

// Stacking rules apply to the order, however many requests built it. Codes that are already on the
// order stay and count first; a new code that conflicts with them is skipped. The command carries
// shard.FlagPaid, so it is evaluated again if another redemption reaches the order first.

// loadOrderStack fills ld.paid.Members. It follows loadPriorPayments and reuses the order that it read.
func (ld *loader) loadOrderStack(ctx context.Context) error {
	if ld.assume.AnyOrder || ld.Group == nil || ld.req.Order == nil {
		return nil
	}
	o := ld.paid.order
	if !ld.paid.orderRead {
		if wire.Unnamed(ld.req.Order.SourceID) || !ld.restrictsStacking() {
			return nil
		}
		var err error
		if o, err = ld.loadOrderRedemptions(ctx); err != nil {
			return err
		}
	}

	ld.paid.stackChecked = !ld.quote
	if o == nil || ld.reconciled() != nil || ld.quote && !ld.canSeeOrder(o) {
		return nil
	}
	ld.endSpeculation()

	return ld.addMembers(o)
}

// addMembers lists the active codes of an order for the stacking rules.
func (ld *loader) addMembers(o *orderstate.ShopOrder) error {
	s := &ld.paid
	counted := map[[2]uint32]bool{}
	return domain.WireError(ld.Call, o.EachCode(func(red *journal.Record, _ int64, active bool) error {
		own, code := ld.codeFor(red), [2]uint32{uint32(red.ID.Slot), red.Ordinal}
		if !active || counted[code] || own != nil && ld.quote { // a validation evaluates its codes afresh
			return nil
		}
		counted[code] = true
		look := new(shard.Look)
		place := shard.Query{Project: red.Project, ByPlace: true, Slot: red.ID.Slot, Ordinal: red.Ordinal}
		if err := ld.Service.core.ShardOf(red.ID.Slot).State.Lookup(&place, look); err != nil {
			return err
		}
		s.Members = append(s.Members, ld.stackedCodeOf(red, look))
		if own != nil {
			s.RepeatedOffers = append(s.RepeatedOffers, own.Index)
		}
		return nil
	}))
}

// stackedCodeOf returns the current stacking properties of a redeemed code or promotion tier.
func (ld *loader) stackedCodeOf(red *journal.Record, look *shard.Look) selection.Member {
	p := pricing.Offer{Campaign: ld.View.Campaign(red.Campaign)}
	p.IsPromotion = discount.IsAutomatic(journal.DetailOf(red.Details, journal.TagAllocation))
	p.Look = look
	if code := p.Look.View.Code; ld.Service.domain.IsTierCode(code) {
		if d, ok := ld.View.DocumentByRef(red.Project, catalog.DocumentTier, string(code)); ok {
			p.Tier, _ = ld.Service.domain.Tiers.Of(d)
		}
	}
	if red.Flags&journal.RecordIsGift != 0 {
		return selection.Member{Class: selection.Class{Category: p.Category()}, IsPayment: true}
	}
	stacked := p.Member()
	if discount.IsSale(journal.DetailOf(red.Details, journal.TagAllocation)) {
		stacked.Sale, stacked.SaleCampaign = true, red.Campaign
	}
	if p.IsPromotion && ld.namesDiscountCode() {
		stacked.Follows = ld.followedByTier(string(p.Look.View.Code))
	}
	return stacked
}

// restrictsStacking reports whether the project limits combinations at all. Other projects with
// evaluation 1 redeem without reading the order.
func (ld *loader) restrictsStacking() bool {
	for i := range ld.Codes {
		if ld.Codes[i].OneCodeOf() != 0 {
			return true
		}
	}

	return min(ld.rules.ApplicableLimit, ld.rules.ApplicablePerCategory) < wire.RedeemablesMax ||
		len(ld.rules.ExclusiveCategories) > 0 || ld.View.HasExclusiveCampaign(ld.Project.Ordinal)
}

// checkCount rejects too many codes and duplicates.
func (in *requestState) checkCount() error {
	counted := int64(0)
	for i := range in.named() {
		if code := &in.Codes[i]; !in.req.Sold || !code.IsTier() { // checkOfflineSale bounds those
			counted++
		}
	}
	if maximum := in.rules.RedeemablesLimit; counted > maximum {
		return core.Field(in.Call, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("The project allows at most %d per request", maximum))
	}
	for i := range in.named() {
		v := &in.Codes[i].Look.View
		for k := range i {
			if w := &in.Codes[k].Look.View; v.Found && w.Found && v.Slot == w.Slot && v.Ordinal == w.Ordinal && v.Ordinal != journal.NoCode {
				if !in.stackID.IsZero() {
					return core.Field(in.Call, wire.KeyInvalidPayload, "redeemables", "has "+in.Codes[i].Requested.ID+" twice")
				}
				return core.Field(in.Call, wire.KeyInvalidPayload, declines.FieldPath(in.req, i), "is the same as "+declines.FieldPath(in.req, k))
			}
		}
	}
	return nil
}

func (in *requestState) namesDiscountCode() bool {
	return slices.ContainsFunc(in.named(), func(code loadedCode) bool { return code.IsNamedDiscount() })
}
