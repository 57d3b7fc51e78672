package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// An unknown code has no counters of its own to overwrite those in a pooled request.
func TestExplainShowsNoCountsOfAnEarlierRequest(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	cart := orderOf("", "1*shoe@10000")

	limit := campaignLimit("discount_amount", 5000)
	used, unused := s.offer(amountOffOrder(700), limit), s.offer(amountOffOrder(100), limit)
	s.sell(9300, withCodes(used), cart)

	explain := func(code string) (counted int64) {
		out, err := s.Redemption.Explain(s.Context(), s.Call, s.request(withCodes(code), cart))
		s.OK(err)

		for _, check := range out.Checks {
			if check.Unit == wire.UnitUses || check.Unit == wire.UnitAmount {
				counted += check.ActualNumber.Value
			}
		}

		return counted
	}

	// A pool does not always return its latest entry.
	for range 10 {
		for _, code := range []string{unused, "UNKNOWN"} {
			if got := explain(used); got != 701 {
				t.Fatalf("sum of the used code's counts = %d, want one use and 700 of the budget", got)
			}

			if got := explain(code); got != 0 {
				t.Fatalf("sum of the counts of %s = %d, want 0", code, got)
			}
		}
	}
}
