package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// Ask accompanies a call that requests approval if it is required.
	Ask = core.Ask
	// Repeat is an API call stored until it is approved.
	Repeat = core.Repeat
	// Repeater replays a stored API call and returns the ID from its response.
	Repeater = access.Repeater
)

// RepeatBy sets the function that applies approved changes. They wait until it is set.
func (e *Engine) RepeatBy(by Repeater) { e.access.RepeatBy(by) }

// Ask creates an approval request for a call just rejected for lack of approval. The returned error
// identifies the request.
func (e *Engine) Ask(ctx context.Context, c Call) error { return e.access.Ask(ctx, c) }

// AskForFile requests approval to export a campaign's available codes.
func (e *Engine) AskForFile(ctx context.Context, c Call, req *wire.FileRequest) (*wire.Request, error) {
	return e.access.AskForFile(ctx, c, req)
}

// Requests lists the approval requests visible to the caller, newest first.
func (e *Engine) Requests(ctx context.Context, c Call) (*wire.Requests, error) {
	return e.access.Requests(ctx, c)
}

// Request returns an approval request.
func (e *Engine) Request(ctx context.Context, c Call, id string) (*wire.Request, error) {
	return e.access.Request(ctx, c, id)
}

// ReleaseRequest approves a request and applies its change once.
func (e *Engine) ReleaseRequest(ctx context.Context, c Call, id string) (*wire.Request, error) {
	return e.access.ReleaseRequest(ctx, c, id)
}

// DeclineRequest declines an approval request.
func (e *Engine) DeclineRequest(ctx context.Context, c Call, id string, req *wire.RequestDecline) (*wire.Request, error) {
	return e.access.DeclineRequest(ctx, c, id, req)
}

// WithdrawRequest withdraws one of the caller's approval requests.
func (e *Engine) WithdrawRequest(ctx context.Context, c Call, id string) error {
	return e.access.WithdrawRequest(ctx, c, id)
}

// RequestedFile returns the ID of an approved export, to its requester only.
func (e *Engine) RequestedFile(ctx context.Context, c Call, id string) (export string, err error) {
	return e.access.RequestedFile(ctx, c, id)
}

// KeptCodes reports a campaign's available codes, their potential cost, and the codes reserved for
// exports.
func (e *Engine) KeptCodes(ctx context.Context, c Call, campaign string) (*wire.KeptCodes, error) {
	return e.vouchers.KeptCodes(ctx, c, campaign)
}

// FreeKeptCodes makes codes reserved for an export assignable again.
func (e *Engine) FreeKeptCodes(ctx context.Context, c Call, campaign, id string) error {
	return e.vouchers.FreeKeptCodes(ctx, c, campaign, id)
}
