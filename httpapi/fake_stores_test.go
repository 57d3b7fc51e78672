package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ branchService = (*fake)(nil)

func (f *fake) PutBranch(_ context.Context, c engine.Call, ref string, _ *wire.BranchPut) (*wire.Branch, error) {
	return new(wire.Branch), f.saw(c, "PutBranch", ref)
}

func (f *fake) Branch(_ context.Context, c engine.Call, ref string) (*wire.Branch, error) {
	return new(wire.Branch), f.saw(c, "Branch", ref)
}

func (f *fake) Branches(_ context.Context, c engine.Call, _ engine.Page) (*wire.List[wire.Branch], error) {
	return new(wire.List[wire.Branch]), f.saw(c, "Branches")
}

func (f *fake) PutTill(_ context.Context, c engine.Call, ref string, _ *wire.TillPut) (*wire.Till, error) {
	return new(wire.Till), f.saw(c, "PutTill", ref)
}

func (f *fake) Till(_ context.Context, c engine.Call, ref string) (*wire.Till, error) {
	return new(wire.Till), f.saw(c, "Till", ref)
}

func (f *fake) Tills(_ context.Context, c engine.Call, _ engine.Page) (*wire.List[wire.Till], error) {
	return new(wire.List[wire.Till]), f.saw(c, "Tills")
}

func (f *fake) BranchBudgets(_ context.Context, c engine.Call, campaign string) (*wire.List[wire.BranchBudget], error) {
	return new(wire.List[wire.BranchBudget]), f.saw(c, "BranchBudgets", campaign)
}

func (f *fake) DaySums(_ context.Context, c engine.Call, date string) (*wire.DaySums, error) {
	return new(wire.DaySums), f.saw(c, "DaySums", date)
}

func (f *fake) StorePromotions(_ context.Context, c engine.Call, _ *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return &wire.PromotionValidation{Promotions: []wire.PromotionOffer{}}, f.saw(c, "StorePromotions")
}

func (f *fake) TillDay(_ context.Context, c engine.Call) (*wire.DaySums, error) {
	return new(wire.DaySums), f.saw(c, "TillDay")
}
