package shopsim

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

const (
	latePayments = 5 // per shop

	lateBalance = 30_000 // of each gift card, and of each loyalty card in points
)

// latePayment is a quoted cart whose payment arrives after its offers may have changed. It has its own
// promotion, code, gift card and loyalty program, all named after it, besides some offers of the shop.
type latePayment struct {
	*Accountant
	evidence *trail

	cart         *order
	tier, reward string // IDs

	checkout object
	quote    pricedOrder
	echo     json.RawMessage // the quote as it was returned
	token    string
}

// cardBalances is what the two cards of a late payment hold.
type cardBalances struct{ gift, points int }

// CheckLatePayments requires that sending a quote back records it as quoted, and only once. It adds
// offers, so it must follow the checks of the shop's books.
func (a *Accountant) CheckLatePayments() {
	grocer := a.newGrocer()
	defer grocer.removeFloors()

	for i := range latePayments {
		p := &latePayment{Accountant: a, evidence: a.newTrail(), cart: newOrder(a.shop, fmt.Sprint("LATE-", i))}
		grocer.stock(p.cart)

		p.createOffers()
		p.reserve()

		// The last payment is on time, and every other one uses the token.
		if i < latePayments-1 {
			p.delay()
		}

		request := p.withQuote()
		if i%2 == 0 {
			request = p.withToken()
		}

		sale := p.pay(request)
		p.repeat(sale)
		p.resend()

		p.returnEverything(sale)
		p.repeat(sale)

		p.send(kindCancel, put(p.cart.path(), object{"status": "CANCELED"}))
		p.repeat(sale)

		p.fetch(post("/v1/campaigns/"+p.cart.id+"/disable", object{}), nil)
	}
}

func (p *latePayment) send(kind Kind, r Request) *exchange {
	x := p.try(kind, r)

	p.evidence.note(x)
	p.evidence.require(lateIsQuoted, x.succeeded(), "the request was declined")

	return x
}

// create sends a request, and returns the ID of its result.
func (p *latePayment) create(r Request) string {
	var created struct{ ID string }

	p.fetch(r, &created)
	p.evidence.note(r)

	return created.ID
}

func (p *latePayment) createOffers() {
	s, name := p.shop, p.cart.id

	campaign, tier := flashSale(name, targets(s.dice))
	p.create(campaign)
	p.tier = p.create(tier)

	p.create(post("/v1/vouchers/"+name+"-CODE", reusable(pick(s.dice, tenPercent(), object{"type": "AMOUNT", "amount_off": 333}))))
	p.create(post("/v1/vouchers/"+name+"-CARD", giftCard(lateBalance)))

	club := name + "-CLUB"
	p.create(post("/v1/loyalties", object{"name": club, "voucher": object{"type": "LOYALTY_CARD", "loyalty_card": object{"points": lateBalance}}}))
	p.create(post("/v1/campaigns/"+club+"/vouchers/"+club, object{}))

	publication := post("/v1/publications", object{"voucher": club, "customer": object{"source_id": name}})
	publication.Key = club // otherwise its ID is random
	p.create(publication)

	p.reward = p.create(post("/v1/rewards", object{"name": name, "parameters": p.anyRate()}))
	p.fetch(post("/v1/loyalties/"+club+"/rewards", []object{{"reward": p.reward}}), nil)
}

func (p *latePayment) anyRate() object {
	return object{"coin": object{"points_ratio": 100, "exchange_ratio": p.shop.between(1, 7)}}
}

func (p *latePayment) reserve() {
	s, name := p.shop, p.cart.id

	points, card := voucher(name+"-CLUB").entry, voucher(name+"-CARD").entry
	points["reward"] = object{"id": p.reward, "points": s.between(1, 900)}

	if s.chance(50) {
		card["gift"] = object{"credits": s.between(1, 3000)}
	}

	own := []object{voucher(name + "-CODE").entry, points, card}

	p.checkout = object{
		"redeemables": append(p.cart.name(sample(s.dice, s.between(0, 2), s.offers)), sample(s.dice, s.between(0, len(own)), own)...),
		"customer":    object{"source_id": name},
		"order":       p.cart.cart(),
		"options":     object{"automatic_promotions": true, "application_mode": "PARTIAL"},
		"session":     object{"key": name, "paying": true},
	}

	x := p.send(kindReserve, post("/v1/validations", p.checkout))

	var response struct {
		Order json.RawMessage
		Token string `json:"quote_token"`
	}

	err := json.Unmarshal(x.body, &response)
	p.evidence.require(validResponses, err == nil, "%v", err)

	p.quote, p.echo, p.token = x.reply.Order, response.Order, response.Token
}

