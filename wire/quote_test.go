package wire

import (
	"reflect"
	"testing"
)

func TestQuoteEncodingRoundTrip(t *testing.T) {
	t.Parallel()

	line := OrderItemCalculated{
		OrderItem:                  OrderItem{ProductID: "shirt", Quantity: Some[int64](3), InitialQuantity: Some[int64](2), Amount: Some[int64](6000)},
		TotalAppliedDiscountAmount: Some[int64](2500),
		AppliedPaymentAmount:       Some[int64](500),
		Adjustments:                []Adjustment{{Offer: "promo_1", Amount: 2000}},
		Object:                     "order_item",
	}

	quote := &OrderCalculated{
		SourceID: "web-1", Currency: "EUR", Object: "order",
		Amount: 6000, TotalDiscountAmount: 2600, TotalAppliedDiscountAmount: 2500, TotalAmount: 3400,
		Items: []OrderItemCalculated{line},
		Offers: []AppliedOffer{
			{ID: "promo_1", Object: ObjectPromotionTier, Level: LevelItem, Amount: 2000},
			{ID: "CLUB", Object: ObjectVoucher, Level: LevelPayment, Amount: 500, Points: 100},
		},
	}

	sent := RedeemRequest{Sold: true, Quote: quote, Options: Options{AutomaticPromotions: true}}

	var read RedeemRequest
	if err := read.Decode(sent.AppendJSON(nil)); err != nil {
		t.Fatal(err)
	}

	if !reflect.DeepEqual(read.Quote, quote) {
		t.Errorf("quote = %+v, want %+v", read.Quote, quote)
	}

	if ignored := read.IgnoredFields(); len(ignored) > 0 {
		t.Errorf("ignored fields = %v, want none", ignored)
	}
}

func TestLostQuoteIsRejected(t *testing.T) {
	t.Parallel()

	for body, wantField := range map[string]string{
		`{"sold":true,"quote":null,"options":{"automatic_promotions":true}}`: "quote",
		`{"sold":true,"quote":null}`:                                         "",
		`{"quote":null,"options":{"automatic_promotions":true}}`:             "",
	} {
		var field string
		if err := new(RedeemRequest).Decode([]byte(body)); err != nil {
			field = err.(*FieldError).Field
		}

		if field != wantField {
			t.Errorf("rejected field of %s = %q, want %q", body, field, wantField)
		}
	}
}
