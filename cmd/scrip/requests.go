package main

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type requestsCmd struct {
	Ls       requestsListCmd     `cmd:"" default:"withargs" help:"List the requests that wait."`
	Show     requestsShowCmd     `cmd:"" help:"Show what a request would change."`
	Release  requestsReleaseCmd  `cmd:"" help:"Release a request, as the person who has made the key. It needs the role ADMIN."`
	Decline  requestsDeclineCmd  `cmd:"" help:"Decline a request."`
	Withdraw requestsWithdrawCmd `cmd:"" help:"Take back a request of this key."`
}

type requestsListCmd struct {
	connection
	All bool `help:"Those that are over, too."`
}

func (c *requestsListCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	list, err := cl.Requests(a.ctx)
	if err != nil {
		return err
	}
	shown := []wire.Request{}
	for _, r := range list.Data {
		if c.All || r.Status == wire.RequestWaiting || r.Status == wire.RequestReleased {
			shown = append(shown, r)
		}
	}
	if !a.json && !slices.ContainsFunc(list.Data, func(r wire.Request) bool { return !r.Mine }) {
		a.say("The requests of others are listed only for a key with the role ADMIN (in the console: Everything).")
	}
	return a.show(shown, func(t *table) {
		t.row("ID", "STATUS", "FOR", "ABOUT", "ASKED BY", "SINCE", "REASON")
		for _, r := range shown {
			t.row(r.ID, r.Status, r.Kind, r.About.Name, cmp.Or(r.AskedBy.Name, r.AskedBy.ID), r.CreatedAt, r.Reason)
		}
	})
}

// oneRequest is what the verbs about a single request have in common.
type oneRequest struct {
	connection
	ID string `arg:"" help:"Its id in the list."`
}

func (c *oneRequest) run(a *app, act func(*client.Client) (*wire.Request, error)) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	r, err := act(cl)
	if err != nil {
		return err
	}
	return a.show(r, func(t *table) {
		t.field("Request", r.ID)
		t.field("Status", r.Status)
		t.field("For", r.Kind+" "+r.About.Name)
		t.field("Asked by", cmp.Or(r.AskedBy.Name, r.AskedBy.ID))
		if r.AskedAs != nil {
			t.field("A key of", cmp.Or(r.AskedAs.Name, r.AskedAs.ID))
		}
		for _, line := range [][2]string{{"Reason", r.Reason}, {"Answer", r.Answer}, {"Result", r.ResultID}} {
			if line[1] != "" {
				t.field(line[0], line[1])
			}
		}
		if r.Codes != 0 {
			t.field("Codes", r.Codes)
		}
		if r.Money != 0 {
			t.field("Onto cards", wire.Money(r.Money, r.Currency))
		}
		for _, change := range r.Changes {
			t.field(change.Field, changedValue(change.Field, change.Before, r.Currency)+" → "+changedValue(change.Field, change.After, r.Currency))
		}
	})
}

// moneyMember is a member of JSON, at any depth of a change, whose number is money.
var moneyMember = regexp.MustCompile(`("(?:budget|balance|largest_card|releases\.(?:budget|card)_above|\w+_a_day|amount_off|\w*amount|\w*amount_limit)":)(\d+)`)

// changedValue writes money as money: who releases must not take cents for euros.
func changedValue(field string, value []byte, currency string) string {
	name := strconv.Quote(field) + ":"
	written := moneyMember.ReplaceAllStringFunc(name+string(value), func(member string) string {
		parts := moneyMember.FindStringSubmatch(member)
		minor, err := strconv.ParseInt(parts[2], 10, 64)
		if err != nil || currency == "" {
			return member
		}
		return parts[1] + wire.Money(minor, currency)
	})
	return cmp.Or(written[len(name):], "none")
}

type requestsShowCmd struct{ oneRequest }

func (c *requestsShowCmd) Run(a *app) error {
	return c.run(a, func(cl *client.Client) (*wire.Request, error) { return cl.Request(a.ctx, c.ID) })
}

type requestsReleaseCmd struct{ oneRequest }

func (c *requestsReleaseCmd) Run(a *app) error {
	return c.run(a, func(cl *client.Client) (*wire.Request, error) {
		return withKeyThatDecides(cl.ReleaseRequest(a.ctx, c.ID))
	})
}

type requestsDeclineCmd struct {
	oneRequest
	Reason string `help:"Why not, for who has asked."`
}

func (c *requestsDeclineCmd) Run(a *app) error {
	return c.run(a, func(cl *client.Client) (*wire.Request, error) {
		return withKeyThatDecides(cl.DeclineRequest(a.ctx, c.ID, c.Reason))
	})
}

type requestsWithdrawCmd struct{ oneRequest }

func (c *requestsWithdrawCmd) Run(a *app) error {
	return c.run(a, func(cl *client.Client) (*wire.Request, error) {
		if err := cl.WithdrawRequest(a.ctx, c.ID); err != nil {
			return nil, err
		}
		return cl.Request(a.ctx, c.ID)
	})
}

// withKeyThatDecides says which key would not have been refused.
func withKeyThatDecides(r *wire.Request, err error) (*wire.Request, error) {
	if answer := (*wire.Error)(nil); errors.As(err, &answer) && answer.Key == wire.KeyForbidden {
		err = fmt.Errorf("%w\nTo decide, use a key with the role ADMIN (in the console: Everything), of an owner or admin who has not asked", err)
	}
	return r, err
}

// withWayToAsk says how a change goes on that needs a second person.
func withWayToAsk(err error) error {
	if id := client.Requested(err); id != "" {
		return fmt.Errorf("%w See what becomes of it: scrip requests show %s", err, id)
	}
	if answer := (*wire.Error)(nil); errors.As(err, &answer) && answer.Key == wire.KeyReleaseRequired {
		return fmt.Errorf("%w\nTo ask for the release, add --ask REASON", err)
	}
	return err
}
