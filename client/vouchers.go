package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// CreateVoucher creates a standalone voucher, generating the code if it is empty. On success it is
// redeemable on every node (P8). Options: Key.
func (c *Client) CreateVoucher(ctx context.Context, code string, req *wire.VoucherCreate, opts ...Option) (*wire.Voucher, error) {
	parts := []string{"vouchers"}
	if code != "" {
		parts = append(parts, code)
	}
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPost, opts, parts...), req)
}

// Voucher reads a voucher by its code or id.
func (c *Client) Voucher(ctx context.Context, codeOrID string) (*wire.Voucher, error) {
	return get[wire.Voucher](ctx, c, readCall("vouchers", codeOrID))
}

// UpdateVoucher changes the fields that are set; wire.Cleared clears one.
func (c *Client) UpdateVoucher(ctx context.Context, code string, req *wire.VoucherUpdate) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPut, nil, "vouchers", code), req)
}

// DeleteVoucher deletes a voucher; its redemptions stay. Options: Force.
func (c *Client) DeleteVoucher(ctx context.Context, code string, opts ...Option) error {
	return c.do(ctx, writeCall(http.MethodDelete, opts, "vouchers", code), nil)
}

// Force lets a deletion destroy gift card balances.
func Force() Option { return func(q *call) { q.query = url.Values{"force": {"true"}} } }

// Vouchers lists vouchers.
func (c *Client) Vouchers(ctx context.Context, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	return get[wire.List[wire.Voucher]](ctx, c, readCall("vouchers").withQuery(q.values()))
}

// EnableVoucher enables a voucher for all later redemptions (P7). Options: Key.
func (c *Client) EnableVoucher(ctx context.Context, code string, opts ...Option) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPost, opts, "vouchers", code, "enable"), nil)
}

// DisableVoucher disables a voucher for all later redemptions (P7). Options: Key.
func (c *Client) DisableVoucher(ctx context.Context, code string, opts ...Option) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPost, opts, "vouchers", code, "disable"), nil)
}

// ChangeBalance credits a gift or loyalty card, or debits it if Amount is negative. Options: Key.
func (c *Client) ChangeBalance(ctx context.Context, code string, req *wire.BalanceChange, opts ...Option) (*wire.BalanceResponse, error) {
	return send[wire.BalanceResponse](ctx, c, writeCall(http.MethodPost, opts, "vouchers", code, "balance"), req)
}

// Transactions lists the ledger of a gift card or a loyalty card.
func (c *Client) Transactions(ctx context.Context, code string, p Page) (*wire.List[wire.Transaction], error) {
	return get[wire.List[wire.Transaction]](ctx, c, readCall("vouchers", code, "transactions").withQuery(p.values()))
}

// CampaignTransactions lists the combined ledger of a campaign's cards.
func (c *Client) CampaignTransactions(ctx context.Context, campaign string, p Page) (*wire.List[wire.Transaction], error) {
	return get[wire.List[wire.Transaction]](ctx, c, readCall("campaigns", campaign, "transactions").withQuery(p.values()))
}

// LiabilityQuery selects a gift card liability report.
type LiabilityQuery struct {
	Campaign string // name or id; empty for all cards
	// From (inclusive) and To (exclusive) default to the first card's creation and now.
	From, To wire.Time
}

// Liability reports the opening and closing gift card liability and the movements between them, by
// currency, with millisecond precision.
func (c *Client) Liability(ctx context.Context, q LiabilityQuery) (*wire.Liability, error) {
	v := url.Values{}
	set(v, "campaign", q.Campaign)
	set(v, "from", q.From.String())
	set(v, "to", q.To.String())
	return get[wire.Liability](ctx, c, readCall("liability").withQuery(v))
}

// Timeline lists everything that happened to a voucher.
func (c *Client) Timeline(ctx context.Context, code string, p Page) (*wire.List[wire.Event], error) {
	return get[wire.List[wire.Event]](ctx, c, readCall("vouchers", code, "timeline").withQuery(p.values()))
}
