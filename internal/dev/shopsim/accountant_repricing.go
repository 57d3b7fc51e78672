package shopsim

import (
	"encoding/json"
	"maps"
	"slices"
)

// maybeProbe checks the price of an order's kept goods after some of its operations.
func (a *Accountant) maybeProbe(book *orderBook, x *exchange) {
	percent := 8
	switch x.Kind {
	case kindReturn:
		percent = 70
	case kindChange, kindPay:
		percent = 25
	}

	if !x.succeeded() || !book.isOpen() || !a.shop.layout.chance(percent) {
		return
	}

	p := a.newProbe(book)
	p.checkReturnedQuantities()

	unchanged := p.dryChange(nil)
	p.checkResend(unchanged)
	p.checkExchange()

	if book.till.isCollected() && book.keptUnits() > 0 {
		p.checkMovesNothing(unchangedIsFree, unchanged)
		p.checkOtherSize()
		p.checkRecompute()
		p.checkLargerOrder()
	}
}

func (p *probe) checkResend(unchanged *exchange) {
	resent := p.dryChange(p.items)

	evidence := p.evidence(resendIsEmpty, unchanged, resent)
	evidence.require(resendIsEmpty, resent.refund() == unchanged.refund(), "%s, want %s", resent.refund(), unchanged.refund())
	evidence.equal(resendIsEmpty, "units", resent.reply.Order.keptUnits(), unchanged.reply.Order.keptUnits())
}

// checkRepeatedChange previews the lines of a change once more. They may omit a gift that was charged.
func (a *Accountant) checkRepeatedChange(book *orderBook, change *exchange) {
	if change.Kind != kindChange || !change.succeeded() || len(change.sent.Order.Items) == 0 || !book.isOpen() {
		return
	}

	var sent struct{ Order struct{ Items []object } }

	request, _ := a.ids.Resolve(change.Request) // it was sent, so it is bound
	err := json.Unmarshal([]byte(request.Body), &sent)
	book.require(validResponses, err == nil, "%s (%v)", change, err)

	p := &probe{Accountant: a, book: book}

	if repeated := p.dryChange(sent.Order.Items); repeated.succeeded() {
		p.evidence(repeatKeepsGoods, repeated).equal(repeatKeepsGoods, "purchased units", purchasedUnits(repeated), purchasedUnits(change))
	}
}

func purchasedUnits(x *exchange) (units int) {
	for _, line := range x.reply.Order.Items {
		units += line.Quantity - line.addedUnits()
	}

	return units
}

// checkMovesNothing allows a change to charge only what was rolled back since payment.
func (p *probe) checkMovesNothing(rule invariant, x *exchange) {
	evidence, r := p.evidence(rule, x), &x.reply

	evidence.require(rule, x.succeeded(), "the change was declined")
	evidence.equal(rule, "units", r.Order.keptUnits(), p.book.keptUnits())

	if p.book.till.hasRollbacks {
		evidence.equal(rule, "difference_due + credits_due", r.DifferenceDue+r.CreditsDue, r.RolledBackDue)
		return
	}

	evidence.equal(rule, "difference_due", r.DifferenceDue, 0)
	evidence.equal(rule, "credits_due", r.CreditsDue, 0)
	evidence.equal(rule, "payments by cards", x.paidByCards(), p.book.paidByCards())
}

func (p *probe) checkOtherSize() {
	d := p.shop.layout

	for _, i := range d.Perm(len(p.lines)) {
		l := p.lines[i]
		if l.SKU == "" || l.Returned == l.Quantity {
			continue
		}

		others := slices.DeleteFunc(slices.Clone(sizes), func(size string) bool { return l.SKU == l.ProductID+"-"+size })
		items := editableItems(p.items)
		items[i]["sku_id"] = l.ProductID + "-" + pick(d, others...)
		delete(items[i], "line")

		p.checkMovesNothing(sizeIsFree, p.dryChange(items))

		return
	}
}

// checkRecompute removes the same units by a return and by a change.
func (p *probe) checkRecompute() {
	r, found := p.chooseRemoval()
	if !found {
		return
	}

	returned := p.dryReturn(r, "RECOMPUTE")
	refunded := returned.reply.Amount

	evidence := p.evidence(recomputeIsRefund, returned)
	evidence.require(recomputeIsRefund, returned.succeeded(), "the return was declined")
	evidence.atMost(recomputeIsRefund, "amount", returned.reply.Amount, p.book.till.cash)

	for _, m := range returned.reply.Redemptions {
		if u := p.book.find(m.Redemption); u != nil && u.isCard {
			evidence.atMost(recomputeIsRefund, "credits refunded to "+u.code, m.credits(), u.credits)
			refunded += m.Discount + m.Gift.Amount
		}
	}

	// A change also collects what was rolled back, and cannot remove everything.
	remaining := p.book.keptUnits() - r.quantity
	if p.book.till.hasRollbacks || remaining == 0 {
		return
	}

	changed := p.dryChange(r.items)
	p.checkEndedOffers(changed)

	// A return charges for a gift that lapses, whereas a change takes it back.
	if losesGift := changed.succeeded() && changed.reply.Order.keptUnits() < remaining; losesGift {
		return
	}

	// A return prorates the tax of the sold line, whereas a change has the shop's own rounding.
	if p.splitsTax(r.line) {
		return
	}

	evidence = p.evidence(recomputeIsChange, returned, changed)
	evidence.require(recomputeIsChange, changed.succeeded(), "the change was declined")
	evidence.equal(recomputeIsChange, "refund in cash and to cards", refunded, max(p.book.paid()-changed.total(), 0))
}

