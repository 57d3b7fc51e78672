package events

import "context"

// Lead returns the leader's background tasks.
func (e *Events) Lead() []func(context.Context) {
	return []func(context.Context){e.runWebhooks, e.runSinks, e.runSources, e.runLag}
}
