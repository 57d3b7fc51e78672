package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type requestsCmd struct {
	Ls       requestsListCmd     `cmd:"" aliases:"list" default:"withargs" help:"List pending approval requests."`
	Show     requestsShowCmd     `cmd:"" help:"Show the changes in an approval request."`
	Release  requestsApproveCmd  `cmd:"" aliases:"approve" help:"Approve a request as the user who created the API key. Requires the ADMIN role."`
	Decline  requestsDeclineCmd  `cmd:"" help:"Decline a request."`
	Withdraw requestsWithdrawCmd `cmd:"" help:"Withdraw a request made with this API key."`
}

type requestsListCmd struct {
	connection
	All bool `help:"Include closed requests."`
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
		a.notef("Listing other users' requests requires a key with the role ADMIN.")
	}
	return a.show(shown, func(t *table) {
		t.row("ID", "STATUS", "FOR", "ABOUT", "REQUESTED BY", "SINCE", "REASON")
		for _, r := range shown {
			t.row(r.ID, r.Status, r.Kind, r.About.Name, cmp.Or(r.AskedBy.Name, r.AskedBy.ID), r.CreatedAt, r.Reason)
		}
	})
}

// oneRequest is shared by commands on a single approval request.
type oneRequest struct {
	connection
	ID string `arg:"" help:"Approval request ID."`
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
		t.field("Requested by", cmp.Or(r.AskedBy.Name, r.AskedBy.ID))
		if r.AskedAs != nil {
			t.field("Key owner", cmp.Or(r.AskedAs.Name, r.AskedAs.ID))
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
			t.field("Added to cards", wire.Money(r.Money, r.Currency))
		}
		for _, change := range r.Changes {
			printRequestChange(t, change, r.Currency)
		}
		if r.About.Type == wire.ObjectPromotionPlan {
			t.field("Preview", "scrip promotions show "+r.About.ID+a.connectionFlags())
		}
	})
}

// offerParts are the changes that list the parts of an offer.
var offerParts = []string{"starting_campaign", "tiers", "enabled_tiers", "campaign_rules", "sets"}

// printRequestChange prints a change in one row, or a row for each field of each part that it lists.
func printRequestChange(t *table, change wire.RequestChange, currency string) {
	var parts []map[string]json.RawMessage
	if !slices.Contains(offerParts, change.Field) || json.Unmarshal(change.After, &parts) != nil {
		t.field(change.Field, changedValue(change.Field, change.Before, currency)+" → "+changedValue(change.Field, change.After, currency))
		return
	}

	for i, part := range parts {
		for _, name := range slices.Sorted(maps.Keys(part)) {
			t.field(fmt.Sprintf("%s[%d].%s", change.Field, i, name), changedValue(name, part[name], currency))
		}
	}
}

// moneyMember matches monetary JSON fields at any depth.
var moneyMember = regexp.MustCompile(`("(?:budget|balance|largest_card|releases\.(?:budget|card)_above|\w+_a_day|amount_off|\w*amount|\w*amount_limit)":)(\d+)`)

// changedValue formats amounts with their currency, so approvers do not misread minor units.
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

type requestsApproveCmd struct{ oneRequest }

func (c *requestsApproveCmd) Run(a *app) error {
	return c.run(a, func(cl *client.Client) (*wire.Request, error) {
		return withApproverHint(cl.ReleaseRequest(a.ctx, c.ID))
	})
}

type requestsDeclineCmd struct {
	oneRequest
	Reason string `help:"Reason, shown to the requester."`
}

func (c *requestsDeclineCmd) Run(a *app) error {
	return c.run(a, func(cl *client.Client) (*wire.Request, error) {
		return withApproverHint(cl.DeclineRequest(a.ctx, c.ID, c.Reason))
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

// withApproverHint explains which keys can approve, if err is forbidden.
func withApproverHint(r *wire.Request, err error) (*wire.Request, error) {
	if resp := (*wire.Error)(nil); errors.As(err, &resp) && resp.Key == wire.KeyForbidden {
		err = fmt.Errorf("%w\nTo approve or decline, use a key with the role ADMIN that belongs to an owner or admin other than the requester", err)
	}
	return r, err
}

// withApprovalHint adds the next step to approval errors.
func withApprovalHint(err error) error {
	if id := client.Requested(err); id != "" {
		return fmt.Errorf("%w Check its status with: scrip requests show %s", err, id)
	}
	if resp := (*wire.Error)(nil); errors.As(err, &resp) && resp.Key == wire.KeyReleaseRequired {
		return fmt.Errorf("%w\nTo request approval, add --ask REASON", err)
	}
	return err
}
