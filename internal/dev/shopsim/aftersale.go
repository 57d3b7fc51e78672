package shopsim

import "slices"

// followUp generates one event after the sale.
func (o *order) followUp() {
	event := pick(o.shop.dice,
		o.returnItem, o.returnItem, o.returnItem, o.change, o.change,
		o.rollBack, o.rollBackCode, o.cancel, o.resend, o.read)

	event()

	if o.pending[len(o.pending)-1].Kind == kindReturn {
		o.vary(20, o.discountLate)
	}

	o.varyWith(o.shop.layout, 12, o.amend)
}

func (o *order) salePath() string { return "/v1/redemptions/" + placeholder(o.id) }

func (o *order) returnItem() {
	s := o.shop
	index := s.IntN(len(o.lines))

	o.addWrite(Operation{Kind: kindReturn, Request: post(o.salePath()+"/returns", object{
		"items":  []object{{"line": index, "quantity": s.between(1, o.lines[index].quantity)}},
		"policy": pick(s.dice, "KEEP", "RECOMPUTE"),
	})})
}

// change adds, removes or exchanges a line, and sometimes replaces the codes.
func (o *order) change() {
	s := o.shop

	removes := s.chance(60)
	if removes {
		o.lines = slices.Delete(o.lines, 0, 1)
	}
	if !removes || len(o.lines) == 0 || s.chance(50) {
		o.addLine()
	}

	body := object{"order": o.cart()}
	o.requestPromotions(body)
	if s.chance(25) {
		body["redeemables"] = o.name(o.chooseRedeemables())
	}

	o.addWrite(Operation{Kind: kindChange, Request: post(o.path()+"/changes", body)})
}

func (o *order) rollBack() {
	o.addWrite(Operation{Kind: kindRollBack, Request: post(o.salePath()+"/rollbacks", object{})})
}

func (o *order) rollBackCode() {
	body := object{}
	if o.uses(featureCards) && o.shop.chance(30) {
		body["amount"] = o.shop.between(1, 300)
	}

	path := "/v1/redemptions/" + placeholder(o.id+firstCode) + "/rollback"
	o.addWrite(Operation{Kind: kindRollBackCode, Request: post(path, body)})
}

func (o *order) cancel() {
	op := Operation{Kind: kindCancel, Request: put(o.path(), object{"status": "CANCELED"})}
	op.Completion = new(get(o.path()))

	o.addWrite(op)
}

// resend repeats the first redemption under a new key, as shops do when an order ships.
func (o *order) resend() {
	op := *o.sale
	op.Kind = kindResend

	o.addWrite(op)
}

func (o *order) read() {
	o.add(Operation{Kind: kindRead, Request: get(o.path()), Eventual: true})
}
