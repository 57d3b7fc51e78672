package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

type nodeWatcher interface {
	Nodes(ctx context.Context, c engine.Call) (*wire.List[wire.Node], error)
}
