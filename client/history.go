package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// ImportHistory starts a job that imports historical orders or redemptions from another system. It
// uses only the Dates, Answers and Map hints. Options: Key.
func (c *Client) ImportHistory(ctx context.Context, file io.Reader, hints wire.ImportHints, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, historyCall(file, hints, opts))
}

// TryHistory is a dry run of ImportHistory.
func (c *Client) TryHistory(ctx context.Context, file io.Reader, hints wire.ImportHints) (*wire.ImportReport, error) {
	q := historyCall(file, hints, nil)
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

func historyCall(file io.Reader, hints wire.ImportHints, opts []Option) *call {
	q := writeCall(http.MethodPost, opts, "history", "importCSV")
	q.upload, q.transfer, q.query = newUpload("history.csv", file), true, url.Values{}
	for _, entry := range hints.Map {
		q.query.Add("map", entry)
	}
	for name, value := range map[string]string{"dates": hints.Dates, "answers": hints.Answers} {
		if value != "" {
			q.query.Set(name, value)
		}
	}
	return q
}
