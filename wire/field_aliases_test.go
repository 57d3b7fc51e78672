package wire

import "testing"

// Without this a part becomes the whole: who gives 10.00 of a card back under another name gives all
// back, and who pays 5.00 with it pays all that it holds.
func TestPartialAmountAliasesAreRejected(t *testing.T) {
	f := func(decode func([]byte) error, body, field, meant string) {
		t.Helper()
		refused(t, decode, body, field, KeyInvalidPayload, `did you mean "`+meant+`"?`)
	}
	back := func(b []byte) error { return new(RollbackRequest).Decode(b) }
	for _, name := range []string{"credits", "total", "points", "refund_amount", "refundAmount"} {
		f(back, `{"reason":"x","`+name+`":1000}`, name, "amount")
	}
	f(back, `{"gift":{"credits":1000}}`, "gift", "amount")
	f(back, `{"items":[{"product_id":"a"}]}`, "items", "POST /v1/redemptions/{id}/returns")

	redeem := func(b []byte) error { return new(RedeemRequest).Decode(b) }
	single := func(b []byte) error { return new(RedeemRequest).DecodeFor("A", b) }
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A","credits":500}]}`, "redeemables[0].credits", "gift.credits")
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A","amount":500}]}`, "redeemables[0].amount", "gift.credits")
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A","points":500}]}`, "redeemables[0].points", "reward.points")
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A","gift":{"amount":500}}]}`, "redeemables[0].gift.amount", "credits")
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A","reward":{"credits":500}}]}`, "redeemables[0].reward.credits", "points")
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A"}],"credits":500}`, "credits", "gift.credits")
	f(single, `{"order":{"amount":4000},"credits":500}`, "credits", "gift.credits")
	f(single, `{"order":{"amount":4000},"gift":{"amount":500}}`, "gift.amount", "credits")
}

// Without this a code is used up with no discount, because its order had another name, or by who
// only wanted to try it out.
func TestOrderAndDryRunAliasesAreRejected(t *testing.T) {
	redeem := func(b []byte) error { return new(RedeemRequest).Decode(b) }
	single := func(b []byte) error { return new(RedeemRequest).DecodeFor("A", b) }
	for body, meant := range map[string]string{
		`"orders":{"amount":4000}`: "order", `"cart":{"amount":4000}`: "order", `"amount":4000`: "order.amount",
		`"order":null,"amount":4000`: "order.amount", `"items":[{"product_id":"a"}]`: "order.items",
		`"dry_run":true`: "dry", `"dryRun":true`: "dry", `"simulate":true`: "dry", `"order":{"amount":1},"preview":1`: "dry",
		`"order":{"amount":1},"amount":7,"credits":500`: "gift.credits",
	} {
		refused(t, redeem, `{"redeemables":[{"object":"voucher","id":"A"}],`+body+`}`, lastName(body), KeyInvalidPayload, `did you mean "`+meant+`"?`)
		refused(t, single, `{`+body+`}`, lastName(body), KeyInvalidPayload, `did you mean "`+meant+`"?`)
	}
	refused(t, into[ReturnRequest], `{"items":[{"product_id":"a"}],"dry_run":true}`, "dry_run", KeyInvalidPayload, `did you mean "dry"?`)
}

// lastName is the name of the last field of a body without its braces.
func lastName(body string) (name string) {
	EachField([]byte("{"+body+"}"), func(n string, _ []byte) bool { name = n; return true })
	return name
}

// Without this a client that sends back what it has read is refused.
func TestResponsesCanBeEchoed(t *testing.T) {
	for _, body := range []string{
		`{"redeemables":[{"status":"APPLICABLE","id":"A","object":"voucher","order":{"amount":4000},"applicable_to":{"total":0},
			"result":{"gift":{"credits":500}},"metadata":{},"categories":[]}],"order":{"amount":4000},"amount":4000}`,
		`{"redeemables":[{"id":"A","object":"voucher","code":"A","type":"GIFT_VOUCHER","gift":{"amount":5000,"balance":5000,"effect":"APPEND_TO_ORDER"},
			"redemption":{"quantity":null}}]}`,
		`{"redeemables":[{"object":"voucher","id":"A","credits":null,"amount":0}],"dry_run":false,"orders":[]}`,
		`{"redeemables":[{"object":"voucher","id":"A","gift":{"credits":500},"amount":500}],"credits":null}`,
	} {
		if err := new(RedeemRequest).Decode([]byte(body)); err != nil {
			t.Errorf("%s: %v", body, err)
		}
	}
	back := `{"id":"r_1","object":"redemption","amount":4000,"gift":{"amount":4000},"voucher":{"code":"A"},"order":{"amount":4000,"total_amount":0},"reward":null}`
	if err := new(RollbackRequest).Decode([]byte(back)); err != nil {
		t.Error(err)
	}
}

