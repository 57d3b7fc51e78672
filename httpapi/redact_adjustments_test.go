package httpapi

import (
	"fmt"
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

func TestReplayedCartHidesItsMetadataFromACheckout(t *testing.T) {
	const cart = `{"options":{"automatic_promotions":true},"order":{"source_id":"cart","amount":2000%s}}`

	n := startReal(t)
	key := n.key(`{"role":"CHECKOUT"}`)

	for _, metadata := range []string{`,"metadata":{"note":"private"}`, ""} {
		status, response := n.ask(key, post, "/v1/redemptions", fmt.Sprintf(cart, metadata))

		if shown, want := strings.Contains(response, "private"), metadata != ""; status != 200 || shown != want {
			t.Errorf("status = %d and metadata shown = %t, want 200 and %t", status, shown, want)
		}
	}
}
