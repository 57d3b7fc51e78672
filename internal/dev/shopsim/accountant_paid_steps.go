package shopsim

import (
	"maps"
	"slices"
)

// The operations on a paid order. Each leaves the customer with at least one purchased unit, until
// refundInFull.

// keptLine returns the index of a line with purchased units.
func (o *paidOrder) keptLine() int {
	for {
		if i := o.IntN(len(o.cart.lines)); o.cart.lines[i].quantity > 0 {
			return i
		}
	}
}

func (o *paidOrder) keptUnits() (units int) {
	for _, l := range o.cart.lines {
		units += l.quantity
	}

	return units
}

func (o *paidOrder) returnUnits() {
	i := o.keptLine()

	most := min(o.cart.lines[i].quantity, o.keptUnits()-1)
	if most == 0 {
		return
	}

	quantity := o.between(1, most)
	o.cart.lines[i].quantity -= quantity

	o.recordReturn(o.send(kindReturn, o.withPayout(object{"items": []object{{"line": i, "quantity": quantity}}})))
}

func (o *paidOrder) returnOf(body object) Request {
	body["policy"] = pick(o.dice, "KEEP", "RECOMPUTE")

	return post(o.cart.path()+"/returns", body)
}

func (o *paidOrder) recordReturn(x *exchange) {
	o.isOnlyWritten = false
	o.recordCredits(x)

	retained := o.recordPayout(x)
	o.evidence.equal(refundsAgree, "refund_amount", o.recordRefund(x), x.reply.Amount-retained)
	o.evidence.equal(refundsAgree, "refundable_amount", x.reply.Refundable, o.cash())
}

// previewReturn returns one unit of a line in a dry run.
func (o *paidOrder) previewReturn(line int) *exchange {
	x := o.try(kindReturn, post(o.cart.path()+"/returns", object{"dry": true, "items": []object{{"line": line}}}))
	o.evidence.note(x)

	return x
}

// change removes, exchanges or adds goods.
func (o *paidOrder) change() {
	kept := o.amendCart()
	version := o.cart.cart()

	x := o.attempt(kindChange, post(o.cart.path()+"/changes", object{"order": version}))
	if !x.succeeded() {
		o.evidence.require(paidIsRefundable, x.reply.Key == "budget_exceeded", "the change failed")
		o.cart.lines = kept

		return
	}

	o.isOnlyWritten = false
	o.recordUses(x)
	o.recordChange(x, version, x.reply.Order.Total)
}

// amendCart edits the kept goods, and returns the lines from before.
func (o *paidOrder) amendCart() []line {
	kept := o.cart.lines
	o.cart.lines = slices.DeleteFunc(slices.Clone(kept), func(l line) bool { return l.quantity == 0 })

	if o.chance(70) {
		o.cart.amendLine(o.keptLine())
	} else {
		o.cart.addLine()
	}

	return kept
}

func (o *paidOrder) recordChange(x *exchange, version object, total int) {
	o.versions = append(o.versions, version)

	due := x.reply.DifferenceDue
	o.paid += max(due, 0)
	o.evidence.equal(refundsAgree, "refund_amount", o.recordRefund(x), max(-due, 0))
	o.evidence.equal(changesSettle, "total_amount", total, o.cash())
}

// resend writes any version of the order again, as a delayed synchronization does.
func (o *paidOrder) resend() {
	line, version := o.keptLine(), pick(o.dice, o.versions...)

	preview := func() (returned, changed refund) {
		change := o.try(kindChange, post(o.cart.path()+"/changes", object{"dry": true}))
		o.evidence.note(change)

		return o.previewReturn(line).refund(), change.refund()
	}

	wantReturn, wantChange := preview()

	if o.isOnlyWritten { // an earlier version would undo an edit, unless it brings a new status
		o.send(kindPay, put(o.cart.path(), object{"status": "PAID"}))
	}

	o.send(kindRecord, pick(o.dice,
		post("/v1/orders", o.written(version, "FULFILLED")),
		put(o.cart.path(), o.written(version, "FULFILLED")),
		put(o.cart.path(), o.written(o.respell(version), "FULFILLED")),
		put(o.cart.path(), o.written(o.respell(version), "FULFILLED")),
		put(o.cart.path(), object{"amount": version["amount"], "status": "FULFILLED"})))

	gotReturn, gotChange := preview()
	o.evidence.require(resentOrderIsInert, gotReturn == wantReturn, "the return is a %s, want a %s", gotReturn, wantReturn)
	o.evidence.require(resentOrderIsInert, gotChange == wantChange, "the change is a %s, want a %s", gotChange, wantChange)
}

// written returns the body of an order write.
func (o *paidOrder) written(version object, status string) object {
	body := maps.Clone(version)
	body["status"] = status
	body["customer"] = object{"source_id": o.cart.customer}

	if o.cart.assignedID != "" {
		body["id"] = o.cart.assignedID
	}

	return body
}

