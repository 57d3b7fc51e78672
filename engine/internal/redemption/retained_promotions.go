package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// In an order change, the promotions on the order keep their terms and compete for its units again.
// New ones apply only to the added units, and only item promotions join an order that is paid. The
// other tiers of a campaign on the order are not new: one of them may replace its tier.

// adoptPromotions decides which redemptions are the order's automatic promotions. In a change with the
// option, so is every tier of an automatic campaign, however it got onto the order. An order that is
// repriced as sold needs no option for that, unless the request lists its codes.
func (rep *Replacement) adoptPromotions(v catalog.View) {
	hasOlderArithmetic := slices.ContainsFunc(rep.previous, func(w activeRedemption) bool {
		return w.rec.IsDiscount() && !shard.HasField(w.rec.Details, shard.TagAllocation)
	})
	canSelect := !hasOlderArithmetic && len(rep.service.core.Shards) == 1
	adopts := rep.Request.Options.AutomaticPromotions || rep.isAsSold() && canSelect && !rep.Request.Redeemables.Set

	for i := range rep.previous {
		w := &rep.previous[i]
		use, isAdopted := w.discount.Use(), adopts && w.isOfAutomaticCampaign(v, rep.isAsSold())
		w.automatic = use.Automatic || isAdopted

		if isAdopted && w.discount != nil {
			use.Automatic, use.Competes = true, w.discount.Stage() == promo.StageItems
			w.discount = w.discount.WithUse(use)
		}
	}
}

func (w *activeRedemption) isOfAutomaticCampaign(v catalog.View, asSold bool) bool {
	if asSold && w.terms != nil {
		return w.terms.Automatic
	}

	campaign := v.Campaign(w.rec.Campaign) // a deleted one keeps the flag

	return campaign != nil && campaign.Automatic
}

// automaticTiers returns the IDs of the order's automatic promotions and their alternatives. rep may be nil.
func (rep *Replacement) automaticTiers(svc *Service) (ids []string) {
	if rep == nil {
		return nil
	}

	for i := range rep.previous {
		if previous := &rep.previous[i]; previous.automatic {
			ids = append(ids, svc.domain.TierID(rep.Group, &previous.rec))
		}
	}

	for i := range rep.alternatives {
		ids = append(ids, rep.alternatives[i].terms.TierID)
	}

	return ids
}

// enableAutomatic prices the change with automatic promotions if it asks for them, or if the order
// was priced that way. An offline change names its promotions instead.
func (ch changeCheckout) enableAutomatic() error {
	rep := ch.replaces

	selection, err := rep.Order.Selection()
	if err != nil {
		return domain.HistoryError(ch.Call, err)
	}

	hasPromotions := slices.ContainsFunc(rep.previous, func(w activeRedemption) bool { return w.automatic })
	requested := rep.Request.Options.AutomaticPromotions

	rep.wasAutomatic = hasPromotions || selection != nil
	ch.req.Options.AutomaticPromotions = requested || rep.wasAutomatic
	if !ch.req.Options.AutomaticPromotions || rep.Request.Sold {
		return nil
	}

	ch.automatic = automaticMode{enabled: true, selects: requested}

	if gifts := rep.Request.Options.UnavailableGifts; gifts != nil {
		ch.req.Options.UnavailableGifts = *gifts
	}

	return ch.checkAutomaticAvailable()
}

// cartChange describes an order change to screening. It is nil for other requests.
type cartChange struct {
	*Replacement

	items []promo.Item
	added []int64 // units per line; they are the last of their line

	addsAmount bool // an order without priced lines grows; set only if it is repriced as sold
}

func (ev *Evaluation) cartChange() *cartChange {
	if ev.replaces == nil || ev.change != nil {
		return ev.change
	}

	items := ev.Cart.Order.Items
	ev.change = &cartChange{Replacement: ev.replaces, items: items}

	if !ev.replaces.isAsSold() {
		ev.change.added = ev.replaces.addedUnits(items)

		return ev.change
	}

	goods := ev.goodsSince(ev.replaces.Held)
	ev.change.added = goods.Added()[:len(items)]
	ev.change.addsAmount = goods.After[len(items)].Value > ev.replaces.Held.order().Amount.Value

	return ev.change
}

func (c *cartChange) addsUnits() bool { return c.addsAmount || owed.Sum(c.added) > 0 }

// isExtendedBy reports whether added goods may account for some of a step.
func (c *cartChange) isExtendedBy(step *promo.Step) bool {
	if !step.Discount.Use().Competes || len(step.Units) > 0 {
		return c.addsUnits()
	}

	return slices.ContainsFunc(step.Involved(), func(span units.Span) bool {
		return span.End() > c.items[span.Line].Quantity-c.added[span.Line]
	})
}

