package wire

import "testing"

// Without it a template that has worked for years is refused, or a value that could mean two things is guessed at.
func TestValuesOfOtherTypesAreCoerced(t *testing.T) {
	f := func(customer, want string) {
		t.Helper()
		var req RedeemRequest
		err := req.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"}],"customer":` + customer + `}`))
		if err != nil != (want == "") || err == nil && req.Customer.SourceID != want {
			t.Errorf("%s: %+v, %v; want %q", customer, req.Customer, err, want)
		}
	}
	f(`"reader-1"`, "reader-1")
	f(`{"source_id":4711}`, "4711")
	f(`{"source_id":47.5}`, "")
	f(`{"source_id":4e3}`, "")

	var earned EarnedPoints
	if err := Decode([]byte(`{"type":"FIXED","points":"10"}`), &earned); err != nil || earned.Points.Value != 10 {
		t.Errorf("points as text: %+v, %v", earned, err)
	}
	refused(t, into[EarnedPoints], `{"points":"ten"}`, "points", KeyInvalidPayload, "must be a number")

	for _, action := range []string{`{"type":"AMOUNT","amount_off":300}`, `{"discount":{"type":"AMOUNT","amount_off":300}}`} {
		var tier PromotionTierCreate
		if err := Decode([]byte(`{"name":"t","action":`+action+`}`), &tier); err != nil || tier.Action.Discount.AmountOff.Value != 300 {
			t.Errorf("%s: %+v, %v", action, tier.Action, err)
		}
	}
}
