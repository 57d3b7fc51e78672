package loyalty

import (
	"context"
)

// Lead returns the leader's background tasks.
func (ly *Loyalty) Lead() []func(context.Context) {
	return []func(context.Context){ly.referrals.Run, ly.earnings.Run, ly.runPointsExpiry}
}
