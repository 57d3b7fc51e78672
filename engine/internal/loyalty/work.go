package loyalty

import (
	"context"
)

// Lead returns the leader's background tasks.
func (e *Loyalty) Lead() []func(context.Context) {
	return []func(context.Context){e.runReferrals, e.runEarnings, e.runEndedPoints}
}
