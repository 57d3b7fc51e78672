package shopsim

import (
	"fmt"
	"slices"
)

const (
	// newcomer is a customer without orders, as previews assume.
	newcomer = "newcomer"

	backtestOrders = 8
)

// checkPricing prices random carts in ways that must agree, under the current terms and counters.
func (a *Accountant) checkPricing() {
	a.checkLayout(newOrder(a.shop, "sample"))

	if a.shop.chance(15) {
		a.checkPreview(newOrder(a.shop, "sample"))
	}
}

func (a *Accountant) validate(o *order, offers ...redeemable) *exchange {
	body := o.checkoutBody(offers...)
	body["options"] = object{"application_mode": "PARTIAL"}
	o.requestPromotions(body)

	return a.try(kindValidate, post("/v1/validations", body))
}

func (a *Accountant) checkLayout(o *order) {
	s := a.shop
	offers := sample(s.dice, s.between(2, 5), s.offers)
	o.maybeSelectAutomatically()

	original, rearranged := a.validate(o, offers...), a.validate(o.rearranged(), offers...)
	evidence := a.newTrail(history{a.catalog, &orderBook{exchanges: []*exchange{original, rearranged}}})

	// The shop rounds tax per line, so the savings are compared instead of the totals.
	saving := func(x *exchange) int { return x.reply.Order.Initial - x.reply.Order.Total }
	evidence.equal(layoutIsFree, "saving", saving(rearranged), saving(original))

	a.checkStock(o, evidence)
}

// checkStock prices a cart without codes, so that only promotions can add units.
func (a *Accountant) checkStock(o *order, evidence *trail) {
	soldOut := a.shop.soldOutProducts()
	body := object{
		"order":    o.cart(),
		"customer": object{"source_id": o.customer},
		"options":  object{"automatic_promotions": true, "unavailable_gifts": soldOut},
	}

	priced := a.try(kindValidate, post("/v1/validations", body))
	evidence.note(priced)

	added := map[string]int{}
	for _, l := range priced.reply.Order.Items {
		added[l.Product.Name] += l.Quantity
	}

	for _, l := range o.lines {
		added[l.id] -= l.quantity
	}

	for _, id := range soldOut {
		evidence.equal(giftsInStock, "added units of "+id, added[id], 0)
	}

	a.checkPage(body, &priced.reply.Order, evidence)
}

// checkPage compares what sales took off each line of a priced cart with the prices of its page.
func (a *Accountant) checkPage(request object, cart *pricedOrder, evidence *trail) {
	var page struct {
		Data []struct {
			Price     int
			SalePrice int `json:"sale_price"`
		}
	}
	a.fetch(post("/v1/prices", request), &page)

	sales := map[string]bool{}
	for _, offer := range cart.Offers {
		if offer.Sale {
			sales[offer.ID] = true
		}
	}

	mayBeExcluded := len(sales) == 0 && len(cart.Offers) > 0

	compare := evidence.equal
	if mayBeExcluded || a.shop.season.limitsSales {
		compare = evidence.atMost
	}

	for i, shown := range page.Data {
		l, saving := cart.Items[i], 0

		for _, adjustment := range l.Adjustments {
			if sales[adjustment.Offer] {
				saving += adjustment.Amount
			}
		}

		compare(pagesMatch, "saving on "+l.String(), saving, (shown.Price-shown.SalePrice)*(l.Quantity-l.addedUnits()))
	}
}

// rearranged returns an order for the same units, with its lines split and shuffled.
func (o *order) rearranged() *order {
	var lines []line
	for _, l := range o.lines {
		for l.quantity > 0 {
			part := l
			part.quantity = o.shop.between(1, l.quantity)
			lines = append(lines, part)
			l.quantity -= part.quantity
		}
	}

	other := *o
	other.lines = sample(o.shop.dice, len(lines), lines)

	return &other
}

func (a *Accountant) checkPreview(o *order) {
	i := a.shop.IntN(len(a.shop.offers))
	name := a.shop.campaigns[i].name

	o.customer = newcomer
	if len(a.shop.automatic) > 0 || a.shop.season.hasPromotions { // a preview selects them
		o.features = append(o.features, featureAutomatic)
	}

	checkout := a.validate(o, a.shop.offers[i])

	isPaused := func(o omission) bool { return o.key() == "voucher_disabled" || o.key() == "promotion_inactive" }

	// A paused code that would have no effect reports only that.
	if a.catalog.ended[name] != nil || slices.ContainsFunc(checkout.reply.Inapplicable, isPaused) {
		return // a preview shows the campaign as running
	}

	var preview struct {
		Carts [1]struct {
			Discount int `json:"discount_amount"`
		}
	}
	a.fetch(post("/v1/campaigns/"+name+"/preflight", object{"orders": []object{o.cart()}, "first_order": true}), &preview)

	evidence := a.newTrail(history{a.catalog, &orderBook{exchanges: []*exchange{checkout}}})
	own := checkout.deducted()

	for _, offer := range checkout.reply.Order.Offers {
		if offer.Automatic {
			own -= offer.Amount
		}
	}

	evidence.equal(previewsMatch, "discount_amount", preview.Carts[0].Discount, own)
}

// checkBacktest sells some orders with one offer, and then replays them. A backtest's counters start
// at zero, so all earlier orders must have been reversed.
func (a *Accountant) checkBacktest() {
	i := a.shop.IntN(len(a.shop.offers))
	name := a.shop.campaigns[i].name
	evidence := a.newTrail(a.terms[name].Request)

	// A backtest ignores pauses and dates.
	a.fetch(put("/v1/campaigns/"+name, object{"join_by": nil}), nil)
	a.fetch(post("/v1/campaigns/"+name+"/enable", object{}), nil)
	a.server.Advance(stepDelay)
	from := a.server.Now()

	cost := 0
	for n := range backtestOrders {
		sale := a.sell(n, a.shop.offers[i])
		evidence.note(sale)
		cost += sale.deducted()
	}

	var job struct {
		ID, Status string
		Report     struct {
			Cost int `json:"gross_cost"`
		}
	}
	a.fetch(post("/v1/campaigns/"+name+"/backtests", object{"from": from}), &job)

	a.server.Await(func() bool {
		a.fetch(get("/v1/backtests/"+job.ID), &job)

		return job.Status != "ENQUEUED" && job.Status != "IN_PROGRESS"
	})

	evidence.require(backtestsMatch, job.Status == "DONE", "status = %s, want DONE", job.Status)
	evidence.equal(backtestsMatch, "gross_cost", job.Report.Cost, cost)
}

// sell completes the nth order of a backtest, whether or not the offer applies.
func (a *Accountant) sell(n int, offer redeemable) *exchange {
	o := newOrder(a.shop, fmt.Sprint("backtest-", n))
	o.customer = fmt.Sprint(newcomer, "-", a.shop.IntN(backtestOrders/2))
	o.features = slices.DeleteFunc(o.features, func(f Feature) bool { return f == featureCurrencies })

	a.server.Advance(stepDelay)
	sale := a.try(kindRedeem, post("/v1/redemptions", o.checkoutBody(offer)))

	paid := o.cart()
	paid["customer"] = object{"source_id": o.customer}
	paid["status"] = "PAID"
	a.fetch(post("/v1/orders", paid), nil)

	return sale
}
