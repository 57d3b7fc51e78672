package client

import (
	"context"
	"io"
	"net/url"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// OwedCardsQuery asks for the gift cards that had money at an instant.
type OwedCardsQuery struct {
	Campaign string    // name or id; empty is the whole project
	To       wire.Time // of which nothing is in the answer; without it, now
	// Cursor and Limit are for a page.
	Cursor string
	Limit  int
	// ForSpreadsheet is for a file: no spreadsheet runs or changes its texts.
	ForSpreadsheet bool
}

func (q *OwedCardsQuery) values() url.Values {
	v := url.Values{}
	set(v, "campaign", q.Campaign)
	set(v, "to", q.To.String())
	return v
}

// OwedCards lists the gift cards that had money at an instant, the newest first.
func (c *Client) OwedCards(ctx context.Context, q OwedCardsQuery) (*wire.OwedCards, error) {
	v := q.values()
	if set(v, "cursor", q.Cursor); q.Limit != 0 {
		v.Set("limit", strconv.Itoa(q.Limit))
	}
	return get[wire.OwedCards](ctx, c, reading("liability", "cards").ask(v))
}

// OwedCardsCSV writes all of these cards to w as they come. They sum up to the closing of Liability. It has one attempt, like ExportCSV.
func (c *Client) OwedCardsCSV(ctx context.Context, q OwedCardsQuery, w io.Writer) error {
	v := q.values()
	if q.ForSpreadsheet {
		v.Set("for", "spreadsheet")
	}
	return c.receive(ctx, reading("liability", "cards.csv").ask(v), w)
}

// DiscountCosts says what discounts have cost by campaign. from and to are the first day and the last, as 2027-01-31; without them, the last 30.
func (c *Client) DiscountCosts(ctx context.Context, from, to string) (*wire.DiscountCosts, error) {
	v := url.Values{}
	set(v, "from", from)
	set(v, "to", to)
	return get[wire.DiscountCosts](ctx, c, reading("discount-costs").ask(v))
}

// OrderChanges lists when a redeemed order was changed or goods of it came back, and what was due for that.
func (c *Client) OrderChanges(ctx context.Context, order string) (*wire.List[wire.OrderChanged], error) {
	return get[wire.List[wire.OrderChanged]](ctx, c, reading("orders", order, "changes"))
}
