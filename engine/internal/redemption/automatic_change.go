package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
)

// In an order change, the promotions on the order keep their terms and compete for its units again.
// New ones apply only to the added units, and only item promotions join an order that is paid.

func (w *activeRedemption) isAutomatic() bool { return w.discount.Use().Automatic }

// automaticTiers returns the IDs of the order's automatic promotions. rep may be nil.
func (rep *replacement) automaticTiers(svc *Service) (ids []string) {
	for i := 0; rep != nil && i < len(rep.previous); i++ {
		if previous := &rep.previous[i]; previous.isAutomatic() {
			ids = append(ids, svc.domain.TierID(rep.group, &previous.rec))
		}
	}

	return ids
}

// enableAutomatic prices the change with automatic promotions if it asks for them, or if the order
// was priced that way. An offline change names its promotions instead.
func (ch changeCheckout) enableAutomatic() error {
	rep := ch.replaces

	selection, err := rep.order.Selection()
	if err != nil {
		return domain.HistoryError(ch.Call, err)
	}

	hasPromotions := slices.ContainsFunc(rep.previous, func(w activeRedemption) bool { return w.isAutomatic() })
	requested := rep.req.Options.AutomaticPromotions

	rep.wasAutomatic = hasPromotions || selection != nil
	ch.req.Options.AutomaticPromotions = requested || rep.wasAutomatic
	if !ch.req.Options.AutomaticPromotions || rep.req.Sold {
		return nil
	}

	ch.automatic = automaticMode{enabled: true, selects: requested}

	return ch.checkAutomaticAvailable()
}

// cartChange describes an order change to screening. It is nil for other requests.
type cartChange struct {
	*replacement

	items []promo.Item
	added []int64 // units per line; they are the last of their line
}

func (ev *Evaluation) newCartChange() *cartChange {
	if ev.replaces == nil {
		return nil
	}

	items := ev.Cart.Order.Items

	return &cartChange{replacement: ev.replaces, items: items, added: ev.replaces.addedUnits(items)}
}

// allButLast returns the cart's units except the last counts[line] of each line.
func (c *cartChange) allButLast(counts []int64) units.Set {
	spans := make([]units.Span, len(c.items))
	for line := range c.items {
		spans[line] = units.Span{Line: line, Count: max(c.items[line].Quantity-counts[line], 0)}
	}

	return units.Union(spans)
}

// restrictNew limits an eligible promotion that is not on the order yet.
func (c *cartChange) restrictNew(p *Part) {
	offer := &p.selection.offer

	switch {
	case c == nil || offer.Discount == nil:
	case p.stage() == promo.StageItems:
		use := offer.Discount.Use()
		use.Late, use.Excluded = true, c.allButLast(c.added)
		offer.Discount = offer.Discount.WithUse(use)
	case c.wasPaid:
		offer.Discount = nil
	}
}

// heldOrAdded returns, per line, the added units and those that took part in a redemption before.
func (c *cartChange) heldOrAdded(redemption coupon.ID) []int64 {
	counts := slices.Clone(c.added)

	for _, sale := range c.sales {
		step := sale.IndexOf(redemption)
		if step < 0 {
			continue
		}

		for _, span := range sale.Steps[step].Involved() {
			for line := len(c.items) - 1; line >= 0 && span.Count > 0; line-- {
				if c.items[line].IsSame(&sale.Order.Items[span.Line]) {
					held := min(span.Count, c.items[line].Quantity-counts[line])
					counts[line] += held
					span.Count -= held
				}
			}
		}
	}

	return counts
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
	if use.Late {
		use.Excluded = change.allButLast(change.heldOrAdded(p.previous.rec.ID))
	}

	// A promotion that cannot grow leaves the added units to others, unless they replace its own.
	isExchange := slices.ContainsFunc(change.removedUnits(p.previous.lines, change.items), func(r removedUnits) bool { return r.units > 0 })
	if use.Competes && !ev.mayGrow(p) && !isExchange {
		use.Excluded = units.Union(use.Excluded, ev.Stack.Runs().NotIn(change.allButLast(change.added)).Set())
	}

	p.selection.offer = selection.Offer{
		Discount: ev.limitUnits(p, p.discount.WithUse(use)),
		Class:    p.class(),
		Role:     selection.Retained,
		Campaign: p.Look.View.Campaign,
		Budget:   coupon.AmountMax, // checkRetainedUsage caps it instead of removing it
	}
}

// mayGrow reports whether a retained promotion is still running and has budget left.
func (ev *Evaluation) mayGrow(p *Part) bool {
	running := p.exists && !p.closed && !p.facts.CampaignOff && ev.Now < p.facts.CampaignUntil

	return running && p.budgetLeft() > p.previous.remaining
}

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
