package client

import (
	"context"
	"errors"
	"io"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

type askKey struct{}

// Asking has every change under the context ask for a release, if it needs one. Such a change then fails with an error
// in which Requested finds its request. A change that needs none is done at once.
func Asking(ctx context.Context, reason string) context.Context {
	return context.WithValue(ctx, askKey{}, reason)
}

// Requested returns the id of the request that a change has become; "" for any other error.
func Requested(err error) string {
	if answer := (*wire.Error)(nil); errors.As(err, &answer) && answer.Key == wire.KeyReleaseRequested {
		return answer.ResourceID
	}
	return ""
}

// Requests lists those that the key may see, the newest first.
func (c *Client) Requests(ctx context.Context) (*wire.Requests, error) {
	return get[wire.Requests](ctx, c, reading("requests"))
}

// Request reads a request.
func (c *Client) Request(ctx context.Context, id string) (*wire.Request, error) {
	return get[wire.Request](ctx, c, reading("requests", id))
}

// ReleaseRequest says yes as the person who has made the key, and returns when it is carried out.
func (c *Client) ReleaseRequest(ctx context.Context, id string) (*wire.Request, error) {
	out := new(wire.Request)
	if err := c.do(ctx, changing(http.MethodPost, nil, "requests", id, "release"), out); err != nil {
		return nil, err
	}
	return out, nil
}

// DeclineRequest says no.
func (c *Client) DeclineRequest(ctx context.Context, id, reason string) (*wire.Request, error) {
	return send[wire.Request](ctx, c, changing(http.MethodPost, nil, "requests", id, "decline"), &wire.RequestDecline{Reason: reason})
}

// WithdrawRequest takes back what the key has asked for.
func (c *Client) WithdrawRequest(ctx context.Context, id string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "requests", id), nil)
}

// AskForFile asks for a file of the free codes of a campaign.
func (c *Client) AskForFile(ctx context.Context, req *wire.FileRequest) (*wire.Request, error) {
	return send[wire.Request](ctx, c, changing(http.MethodPost, nil, "requests"), req)
}

// RequestedFile writes the file that the key was given to w. An error may leave a part of it.
func (c *Client) RequestedFile(ctx context.Context, id string, w io.Writer) error {
	return c.receive(ctx, reading("requests", id, "file"), w)
}

// KeptCodes says how many codes of a campaign are free, and for which files others are kept.
func (c *Client) KeptCodes(ctx context.Context, campaign string) (*wire.KeptCodes, error) {
	return get[wire.KeptCodes](ctx, c, reading("campaigns", campaign, "kept-codes"))
}

// FreeKeptCodes lets the codes that were kept for a file be handed out again.
func (c *Client) FreeKeptCodes(ctx context.Context, campaign, file string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "campaigns", campaign, "kept-codes", file), nil)
}
