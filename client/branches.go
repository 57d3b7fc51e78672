package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// InBranch makes a call on behalf of a store, given by ID or source ID. A register's key does not
// need it.
func InBranch(ref string) Option { return func(q *call) { q.branch = ref } }

// PutBranch upserts a store by source ID. Options: Key.
func (c *Client) PutBranch(ctx context.Context, req *wire.BranchPut, opts ...Option) (*wire.Branch, error) {
	return send[wire.Branch](ctx, c, writeCall(http.MethodPost, opts, "branches"), req)
}

// UpdateBranch changes the fields that are set.
func (c *Client) UpdateBranch(ctx context.Context, ref string, req *wire.BranchPut) (*wire.Branch, error) {
	return send[wire.Branch](ctx, c, writeCall(http.MethodPut, nil, "branches", ref), req)
}

// Branch returns a store by ID or source ID.
func (c *Client) Branch(ctx context.Context, ref string) (*wire.Branch, error) {
	return get[wire.Branch](ctx, c, readCall("branches", ref))
}

// Branches lists stores, including closed ones.
func (c *Client) Branches(ctx context.Context, p Page) (*wire.List[wire.Branch], error) {
	return get[wire.List[wire.Branch]](ctx, c, readCall("branches").withQuery(p.values()))
}

// PutTill upserts a register by source ID. Options: Key.
func (c *Client) PutTill(ctx context.Context, req *wire.TillPut, opts ...Option) (*wire.Till, error) {
	return send[wire.Till](ctx, c, writeCall(http.MethodPost, opts, "tills"), req)
}

// UpdateTill changes the fields that are set.
func (c *Client) UpdateTill(ctx context.Context, ref string, req *wire.TillPut) (*wire.Till, error) {
	return send[wire.Till](ctx, c, writeCall(http.MethodPut, nil, "tills", ref), req)
}

// Till returns a register by ID or source ID.
func (c *Client) Till(ctx context.Context, ref string) (*wire.Till, error) {
	return get[wire.Till](ctx, c, readCall("tills", ref))
}

// Tills lists registers, including closed ones.
func (c *Client) Tills(ctx context.Context, p Page) (*wire.List[wire.Till], error) {
	return get[wire.List[wire.Till]](ctx, c, readCall("tills").withQuery(p.values()))
}

// BranchBudgets lists the stores where a campaign is valid, with each store's limit usage.
func (c *Client) BranchBudgets(ctx context.Context, campaign string) (*wire.List[wire.BranchBudget], error) {
	return get[wire.List[wire.BranchBudget]](ctx, c, readCall("campaigns", campaign, "branches"))
}

// DaySums totals a day's redemptions, sales and reversals by store and register. date is
// YYYY-MM-DD; "" means today.
func (c *Client) DaySums(ctx context.Context, date string) (*wire.DaySums, error) {
	return get[wire.DaySums](ctx, c, readCall("day-sums").withQuery(onDate(date)))
}

// DaySumsCSV writes DaySums to w as CSV. It does not retry.
func (c *Client) DaySumsCSV(ctx context.Context, date string, w io.Writer) error {
	return c.receive(ctx, readCall("day-sums.csv").withQuery(onDate(date)), w)
}

// TillDay returns today's DaySums for the key's register.
func (c *Client) TillDay(ctx context.Context) (*wire.DaySums, error) {
	return get[wire.DaySums](ctx, c, readCall("till", "day"))
}

// SaleReceipt is Receipt for a key that cannot read orders. It takes only the order's ID.
func (c *Client) SaleReceipt(ctx context.Context, orderID string) (*wire.Receipt, error) {
	return get[wire.Receipt](ctx, c, readCall("till", "sales", orderID))
}

// StorePromotions returns the promotion tiers that a point of sale redeems before the request's codes.
func (c *Client) StorePromotions(ctx context.Context, req *wire.ValidateRequest) (*wire.PromotionValidation, error) {
	q := queryCall(nil, "till", "promotions")
	q.body = req.AppendJSON(nil)
	return get[wire.PromotionValidation](ctx, c, q)
}

func onDate(date string) url.Values {
	v := url.Values{}
	set(v, "date", date)
	return v
}
