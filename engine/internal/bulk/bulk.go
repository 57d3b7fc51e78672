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

// Bulk does for one engine what the package promises.
type Bulk struct {
	core    *core.Core
	node    *node.Node
	offers  *offers.Offers
	handout *handout.Handout
	Jobs    *jobRunner

	// Earns gives a program the earning rules that came with its file.
	Earns func(ctx context.Context, c core.Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error)

	exportKick chan struct{} // wakes who writes exports
	exporting  sync.Mutex    // held by who writes or removes files of exports

	listed listedRows // of Reconcile
}

// New returns it for what is on offer. OpenJobs comes before its first job.
func New(c *core.Core, n *node.Node, o *offers.Offers, h *handout.Handout) *Bulk {
	return &Bulk{core: c, node: n, offers: o, handout: h, exportKick: make(chan struct{}, 1)}
}
