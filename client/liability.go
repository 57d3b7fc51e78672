package client

import (
	"context"
	"io"
	"net/url"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// OwedCardsQuery selects gift cards with a balance at a given time.
type OwedCardsQuery struct {
	Campaign string    // name or id; empty is the whole project
	To       wire.Time // exclusive; defaults to now
	// Cursor and Limit select a page.
	Cursor string
	Limit  int
	// ForSpreadsheet escapes CSV values so that spreadsheets neither evaluate nor reformat them.
	ForSpreadsheet bool
}

func (q *OwedCardsQuery) values() url.Values {
	v := url.Values{}
	set(v, "campaign", q.Campaign)
	set(v, "to", q.To.String())
	return v
}

// OwedCards lists gift cards with a balance at a given time, newest first.
func (c *Client) OwedCards(ctx context.Context, q OwedCardsQuery) (*wire.OwedCards, error) {
	v := q.values()
	if set(v, "cursor", q.Cursor); q.Limit != 0 {
		v.Set("limit", strconv.Itoa(q.Limit))
	}
	return get[wire.OwedCards](ctx, c, readCall("liability", "cards").withQuery(v))
}

// OwedCardsCSV streams all of OwedCards to w. Their total equals the closing balance of Liability.
// It does not retry.
func (c *Client) OwedCardsCSV(ctx context.Context, q OwedCardsQuery, w io.Writer) error {
	v := q.values()
	if q.ForSpreadsheet {
		v.Set("for", "spreadsheet")
	}
	return c.receive(ctx, readCall("liability", "cards.csv").withQuery(v), w)
}

// DiscountCosts reports discount costs by campaign. Dates are inclusive, as YYYY-MM-DD, and default
// to the last 30 days.
func (c *Client) DiscountCosts(ctx context.Context, from, to string) (*wire.DiscountCosts, error) {
	v := url.Values{}
	set(v, "from", from)
	set(v, "to", to)
	return get[wire.DiscountCosts](ctx, c, readCall("discount-costs").withQuery(v))
}

// OrderChanges lists a redeemed order's edits and returns with the amounts due.
func (c *Client) OrderChanges(ctx context.Context, order string) (*wire.List[wire.OrderChanged], error) {
	return get[wire.List[wire.OrderChanged]](ctx, c, readCall("orders", order, "changes"))
}
