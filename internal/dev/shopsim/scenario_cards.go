package shopsim

import (
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

const (
	keysPath    = "/v1/keys"
	checkoutKey = "checkout-key"

	soldCardCampaign = "Presents"
	soldCardProduct  = "present"

	// cardSalesADay has room for one card of cardValue, but not for two.
	cardSalesADay = 50_000
	cardValue     = 30_000
)

func (s *shop) addCardSales() {
	link := object{"campaign": soldCardCampaign, "min_amount": 100, "max_amount": cardSalesADay}

	s.setUp(put("/v1/project", object{"card_sales_a_day": cardSalesADay}))
	s.setUp(post("/v1/campaigns", object{"name": soldCardCampaign, "voucher": giftCard(0)}))
	s.setUp(post("/v1/products", object{"source_id": soldCardProduct, "name": soldCardProduct, "gift_card": link}))
	s.create(checkoutKey, post(keysPath, object{"role": "CHECKOUT"}))
}

// cardLines returns a gift card, and mugs for the discount to apply to.
func cardLines(value, mugs int) []object {
	return []object{
		{"source_id": soldCardProduct, "price": value, "quantity": 1},
		{"source_id": "mug", "price": 1000, "quantity": mugs},
	}
}

func soldCards(order string) Request { return get("/v1/orders/" + order + "/gift-cards") }

// issuedCard awaits the worker that issues an order's only card.
func issuedCard(order string) Operation {
	read := expecting(soldCards(order), fields{"total": "1", "data.0.amount": strconv.Itoa(cardValue), "data.0.status": wire.CardDelivered})
	read.Kind, read.Eventual = kindRead, true

	return read
}

// provisionalStatus has a key that may not write orders send a paid status. The order's next write must
// not inherit it, so its card is issued only once the shop has marked it as paid.
func provisionalStatus(d dice, order string) scenario {
	path := "/v1/orders/" + order

	shown := fields{"order.status": wire.OrderCreated}

	redeem := func(status string) Request {
		body := scenarioCheckout(object{"source_id": order, "status": status, "items": cardLines(cardValue, 1)})

		return post("/v1/redemptions", body).as(checkoutKey)
	}

	parts := [][]Operation{{expecting(redeem(wire.OrderPaid), shown)}}
	if d.chance(40) {
		change := post(path+"/changes", object{"order": object{"status": wire.OrderPaid}}).as(checkoutKey)
		parts = [][]Operation{{expecting(redeem(wire.OrderCreated), nil), expecting(change, shown)}}
	}

	// The shop's own change carries the status over, so its key no longer reveals where that came from.
	if d.chance(60) {
		change := post(path+"/changes", object{"order": object{"items": cardLines(cardValue, 2)}})
		parts = append(parts, []Operation{expecting(change, shown)})
	}

	addNote := []Operation{
		expecting(put(path, object{"metadata": object{"carrier": "post"}}), fields{"status": wire.OrderCreated}),
		expecting(soldCards(order), fields{"total": "0"}),
	}
	pay := []Operation{
		expecting(put(path, object{"status": wire.OrderPaid}), fields{"status": wire.OrderPaid}),
		issuedCard(order),
	}

	return scenario{name: order, kind: kindProvisional, parts: append(parts, addNote, pay), audit: []Operation{issuedCard(order)}}
}
