package loyalty

import (
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
)

// Loyalty is the loyalty service of one engine.
type Loyalty struct {
	core    *core.Core
	node    *node.Node
	offers  *offers.Offers
	handout *handout.Service

	referrals    sync.Mutex // held while rewards are given
	ordersEarned prometheus.Counter

	// rewarding keeps a cancellation from being settled between the check that a referral's order is
	// valid and its rewards, which would then never be revoked.
	rewarding   sync.RWMutex
	withholding sync.Mutex // serializes withholdRewards
}

// New returns the loyalty service.
func New(c *core.Core, n *node.Node, o *offers.Offers, h *handout.Service) *Loyalty {
	return &Loyalty{core: c, node: n, offers: o, handout: h, ordersEarned: newOrdersEarned(c.Registerer)}
}
