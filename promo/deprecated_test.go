package promo

import (
	"errors"
	"reflect"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
)

func TestDeprecatedJSONRoundTrip(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		`{"type":"PERCENT","percent_off":12.5,"amount_limit":500}`,
		`{"type":"FIXED","fixed_amount":0}`,
		`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"tea"}]}`,
		`{"type":"UNIT","unit_off":1,"unit_type":"cup","product":{"id":"cup","price":3},"buy":{"quantity":2,"repeat":3}}`,
		`{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[{"unit_off":2,"unit_type":"cup"}]}`,
	} {
		want, err := ParseDiscount([]byte(text))
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		j := want.ToJSON()
		if got, err := FromJSON(&j); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v", text, got, err)
		}
	}
}

func TestDeprecatedErrors(t *testing.T) {
	t.Parallel()
	parse := func(text string) error {
		_, err := ParseDiscount([]byte(text))
		return err
	}
	validate := func(items ...Item) error { return (&Order{Items: items}).Validate() }
	largest := Item{Quantity: 1, Price: coupon.AmountMax, HasPrice: true}
	if err := validate(largest); err != nil {
		t.Error(err)
	}
	for _, c := range []struct {
		err        error
		field, key string
	}{
		{parse(`[`), "discount", KeyInvalidVoucher},
		{parse(`{"type":"AMOUNT","amount_off":1.5}`), "discount.amount_off", KeyInvalidVoucher},
		{parse(`{"type":"AMOUNT","amount_off_formula":"1"}`), "discount.amount_off_formula", KeyNotSupported},
		{validate(Item{Quantity: -1}), "order.items[0].quantity", KeyInvalidOrder},
		{validate(largest, largest), "order.items[1]", KeyInvalidOrder},
	} {
		var got *FieldError
		if !errors.As(c.err, &got) || got.Field != c.field || got.Key != c.key {
			t.Errorf("got %#v, want %s at %s", c.err, c.key, c.field)
		}
	}
}
