package shopsim

import (
	"fmt"
	"slices"
)

// vary sometimes calls generate with the second random stream, and attaches the resulting operations
// to the order's latest one (G4).
func (o *order) vary(percent int, generate func()) { o.varyWith(o.shop.variations, percent, generate) }

func (o *order) varyWith(stream dice, percent int, generate func()) {
	s := o.shop
	if !stream.chance(percent) {
		return
	}

	main, before := s.dice, *o
	s.dice = stream
	o.pending, o.lines = nil, slices.Clone(o.lines)

	generate()
	extras := o.take()

	s.dice, *o = main, before
	latest := &o.pending[len(o.pending)-1]
	latest.Extras = append(latest.Extras, extras...)
}

// varyStacking sometimes adds the stacking rules for item discounts to a project's settings.
func (s *shop) varyStacking(settings object) {
	rules, hasRules := settings["stacking_rules"].(object)
	if !hasRules {
		return
	}

	if s.variations.chance(35) {
		rules["redeemables_sorting_rule"] = "ITEMS_FIRST"
	}
	if s.variations.chance(35) {
		rules["redeemables_products_application_mode"] = "ONCE"
	}
}

// varyStock sometimes makes gifts unavailable to an order. It has its own stream, so that the other
// variations of a seed stay the same.
func (o *order) varyStock() {
	if o.shop.stock.chance(40) {
		o.soldOut = o.shop.soldOutProducts()
	}
}

func (s *shop) soldOutProducts() (ids []string) {
	for _, p := range sample(s.stock, s.stock.between(1, len(products)), products) {
		ids = append(ids, p.id)
	}

	return ids
}

// expectTotal sometimes makes a redemption depend on the total of the order's latest operation, which
// must be its validation.
func (o *order) expectTotal(redemption object) {
	if !o.shop.variations.chance(35) {
		return
	}

	validation := &o.pending[len(o.pending)-1]
	validation.Binds = fmt.Sprint(o.id, "-price-", len(o.pending))
	redemption["expected_total"] = placeholder(validation.Binds + orderTotal)
}

// editOffer replaces the discount of a code that the order has reserved.
func (o *order) editOffer(offer redeemable) {
	for _, c := range o.shop.campaigns {
		if c.name == offer.id {
			o.pending = append(o.pending, o.shop.editDiscount(c))
		}
	}
}

// payLate reports card payments, their reversals and the order's status in a random sequence, and
// then returns or changes something.
func (o *order) payLate() {
	s := o.shop
	if !s.has(featureCards) {
		return
	}

	card, session := s.cards[0], o.id+"-late"
	body := o.checkoutBody(pick(s.dice, card, withCredits(card, s.between(500, 3000))))
	if s.chance(65) {
		body["session"] = object{"type": "LOCK", "key": session, "multi_capture": true}
		o.add(Operation{Kind: kindReserve, Request: post("/v1/validations", body)})
	}

	charges := 0
	latestCharge := func() string { return fmt.Sprint(session, "-", charges) }

	charge := func() {
		charges++
		body["redeemables"] = []object{pick(s.dice, card, withCredits(card, s.between(100, 500))).entry}
		o.addWrite(Operation{Kind: kindCapture, Request: post("/v1/redemptions", body), Binds: latestCharge()})
	}
	undoCharge := func() {
		path := "/v1/redemptions/" + placeholder(latestCharge()) + "/rollbacks"
		o.addWrite(Operation{Kind: kindRollBack, Request: post(path, object{})})
	}
	markPaid := func() {
		o.addWrite(Operation{Kind: kindPay, Request: put(o.path(), object{"status": "PAID"})})
	}

	for _, event := range sample(s.dice, s.between(1, 4), []func(){charge, charge, undoCharge, markPaid}) {
		event()
	}
	if s.chance(60) {
		o.release(session)
	}

	pick(s.dice, o.returnItem, o.change)()
}

// discountLate redeems a further offer on what a return has left, and then returns another item.
func (o *order) discountLate() {
	// Activities interleave, so the checkout may not have redeemed its own offers yet.
	offer := pick(o.shop.dice, o.shop.offers...)
	if slices.Contains(o.named, offer.id) {
		return
	}

	body := o.checkoutBody(offer)
	body["order"] = object{"source_id": o.id}

	o.addWrite(Operation{Kind: kindRedeemMore, Request: post("/v1/redemptions", body)})
	o.returnItem()
}
