package shopsim

// copiedLines redeems on a stored order by its number, as a guest or another customer. The redemption
// copies a line with an engraving, which the erasure of the order's customer must remove.
func copiedLines(d dice, name string) scenario {
	const engraving = "For Ann"

	ring := object{"source_id": "ring", "price": 9000, "quantity": 2, "metadata": object{"engraving": engraving}}
	order := object{"source_id": name, "customer": object{"source_id": name}, "items": []object{ring}}

	sale := scenarioCheckout(object{"source_id": name})
	if d.chance(50) {
		sale["customer"] = object{"source_id": name + "-other"}
	}

	redeem := expecting(post("/v1/redemptions", sale), nil)
	redeem.Binds = name

	read := func(want string) Operation {
		op := expecting(get("/v1/redemptions/"+placeholder(name)), fields{"order.items.0.price": "9000", "order.items.0.metadata.engraving": want})
		op.Kind = kindRead

		return op
	}

	parts := [][]Operation{
		{expecting(post("/v1/orders", order), nil), redeem},
		{read(engraving), expecting(post("/v1/customers/"+name+"/permanent-deletion", object{}), nil), read("")},
		{read("")},
	}

	return scenario{name: name, kind: kindCopiedLines, parts: parts, audit: []Operation{read("")}}
}
