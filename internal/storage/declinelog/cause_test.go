package declinelog

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a start forgets why codes were refused, or who asks for no causes gets a key in several rows.
func TestCausesAreCountedSeparately(t *testing.T) {
	b := newBook(t)
	for _, cause := range []string{wire.ScopePerCode, wire.ScopePerCustomerPerCampaign, wire.ScopePerCode, "", "of a later version"} {
		b.Note(Refusal{Operation: Redemption, Key: wire.KeyQuantityExceeded, Project: 1, Campaign: 7, Cause: cause})
	}
	for range 3 { // from memory, from the file that was appended to, and from a finished one
		b.wants(CountQuery{Key: wire.KeyQuantityExceeded}, "- 7 redemption quantity_exceeded 5")
		got := ""
		for _, row := range b.counts(CountQuery{ByCause: true}).Rows {
			got += fmt.Sprintf("%q %d ", row.Cause, row.N)
		}
		if want := `"" 2 "per_code" 2 "per_customer_per_campaign" 1 `; got != want {
			t.Fatalf("got %s, want %s", got, want)
		}
		b.close()
		b = openBook(t, b.fs, b.clock)
	}
}
