package people

import (
	"context"
)

// Lead returns the leader's background tasks.
func (e *People) Lead() []func(context.Context) {
	return []func(context.Context){e.runMails, e.runRequests}
}

// Begin starts the background tasks that run on every node.
func (e *People) Begin() {
	e.core.GoWork(e.tellAttempts)
	e.core.GoWork(e.sendLateMails)
	e.core.GoWork(e.writeKeyUses)
	if !e.core.IsAlone() {
		e.core.GoWork(e.runGossip)
	}
}
