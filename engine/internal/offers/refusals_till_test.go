package offers_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/base/basetest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without it each sale at a till counts as refusals, for the sum and the customer that the cashier is asked for.
func TestWhatATillAsksForIsNoRefusal(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ONCE-EACH", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null,"per_customer":1}}`)
	till := w.Call
	till.Caller.Staff = staff.Till
	f := func(c core.Call, code string, want int64) {
		t.Helper()
		out := new(wire.ValidationResponse)
		w.OK(w.Offers.Validate(t.Context(), c, basetest.Request(w, code, `,"order":{"amount":1000}`), out))
		counts, err := w.Offers.RefusalCounts(t.Context(), w.Call, offers.RefusalCountQuery{})
		w.OK(err)
		got := int64(0)
		for _, row := range counts.Data {
			got += row.Count
		}
		if out.Valid || got != want {
			t.Errorf("%s: valid %v, %d refusals, want %d", code, out.Valid, got, want)
		}
	}
	f(till, "ONCE-EACH", 0)
	f(till, "NO-SUCH-CODE", 1)
	f(w.Call, "ONCE-EACH", 2)
}
