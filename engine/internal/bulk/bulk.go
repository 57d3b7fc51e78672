package bulk

import (
	"context"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// Bulk runs the imports, exports and bulk jobs of one engine.
type Bulk struct {
	core    *core.Core
	node    *node.Node
	offers  *offers.Offers
	handout *handout.Service
	Jobs    *jobRunner

	// Earns creates the earning rules of an imported loyalty program.
	Earns func(ctx context.Context, c core.Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error)

	exportKick chan struct{} // wakes the export writer
	exporting  sync.Mutex    // held while writing or removing export files

	reconciled reconciledRows
}

// New returns a Bulk. Call OpenJobs before starting a job.
func New(c *core.Core, n *node.Node, o *offers.Offers, h *handout.Service) *Bulk {
	return &Bulk{core: c, node: n, offers: o, handout: h, exportKick: make(chan struct{}, 1)}
}
