package shopsim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
)

const (
	// paidOrders is the number of such orders in each shop.
	paidOrders = 16
	// paidOrderStepsMax bounds the operations between the payment and the last refund.
	paidOrderStepsMax = 6

	// splitCard pays a part of some orders, also in shops that have no other card.
	splitCard        = "CARD-SPLIT"
	splitCardBalance = 1_000_000
)

// paidOrder is an order whose payment the shop has collected in full. The shop then follows only
// refund_amount and difference_due, so its cash is always known and the laws have no exceptions.
type paidOrder struct {
	*Accountant
	dice
	evidence *trail

	cart     *order   // its lines are the purchased units that the customer keeps
	gifts    []int    // the units that offers have added, by line
	versions []object // the cart as sold, and after each change

	floors map[string]int // the minimum prices of products

	uses      []*use   // of the sale or the latest change
	campaigns []string // of all its uses so far

	secondRequest string // the ID of a card's redemption in a request of its own, if any

	hasAdvance    bool // a card's payment was rolled back, fully or in part
	isOnlyWritten bool // without a redemption, return or change; such an order follows the shop's latest edit

	mayLackGifts bool // a discount was rolled back, and took any gifts with it

	paid, refunded int // cash
	retained       int // of that cash, as fees and for store credit
	requests       int
}

// CheckPaidOrders sells carts, amends them at random, and refunds them in full. It starts and ends
// with nothing redeemed, and has its own random stream.
func (a *Accountant) CheckPaidOrders() {
	s := *a.shop
	s.dice = newDice(s.seed, paidOrderStream)
	s.layout = s.dice

	a.fetch(post("/v1/campaigns", object{"name": splitCard, "voucher": giftCard(splitCardBalance)}), nil)
	a.fetch(post("/v1/campaigns/"+splitCard+"/vouchers/"+splitCard, object{}), nil)
	a.funds[splitCard] = splitCardBalance

	events, grocer := a.followEvents(), a.newGrocer()

	for i := range paidOrders {
		o := &paidOrder{Accountant: a, dice: s.dice, evidence: a.newTrail(), cart: newOrder(&s, fmt.Sprint("paid-", i))}
		o.cart.isUnnumbered = i%3 == 2

		if i >= paidOrders/2 {
			o.floors = grocer.stock(o.cart)
		}

		o.sell()
		o.checkStored()

		for range o.between(0, paidOrderStepsMax) {
			pick(o.dice, o.returnUnits, o.change, o.change, o.resend, o.resend, o.rollBackCode, o.rollBackCode, o.advanceToCard, o.advanceToCard,
				o.returnUnits, o.giveGoodwill, o.giveGoodwill, o.editByWrite)()
			o.checkStored()
		}

		o.refundInFull()
		o.evidence.equal(refundsAgree, "refund_amount of the events", events.takeRefunds(), o.refunded)
	}

	grocer.removeFloors()

	// The server of a transcript runs no worker that would issue the cards.
	if _, isTranscript := a.server.(*Transcript); !isTranscript {
		a.checkSoldCards(&s, events)
	}

	a.checkNothingHeld()
}

// attempt sends a request under a new idempotency key.
func (o *paidOrder) attempt(kind Kind, r Request) *exchange {
	o.requests++
	r.Key = fmt.Sprint(o.cart.id, "-", o.requests)

	x := o.try(kind, r)
	o.evidence.note(x)

	return x
}

func (o *paidOrder) send(kind Kind, r Request) *exchange {
	x := o.attempt(kind, r)
	o.evidence.require(paidIsRefundable, x.succeeded(), "the request failed")

	return x
}

// sell pays for the cart with some of the shop's offers and cards, or with none.
func (o *paidOrder) sell() {
	o.versions = []object{o.cart.cart()}

	if o.chance(25) || !o.redeem() {
		o.record()
	}
}

