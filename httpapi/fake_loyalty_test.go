package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func (f *fake) DeleteLoyaltyProgram(_ context.Context, c engine.Call, ref string) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "DeleteLoyaltyProgram", ref)
}
