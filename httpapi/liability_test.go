package httpapi

import (
	"strings"
	"testing"
)

// Without it a key that may read what is owed gets the code of every card with money, which is as good as the money.
func TestLiabilityCodeMasking(t *testing.T) {
	n := startReal(t)
	n.must("", "", post, "/v1/vouchers/SECRET-7KQM", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	f := func(who, want string) {
		t.Helper()
		for _, path := range []string{"/v1/liability/cards", "/v1/liability/cards.csv"} {
			if status, response := n.ask(who, get, path, ""); status != 200 || !strings.Contains(response, want) {
				t.Errorf("%s has no %s: %d %s", path, want, status, response)
			}
		}
	}
	f("owner", "SECRET-7KQM")
	f(n.key(`{"role":"USER","scopes":["liability","codes"]}`), "SECRET-7KQM")
	f(n.key(`{"role":"VIEWER","scopes":["liability"]}`), "…7KQM")
	f(n.key(`{"role":"USER","scopes":["liability","redeem"]}`), "…7KQM")
}
