package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ automationService = (*fake)(nil)

func (f *fake) SoldCards(_ context.Context, c engine.Call, order string) (*wire.List[wire.SoldCard], error) {
	return &wire.List[wire.SoldCard]{DataRef: wire.ListData}, f.saw(c, "SoldCards", order)
}

func (f *fake) SendCard(_ context.Context, c engine.Call, order, number string) (*wire.SoldCard, error) {
	return new(wire.SoldCard), f.saw(c, "SendCard", order, number)
}

func (f *fake) ActivateCard(_ context.Context, c engine.Call, code string, req *wire.CardActivation) (*wire.SoldCard, error) {
	return new(wire.SoldCard), f.saw(c, "ActivateCard", code, req.Amount)
}

func (f *fake) CardPage(_ context.Context, name, _ string) (string, error) {
	return "<!doctype html>", f.saw(engine.Call{}, "CardPage", name)
}

func (f *fake) Automations(_ context.Context, c engine.Call) (*wire.Automations, error) {
	return new(wire.Automations), f.saw(c, "Automations")
}

func (f *fake) UpdateAutomations(_ context.Context, c engine.Call, req *wire.AutomationsUpdate) (*wire.Automations, error) {
	return new(wire.Automations), f.saw(c, "UpdateAutomations", req.Consent)
}

func (f *fake) StopPage(_ context.Context, name, _ string, stops bool) (string, error) {
	return "<!doctype html>", f.saw(engine.Call{}, "StopPage", name, stops)
}

func (f *fake) ReplaceCard(_ context.Context, c engine.Call, code string, req *wire.CardReplacement) (*wire.Voucher, error) {
	return new(wire.Voucher), f.saw(c, "ReplaceCard", code, req.Reason)
}
