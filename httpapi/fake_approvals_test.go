package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ approvalService = (*fake)(nil)

func (f *fake) Ask(_ context.Context, c engine.Call) error { return f.saw(c, "Ask") }

func (f *fake) AskForFile(_ context.Context, c engine.Call, req *wire.FileRequest) (*wire.Request, error) {
	return new(wire.Request), f.saw(c, "AskForFile", req.CampaignID)
}

func (f *fake) Requests(_ context.Context, c engine.Call) (*wire.Requests, error) {
	return new(wire.Requests), f.saw(c, "Requests")
}

func (f *fake) Request(_ context.Context, c engine.Call, id string) (*wire.Request, error) {
	return new(wire.Request), f.saw(c, "Request", id)
}

func (f *fake) ReleaseRequest(_ context.Context, c engine.Call, id string) (*wire.Request, error) {
	return new(wire.Request), f.saw(c, "ReleaseRequest", id)
}

func (f *fake) DeclineRequest(_ context.Context, c engine.Call, id string, req *wire.RequestDecline) (*wire.Request, error) {
	return new(wire.Request), f.saw(c, "DeclineRequest", id, req.Reason)
}

func (f *fake) WithdrawRequest(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "WithdrawRequest", id)
}

func (f *fake) RequestedFile(_ context.Context, c engine.Call, id string) (string, error) {
	return "exp_1", f.saw(c, "RequestedFile", id)
}

func (f *fake) KeptCodes(_ context.Context, c engine.Call, campaign string) (*wire.KeptCodes, error) {
	return new(wire.KeptCodes), f.saw(c, "KeptCodes", campaign)
}

func (f *fake) FreeKeptCodes(_ context.Context, c engine.Call, campaign, id string) error {
	return f.saw(c, "FreeKeptCodes", campaign, id)
}
