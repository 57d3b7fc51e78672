package backtest

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// orderData is what an order has, or what a discount needs.
type orderData struct {
	items    bool // lines other than shipping
	products bool // lines with a product ID
	shipping bool

	timeOfDay bool // only as a need; see order.lacksTime
}

func dataOf(p *catalog.Project, items []wire.OrderItem) (has orderData) {
	for i := range items {
		it := orderlines.ToItem(&items[i])
		it.Role = orderlines.RoleOf(p, &it)

		switch {
		case it.IsShipping():
			has.shipping = true
		case it.SourceID != "" || it.ProductID != "" || it.SKUID != "":
			has.items, has.products = true, true
		case it.HasAmount || it.HasPrice:
			has.items = true
		}
	}

	return has
}

// require adds what a discount needs.
func (needs *orderData) require(d *discount.Discount) {
	isShipping := func(t discount.Target) bool {
		return (&discount.Item{ProductID: t.ID, SourceID: t.SourceID}).IsShipping()
	}
	onProducts := slices.ContainsFunc(d.ApplicableTo, func(t discount.Target) bool { return !isShipping(t) })
	onShipping := slices.ContainsFunc(d.ApplicableTo, isShipping) ||
		d.Gives(&discount.Item{ProductID: discount.ShippingUnit, SourceID: discount.ShippingSource})

	needs.shipping = needs.shipping || onShipping
	needs.products = needs.products || onProducts || d.Same != 0
	needs.items = needs.items || d.Buy.Quantity > 0 || d.NeedsOrder() && !onShipping
}

// requireSchedule adds what a schedule needs. It may be nil.
func (needs *orderData) requireSchedule(s *discount.Schedule) {
	needs.timeOfDay = needs.timeOfDay || s != nil && len(s.Hours) > 0
}

// needsCustomer reports whether a limit or rule of the campaign depends on the customer.
func (c *campaign) needsCustomer() bool {
	for _, rule := range c.rules {
		for _, name := range conditionsOf(rule) { // order: any match gives the same result
			if strings.Contains(name, "customer") {
				return true
			}
		}
	}

	return c.Voucher.PerCustomer > 0 || c.sharedSpec.PerCustomer > 0 || slices.ContainsFunc(c.Limits, func(l catalog.Limit) bool {
		return strings.HasPrefix(l.Scope, "per_customer")
	})
}
