package shopsim

import "maps"

// Refunds whose cash differs from that of their goods.

// giveGoodwill refunds a part of the cash without a return, sometimes for one line.
func (o *paidOrder) giveGoodwill() {
	path := o.cart.path() + "/returns"

	excessive := o.try(kindReturn, post(path, object{"dry": true, "amount": o.cash() + 1}))
	o.evidence.note(excessive)
	o.evidence.require(refundsWithinPayments, excessive.reply.Key == "invalid_rollback_params", "more than the cash can be refunded")

	line := o.keptLine()

	before := o.previewLine(line)
	if before.reply.itemsAmount() < 1 {
		return
	}

	amount := o.between(1, before.reply.itemsAmount())
	body, namesLine := object{"amount": amount, "store_credit": o.chance(30)}, o.chance(50)

	if namesLine {
		body["line"] = line
	}

	x := o.send(kindReturn, post(path, body))
	o.recordReturn(x)
	o.evidence.equal(payoutsAddUp, "amount", x.reply.Amount, amount)

	for _, m := range x.reply.Redemptions {
		o.evidence.equal(payoutsAddUp, "what goodwill refunds to "+m.offer(), m.Discount+m.credits(), 0)
	}

	after := o.previewLine(line)
	o.evidence.atMost(payoutsAddUp, "the line's refund", after.reply.Amount, before.reply.Amount)

	// A line's gifts share its amounts, and so does the tax of all lines if the shop has discounted it. An advance
	// hides the card's part of a refund, and a returned deposit can limit it.
	_, hasOwnDiscount := o.versions[0]["discount_amount"]
	hasGifts := line < len(o.gifts) && o.gifts[line] > 0
	hasSharedTax := hasOwnDiscount && o.cart.uses(featureTax)
	isShared := o.hasAdvance || hasGifts || hasSharedTax || o.cart.deposit > 0

	if namesLine && !isShared {
		o.evidence.equal(payoutsAddUp, "the line's refund, with cards", o.refundedValue(after), o.refundedValue(before)-amount)
	}
}

// refundedValue returns what a return gives back in cash, on cards and in points.
func (o *paidOrder) refundedValue(x *exchange) int {
	value := x.reply.Amount

	for _, m := range x.reply.Redemptions {
		if m.credits() > 0 {
			value += m.Discount + m.Gift.Amount
		}
	}

	return value
}

// previewLine returns all purchased units of a line in a dry run.
func (o *paidOrder) previewLine(line int) *exchange {
	items := []object{{"line": line, "quantity": o.cart.lines[line].quantity}}

	x := o.try(kindReturn, post(o.cart.path()+"/returns", object{"dry": true, "items": items}))
	o.evidence.note(x)

	return x
}

// itemsAmount returns the refund without tax and other charges.
func (r *reply) itemsAmount() int { return r.Amount - r.Rest }

// withPayout returns a return that sometimes keeps a fee, or pays store credit.
func (o *paidOrder) withPayout(body object) Request {
	body["policy"] = pick(o.dice, "KEEP", "RECOMPUTE")

	preview := maps.Clone(body)
	preview["dry"] = true

	if cash := o.try(kindReturn, post(o.cart.path()+"/returns", preview)).reply.Amount; cash > 0 && o.chance(30) {
		body["fee"] = o.between(1, cash)
	}

	body["store_credit"] = o.chance(25)

	return post(o.cart.path()+"/returns", body)
}

// recordPayout books the part of a return that does not go back in cash, and returns it.
func (o *paidOrder) recordPayout(x *exchange) int {
	credit := x.reply.StoreCredit

	if credit.Amount > 0 {
		o.evidence.equal(payoutsAddUp, "store credit", o.readCard(credit.Code).Gift.Balance, credit.Amount)

		retry := o.try(x.Kind, x.Request).reply.StoreCredit
		o.evidence.require(retriesReplay, retry == credit, "the retry has the store credit %v, want %v", retry, credit)
	}

	o.retained += x.reply.Fee + credit.Amount

	return x.reply.Fee + credit.Amount
}