// allButLast returns the cart's units except the last counts[line] of each line.
func (c *cartChange) allButLast(counts []int64) units.Set {
	spans := make([]units.Span, len(c.items))
	for line := range c.items {
		spans[line] = units.Span{Line: line, Count: max(c.items[line].Quantity-counts[line], 0)}
	}

	return units.Union(spans)
}

// admitNew limits the eligible tiers that are not on the order yet. All tiers must be screened.
func (ev *Evaluation) admitNew(tiers []*Part, change *cartChange) {
	if change == nil {
		return
	}

	if change.isAsSold() {
		ev.admitNewAsSold(tiers, change)

		return
	}

	retained := map[uint32]*Part{} // by campaign

	for _, p := range tiers {
		if p.isRetained() && !p.isSale() {
			retained[p.Look.View.Campaign] = p
		}
	}

	for _, p := range tiers {
		if !p.isRetained() && p.selection.offer.Discount != nil {
			p.selection.screened = p.selection.offer.Discount

			if sibling := retained[p.Look.View.Campaign]; sibling != nil || !ev.followsAddedCode(p) {
				change.admit(p, sibling)
			}
		}
	}
}

// admitNewAsSold admits today's promotions only for added goods, and not from the campaigns of the sale.
func (ev *Evaluation) admitNewAsSold(tiers []*Part, change *cartChange) {
	addsGoods := change.addsUnits()
	if addsGoods {
		_, compared := ev.compareWithBooks()
		addsGoods = compared.Scope != owed.Unchanged
	}

	for _, p := range tiers {
		if p.previous != nil || p.selection.offer.Discount == nil {
			continue
		}

		switch isNewCampaign := change.tierOf(p.Look.View.Campaign, p.soldCode()) == nil; {
		case isNewCampaign && ev.followsAddedCode(p):
		case isNewCampaign && addsGoods:
			change.admit(p, nil)
		default:
			p.selection.offer.Discount = nil
		}
	}
}

// lapse withdraws a picked tier whose conditions fail only once the earlier offers are applied, for
// example because free units do not count toward its minimum. Selection then tries the others.
func (ev *Evaluation) lapse(p *Part) {
	if p.selection == nil {
		return
	}

	siblings := slices.DeleteFunc(ev.automaticParts(), func(other *Part) bool {
		return other.Look.View.Campaign != p.Look.View.Campaign || other.selection.screened == nil || other.displaced
	})
	if len(siblings) == 0 && !ev.replaces.isAsSold() {
		return
	}

	p.selection.offer.Discount, p.selection.lost = nil, wire.LostIneligible

	if p.isAlternative() {
		return
	}

	for _, sibling := range siblings {
		sibling.selection.offer.Discount = sibling.selection.screened
		ev.cartChange().admit(sibling, p)
	}
}

// admit limits one tier. sibling is its campaign's tier on the order, or nil.
func (c *cartChange) admit(p, sibling *Part) {
	offer := &p.selection.offer

	switch isItemOffer := p.stage() == promo.StageItems; {
	case c.hasInOtherStage(p):
		offer.Discount = nil
	case sibling != nil && c.mayReplace(p, sibling):
		offer.Role = selection.Retained // so that the larger saving decides

		if (c.Held.isPaid() || p.isAlternative()) && !isItemOffer {
			offer.Budget = min(offer.Budget, sibling.previous.remaining)
		}
	case p.isAlternative() && !p.isRunning():
		offer.Discount = nil

	case isItemOffer:
		use := offer.Discount.Use()
		use.Late, use.Excluded = true, c.allButLast(c.added)
		offer.Discount = offer.Discount.WithUse(use)
	case c.Held.isPaid():
		offer.Discount = nil
	}
}

// hasInOtherStage reports whether the order got p's campaign before its sale flag changed. The two tiers
// would stack.
func (c *cartChange) hasInOtherStage(p *Part) bool {
	return slices.ContainsFunc(c.previous, func(w activeRedemption) bool {
		return w.rec.Campaign == p.Look.View.Campaign && w.discount.IsSale() != p.isSale()
	})
}

// mayReplace reports whether p may take the place of its campaign's tier on the order. With 5.00 off
// from 50.00 and 15.00 off from 100.00, an unpaid order moves both ways. A paid one only moves down, to
// a tier that it could have had at the sale.
func (c *cartChange) mayReplace(p, sibling *Part) bool {
	if p.class() != sibling.class() || sibling.previous.discount.Use().Late {
		return false
	}

	hasLapsed := sibling.selection.offer.Discount == nil
	if p.isAlternative() {
		return hasLapsed
	}

	predatesSale := max(p.tier.Created, p.tier.Updated) <= sibling.previous.since

	if c.Held.isPaid() {
		return predatesSale && hasLapsed
	}

	return predatesSale || p.stage() != promo.StageItems
}

