package people

import (
	"context"
)

// Lead is the work of the node that leads.
func (e *People) Lead() []func(context.Context) {
	return []func(context.Context){e.runMails, e.runRequests}
}

// Begin begins the work of each node.
func (e *People) Begin() {
	e.core.GoWork(e.tellAttempts)
	e.core.GoWork(e.sendLateMails)
	e.core.GoWork(e.writeKeyUses)
	if !e.core.IsAlone() {
		e.core.GoWork(e.runGossip)
	}
}
