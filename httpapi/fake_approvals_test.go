package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
)

func (f *fake) RequestedFile(_ context.Context, c engine.Call, id string) (string, error) {
	return "exp_1", f.saw(c, "RequestedFile", id)
}