// staysIdle reports whether a retained tier that was not picked stays on the order. One that another
// tier replaces leaves it, so that the campaign's limits count the order once.
func (p *Part) staysIdle(picked []*Part) bool {
	if !p.isRetained() || p.selection.lost == "" {
		return false
	}

	return p.isSale() || !slices.ContainsFunc(picked, func(other *Part) bool { return other.Look.View.Campaign == p.Look.View.Campaign })
}

// heldOrAdded returns, per line, the added units and those that took part in a redemption before.
func (c *cartChange) heldOrAdded(redemption coupon.ID) []int64 {
	return c.addHeld(slices.Clone(c.added), redemption)
}

// addHeld adds to counts the units of each line that took part in a redemption.
func (c *cartChange) addHeld(counts []int64, redemption coupon.ID) []int64 {
	for _, sale := range c.Requests {
		step := sale.IndexOf(redemption)
		if step < 0 {
			continue
		}

		for _, span := range sale.Steps[step].Involved() {
			for line := len(c.items) - 1; line >= 0 && span.Count > 0; line-- {
				if c.continues(&c.items[line], &sale.Order.Items[span.Line]) {
					held := min(span.Count, c.items[line].Quantity-counts[line])
					counts[line] += held
					span.Count -= held
				}
			}
		}
	}

	return counts
}

// continues reports whether a line of the changed order has the goods of a sold one.
func (c *cartChange) continues(line, sold *promo.Item) bool {
	return line.IsSame(sold) || c.isAsSold() && isVariantOf(line, sold) && line.IsAtPriceOf(sold)
}

// screenRetained offers a promotion of the changed order on its original terms.
func (ev *Evaluation) screenRetained(p *Part, change *cartChange) {
	ev.CaptureOrder(p)
	ev.followExchanges(p)
	ev.excludeAddedLines(p)

	if p.discount == nil || !ev.meetsOriginalRules(p) {
		return
	}

	use := p.discount.Use()
	use.Competes = p.stage() == promo.StageItems // its terms alone do not identify a shop's own shipping

	if use.Late {
		use.Excluded = change.allButLast(change.heldOrAdded(p.previous.rec.ID))
	}

	if use.Competes && !p.mayGrow() {
		use.Excluded = units.Union(use.Excluded, change.growthOf(p))
	}

	p.selection.offer = selection.Offer{
		Discount: ev.limitUnits(p, p.discount.WithUse(use)),
		Class:    p.class(),
		Role:     selection.Retained,
		Campaign: p.Look.View.Campaign,
		Budget:   coupon.AmountMax, // checkRetainedUsage caps it instead of removing it
	}

	if change.isAsSold() || p.isAlternative() {
		change.competeAgain(p)
	}

	ev.withholdGifts(p)
}

// growthOf returns the units that a promotion leaves to others if it cannot grow: the added ones,
// unless they replace its own, and those that later promotions got in earlier changes.
func (c *cartChange) growthOf(p *Part) units.Set {
	isExchange := slices.ContainsFunc(c.removedUnits(p.previous.lines, c.items), func(r removedUnits) bool { return r.units > 0 })
	mayRegain := c.isAsSold() && p.previous.peak.total > p.previous.remaining
	if isExchange || mayRegain || c.isAsSold() && !c.addsUnits() {
		return nil
	}

	counts := slices.Clone(c.added)

	for i := range c.previous {
		other := &c.previous[i]

		joinedLater := !p.previous.discount.Use().Late || other.since > p.previous.since
		if other.discount.Use().Late && joinedLater && other.discount.IsSale() == p.isSale() {
			counts = c.addHeld(counts, other.rec.ID)
		}
	}

	spans := make([]units.Span, len(c.items))
	for line, count := range counts {
		spans[line] = units.Span{Line: line, First: c.items[line].Quantity - count, Count: count}
	}

	return units.Union(spans)
}

// releaseUnfundedUnits takes the added units from the retained promotions that won them, but whose
// limits then allowed no more discount. It reports whether selection must run again.
func (ev *Evaluation) releaseUnfundedUnits(picked []*Part) (released bool) {
	for _, p := range picked {
		if p.previous == nil || !p.previous.atLimit || !p.selection.use.Competes {
			continue
		}

		offer := &p.selection.offer
		use := offer.Discount.Use()

		if excluded := units.Union(use.Excluded, p.selection.unheld, ev.cartChange().growthOf(p)); !slices.Equal(excluded, use.Excluded) {
			use.Excluded, released = excluded, true
			offer.Discount = offer.Discount.WithUse(use)
		}
	}

	return released
}

// mayGrow reports whether a retained promotion is still running and has budget left.
func (p *Part) mayGrow() bool { return p.isRunning() && p.budgetLeft() > p.previous.remaining }

// followSelection restricts a retained promotion to the units that it won. It returns false if it
// won none.
func (p *Part) followSelection() bool {
	if p.selection == nil {
		return true
	}

	if p.selection.lost != "" {
		return false
	}

	p.discount = p.discount.WithUse(p.selection.use)

	return true
}
