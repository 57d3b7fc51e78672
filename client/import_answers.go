package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// ImportList imports a CSV file, with answers to import questions as in wire.ImportHints. list is
// "customers", "products" or "skus". Options: Key.
func (c *Client) ImportList(ctx context.Context, list string, file io.Reader, answers string, opts ...Option) (*wire.Accepted, error) {
	return c.ImportListWith(ctx, list, file, wire.ImportHints{Answers: answers}, opts...)
}

// ImportListWith is ImportList with a mapping. It uses how.Map and how.Answers. Options: Key.
func (c *Client) ImportListWith(ctx context.Context, list string, file io.Reader, hints wire.ImportHints, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, listCall(list, file, hints, opts))
}

// TryList is a dry run of ImportList that also reports open questions.
func (c *Client) TryList(ctx context.Context, list string, file io.Reader, answers string) (*wire.ImportReport, error) {
	return c.TryListWith(ctx, list, file, wire.ImportHints{Answers: answers})
}

// TryListWith is a dry run of ImportListWith.
func (c *Client) TryListWith(ctx context.Context, list string, file io.Reader, hints wire.ImportHints) (*wire.ImportReport, error) {
	q := listCall(list, file, hints, nil)
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

func listCall(list string, file io.Reader, hints wire.ImportHints, opts []Option) *call {
	q := writeCall(http.MethodPost, opts, list, "importCSV")
	q.upload, q.transfer, q.query = newUpload(list+".csv", file), true, url.Values{}
	for _, entry := range hints.Map {
		q.query.Add("map", entry)
	}
	if hints.Answers != "" {
		q.query.Set("answers", hints.Answers)
	}
	return q
}

// ImportAnswers lists the project's saved answers to import questions.
func (c *Client) ImportAnswers(ctx context.Context, p Page) (*wire.List[wire.ImportAnswer], error) {
	return get[wire.List[wire.ImportAnswer]](ctx, c, readCall("import-answers").withQuery(p.values()))
}

// DeleteImportAnswer deletes a saved answer, so the next import with that column prompts again.
func (c *Client) DeleteImportAnswer(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "import-answers", id), nil)
}
