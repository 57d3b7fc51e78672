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