// delay makes some of the changes that can come between a quote and its payment.
func (p *latePayment) delay() {
	s, name := p.shop, p.cart.id

	otherTargets := object{"type": "PERCENT", "percent_off": 30, "effect": "APPLY_TO_ITEMS", "applicable_to": targets(s.dice)}

	changes := []Request{
		post("/v1/campaigns/"+name+"/disable", object{}),
		put("/v1/promotions/tiers/"+p.tier, object{"action": object{"discount": otherTargets}}),
		post("/v1/vouchers/"+name+"-CODE/disable", object{}),
		put("/v1/vouchers/"+name+"-CODE", object{"discount": object{"type": "AMOUNT", "amount_off": 100}}),
		put("/v1/rewards/"+p.reward, object{"parameters": p.anyRate()}),
	}

	changes = sample(s.dice, s.between(0, len(changes)), changes)
	if s.chance(70) {
		changes = append(changes, endSession(name))
	}

	for _, change := range changes {
		p.fetch(change, nil)
		p.evidence.note(change)
	}
}

// payment returns the checkout as paid, with further fields.
func (p *latePayment) payment(fields object) Request {
	body := maps.Clone(p.checkout)
	maps.Copy(body, fields)

	request := post("/v1/redemptions", body).AsPaid()
	request.Key = p.cart.id + "-payment"

	return request
}

func (p *latePayment) withQuote() Request { return p.payment(object{"sold": true, "quote": p.echo}) }

func (p *latePayment) withToken() Request {
	request := post("/v1/redemptions", object{"quote_token": p.token, "options": object{"expand": []string{"order"}}})
	request.Key = p.cart.id + "-payment"

	return request
}

func (p *latePayment) balances() cardBalances {
	var card, club struct {
		Gift    struct{ Balance int }
		Loyalty struct{ Balance int } `json:"loyalty_card"`
	}

	p.fetch(get("/v1/vouchers/"+p.cart.id+"-CARD"), &card)
	p.fetch(get("/v1/vouchers/"+p.cart.id+"-CLUB"), &club)

	return cardBalances{gift: card.Gift.Balance, points: club.Loyalty.Balance}
}

// pay sends a payment, and compares the sale with its quote.
func (p *latePayment) pay(payment Request) *exchange {
	sale := p.send(kindRedeem, payment)
	p.evidence.equal(lateIsQuoted, "total_amount", sale.reply.Order.Total, p.quote.Total)

	want := cardBalances{gift: lateBalance, points: lateBalance}

	for _, offer := range p.quote.Offers {
		if offer.ID == p.cart.id+"-CARD" {
			want.gift -= offer.Amount
		}

		want.points -= offer.Points
	}

	got := p.balances()
	p.evidence.require(lateIsQuoted, got == want, "balances = %+v, want %+v", got, want)

	// The response's lines do not show over-limit amounts.
	if len(sale.reply.Redemptions) == len(p.quote.Offers) {
		sameLine := func(a, b pricedLine) bool {
			return a.Quantity == b.Quantity && a.Deducted-a.Payment == b.Deducted-b.Payment
		}
		p.evidence.require(lateIsQuoted, slices.EqualFunc(sale.reply.Order.Items, p.quote.Items, sameLine), "the lines have other discounts than those of %s", p.echo)
	}

	p.send(kindPay, put(p.cart.path(), object{"status": "PAID"})) // with older defaults, a redemption does not

	return sale
}

// repeat sends each request of the payment again. Each is replayed, unless the sale was rolled back.
func (p *latePayment) repeat(sale *exchange) {
	status := func() string {
		var order struct{ Status string }
		p.fetch(get(p.cart.path()), &order)

		return fmt.Sprintf("%s with balances %+v", order.Status, p.balances())
	}

	before := status()

	for _, request := range []Request{p.withToken(), p.withQuote(), p.payment(object{"expected_total": p.quote.Total})} {
		x := p.try(kindRedeem, request)
		p.evidence.note(x)

		isReplay := x.succeeded() && x.resultID() == sale.resultID()
		p.evidence.require(lateIsRecordedOnce, isReplay || x.reply.Key == "already_rolled_back", "the payment was not replayed")
	}

	after := status()
	p.evidence.require(lateIsRecordedOnce, after == before, "order = %s, want %s", after, before)
}

// resend sometimes writes the shop's own cart, which lacks the gifts, as an order sync does.
func (p *latePayment) resend() {
	if p.shop.chance(50) {
		p.send(kindPay, put(p.cart.path(), p.cart.cart()))
	}

	var order struct {
		Paid int `json:"paid_amount"`
	}

	p.fetch(get(p.cart.path()), &order)
	p.evidence.equal(lateIsQuoted, "paid_amount", order.Paid, p.quote.Total)
}

func (p *latePayment) returnEverything(sale *exchange) {
	var items []object

	for line, l := range sale.reply.Order.Items {
		if isOnlyGift := l.Quantity == l.addedUnits(); !isOnlyGift {
			items = append(items, object{"line": line, "quantity": l.Quantity})
		}
	}

	x := p.send(kindReturn, post("/v1/redemptions/"+sale.resultID()+"/returns", object{"items": items, "rest": true, "policy": "KEEP"}))
	p.evidence.equal(lateIsQuoted, "cash refund", x.reply.Amount, p.quote.Total)

	got, want := p.balances(), cardBalances{gift: lateBalance, points: lateBalance}
	p.evidence.require(lateIsQuoted, got == want, "balances after the return = %+v, want %+v", got, want)
}