// redeem reports whether the server has accepted the checkout.
func (o *paidOrder) redeem() bool {
	redeemables := o.cart.chooseRedeemables()
	if o.chance(25) {
		redeemables = redeemables[:o.IntN(2)]
	}

	card := withCredits(voucher(splitCard), o.between(500, 8000))
	hasCard := o.chance(25)
	if hasCard {
		redeemables = append(redeemables, card)
	}

	body := o.cart.checkoutBody(redeemables...)
	body["options"] = object{"application_mode": "PARTIAL", "automatic_promotions": len(redeemables) == 0 || o.chance(40)}

	if o.cart.isUnnumbered {
		body["order"].(object)["status"] = "PAID"
	}

	x := o.attempt(kindRedeem, post("/v1/redemptions", body))
	if !x.succeeded() {
		return false
	}

	o.paid = x.reply.Order.Total
	o.recordUses(x)
	o.checkFloors(x)

	if o.cart.isUnnumbered { // a register's sale is one request
		o.cart.assignedID = x.reply.Order.ID

		return true
	}

	if !hasCard && o.chance(25) {
		o.payInSecondRequest(card)
	}

	o.send(kindPay, put(o.cart.path(), object{"status": "PAID"}))

	return true
}

// payInSecondRequest adds a card to the sale, unless the server declines it.
func (o *paidOrder) payInSecondRequest(card redeemable) {
	x := o.attempt(kindRedeemMore, post("/v1/redemptions", o.cart.checkoutBody(card)))
	if x.succeeded() {
		o.paid = x.reply.Order.Total
		o.addUses(x)
		o.secondRequest = x.firstID()
	}
}

// record stores the order without a redemption, sometimes with a discount of the shop's own.
func (o *paidOrder) record() {
	sold := o.versions[0]
	o.paid, o.isOnlyWritten = sold["amount"].(int), true

	if o.chance(30) {
		discount := o.between(1, o.paid/2)
		sold["discount_amount"] = discount
		o.paid -= discount
	}

	x := o.send(kindRecord, post("/v1/orders", o.written(sold, pick(o.dice, "PAID", "FULFILLED"))))
	if o.cart.isUnnumbered {
		var stored struct{ ID string }

		err := json.Unmarshal(x.body, &stored)
		o.evidence.require(paidIsRefundable, err == nil && stored.ID != "", "the order has no ID (%v)", err)
		o.cart.assignedID = stored.ID
	}
}

// recordUses books the codes and gifts of a sale or change.
func (o *paidOrder) recordUses(x *exchange) {
	o.uses, o.gifts, o.mayLackGifts = nil, nil, false
	o.addUses(x)

	for i, item := range x.reply.Order.Items {
		if i < len(o.cart.lines) {
			item.Quantity -= o.cart.lines[i].quantity
		} else if item.Price < 0 {
			item.Quantity = 0
		}

		o.gifts = append(o.gifts, item.Quantity)
	}
}

func (o *paidOrder) addUses(x *exchange) {
	for _, m := range x.reply.Redemptions {
		o.uses = append(o.uses, &use{
			id:         m.ID,
			code:       m.code(),
			active:     true,
			credits:    m.credits(),
			isCard:     m.credits() > 0,
			isGiftCard: m.Gift.Amount > 0,
		})
		o.campaigns = append(o.campaigns, m.code())
	}
}

// recordRefund books the cash that a response tells the shop to refund, and returns it.
func (o *paidOrder) recordRefund(x *exchange) int {
	amount := o.refundAmount(x)

	o.refunded += amount
	o.evidence.atMost(refundsWithinPayments, "refunded cash", o.refunded, o.paid-o.retained)

	if o.chance(20) {
		retry := o.try(x.Kind, x.Request)
		o.evidence.equal(retriesReplay, "refund_amount of the retry", o.refundAmount(retry), amount)
	}

	return amount
}

func (o *paidOrder) refundAmount(x *exchange) int {
	var response struct {
		Amount *int `json:"refund_amount"`
	}

	err := json.Unmarshal(x.body, &response)
	o.evidence.require(refundsAgree, err == nil && response.Amount != nil, "no refund_amount in %s (%v)", x, err)

	return *cmp.Or(response.Amount, new(0))
}

// recordCredits books what a return or rollback gave back to cards.
func (o *paidOrder) recordCredits(x *exchange) {
	for _, m := range slices.Concat(x.reply.Redemptions, x.reply.Rollbacks) {
		i := slices.IndexFunc(o.uses, func(u *use) bool { return u.active && u.id == m.Redemption })
		if i < 0 {
			o.evidence.require(refundsWithinPayments, false, "%s is not an active redemption of the order", m.Redemption)
			continue
		}

		u := o.uses[i]
		o.evidence.atMost(refundsWithinPayments, "credits refunded to "+u.code, m.credits(), u.credits)
		u.credits -= m.credits()
	}
}

// cash returns what the shop still holds for the kept goods.
func (o *paidOrder) cash() int { return o.paid - o.refunded - o.retained }
