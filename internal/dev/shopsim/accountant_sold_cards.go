package shopsim

import (
	"encoding/json"
	"fmt"
)

const (
	// soldCardOrders is the number of orders in each shop that sell a gift card.
	soldCardOrders = 4

	// auditedCards names the campaign and the product of those cards.
	auditedCards = "audited-cards"
)

// checkSoldCards sells gift cards, spends a part of each, and takes it back.
func (a *Accountant) checkSoldCards(s *shop, events *eventReader) {
	link := object{"campaign": auditedCards, "min_amount": 1, "max_amount": cardValue}

	a.fetch(post("/v1/campaigns", object{"name": auditedCards, "voucher": giftCard(0)}), nil)
	a.fetch(post("/v1/products", object{"source_id": auditedCards, "gift_card": link}), nil)

	for i := range soldCardOrders {
		o := &paidOrder{Accountant: a, dice: s.dice, evidence: a.newTrail(), cart: newOrder(s, fmt.Sprint("sold-card-", i))}
		o.takeBackCard()
		o.evidence.equal(refundsAgree, "refund_amount of the events", events.takeRefunds(), o.refunded)
	}
}

// takeBackCard sells a card that is named like the order, and undoes that sale in any way.
func (o *paidOrder) takeBackCard() {
	code, path := o.cart.id, o.cart.path()

	o.paid = o.between(2, cardValue)
	spent := pick(o.dice, o.between(1, o.paid-1), o.paid)
	line := object{"source_id": auditedCards, "price": o.paid, "metadata": object{"gift_card": object{"code": code}}}

	o.fetch(post("/v1/campaigns/"+auditedCards+"/vouchers/"+code, object{}), nil)
	o.send(kindRecord, post("/v1/orders", object{"source_id": code, "status": "PAID", "items": []object{line}}))
	o.server.Await(func() bool { return o.readCard(code).Gift.Balance == o.paid })

	o.send(kindRedeem, post("/v1/redemptions", object{"redeemables": []object{voucher(code).entry}, "order": object{"amount": spent}}))

	ways := []Operation{
		{Kind: kindReturn, Request: o.returnOf(object{"items": []object{{"line": 0}}})},
		{Kind: kindChange, Request: post(path+"/changes", object{"order": object{"items": []object{{"source_id": "sample", "price": 0}}}})},
		{Kind: kindRollBack, Request: post(path+"/rollbacks", object{})},
		{Kind: kindCancel, Request: put(path, object{"status": "CANCELED"})},
	}

	undo := pick(o.dice, ways...)
	x := o.send(undo.Kind, undo.Request)

	var stated struct {
		Spent int `json:"spent_card_amount"`
	}

	err := json.Unmarshal(x.body, &stated)
	o.evidence.require(validResponses, err == nil, "%s (%v)", x, err)

	o.evidence.equal(soldCardsAddUp, "refund_amount", o.recordRefund(x), o.paid-spent)
	o.evidence.equal(soldCardsAddUp, "spent_card_amount", stated.Spent, spent)
	o.evidence.equal(soldCardsAddUp, "balance", o.readCard(code).Gift.Balance, 0)
	o.checkStored()
}
