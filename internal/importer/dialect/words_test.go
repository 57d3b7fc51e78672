package dialect

import (
	"strings"
	"testing"
)

// Without this who has a file is told of a column that it does not have.
func TestMessagesNameFileColumns(t *testing.T) {
	is := func(header, text, want string) {
		t.Helper()
		if got := Recognise(strings.Split(header, ",")).WithSourceColumn(text); got != want {
			t.Errorf("%s: %q, want %q", header, got, want)
		}
	}
	const cards = "Code,Balance,Customer source,Last used,Last recipient email"
	is(cards, `Gift Balance is "$25", which is not in EUR`, `Balance is "$25", which is not in EUR`)
	is(cards, "Gift Balance sheet is open", "Gift Balance sheet is open")
	is(cards, "Code Balance says x", "Code Balance says x")
	is("id,percent_off,amount_off,currency", `Value is "500.0" in line 3`, `percent_off or amount_off is "500.0" in line 3`)
	is("code,discount_type,coupon_amount,date_expires", `Expiration Date is "soon"`, `date_expires is "soon"`)
}
