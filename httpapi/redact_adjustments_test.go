package httpapi

import (
	"strings"
	"testing"
)

func TestAdjustmentsMaskTheirCodes(t *testing.T) {
	t.Parallel()

	const order = `{"offers":[{"id":"SECRET-1234","object":"voucher"},{"id":"promo_tier","object":"promotion_tier"}],
		"items":[{"adjustments":[{"offer":"SECRET-1234"},{"offer":"promo_tier"}]}]}`

	masked, err := redaction{codes: true}.apply([]byte(order))
	if err != nil {
		t.Fatal(err)
	}

	for text, want := range map[string]int{"SECRET": 0, "1234": 2, "promo_tier": 2} {
		if got := strings.Count(string(masked), text); got != want {
			t.Errorf("occurrences of %s = %d, want %d", text, got, want)
		}
	}
}
