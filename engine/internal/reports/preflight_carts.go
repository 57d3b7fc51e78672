package reports

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// preflightProducts bounds the products used for sample carts.
const preflightProducts = 100

// preflightCandidates bounds the products, and the SKUs, that are examined to find them.
const preflightCandidates = catalog.PageMax

// pricedProducts returns one-unit lines for the first candidates with a price, cheapest first. It
// prefers products to SKUs.
func pricedProducts(v catalog.View, p *catalog.Project, candidates []*catalog.Document) (lines []wire.OrderItem) {
	var decoder productindex.Decoder

	for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
		examined := 0

		for _, d := range candidates {
			if len(lines) == preflightProducts || examined == preflightCandidates {
				break
			}
			if d.Kind != kind {
				continue
			}

			examined++
			item := decoder.Decode(v, d)

			if price, ok := item.Price(p, p.Currency); ok && price > 0 && !item.IsCard() {
				line := wire.OrderItem{Quantity: wire.Some[int64](1), Price: wire.Some(price)}
				item.FillIDs(&line)
				lines = append(lines, line)
			}
		}
	}

	slices.SortStableFunc(lines, func(a, b wire.OrderItem) int { return cmp.Compare(a.Price.Value, b.Price.Value) })

	return lines
}

// productCarts returns carts of increasing size across the price range.
func (svc *Service) productCarts(p *catalog.Project) (carts []wire.Order) {
	v := svc.core.Catalog.View()
	oldest := catalog.Query[catalog.Document]{Project: p.Ordinal, Limit: preflightCandidates}
	products, skus := v.ListDocuments(catalog.DocumentProduct, oldest), v.ListDocuments(catalog.DocumentSKU, oldest)

	lines := pricedProducts(v, p, slices.Concat(products.Items, skus.Items))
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
func (svc *Service) addRequiredItems(ctx context.Context, p *catalog.Project, o *wire.Order, shortfall *wire.Lacks, n int) (added bool, _ error) {
	if shortfall == nil || !shortfall.NotYet {
		return false, nil
	}
	v := svc.core.Catalog.View()
	for _, need := range shortfall.Needs {
		if len(need.Of) == 0 || need.Kind != wire.NeedItem && !need.Least.Set {
			continue
		}
		items, err := svc.lists.ItemsOf(ctx, v, p, need.Of)
		if err != nil {
			return false, err
		}
		lines := pricedProducts(v, p, items)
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
	return added, nil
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
			isShipping := line.ProductID == discount.ShippingUnit || line.SourceID == discount.ShippingSource
			if isShipping && line.Price.Value > 0 {
				price = line.Price.Value
			}
		}
	}

	if len(o.Items) == 0 { // once an order has lines, only they count as goods
		o.Items = []wire.OrderItem{{Quantity: wire.Some[int64](1), Price: o.Amount}}
	}

	o.Items = append(o.Items, wire.OrderItem{ProductID: discount.ShippingUnit, Product: wire.ItemProduct{Name: discount.ShippingName},
		Quantity: wire.Some[int64](1), Price: wire.Some(price)})
	if o.Amount.Set {
		o.Amount.Value += price
	}
}
