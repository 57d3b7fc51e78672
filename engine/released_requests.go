package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/people"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// Ask goes with a call whose caller wants to ask for a release, if it needs one.
	Ask = core.Ask
	// Repeat is a call of the API as it is kept until somebody releases it.
	Repeat = core.Repeat
	// Repeater makes a call of the API once more, and returns the id in its answer.
	Repeater = people.Repeater
)

// RepeatBy has what is released carried out from now on. Without it that waits.
func (e *Engine) RepeatBy(by Repeater) { e.people.RepeatBy(by) }

// Ask makes a request of a call that has just been refused for want of a release. The error names the request.
func (e *Engine) Ask(ctx context.Context, c Call) error { return e.people.Ask(ctx, c) }

// AskForFile asks for a file of the free codes of a campaign.
func (e *Engine) AskForFile(ctx context.Context, c Call, req *wire.FileRequest) (*wire.Request, error) {
	return e.people.AskForFile(ctx, c, req)
}

// Requests lists those that the caller may see, the newest first.
func (e *Engine) Requests(ctx context.Context, c Call) (*wire.Requests, error) {
	return e.people.Requests(ctx, c)
}

// Request reads a request.
func (e *Engine) Request(ctx context.Context, c Call, id string) (*wire.Request, error) {
	return e.people.Request(ctx, c, id)
}

// ReleaseRequest says yes, and does what was asked for, once.
func (e *Engine) ReleaseRequest(ctx context.Context, c Call, id string) (*wire.Request, error) {
	return e.people.ReleaseRequest(ctx, c, id)
}

// DeclineRequest says no.
func (e *Engine) DeclineRequest(ctx context.Context, c Call, id string, req *wire.RequestDecline) (*wire.Request, error) {
	return e.people.DeclineRequest(ctx, c, id, req)
}

// WithdrawRequest takes back what the caller has asked for.
func (e *Engine) WithdrawRequest(ctx context.Context, c Call, id string) error {
	return e.people.WithdrawRequest(ctx, c, id)
}

// RequestedFile returns the id of the export that a request has led to: for who has asked, and nobody else.
func (e *Engine) RequestedFile(ctx context.Context, c Call, id string) (export string, err error) {
	return e.people.RequestedFile(ctx, c, id)
}

// KeptCodes says how many codes of a campaign are free, what these can cost, and for which files others are kept.
func (e *Engine) KeptCodes(ctx context.Context, c Call, campaign string) (*wire.KeptCodes, error) {
	return e.offers.KeptCodes(ctx, c, campaign)
}

// FreeKeptCodes lets the codes that were kept for a file be handed out again.
func (e *Engine) FreeKeptCodes(ctx context.Context, c Call, campaign, id string) error {
	return e.offers.FreeKeptCodes(ctx, c, campaign, id)
}