// pickUse returns an active use that matches, or nil.
func (o *paidOrder) pickUse(matches func(*use) bool) *use {
	candidates := slices.DeleteFunc(slices.Clone(o.uses), func(u *use) bool { return !u.active || !matches(u) })
	if len(candidates) == 0 {
		return nil
	}

	return pick(o.dice, candidates...)
}

// rollBackCode rolls back one code or card, which may be the only one.
func (o *paidOrder) rollBackCode() {
	u := o.pickUse(func(*use) bool { return true })
	if u == nil {
		return
	}

	// The rollback of a request refunds no cash either, as long as the order has another.
	kind, route := kindRollBackCode, "/rollback"
	if u.id == o.secondRequest && o.pickUse(func(other *use) bool { return other != u }) != nil {
		kind, route = kindRollBack, "/rollbacks"
	}

	o.sendCodeRollback(kind, post("/v1/redemptions/"+u.id+route, object{}), u.isCard)
	o.evidence.equal(fullReversal, "credits left on "+u.code, u.credits, 0)

	u.active = false
	o.mayLackGifts = o.mayLackGifts || !u.isCard
}

func (o *paidOrder) sendCodeRollback(kind Kind, r Request, isOfCard bool) {
	x := o.send(kind, r)
	o.hasAdvance = o.hasAdvance || isOfCard

	o.recordCredits(x)
	o.evidence.equal(refundsAgree, "refund_amount of a code's rollback", o.recordRefund(x), 0)
}

// advanceToCard rolls back a part of a gift card's payment. If a return would have credited the card
// 40.00, it credits 10.00 after an advance of 30.00, and nothing after one of 50.00.
func (o *paidOrder) advanceToCard() {
	card := o.pickUse(func(u *use) bool { return u.isGiftCard && u.credits > 1 })
	if card == nil {
		return
	}

	line := o.keptLine()
	advance := o.between(1, pick(o.dice, card.credits-1, min(card.credits-1, 500)))

	before := o.previewReturn(line)
	o.sendCodeRollback(kindRollBackCode, post("/v1/redemptions/"+card.id+"/rollback", object{"amount": advance}), true)
	after := o.previewReturn(line)

	o.evidence.require(paidIsRefundable, before.succeeded() && after.succeeded(), "a preview failed")
	o.evidence.equal(advanceCountsOnce, "credits for "+card.code, after.creditsFor(card), max(before.creditsFor(card)-advance, 0))
	o.evidence.equal(advanceCountsOnce, "cash", after.reply.Amount, before.reply.Amount)
}

// creditsFor returns what a return gives back to a card.
func (x *exchange) creditsFor(card *use) int {
	for _, m := range x.reply.Redemptions {
		if m.Redemption == card.id {
			return m.credits()
		}
	}

	return 0
}

// refundInFull returns everything, rolls the order back or cancels it.
func (o *paidOrder) refundInFull() {
	switch {
	case o.chance(60):
		o.returnEverything()
		o.checkRestored()

		if hasUses := len(o.uses) > 0; hasUses || o.chance(50) {
			o.rollBack()
		}
	case o.chance(50):
		o.cancel()
	default:
		o.rollBack()

		key := o.previewReturn(o.keptLine()).reply.Key
		o.evidence.require(refundsWithinPayments, key == "already_rolled_back", "a return after the rollback has the key %q", key)
	}
}

// returnEverything returns the purchased goods, and then the gifts.
func (o *paidOrder) returnEverything() {
	var items []object

	for i, l := range o.cart.lines {
		if l.quantity > 0 {
			items = append(items, object{"line": i, "quantity": l.quantity})
		}
	}

	o.recordReturn(o.send(kindReturn, o.returnOf(object{"items": items, "rest": true})))

	for line, units := range o.gifts {
		for range units {
			x := o.attempt(kindReturn, o.returnOf(object{"items": []object{{"line": line}}}))
			o.evidence.require(paidIsRefundable, x.succeeded() || o.mayLackGifts, "the gift was not returned")

			if x.succeeded() {
				o.recordReturn(x)
			}
		}
	}
}

func (o *paidOrder) rollBack() {
	x := o.send(kindRollBack, post(o.cart.path()+"/rollbacks", object{}))

	o.recordCredits(x)
	o.endWith(x)
}

// cancel also resends the cancellation and rolls the order back, which frees any kept codes. Neither may
// refund anything again.
func (o *paidOrder) cancel() {
	refund := o.recordRefund(o.send(kindCancel, put(o.cart.path(), object{"status": "CANCELED", "keep_codes": o.chance(50)})))

	o.uses = nil
	o.checkStored()
	o.recordRefund(o.send(kindCancel, put(o.cart.path(), object{"status": "CANCELED"})))

	x := o.send(kindRollBack, post(o.cart.path()+"/rollbacks", object{}))
	o.evidence.equal(refundsAgree, "cancellation_refund_amount", x.reply.CancellationRefund, refund)
	o.endWith(x)
}

// endWith books the rollback that ends all uses.
func (o *paidOrder) endWith(x *exchange) {
	o.uses = nil
	o.recordRefund(x)
	o.checkRestored()
}
