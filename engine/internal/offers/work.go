package offers

import (
	"context"
)

// Lead returns the background tasks that run on the leader.
func (e *Offers) Lead() []func(context.Context) {
	return []func(context.Context){e.runGiveBacks, e.runAudit, e.runHolders}
}
