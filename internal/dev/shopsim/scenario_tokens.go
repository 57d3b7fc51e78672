package shopsim

import "github.com/scrip-engine/scrip/wire"

// quoteTokens pays two quotes by their tokens. One is on time. The other has no order number, and is paid after its
// reservation has ended, its code was disabled and its customer was erased.
func quoteTokens(name string) scenario {
	onTime, late := name+"-on-time", name+"-late"

	var setup shop
	setup.setUp(post("/v1/vouchers/"+late, reusable(object{"type": "AMOUNT", "amount_off": 250})))

	quote := func(session, code string, order object) Operation {
		order["items"] = []object{{"source_id": "ring", "price": 500, "quantity": 2}}

		op := expecting(post("/v1/validations", object{
			"redeemables": []object{voucher(code).entry},
			"customer":    object{"source_id": session},
			"order":       order,
			"session":     object{"key": session, "paying": true},
		}), isValid())
		op.Binds = session

		return op
	}

	pay := func(session, number string, want fields) Operation {
		body := object{"quote_token": placeholder(session + quoteToken), "order": object{"source_id": number}}

		return expecting(post("/v1/redemptions", body), want)
	}

	payOnTime := pay(onTime, onTime, fields{"paid": "true", "order.total_amount": "900", "beyond_limit.0.amount": ""})
	payLate := pay(late, late, fields{"paid": "true", "order.total_amount": "750", "beyond_limit.0.amount": "250"})

	read := func(path string, want fields) Operation {
		op := expecting(get(path), want)
		op.Kind = kindRead

		return op
	}

	parts := [][]Operation{
		{quote(onTime, scenarioCode, object{"source_id": onTime}), quote(late, late, object{})},
		{
			payOnTime,
			expecting(endSession(late), nil),
			expecting(post("/v1/vouchers/"+late+"/disable", object{}), nil),
			expecting(post("/v1/customers/"+late+"/permanent-deletion", object{}), nil),
		},
		{payLate, payOnTime},
		{pay(late, late+"-again", fields{"key": wire.KeyInvalidQuoteToken}), payLate},
	}

	audit := []Operation{
		read("/v1/orders/"+onTime, fields{"status": wire.OrderPaid, "paid_amount": "900"}),
		read("/v1/orders/"+late, fields{"status": wire.OrderPaid, "paid_amount": "750"}),
		read("/v1/customers/"+late, fields{"key": wire.KeyNotFound}),
	}

	return scenario{name: name, kind: kindQuoteToken, setup: setup.setup, parts: parts, audit: audit, expires: true}
}
