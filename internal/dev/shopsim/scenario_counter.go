package shopsim

// atTheCounter sells two mugs for 9.00 each, and exchanges one for a bowl at 15.00. The customer then tops up a card
// from 10.00 to 15.00, and has the order canceled.
func atTheCounter(name string) scenario {
	order, card := "/v1/orders/"+name, name+"-CARD"

	var setup shop
	setup.setUp(post("/v1/campaigns/"+soldCardCampaign+"/vouchers/"+card, object{"gift": object{"amount": 1000}}))

	cart := object{"source_id": name, "status": "PAID", "items": []object{{"product_id": "mug", "price": 900, "quantity": 2}}}
	exchange := object{
		"returned_items": []object{{"product_id": "mug"}},
		"order":          object{"items": []object{{"product_id": "bowl", "price": 1500, "quantity": 1}}},
	}

	parts := [][]Operation{
		{expecting(post("/v1/orders", cart), nil)},
		{expecting(post(order+"/changes", exchange), fields{"difference_due": "600"})},
		{expecting(post("/v1/vouchers/"+card+"/top-ups", object{"amount": 500, "source_id": name}), fields{"balance": "1500"})},
		{canceling(order, post(order+"/cancellation", object{}), "2400")},
	}

	audit := []Operation{
		expecting(get(order+"/receipt"), fields{"state": "CANCELED", "paid_amount": "2400", "refunded_amount": "2400"}),
		expecting(get("/v1/vouchers/"+card), fields{"gift.balance": "1500"}),
	}

	for i := range audit {
		audit[i].Kind = kindRead
	}

	return scenario{name: name, kind: kindCounter, setup: setup.setup, parts: parts, audit: audit}
}