// Without this 5.00 that are asked beside the one voucher, and not in it, take all of the order from the card.
func TestCreditsBesideTheOneVoucherAreItsOwn(t *testing.T) {
	var r RedeemRequest
	if err := r.Decode([]byte(`{"gift":{"credits":500},"redeemables":[{"object":"voucher","id":"A"}]}`)); err != nil || r.Redeemables[0].Gift.Credits.Value != 500 {
		t.Errorf("%v, %+v", err, r.Redeemables)
	}
	const two = `"redeemables":[{"object":"voucher","id":"A"},{"object":"voucher","id":"B"`
	refused(t, r.Decode, `{"gift":{"credits":500},`+two+`}]}`, "gift", KeyInvalidPayload, "is ambiguous here")
	refused(t, r.Decode, `{"reward":{"points":5},`+two+`}]}`, "reward", KeyInvalidPayload, "is ambiguous here")
	if err := r.Decode([]byte(`{"gift":{"credits":500},` + two + `,"gift":{"credits":300}}]}`)); err != nil || r.Redeemables[0].Gift.Credits.Set || r.Redeemables[1].Gift.Credits.Value != 300 {
		t.Errorf("%v, %+v", err, r.Redeemables)
	}
}

// Without this a code that each customer may use once is used by one for ever, and an order is nobody's.
func TestCustomerIDIdentifiesCustomer(t *testing.T) {
	f := func(body string, id, source string) {
		t.Helper()
		var r RedeemRequest
		if err := r.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"}],` + body + `}`)); err != nil || r.Customer == nil || r.Customer.ID != id || r.Customer.SourceID != source {
			t.Errorf("%s: %v, %+v", body, err, r.Customer)
		}
		var o OrderPut
		if err := o.Decode([]byte(`{` + body + `}`)); err != nil || o.Customer == nil || o.Customer.ID != id || o.Customer.SourceID != source {
			t.Errorf("%s: %v, %+v", body, err, o.Customer)
		}
	}
	f(`"customer_id":"cust_1"`, "cust_1", "")
	f(`"customer_id":"ann"`, "", "ann")
	f(`"customer_id":4711`, "", "4711")
	f(`"customer_id":"cust_1","customer":{"name":"Ann"}`, "cust_1", "")
	f(`"customer_id":"cust_1","customer":{"source_id":"ann"}`, "", "ann")
	redeem := func(b []byte) error { return new(RedeemRequest).Decode(b) }
	refused(t, redeem, `{"redeemables":[{"object":"voucher","id":"A"}],"customerId":"ann"}`, "customerId", KeyInvalidPayload, `did you mean "customer"?`)
}

// Without this two mugs are one, or cost nothing, because a shop has other names for a line; or its order
// has no amount.
func TestLinesUnderOtherNames(t *testing.T) {
	f := func(line string, quantity, price, amount Opt[int64]) {
		t.Helper()
		var o OrderPut
		if err := o.Decode([]byte(`{"items":[` + line + `]}`)); err != nil || o.Items[0].Quantity != quantity || o.Items[0].Price != price || o.Items[0].Amount != amount {
			t.Errorf("%s: %v, %+v", line, err, o.Items)
		}
	}
	none := Opt[int64]{}
	f(`{"qty":2,"unit_price":450}`, Some[int64](2), Some[int64](450), none)
	f(`{"unitPrice":"450","qty":"2"}`, Some[int64](2), Some[int64](450), none)
	f(`{"qty":2,"quantity":3,"unit_price":1,"price":450}`, Some[int64](3), Some[int64](450), none)
	f(`{"quantity":3,"unit_price":{"value":7},"amount":900}`, Some[int64](3), none, Some[int64](900))
	put := func(b []byte) error { return new(OrderPut).Decode(b) }
	refused(t, put, `{"source_id":"o-1","total":900}`, "total", KeyInvalidPayload, `did you mean "amount"?`)
	redeem := func(b []byte) error { return new(RedeemRequest).Decode(b) }
	refused(t, redeem, `{"redeemables":[{"object":"voucher","id":"A"}],"order":{"total_amount":900}}`, "order.total_amount", KeyInvalidPayload, `did you mean "amount"?`)
	if err := put([]byte(`{"items":[{"qty":1,"unit_price":900}],"total":900}`)); err != nil {
		t.Error(err)
	}
	refused(t, into[ReturnRequest], `{"items":[{"product_id":"a","qty":2}]}`, "items[0].qty", KeyInvalidPayload, `did you mean "quantity"?`)
}

// Without this an export that was to have one campaign, or what a filter lets through, has everything.
func TestExportFiltersAreNotIgnored(t *testing.T) {
	create := into[ExportCreate]
	refused(t, create, `{"exported_object":"voucher","filters":{"code":{"conditions":{"$is":["A"]}}}}`, "filters", KeyInvalidPayload, `did you mean "parameters.filters"?`)
	refused(t, create, `{"exported_object":"voucher","fields":["code"]}`, "fields", KeyInvalidPayload, `did you mean "parameters.fields"?`)
	refused(t, create, `{"exported_object":"voucher","parameters":{"campaign":"Spring"}}`, "parameters.campaign", KeyInvalidPayload, `did you mean "campaign_id"?`)
	refused(t, create, `{"exported_object":"order","parameters":{"status":"PAID"}}`, "parameters.status", KeyInvalidPayload, "valid fields: order, fields, filters, campaign_id")
	if err := create([]byte(`{"exported_object":"voucher","parameters":{"order":"code"},"id":"exp_1","object":"export","status":"DONE","result":{"url":"x"},"channel":"API","user_id":null}`)); err != nil {
		t.Error(err)
	}
}
