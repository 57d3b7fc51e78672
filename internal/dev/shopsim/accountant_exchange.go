package shopsim

import (
	"cmp"
	"slices"
	"strings"
)

func (c *catalogBook) recordFlags(x *exchange) {
	campaign := cmp.Or(x.sent.Name, x.campaign())

	if strings.Contains(x.Body, `"sale":true`) {
		c.sales[campaign] = true
	}

	if strings.Contains(x.Body, `"sale":false`) {
		c.unmarked[campaign] = true
	}

	if strings.Contains(x.Body, `"exclusive":true`) {
		c.exclusive[campaign] = true
	}
}

// checkExchange previews the exchange of an order's first line for a product that it lacks. It uses no
// random numbers, so every seed keeps its workload.
func (p *probe) checkExchange() {
	if len(p.catalog.sales) == 0 || len(p.items) == 0 {
		return
	}

	p.findings.hasSales = true

	// It is dearer than usual, so that an ended sale cannot fund it.
	added := line{product: products[len(p.catalog.requests)%len(products)], quantity: 1}
	added.price = 3*added.price + 100

	if slices.ContainsFunc(slices.Concat(p.lines, p.book.lines), func(l pricedLine) bool { return l.Product.Name == added.id }) {
		return
	}

	selecting := *p
	selecting.isAutomatic = true

	change := selecting.dryChange(append([]object{added.item()}, editableItems(p.items[1:])...))
	if !change.succeeded() || p.mayExcludeSales(change) {
		return
	}

	var page struct {
		Data [1]struct {
			SalePrice int `json:"sale_price"`
		}
	}

	cart := object{"currency": change.reply.Order.Currency, "items": []object{added.item()}}
	p.fetch(post("/v1/prices", object{"order": cart}), &page)

	// A line's deductions include the gifts that were added to it.
	priced := change.reply.Order.Items[0]
	p.evidence(addedAtPagePrice, change).atMost(addedAtPagePrice, "price of "+priced.String(), priced.Price*priced.Quantity-priced.Deducted, page.Data[0].SalePrice)
}

// mayExcludeSales reports whether stacking rules or limits can keep a sale off a changed order, as they can
// at checkout.
func (p *probe) mayExcludeSales(change *exchange) bool {
	for campaign := range p.catalog.exclusive {
		if _, isOnOrder := change.discounts()[campaign]; isOnOrder || p.catalog.sales[campaign] {
			return true
		}
	}

	return p.shop.season.limitsSales || p.shop.hasExclusiveCategories
}
