package shopsim

// unusableCard returns goods after the gift card that paid for them was deleted or has expired. The
// customer must be able to spend the refund, and get it only once.
func unusableCard(d dice, name string) scenario {
	card, customer := "/v1/vouchers/"+name, object{"source_id": name}

	create := post("/v1/campaigns/"+soldCardCampaign+"/vouchers/"+name, object{"gift": object{"amount": 2000}})
	pay := post("/v1/redemptions", object{
		"redeemables": []object{voucher(name).entry},
		"customer":    customer,
		"order":       object{"source_id": name, "items": []object{{"source_id": "vase", "price": 1000, "quantity": 2}}},
	})

	end := remove(card)
	spendable := expecting(get("/v1/vouchers?customer="+name), fields{"total": "1", "vouchers.0.gift.balance": "1000"})

	if d.chance(50) {
		end = put(card, object{"expiration_date": "2001-01-01T00:00:00Z"})

		quote := object{"redeemables": []object{voucher(name).entry}, "order": object{"amount": 5000}}
		spendable = expecting(post("/v1/validations", quote), fields{"order.total_amount": "4000"})
	}

	spendable.Eventual = true

	giveBack := post("/v1/orders/"+name+"/returns", object{"items": []object{{"line": 0, "quantity": 1}}})
	parts := [][]Operation{
		{expecting(create, nil), expecting(pay, fields{"order.total_amount": "0"})},
		{expecting(end, nil)},
		{expecting(giveBack, fields{"amount": "0", "redemptions.0.gift.amount": "1000"}), spendable},
	}

	return scenario{name: name, kind: kindUnusableCard, parts: parts, expires: true}
}

// spentCard sells a card for 50.00 and a mug for 9.00, and takes the card back after 30.00 were spent. The
// refund must exclude that amount, and the card must stay empty when the order is resent.
func spentCard(d dice, name string) scenario {
	order, card := "/v1/orders/"+name, "/v1/vouchers/"+name

	balanceIs := func(amount string) Operation {
		read := expecting(get(card), fields{"gift.balance": amount})
		read.Eventual = true

		return read
	}

	lines := cardLines(5000, 1)
	lines[0]["metadata"] = object{"gift_card": object{"code": name}}

	sell := []Operation{
		expecting(post("/v1/campaigns/"+soldCardCampaign+"/vouchers/"+name, object{}), nil),
		expecting(post("/v1/redemptions", scenarioCheckout(object{"source_id": name, "items": lines})), nil),
		expecting(put(order, object{"status": "PAID"}), nil),
		balanceIs("5000"),
	}
	spend := post("/v1/redemptions", object{"redeemables": []object{voucher(name).entry}, "order": object{"amount": 3000}})

	refunds := func(r Request, amount string) Operation {
		return expecting(r, fields{"refund_amount": amount, "spent_card_amount": "3000"})
	}
	undo := pick(d,
		refunds(post(order+"/returns", object{"items": []object{{"line": 0}}}), "2000"),
		refunds(post(order+"/changes", object{"order": object{"items": lines[1:]}}), "2000"),
		refunds(post(order+"/rollbacks", object{}), "2900"))

	parts := [][]Operation{
		sell,
		{expecting(spend, nil)},
		{undo, balanceIs("0")},
		{expecting(put(order, object{"status": "FULFILLED"}), nil)},
	}

	return scenario{name: name, kind: kindSpentCard, parts: parts, audit: []Operation{balanceIs("0")}}
}
