package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// ImportHistory uploads the orders or redemptions that another system has exported, and a job writes them down as past. dates is
// wire.DatesDMY or wire.DatesMDY where the file does not tell which number is the month, else "". Options: Key.
func (c *Client) ImportHistory(ctx context.Context, file io.Reader, dates string, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, historyCall(file, dates, opts))
}

// TryHistory says what would come of such a file, and changes nothing.
func (c *Client) TryHistory(ctx context.Context, file io.Reader, dates string) (*wire.ImportReport, error) {
	q := historyCall(file, dates, nil)
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

func historyCall(file io.Reader, dates string, opts []Option) *call {
	q := changing(http.MethodPost, opts, "history", "importCSV")
	q.upload, q.transfer, q.query = newUpload("history.csv", file), true, url.Values{}
	if dates != "" {
		q.query.Set("dates", dates)
	}
	return q
}
