package shopsim

// grocersCart sells 2.5 kg of cheese for 60.00, with empties for −3.30. A code for half the price is entered without
// its dashes, and stops at the minimum price of 45.00. A part is returned, and the rest is weighed again and returned.
func grocersCart(name string) scenario {
	cheese, code, order := name+"-cheese", name+"-HALF-OFF", "/v1/orders/"+name

	var setup shop
	setup.setUp(post("/v1/products", object{"source_id": cheese, "price": 2400, "min_price": 1800}))
	setup.setUp(post("/v1/vouchers/"+code, reusable(object{"type": "PERCENT", "percent_off": 50})))

	lines := func(kilograms float64) []object {
		return []object{{"product_id": cheese, "quantity": kilograms}, {"product_id": "empties", "quantity": 3, "price": -110}}
	}

	sale := post("/v1/redemptions", object{
		"redeemables": []object{voucher(name + "-HALFOFF").entry},
		"order":       object{"source_id": name, "status": "PAID", "items": lines(2.5)},
	})
	returnOf := func(item object) Request { return post(order+"/returns", object{"items": []object{item}}) }

	parts := [][]Operation{
		{expecting(sale, fields{"order.total_amount": "4170", "order.items.0.quantity": "2.5"})},
		{expecting(returnOf(object{"line": 0, "quantity": 0.35}), fields{"refund_amount": "630", "items.0.left_quantity": "2.15"})},
		{expecting(post(order+"/changes", object{"order": object{"items": lines(2)}}), fields{"refund_amount": "270"})},
		{expecting(returnOf(object{"line": 0}), fields{"refund_amount": "3270", "refundable_amount": "0"})},
	}

	audit := expecting(get(order), fields{"paid_amount": "4170", "refunded_amount": "4170"})
	audit.Kind = kindRead

	return scenario{name: name, kind: kindGrocersCart, setup: setup.setup, parts: parts, audit: []Operation{audit}}
}
