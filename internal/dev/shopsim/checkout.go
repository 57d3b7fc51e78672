package shopsim

import (
	"maps"
	"slices"
)

// checkOut generates the operations up to payment. Some carts are abandoned before that.
func (o *order) checkOut() {
	s := o.shop
	requests := o.split(o.chooseRedeemables())
	requests[0] = s.season.maybeAddCode(requests[0])
	o.maybeSelectAutomatically()

	if s.chance(12) {
		o.record()
	}
	if s.chance(8) {
		o.abandon(requests[0])
		return
	}

	for _, redeemables := range requests {
		o.redeem(redeemables)
	}

	if s.sometimes(featureCards, 20) {
		o.captureInParts()
	}
	if s.chance(12) {
		o.record() // shops report the order and its redemptions in either sequence
	}
	if s.chance(55) {
		status := pick(s.dice, "PAID", "PAID", "FULFILLED")
		o.addWrite(Operation{Kind: kindPay, Request: put(o.path(), o.paymentBody(status))})
	}

	o.vary(20, o.payLate)
}

// chooseRedeemables returns at least one offer or payment, discounts first.
func (o *order) chooseRedeemables() []redeemable {
	s := o.shop

	var payments []redeemable
	if points, isMember := s.points[o.customer]; isMember && s.chance(50) {
		payments = append(payments, points)
	}

	for _, card := range sample(s.dice, pick(s.dice, 0, 0, 1, 1, 2), s.cards) {
		if s.chance(40) {
			card = withCredits(card, s.between(100, 1500))
		}
		payments = append(payments, card)
	}

	offers := sample(s.dice, s.between(1, 3), s.offers)
	if len(payments) > 0 && s.chance(15) {
		offers = nil
	}
	if o.uses(featureReferrals) {
		offers = append(offers, voucher(referralCode))
	}

	return append(offers, payments...)
}

// split distributes redeemables over one or more requests.
func (o *order) split(redeemables []redeemable) [][]redeemable {
	var requests [][]redeemable
	for len(redeemables) > 0 {
		n := o.shop.between(1, len(redeemables))
		requests = append(requests, redeemables[:n])
		redeemables = redeemables[n:]
	}

	return requests
}

// checkoutBody returns the body of a validation or redemption.
func (o *order) checkoutBody(redeemables ...redeemable) object {
	return object{
		"redeemables": o.name(redeemables),
		"customer":    object{"source_id": o.customer},
		"order":       o.cart(),
		"options":     object{"application_mode": pick(o.shop.dice, "ALL", "PARTIAL", "PARTIAL")},
	}
}

func (o *order) record() {
	body := o.cart()
	body["customer"] = object{"source_id": o.customer}

	o.addWrite(Operation{Kind: kindRecord, Request: post("/v1/orders", body)})
}

// abandon reserves, and then releases the reservation or leaves it to expire.
func (o *order) abandon(redeemables []redeemable) {
	body := o.checkoutBody(redeemables...)
	body["session"] = object{"type": "LOCK", "key": o.id}
	o.add(Operation{Kind: kindReserve, Request: post("/v1/validations", body)})

	if o.shop.chance(70) {
		o.release(o.id)
	}
}

func (o *order) release(session string) {
	o.add(Operation{Kind: kindRelease, Request: endSession(session)})
}

func endSession(key string) Request {
	return remove("/v1/sessions/" + key)
}

// redeem generates one redemption request, which a validation or reservation may precede.
func (o *order) redeem(redeemables []redeemable) {
	s := o.shop
	body := o.checkoutBody(redeemables...)
	o.requestPromotions(body)
	pays := slices.ContainsFunc(redeemables, func(r redeemable) bool { return r.payment })

	switch {
	case s.chance(20):
		o.add(Operation{Kind: kindValidate, Request: post("/v1/validations", body), DiscountsOnly: !pays})
		o.expectTotal(body)
	case s.chance(25):
		body["session"] = object{"type": "LOCK", "key": o.id, "paying": s.chance(50)}
		o.add(Operation{Kind: kindReserve, Request: post("/v1/validations", body), DiscountsOnly: !pays})
		o.expectTotal(body)
		o.vary(60, func() { o.editOffer(redeemables[0]) })
	}

	request := post("/v1/redemptions", body)

	switch {
	case o.sale == nil:
		o.sale = &Operation{Request: request, DiscountsOnly: !pays}
		o.addWrite(Operation{Kind: kindRedeem, Request: request, DiscountsOnly: !pays, Binds: o.id})
	case s.chance(20):
		body["idempotency_key"] = o.id + "-" + redeemables[0].id
		batch := post("/v1/redemptions/batch", object{"redemptions": []object{body}})
		o.addWrite(Operation{Kind: kindBatch, Request: batch, DiscountsOnly: !pays})
	default:
		o.addWrite(Operation{Kind: kindRedeemMore, Request: request, DiscountsOnly: !pays})
	}
}

// captureInParts reserves a gift card and charges it for a first parcel. The rest is captured or
// released.
func (o *order) captureInParts() {
	s := o.shop
	card := s.cards[0]
	session := o.id + "-parcels"

	body := o.checkoutBody(card)
	body["session"] = object{"type": "LOCK", "key": session, "multi_capture": true}
	o.add(Operation{Kind: kindReserve, Request: post("/v1/validations", body)})

	capture := func(part redeemable) {
		body["redeemables"] = []object{part.entry}
		o.addWrite(Operation{Kind: kindCapture, Request: post("/v1/redemptions", body)})
	}

	capture(withCredits(card, s.between(100, 500)))
	if s.chance(70) {
		capture(card)
	} else {
		o.release(session)
	}
}

func withCredits(card redeemable, credits int) redeemable {
	card.entry = maps.Clone(card.entry)
	card.entry["gift"] = object{"credits": credits}

	return card
}
