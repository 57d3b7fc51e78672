package reports

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/productindex"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// preflightProducts bounds the products used for sample carts.
const preflightProducts = 100

// pricedProducts returns one-unit lines for the first matching products with a price, cheapest
// first.
func (svc *Service) pricedProducts(p *catalog.Project, is func(*productindex.Item) bool) (lines []wire.OrderItem) {
	v := svc.core.Catalog.View()
	if !svc.domain.HasProducts(v, p.Ordinal) {
		return nil
	}
	for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
		v.EachDocument(p.Ordinal, kind, func(d *catalog.Document) {
			if len(lines) == preflightProducts {
				return
			}
			g := productindex.Item{Product: d}
			if kind == catalog.DocumentSKU {
				g = productindex.Item{Product: v.Document(d.Parent), Sku: d}
			}
			g = svc.domain.DecodeProduct(g)
			if price, ok := g.Price(p, p.Currency); ok && price > 0 && !g.IsCard() && is(&g) {
				line := wire.OrderItem{Quantity: wire.Some[int64](1), Price: wire.Some(price)}
				g.FillIDs(&line)
				lines = append(lines, line)
			}
		})
	}
	slices.SortStableFunc(lines, func(a, b wire.OrderItem) int { return cmp.Compare(a.Price.Value, b.Price.Value) })
	return lines
}

// productCarts returns carts of increasing size across the price range.
func (svc *Service) productCarts(p *catalog.Project) (carts []wire.Order) {
	lines := svc.pricedProducts(p, func(*productindex.Item) bool { return true })
	for n := 1; n <= min(len(lines), wire.PreflightOrdersMax); n++ {
		var o wire.Order
		for i := range n {
			o.Items = append(o.Items, lines[i*len(lines)/n])
		}
		carts = append(carts, o)
	}
	return carts
}

// addRequiredItems adds the products that a campaign requires to the n-th sample, and reports whether it
// did.
func (svc *Service) addRequiredItems(p *catalog.Project, o *wire.Order, shortfall *wire.Lacks, n int) (added bool) {
	if shortfall == nil || !shortfall.NotYet {
		return false
	}
	for _, need := range shortfall.Needs {
		if len(need.Of) == 0 || need.Kind != wire.NeedItem && !need.Least.Set {
			continue
		}
		lines := svc.pricedProducts(p, func(g *productindex.Item) bool { return svc.vouchers.IsOneOf(p, g, need.Of) })
		if len(lines) == 0 {
			continue
		}
		line, missing := lines[n%len(lines)], max(1, need.Missing.Or(need.Least.Value))
		if need.Kind == wire.NeedAmount {
			missing = (missing + line.Price.Value - 1) / line.Price.Value
		}
		line.Quantity = wire.Some(missing)
		o.Items, o.Amount, added = append(o.Items, line), wire.Opt[int64]{}, true
	}
	return added
}

// exampleShipping is the shipping cost, in major units, if no sample order has one.
const exampleShipping = 5

func lacksOnlyShipping(cart *wire.PreflightCart) bool {
	return cart != nil && cart.Lacks != nil && len(cart.Lacks.Needs) == 1 && cart.Lacks.Needs[0].Kind == wire.NeedShipping
}

// addShipping adds a shipping line to a sample order, at the price that another sample paid.
func addShipping(p *catalog.Project, o *wire.Order, samples []wire.Order) {
	price := exampleShipping * minorOf(p)

	for i := range samples {
		for _, line := range samples[i].Items {
			isShipping := line.ProductID == promo.ShippingUnit || line.SourceID == promo.ShippingSource
			if isShipping && line.Price.Value > 0 {
				price = line.Price.Value
			}
		}
	}

	if len(o.Items) == 0 { // once an order has lines, only they count as goods
		o.Items = []wire.OrderItem{{Quantity: wire.Some[int64](1), Price: o.Amount}}
	}

	o.Items = append(o.Items, wire.OrderItem{ProductID: promo.ShippingUnit, Product: wire.ItemProduct{Name: promo.ShippingName},
		Quantity: wire.Some[int64](1), Price: wire.Some(price)})
	if o.Amount.Set {
		o.Amount.Value += price
	}
}
