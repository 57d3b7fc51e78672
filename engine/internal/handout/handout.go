package handout

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
)

// Handout creates and lists publications.
type Handout struct {
	core   *core.Core
	node   *node.Node
	offers *offers.Offers
}

// New returns the publication service of an engine.
func New(c *core.Core, n *node.Node, o *offers.Offers) *Handout {
	return &Handout{core: c, node: n, offers: o}
}
