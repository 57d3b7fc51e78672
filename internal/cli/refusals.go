package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type refusalsCmd struct {
	connection
	Campaign string `help:"Filter by campaign name or ID." placeholder:"NAME"`
	Code     string `help:"Filter by code, or by its last four characters." placeholder:"CODE"`
	Error    string `help:"Filter by error key, such as quantity_exceeded." placeholder:"KEY"`
	Since    string `help:"Start date or time, or a duration such as 90m." placeholder:"TIME"`
	Limit    int    `help:"Maximum number of entries, or 0 for all retained. Does not apply to --counts." default:"20" placeholder:"N"`
	Counts   bool   `help:"Print counts, including declines that are no longer retained individually."`
	Step     string `help:"With --counts, group by ${enum}. Defaults to the whole period." enum:"minute,hour,day," default:""`
}

// Run lists or counts recent declines.
func (c *refusalsCmd) Run(a *app) error {
	since, err := c.check(time.Now())
	if err != nil {
		return usage(err)
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if c.Counts {
		return c.count(a, cl, since)
	}
	return c.list(a, cl, since)
}

func (c *refusalsCmd) check(now time.Time) (since wire.Time, err error) {
	switch {
	case c.Limit < 0:
		return 0, errors.New("--limit must not be negative")
	case c.Step != "" && !c.Counts:
		return 0, errors.New("--step requires --counts")
	case c.Code != "" && c.Counts:
		return 0, errors.New("declines are not counted by code: omit --counts or --code")
	case c.Since == "":
		return 0, nil
	}
	if ago, err := time.ParseDuration(c.Since); err == nil && ago > 0 {
		return wire.Time(now.Add(-ago).UnixMilli()), nil
	}
	if since, err = wire.ParseDay(c.Since); err != nil {
		return 0, fmt.Errorf("--since: %w; or a duration such as 90m", err)
	}
	return since, nil
}

type declineList struct {
	Refusals []wire.Refusal     `json:"refusals"`
	Kept     *wire.RefusalsKept `json:"kept"`
	// More reports that older matches are retained.
	More bool `json:"more"`
}

func (c *refusalsCmd) list(a *app, cl *client.Client, since wire.Time) error {
	q := client.RefusalQuery{Campaign: c.Campaign, Code: c.Code, Key: c.Error, After: since, Limit: 100}
	if c.Limit > 0 {
		q.Limit = min(c.Limit, 100)
	}
	out := declineList{Refusals: []wire.Refusal{}}
	read := func(p client.Page) (*wire.List[wire.Refusal], error) {
		q.Cursor = p.Cursor
		page, err := cl.Refusals(a.ctx, q)
		if err == nil {
			out.Kept = page.Kept
		}
		return page, err
	}
	for r, err := range client.Each(client.Page{}, read) {
		if err != nil {
			return err
		}
		if out.More = c.Limit > 0 && len(out.Refusals) == c.Limit; out.More {
			break
		}
		out.Refusals = append(out.Refusals, r)
	}
	if len(out.Refusals) == 0 {
		if err := noSuchCampaign(a.ctx, cl, c.Campaign); err != nil {
			return err
		}
	}
	return a.show(out, func(t *table) { showDeclines(t, &out, campaignNames(a.ctx, cl)) })
}

// noSuchCampaign returns an error if the campaign does not exist. Call it only for empty results,
// so a deleted campaign's data stays queryable.
func noSuchCampaign(ctx context.Context, cl *client.Client, campaign string) error {
	if campaign == "" {
		return nil
	}
	if _, err := cl.Campaign(ctx, campaign); client.IsNotFound(err) {
		return err
	}
	return nil
}

// campaignNames returns a caching name lookup that falls back to the ID.
func campaignNames(ctx context.Context, cl *client.Client) func(id string) string {
	known := map[string]string{"": ""}
	return func(id string) string {
		if _, cached := known[id]; !cached {
			known[id] = id
			if c, err := cl.Campaign(ctx, id); err == nil && c.Name != "" { // else it was deleted, or the key may not read it
				known[id] = c.Name
			}
		}
		return known[id]
	}
}

func showDeclines(t *table, out *declineList, name func(id string) string) {
	t.row("TIME", "ERROR", "CODE", "CAMPAIGN", "CUSTOMER", "ORDER", "REQUEST")
	for _, r := range out.Refusals {
		code := r.CodeLastFour
		if code != "" {
			code = "…" + code
		}
		t.row(r.CreatedAt, r.Key, code, name(r.CampaignID), r.CustomerID, r.OrderSourceID, r.RequestID)
	}
	t.blank()
	if out.More {
		t.field("More", "yes, older ones")
	}
	if out.Kept != nil {
		t.field("Retained since", out.Kept.Since)
		t.field("Dropped", out.Kept.Dropped)
		if missing := out.Kept.MissingNodes; missing != nil {
			missingNodes(t, *missing)
		}
	}
}

func (c *refusalsCmd) count(a *app, cl *client.Client, since wire.Time) error {
	counts, err := cl.RefusalCounts(a.ctx, client.RefusalCountQuery{Campaign: c.Campaign, Key: c.Error, Step: c.Step, After: since})
	if err != nil {
		return err
	}
	if len(counts.Data) == 0 {
		if err := noSuchCampaign(a.ctx, cl, c.Campaign); err != nil {
			return err
		}
	}
	return a.show(counts, func(t *table) {
		name := campaignNames(a.ctx, cl)
		t.row("TIME", "OPERATION", "ERROR", "CAMPAIGN", "COUNT")
		for _, r := range counts.Data {
			t.row(r.Time, r.Operation, r.Key, name(r.CampaignID), r.Count)
		}
		t.blank()
		t.field("Total", counts.Total)
		t.field("Counted since", counts.Since)
		t.field("Possible gap (seconds)", counts.MayMissSeconds)
		missingNodes(t, counts.MissingNodes)
	})
}

// missingNodes prints the nodes that the result does not cover.
func missingNodes(t *table, nodes []string) {
	if len(nodes) > 0 {
		t.field("Missing nodes", strings.Join(nodes, ", "))
	}
}
