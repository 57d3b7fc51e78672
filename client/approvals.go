package client

import (
	"context"
	"errors"
	"io"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

type approvalKey struct{}

// Asking returns a context in which writes that need approval create an approval request. Such a
// write returns an error; pass it to Requested. Other writes run normally.
func Asking(ctx context.Context, reason string) context.Context {
	return context.WithValue(ctx, approvalKey{}, reason)
}

// Requested returns the ID of the approval request that err reports, or "".
func Requested(err error) string {
	if response := (*wire.Error)(nil); errors.As(err, &response) && response.Key == wire.KeyReleaseRequested {
		return response.ResourceID
	}
	return ""
}

// Requests lists the approval requests visible to the key, newest first.
func (c *Client) Requests(ctx context.Context) (*wire.Requests, error) {
	return get[wire.Requests](ctx, c, readCall("requests"))
}

// Request returns an approval request.
func (c *Client) Request(ctx context.Context, id string) (*wire.Request, error) {
	return get[wire.Request](ctx, c, readCall("requests", id))
}

// ReleaseRequest approves a request as the key's creator and waits for it to execute.
func (c *Client) ReleaseRequest(ctx context.Context, id string) (*wire.Request, error) {
	out := new(wire.Request)
	if err := c.do(ctx, writeCall(http.MethodPost, nil, "requests", id, "release"), out); err != nil {
		return nil, err
	}
	return out, nil
}

// DeclineRequest declines an approval request.
func (c *Client) DeclineRequest(ctx context.Context, id, reason string) (*wire.Request, error) {
	return send[wire.Request](ctx, c, writeCall(http.MethodPost, nil, "requests", id, "decline"), &wire.RequestDecline{Reason: reason})
}

// WithdrawRequest withdraws one of the key's approval requests.
func (c *Client) WithdrawRequest(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "requests", id), nil)
}

// AskForFile requests approval to export a campaign's available codes.
func (c *Client) AskForFile(ctx context.Context, req *wire.FileRequest) (*wire.Request, error) {
	return send[wire.Request](ctx, c, writeCall(http.MethodPost, nil, "requests"), req)
}

// RequestedFile writes an approved export to w. On error, w may hold partial data.
func (c *Client) RequestedFile(ctx context.Context, id string, w io.Writer) error {
	return c.receive(ctx, readCall("requests", id, "file"), w)
}

// KeptCodes reports a campaign's available codes and those reserved for exports.
func (c *Client) KeptCodes(ctx context.Context, campaign string) (*wire.KeptCodes, error) {
	return get[wire.KeptCodes](ctx, c, readCall("campaigns", campaign, "kept-codes"))
}

// FreeKeptCodes makes codes reserved for an export assignable again.
func (c *Client) FreeKeptCodes(ctx context.Context, campaign, file string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "campaigns", campaign, "kept-codes", file), nil)
}
