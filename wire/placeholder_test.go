package wire

import "testing"

// Without this all orders whose number is "undefined" are one order, which pays once for everybody.
func TestPlaceholderIDs(t *testing.T) {
	for _, s := range []string{"", " ", "\t", "0", "undefined", "null", "NULL", "None", "nil", "NaN", "false", " null ",
		"[object Object]", "order-undefined", "order_[object Object]"} {
		if !Unnamed(s) {
			t.Errorf("%q is taken for a name", s)
		}
	}
	for _, s := range []string{"1", "00", "7", "#1001", "o-1", "nul", "nancy", "nilsson", "dev.null", "undefined-17", "17-undefined", "a8f-undefined", "10000"} {
		if Unnamed(s) {
			t.Errorf("%q is taken for none", s)
		}
	}
}
