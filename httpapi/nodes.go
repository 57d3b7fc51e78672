package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

type nodeWatcher interface {
	Nodes(ctx context.Context, c engine.Call) (*wire.List[wire.Node], error)
}

// listNodes handles GET /staff/v1/nodes.
func listNodes(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.Node], error) { return x.server.engine.Nodes(x.ctx, x.call) })
}
