package access

import (
	"context"
)

// Lead returns the leader's background tasks.
func (p *Service) Lead() []func(context.Context) {
	return []func(context.Context){p.runMails, p.runRequests}
}

// Begin starts the background tasks that run on every node.
func (p *Service) Begin() {
	p.core.GoWork(p.logAttempts)
	p.core.GoWork(p.sendDeferredMails)
	p.core.GoWork(p.writeKeyUses)
	if !p.core.IsStandalone() {
		p.core.GoWork(p.runGossip)
	}
}
