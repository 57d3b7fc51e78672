package test

import (
	"reflect"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a redemption that goes back as it is shows one customer to the next.
func TestPooledRedemptionIsReset(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	req := bootstraptest.Decode[wire.RedeemRequest](t, `{"redeemables":[{"object":"voucher","id":"A"}],"customer":{"source_id":"ann","email":"ann@x.example"},
		"metadata":{"till":"7"},"session":{"type":"LOCK","key":"s"},"order":{"source_id":"o1","amount":1000,"items":[{"product_id":"mug","quantity":1,"price":1000}]}}`)
	r := w.redemption.NewRedemption(&w.c, req)
	w.ok(r.Begin(t.Context()))
	_, err := r.Run(t.Context())
	w.ok(err)
	code := &r.Codes[0]
	r.Release()
	var checkZero func(v reflect.Value)
	checkZero = func(v reflect.Value) {
		for field, value := range v.Fields() {
			switch {
			case field.Name == "buf" || field.Name == "OfferBuffers":
			case field.Anonymous:
				checkZero(value)
			case !value.IsZero():
				t.Errorf("%s is kept for the next request: %v", field.Name, value)
			}
		}
	}
	checkZero(reflect.ValueOf(r).Elem())
	checkZero(reflect.ValueOf(code).Elem())
}
