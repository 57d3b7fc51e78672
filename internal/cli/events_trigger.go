package cli

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

type eventsTriggerCmd struct {
	connection
	Type string `arg:"" help:"Type of the event, such as redemption.succeeded."`
	To   string `help:"Also send it to this webhook or queue, or to all that subscribe to the type." placeholder:"ID|all"`
}

func (c *eventsTriggerCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	sent, err := cl.SendTestEvent(a.ctx, &wire.TestEventSend{Type: c.Type, Receiver: c.To})
	if err != nil {
		return err
	}
	if len(sent.Receivers) == 0 && sent.Listeners == 0 {
		a.notef("scrip: no receiver for %s: start scrip webhook listen, or select one with --to", c.Type)
	}
	err = a.show(sent, func(t *table) {
		for _, r := range sent.Receivers {
			t.row(r.ID, r.Address, fmt.Sprintf("%d ms", r.Millis), cmp.Or(r.Error, "taken"))
		}
		if sent.Listeners > 0 {
			t.row("Listeners", sent.Listeners)
		}
	})
	if err == nil && slices.ContainsFunc(sent.Receivers, func(r wire.TestEventArrival) bool { return r.Error != "" }) {
		return errPartialFailure
	}
	return err
}
