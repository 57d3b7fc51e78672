package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// CreateExport starts an export; see WaitExport. Options: Key.
func (c *Client) CreateExport(ctx context.Context, req *wire.ExportCreate, opts ...Option) (*wire.Export, error) {
	return send[wire.Export](ctx, c, writeCall(http.MethodPost, opts, "exports"), req)
}

// ExportTransactions starts an export of the ledger of a card. Options: Key.
func (c *Client) ExportTransactions(ctx context.Context, code string, req *wire.ExportCreate, opts ...Option) (*wire.Export, error) {
	return send[wire.Export](ctx, c, writeCall(http.MethodPost, opts, "vouchers", code, "transactions", "export"), req)
}

// ExportCampaignTransactions starts an export of the ledgers of a campaign's cards. Options: Key.
func (c *Client) ExportCampaignTransactions(ctx context.Context, campaign string, req *wire.ExportCreate, opts ...Option) (*wire.Export, error) {
	return send[wire.Export](ctx, c, writeCall(http.MethodPost, opts, "campaigns", campaign, "transactions", "export"), req)
}

// Export reads an export.
func (c *Client) Export(ctx context.Context, id string) (*wire.Export, error) {
	return get[wire.Export](ctx, c, readCall("exports", id))
}

// Exports lists exports.
func (c *Client) Exports(ctx context.Context, p Page) (*wire.List[wire.Export], error) {
	return get[wire.List[wire.Export]](ctx, c, readCall("exports").withQuery(p.values()))
}

// DeleteExport cancels an export and removes its file.
func (c *Client) DeleteExport(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "exports", id), nil)
}

// WaitExport polls until an export finishes or ctx is done, tolerating server restarts.
func (c *Client) WaitExport(ctx context.Context, id string) (*wire.Export, error) {
	intervals := pollIntervals(jobPollMax)
	for {
		x, err := c.Export(ctx, id)
		switch {
		case err != nil && (!IsUnavailable(err) || ctx.Err() != nil):
			return nil, err
		case err == nil && x.Status == wire.ExportDone:
			return x, nil
		case err == nil && x.Status == wire.ExportError:
			return x, fmt.Errorf("export %s failed: %s", id, x.Reason)
		}
		if err := sleep(ctx, intervals.NextBackOff()); err != nil {
			return nil, fmt.Errorf("wait for export %s: %w", id, err)
		}
	}
}

// Download writes a finished export to w. On error, w may hold partial data.
func (c *Client) Download(ctx context.Context, x *wire.Export, w io.Writer) error {
	if x.Result == nil {
		return fmt.Errorf("export %s has no file: its status is %s", x.ID, x.Status)
	}
	link, err := url.Parse(x.Result.URL)
	if err != nil {
		return fmt.Errorf("the url of export %s: %w", x.ID, err)
	}
	q := readCall("exports", x.ID).withQuery(link.Query())
	return c.receive(ctx, q, w)
}
