package events

import "context"

// Lead is the work of the node that leads.
func (e *Events) Lead() []func(context.Context) {
	return []func(context.Context){e.runWebhooks, e.runSinks, e.runSources, e.runLag}
}
