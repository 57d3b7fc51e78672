package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// CreateBacktest starts a job that replays past orders against a campaign; see WaitBacktest. The
// orders come from a CSV or .xlsx file, or from the project if orders is nil. Options: Key.
func (c *Client) CreateBacktest(ctx context.Context, campaign string, req *wire.BacktestRequest, orders io.Reader, opts ...Option) (*wire.Backtest, error) {
	if orders == nil {
		return send[wire.Backtest](ctx, c, writeCall(http.MethodPost, opts, "campaigns", campaign, "backtests"), req)
	}
	v := url.Values{"with": req.With, "map": req.Map}
	set(v, "from", req.From.String())
	set(v, "to", req.To.String())
	set(v, "dates", req.Dates)
	if req.AutomaticPromotions {
		v.Set("automatic_promotions", "true")
	}
	if uptake, ok := req.UptakePercent.Get(); ok {
		v.Set("uptake_percent", string(wire.AppendPercent(nil, uptake)))
	}
	if seed, ok := req.Seed.Get(); ok {
		v.Set("seed", strconv.FormatInt(seed, 10))
	}
	if count, ok := req.VouchersCount.Get(); ok {
		v.Set("vouchers_count", strconv.FormatInt(count, 10))
	}
	q := writeCall(http.MethodPost, opts, "campaigns", campaign, "backtests", "upload").withQuery(v)
	q.upload, q.transfer = newUpload("orders.csv", orders), true
	return get[wire.Backtest](ctx, c, q)
}

// PreviewBacktestFile returns the mapping table of an order file, and the reason why a backtest would
// reject it, if any. It sends only the Dates and Map of the request.
func (c *Client) PreviewBacktestFile(ctx context.Context, campaign string, req *wire.BacktestRequest, orders io.Reader) (*wire.ImportReport, error) {
	v := url.Values{}
	for _, entry := range req.Map {
		v.Add("map", entry)
	}
	set(v, "dates", req.Dates)

	q := writeCall(http.MethodPost, nil, "campaigns", campaign, "backtests", "preview").withQuery(v)
	q.upload, q.transfer = newUpload("orders.csv", orders), true

	return get[wire.ImportReport](ctx, c, q)
}

// Backtest returns a backtest with its progress or report.
func (c *Client) Backtest(ctx context.Context, id string) (*wire.Backtest, error) {
	return get[wire.Backtest](ctx, c, readCall("backtests", id))
}

// Backtests lists a campaign's backtests, without reports.
func (c *Client) Backtests(ctx context.Context, campaign string, p Page) (*wire.List[wire.Backtest], error) {
	return get[wire.List[wire.Backtest]](ctx, c, readCall("campaigns", campaign, "backtests").withQuery(p.values()))
}

// CancelBacktest stops a backtest. A finished one is returned unchanged.
func (c *Client) CancelBacktest(ctx context.Context, id string) (*wire.Backtest, error) {
	return get[wire.Backtest](ctx, c, writeCall(http.MethodPost, nil, "backtests", id, "cancel"))
}

// BacktestCSV writes a backtest's per-order results to w. It does not retry.
func (c *Client) BacktestCSV(ctx context.Context, id string, w io.Writer) error {
	return c.receive(ctx, readCall("backtests", id, "orders.csv"), w)
}

// WaitBacktest polls until a backtest has a report, tolerating server restarts. A failed backtest
// returns an *Error. progress, if not nil, receives the percentage.
func (c *Client) WaitBacktest(ctx context.Context, id string, progress func(percent int64)) (*wire.Backtest, error) {
	const pollMax = 200 * time.Millisecond // most backtests take a few seconds
	intervals := pollIntervals(pollMax)
	for {
		b, err := c.Backtest(ctx, id)
		if err == nil && progress != nil {
			progress(b.Progress)
		}
		switch {
		case err != nil && (!IsUnavailable(err) || ctx.Err() != nil):
			return nil, err
		case err != nil:
		case b.Status == wire.AsyncDone:
			return b, nil
		case b.Error != nil:
			return b, &Error{Answer: *b.Error}
		case b.Status == wire.BacktestCancelled:
			return b, fmt.Errorf("backtest %s was cancelled", id)
		}
		if err := sleep(ctx, intervals.NextBackOff()); err != nil {
			return nil, fmt.Errorf("wait for backtest %s: %w", id, err)
		}
	}
}
