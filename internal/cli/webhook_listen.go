package cli

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type webhookCmds struct {
	Listen webhookListenCmd `cmd:"" help:"Stream events and forward them to a local webhook receiver."`
}

type webhookListenCmd struct {
	connection
	ForwardTo string        `required:"" help:"Receiver URL, such as http://127.0.0.1:3000/hooks." placeholder:"URL"`
	Events    []string      `help:"Comma-separated event types. Defaults to all." placeholder:"TYPE"`
	Secret    server.Secret `help:"Signing secret, as @FILE. If omitted, one is generated at each start." placeholder:"@FILE"`
}

// localNetworks returns the loopback and private networks, where forwarding is allowed without TLS.
func localNetworks() (all []netip.Prefix) {
	for _, network := range []string{"127.0.0.0/8", "::1/128", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"} {
		all = append(all, netip.MustParsePrefix(network))
	}
	return all
}

// forwarded is the result of forwarding an event.
type forwarded struct {
	Event  wire.Event `json:"event"`
	Status int        `json:"status"`
	Error  string     `json:"error,omitempty"`
	Millis int64      `json:"duration_ms"`
}

func (c *webhookListenCmd) Run(a *app) error {
	to := webhooks.NewSender(localNetworks())
	defer to.Close()
	if err := to.CheckURL(c.ForwardTo); err != nil {
		return usage(fmt.Errorf("--forward-to %w", err))
	}
	for _, kind := range c.Events {
		if !slices.Contains(wire.EventTypes(), kind) {
			return usage(fmt.Errorf("--events: unknown event type %q; see docs/guides/webhooks.md", kind))
		}
	}
	signingSecret, err := c.Secret.Reveal("secret")
	if err != nil {
		return usage(err)
	}
	if signingSecret == "" {
		signingSecret = webhooks.NewSecret()
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if _, err := cl.Project(a.ctx); err != nil { // Follow would silently wait for an unavailable server
		return err
	}
	a.notef("Forwarding events to %s, signed with the secret %s\nPress Ctrl-C to stop", c.ForwardTo, signingSecret)
	err = cl.Follow(a.ctx, client.EventQuery{Tests: true}, func(e wire.Event) error {
		if e.Data.Past || len(c.Events) > 0 && !slices.Contains(c.Events, e.Type) {
			return nil
		}
		if e.By != nil {
			e.By.Name = "" // webhooks omit the name
		}
		return a.showForwarded(c.forward(a.ctx, to, signingSecret, &e))
	})
	if errors.Is(err, context.Canceled) && a.ctx.Err() != nil {
		return nil // Ctrl-C is a normal exit
	}
	return err
}

// forward sends an event without retrying, so failures show immediately.
func (c *webhookListenCmd) forward(ctx context.Context, to *webhooks.Sender, signingSecret string, e *wire.Event) *forwarded {
	out, began := &forwarded{Event: *e}, time.Now()
	body, err := webhooks.Body(e)
	if err == nil {
		out.Status, err = to.Send(ctx, &webhooks.Message{URL: c.ForwardTo, Secret: signingSecret, ID: e.ID, Body: body, At: began})
	}
	out.Millis = time.Since(began).Milliseconds()
	switch {
	case errors.Is(err, syscall.ECONNREFUSED):
		out.Error = "nothing is listening at " + c.ForwardTo + ": start your receiver"
	case err != nil:
		out.Error = err.Error()
	}
	return out
}

func (a *app) showForwarded(f *forwarded) error {
	if a.json {
		return a.printJSON(f, "")
	}
	resp := fmt.Sprintf("%d in %d ms", f.Status, f.Millis)
	if f.Error != "" {
		resp = f.Error
	}
	_, err := fmt.Fprintf(a.out, "%s  %-38s %s  -> %s\n", f.Event.CreatedAt, f.Event.Type, printable(eventText(&f.Event, f.Event.Data.Currency)), printable(resp))
	if err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}
