package offers

import (
	"context"
)

// Lead returns the background tasks that run on the leader.
func (svc *Offers) Lead() []func(context.Context) {
	return []func(context.Context){svc.runPendingRollbacks, svc.runAudit, svc.runErasedOwners}
}
