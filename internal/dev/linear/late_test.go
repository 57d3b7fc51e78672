package linear

import (
	"testing"
	"time"
)

func TestLateAttemptExcusesNoDecline(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct{ isTaken, isRolledBack, isValid bool }{
		"after a rollback":         {isTaken: true, isRolledBack: true, isValid: true},
		"over the limit":           {isTaken: true},
		"declined for its own use": {},
	} {
		var h History
		h.Begin(0, Input{Kind: Create, Code: "A", Limit: 1}).End(Output{})

		retried := h.Begin(1, Input{Kind: Redeem, Code: "A", Key: "retried"})
		if c.isTaken {
			h.Begin(0, Input{Kind: Redeem, Code: "A", Key: "other"}).End(Output{Redemption: "r1"})
		}

		retried.End(Output{Refusal: Exhausted})
		if c.isRolledBack {
			h.Begin(0, Input{Kind: Rollback, Code: "A", Redemption: "r1"}).End(Output{})
		}

		retried.AddLateAttempt(Output{Redemption: "r2"})

		if err := h.Check(time.Minute); (err == nil) != c.isValid {
			t.Errorf("%s: error = %v", name, err)
		}
	}
}
