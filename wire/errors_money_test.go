package wire

import (
	"strings"
	"testing"
)

func TestDecimalAmountSuggestsMinorUnits(t *testing.T) {
	t.Parallel()
	for field, want := range map[string]bool{
		"order.amount":                true,
		"discount.amount_off":         true,
		"price":                       true,
		"redeemables[0].gift.credits": true,
		"gift.balance":                true,
		"loyalty_card.balance":        false,
		"order.items[0].quantity":     false,
		"order.amount.points":         false,
	} {
		details := fieldErr(KeyInvalidPayload, field, "%v", errNotInteger).Wire().Details
		if strings.Contains(details, "minor units") != want {
			t.Errorf("%s: %s", field, details)
		}
	}
}
