package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a batch that is to be tried out is redeemed.
func TestDryRunItemsAreNotRedeemed(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	req, out := new(wire.BatchRequest), new(wire.BatchResponse)
	const ten = `{"redeemables":[{"object":"voucher","id":"TEN"}],"order":{"amount":1000}`
	w.ok(req.Decode([]byte(`{"redemptions":[` + ten + `,"dry":true},` + ten + `,"now":"2027-12-17T10:00:00Z"},` + ten + `}]}`)))
	w.ok(w.redemption.RedeemBatch(context.Background(), w.c, req, out))
	for _, r := range out.Results[:2] {
		if r.Error == nil || r.Error.Key != wire.KeyNotSupported || r.Error.Field != "dry" {
			t.Errorf("%+v", r)
		}
	}
	if w.used("TEN") != 1 || out.Results[2].Redemption == nil {
		t.Errorf("%d uses", w.used("TEN"))
	}
}
