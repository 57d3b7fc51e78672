package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// InBranch has a server ask for a branch, by its id or source id. The key of a till needs none.
func InBranch(ref string) Option { return func(q *call) { q.branch = ref } }

// PutBranch creates a branch, or changes the one with that source id. Options: Key.
func (c *Client) PutBranch(ctx context.Context, req *wire.BranchPut, opts ...Option) (*wire.Branch, error) {
	return send[wire.Branch](ctx, c, changing(http.MethodPost, opts, "branches"), req)
}

// UpdateBranch changes the fields that are set.
func (c *Client) UpdateBranch(ctx context.Context, ref string, req *wire.BranchPut) (*wire.Branch, error) {
	return send[wire.Branch](ctx, c, changing(http.MethodPut, nil, "branches", ref), req)
}

// Branch reads a branch by its id or source id.
func (c *Client) Branch(ctx context.Context, ref string) (*wire.Branch, error) {
	return get[wire.Branch](ctx, c, reading("branches", ref))
}

// Branches lists branches, also those that are closed.
func (c *Client) Branches(ctx context.Context, p Page) (*wire.List[wire.Branch], error) {
	return get[wire.List[wire.Branch]](ctx, c, reading("branches").ask(p.values()))
}

// PutTill creates a till, or changes the one with that source id. Options: Key.
func (c *Client) PutTill(ctx context.Context, req *wire.TillPut, opts ...Option) (*wire.Till, error) {
	return send[wire.Till](ctx, c, changing(http.MethodPost, opts, "tills"), req)
}

// UpdateTill changes the fields that are set.
func (c *Client) UpdateTill(ctx context.Context, ref string, req *wire.TillPut) (*wire.Till, error) {
	return send[wire.Till](ctx, c, changing(http.MethodPut, nil, "tills", ref), req)
}

// Till reads a till by its id or source id.
func (c *Client) Till(ctx context.Context, ref string) (*wire.Till, error) {
	return get[wire.Till](ctx, c, reading("tills", ref))
}

// Tills lists tills, also those that are closed.
func (c *Client) Tills(ctx context.Context, p Page) (*wire.List[wire.Till], error) {
	return get[wire.List[wire.Till]](ctx, c, reading("tills").ask(p.values()))
}

// BranchBudgets lists the branches in which the codes of a campaign hold, with what each has taken of its limits.
func (c *Client) BranchBudgets(ctx context.Context, campaign string) (*wire.List[wire.BranchBudget], error) {
	return get[wire.List[wire.BranchBudget]](ctx, c, reading("campaigns", campaign, "branches"))
}

// DaySums says what was redeemed, sold and undone on a day, by branch and by till. date is as 2026-11-30; "" is today.
func (c *Client) DaySums(ctx context.Context, date string) (*wire.DaySums, error) {
	return get[wire.DaySums](ctx, c, reading("day-sums").ask(onDate(date)))
}

// DaySumsCSV writes the same numbers to w. It has one attempt, like ExportCSV.
func (c *Client) DaySumsCSV(ctx context.Context, date string, w io.Writer) error {
	return c.receive(ctx, reading("day-sums.csv").ask(onDate(date)), w)
}

// TillDay is DaySums of today for the till of the key.
func (c *Client) TillDay(ctx context.Context) (*wire.DaySums, error) {
	return get[wire.DaySums](ctx, c, reading("till", "day"))
}

func onDate(date string) url.Values {
	v := url.Values{}
	set(v, "date", date)
	return v
}