// splitsTax reports whether the shop has divided a sold line with tax among several lines.
func (p *probe) splitsTax(sold int) bool {
	for i := range p.lines {
		line, known := p.soldLine(i)
		if known && line == sold && p.lines[i].Quantity != p.book.lines[sold].Quantity {
			return p.items[i]["exclusive_tax_amount"] != nil
		}
	}

	return false
}

// checkLargerOrder adds goods to an order with an offer that has ended.
func (p *probe) checkLargerOrder() {
	if len(p.endedAmong(p.book.given)) == 0 {
		return
	}

	added := line{product: pick(p.shop.layout, products...), quantity: 3}
	p.checkEndedOffers(p.dryChange(append(editableItems(p.items), added.item())))
}

// checkEndedOffers compares a tier with its campaign, because an order can move down to an ended tier.
func (p *probe) checkEndedOffers(change *exchange) {
	discounts := change.discounts()

	for _, offer := range p.endedAmong(discounts) {
		p.evidence(endedIsCapped, change).atMost(endedIsCapped, "discount of "+offer, discounts[offer], p.book.given[campaignOf(offer)])
	}
}

func (a *Accountant) endedAmong(discounts map[string]int) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(discounts)), func(offer string) bool { return a.catalog.ended[offer] == nil })
}

// recordDiscounts notes the most that each offer has given an order.
func (a *Accountant) recordDiscounts(book *orderBook, x *exchange) {
	if x.Kind == kindChange {
		(&probe{Accountant: a, book: book}).checkEndedOffers(x)
	}

	for offer, discount := range x.discounts() {
		if x.Kind == kindChange {
			book.given[offer] = max(book.given[offer], discount)
		} else {
			book.given[offer] += discount
		}
	}
}

// watchChange notes an order's goods before a change. The returned function previews the way back.
func (a *Accountant) watchChange(book *orderBook) (check func()) {
	p := &probe{Accountant: a, book: book}
	paid := book.paid()

	// Unlike the stored order, a preview also lists the gifts that a return has charged for.
	var unchanged struct{ Order struct{ Items []object } }

	preview := p.dryChange(nil)
	err := json.Unmarshal(preview.body, &unchanged)
	book.require(validResponses, err == nil, "%s (%v)", preview, err)

	items := editableItems(unchanged.Order.Items)
	for _, item := range items {
		delete(item, "line")

		if item["exclusive_tax_amount"] == nil {
			item["exclusive_tax_amount"] = 0 // otherwise a list of gifts alone keeps the tax of the change
		}
	}

	return func() {
		change := book.exchanges[len(book.exchanges)-1]
		if !change.succeeded() || change.sent.Redeemables != nil || len(items) == 0 {
			return
		}

		p.isAutomatic = change.sent.Options.Automatic

		undone := p.dryChange(items)

		lacksBudget := undone.reply.Key == "budget_exceeded" && (p.gainedOrderBudget(preview, change) || p.lostToFullPeriod(undone, preview))
		if lacksBudget {
			return
		}

		evidence := p.evidence(undoRestores, undone)
		evidence.require(undoRestores, undone.succeeded(), "the change was declined")

		if undone.total() != paid && p.lostToFullPeriod(undone, preview) {
			return
		}

		evidence.equal(undoRestores, "total in cash and cards", undone.total(), paid)
	}
}

// gainedOrderBudget reports whether a change brought an offer with a limit on order amounts. That offer stays
// on the order, and its limit may have no room for the earlier amount.
func (p *probe) gainedOrderBudget(before, change *exchange) bool {
	limitsOrders := func(limit campaignLimit) bool { return limit.OrderAmount > 0 }

	return slices.ContainsFunc(change.reply.Redemptions, func(m movement) bool {
		_, wasOnOrder := before.discounts()[m.code()]

		return !wasOnOrder && slices.ContainsFunc(p.catalog.limits[m.code()], limitsOrders)
	})
}

// canUndoChange reports whether the next change of an order, which may be nil, must be reversible. An
// edited limit can be below what is used, so that the order cannot take back what it releases.
func (a *Accountant) canUndoChange(book *orderBook) bool {
	if book == nil || !book.isOpen() {
		return false
	}

	hasEditedLimit := slices.ContainsFunc(book.activeUses(), func(u *use) bool { return a.catalog.editedLimits[u.code] })

	return book.till.isCollected() && !book.till.hasRollbacks && !hasEditedLimit
}
