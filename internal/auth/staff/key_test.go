package staff

import "testing"

// Without it a key gets more than its scopes say, or a leaked checkout key tops up cards.
func TestKeyLimits(t *testing.T) {
	for _, a := range Areas() {
		if !KeyLimits(0, []string{a.String()}).May(a, Read) {
			t.Errorf("a key for %s may not read there", a)
		}
	}
	f := func(role Role, scopes []string, a Area, want Right) {
		t.Helper()
		l := KeyLimits(role, scopes)
		for _, right := range []Right{Own, Read, Change} {
			if l.May(a, right) != (right <= want) {
				t.Errorf("%s with %q in %s: %s is %v", role, scopes, a, right, l.May(a, right))
			}
		}
	}
	f(0, nil, Access, Change) // ADMIN, USER and VIEWER as they were
	f(0, []string{"offers"}, Offers, Change)
	f(0, []string{"offers:read"}, Offers, Read)
	f(0, []string{"offers:read", "offers"}, Offers, Change)
	f(0, []string{"offers"}, Codes, None)
	f(0, []string{"codes:read"}, Code, Read)
	f(0, []string{"access"}, Access, Read)
	f(0, []string{"of a later version"}, Offers, None)
	f(0, []string{"offers"}, 0, None)
	f(Checkout, nil, Redeem, Change)
	f(Checkout, nil, RollBack, Change)
	f(Checkout, nil, Balances, None)
	f(Checkout, nil, Exports, None)
	f(Checkout, nil, Codes, None)
	f(Checkout, nil, Sold, None)
	f(Shop, nil, Sold, Change)
	f(Shop, nil, Products, Change)
	f(Shop, nil, Offers, Read)
	f(0, []string{"offers"}, Products, Change) // as before products had a scope
	f(0, []string{"products"}, Offers, None)
	f(0, []string{"redeem", "redemptions"}, Sold, None)
	f(Checkout, []string{"try", "balances"}, Try, Change)
	f(Checkout, []string{"try", "balances"}, Balances, None)
	f(Checkout, []string{"try"}, Redeem, None)
	for _, scope := range []string{"", "offer", "offers:change", "offers:", ":read", "Offers"} {
		if _, _, err := ParseScope(scope); err == nil {
			t.Errorf("%q is a scope", scope)
		}
	}
}
