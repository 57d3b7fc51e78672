package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Change is a redeemed order that a request changes.
type Change struct {
	Terms   *saleterms.Terms
	History []*OrderRequest // all on the order, oldest first

	Offers       []HeldOffer
	Alternatives []HeldOffer

	// Held is the order before the change. Earlier has it before each of its latest changes, newest
	// first.
	Held    *HeldOrder
	Earlier []*HeldOrder

	IsReport      bool // the shop has made the change, and names its offers
	ListsCodes    bool // the request names the order's codes anew
	IgnoresLimits bool // only the terms count, whatever the state of the offers is now

	// GoodwillReduction is set if the shop reports how far the refunds without a return fall. Otherwise they follow
	// their goods.
	GoodwillReduction wire.Opt[int64]

	// Written is set if an order write has made the change, or if it leaves no goods to price.
	Written *WrittenChange

	// ItemOffers has the codes in Held.OverLimit that are known to discount certain products.
	ItemOffers []uint64
}

// OrderRequest is an earlier request on a changed order.
type OrderRequest struct {
	Items    []discount.Item
	Children []journal.Record
	Steps    []discount.Step // parallel to Children

	IsActive, IsChange bool
}

func (s *OrderRequest) IndexOf(redemption coupon.ID) int {
	return slices.IndexFunc(s.Children, func(rec journal.Record) bool { return rec.ID == redemption })
}

// isAsSold reports whether c, which may be nil, is priced on the terms of its sale. Only such a change selects
// promotions.
func (c *Change) isAsSold() bool { return c != nil && !c.IsReport }

// TierOf returns the order's redemption of a tier, or of one that it would replace, or nil.
func (c *Change) TierOf(campaign uint32, tier saleterms.Code) *HeldOffer {
	for i := range c.Offers {
		w := &c.Offers[i]
		if w.Record.Campaign == campaign && (!w.Discount.IsSale() || w.IsOf(tier.Slot, tier.Ordinal)) {
			return w
		}
	}

	return nil
}

// cartChange describes an order change to screening. It is nil for other requests.
type cartChange struct {
	*Change

	items []discount.Item
	added []int64 // units per line; they are the last of their line

	addsAmount bool // an order without priced lines grows; never set for a report

	promoted map[bool][]int64 // caches promotedUnits
}

func (c *Cart) cartChange() *cartChange {
	if c.in.Change == nil || c.change != nil {
		return c.change
	}

	items := c.Order.Items
	c.change = &cartChange{Change: c.in.Change, items: items, promoted: map[bool][]int64{}}

	if !c.in.Change.isAsSold() {
		c.change.added = c.addedUnits()

		return c.change
	}

	goods := goodsSince(c, c.in.Change.Held)
	c.change.added = goods.Added()[:len(items)]
	c.change.addsAmount = goods.After[len(items)].Value > c.in.Change.Held.Order().Amount.Value

	return c.change
}

func (c *cartChange) addsUnits() bool { return c.addsAmount || owed.Sum(c.added) > 0 }

// isExtendedBy reports whether added goods may account for some of a step.
func (c *cartChange) isExtendedBy(step *discount.Step) bool {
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

func (c *Change) IsPaidWithPoints() bool {
	return slices.ContainsFunc(c.Offers, func(w HeldOffer) bool { return w.InPoints() })
}
