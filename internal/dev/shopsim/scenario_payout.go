package shopsim

// payouts sells two mugs for 9.00 each. It refunds 4.00 without a return, takes one mug back for a fee and as store
// credit, resends the order, and cancels it.
func payouts(name string) scenario {
	order := "/v1/orders/" + name
	cart := object{"source_id": name, "status": "PAID", "items": []object{{"product_id": "mug", "price": 900, "quantity": 2}}}

	goodwill := post(order+"/returns", object{"amount": 400, "line": 0})
	forCredit := post(order+"/returns", object{"items": []object{{"line": 0}}, "fee": 100, "store_credit": true})

	parts := [][]Operation{
		{expecting(post("/v1/orders", cart), nil)},
		{expecting(goodwill, fields{"refund_amount": "400", "refundable_amount": "1400"})},
		{expecting(forCredit, fields{"amount": "700", "store_credit.amount": "600", "refund_amount": "0"})},
		{expecting(put(order, cart), fields{"total_amount": "1400"})},
		{canceling(order, post("/v1/orders", object{"source_id": name, "status": "CANCELED"}), "700")},
	}

	audit := expecting(get(order), fields{"paid_amount": "1800", "refunded_amount": "1100"})
	audit.Kind = kindRead

	return scenario{name: name, kind: kindPayout, parts: parts, audit: []Operation{audit}}
}
