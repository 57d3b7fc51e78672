package access

import (
	"net/netip"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Changes through public keys are rate limited per customer and network, so that a bot cannot
// exhaust a campaign. Counts are shared between nodes; see gossip.go.

const (
	publicActionWindow = time.Hour
	customerActsMax    = 60
	// networkActsMax allows for an office behind one address.
	networkActsMax = 600
	// actorsMax bounds the tracked actors, at 100 bytes each. Reaching it resets all counts.
	actorsMax = 65_536
)

// actor is a customer or a network.
type actor struct {
	project  uint32
	customer coupon.Hash
	network  netip.Prefix
}

type actionLimiter struct {
	gossip *gossip // nil on a standalone node

	mu    sync.Mutex
	since int64            // guarded by mu
	done  map[actor]uint32 // guarded by mu
}

// admit counts or rejects one action. Anonymous actions cannot be limited and are rejected.
func (a *actionLimiter) admit(c *core.Call, customer coupon.Hash, now int64) error {
	if customer.IsZero() {
		return core.Field(c, wire.KeyMissingCustomer, "customer", "Changes made with a public key require a customer")
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.beginLocked(now)
	byCustomer := actor{project: c.Caller.Project, customer: customer}
	byNetwork := actor{project: c.Caller.Project, network: core.AsShopper(c).Network}
	if a.done[byCustomer] >= customerActsMax || byNetwork.network.IsValid() && a.done[byNetwork] >= networkActsMax {
		return rateLimitError(c, a.since+publicActionWindow.Milliseconds()-now, "This customer or network has reached the hourly limit for changes with public keys")
	}
	a.recordLocked(byCustomer, byNetwork)
	a.gossip.add(gossipEvent{Project: byCustomer.project, Actor: customer, Network: byNetwork.network})
	return nil
}

// recordRemote counts an action from another node.
func (a *actionLimiter) recordRemote(project uint32, customer coupon.Hash, network netip.Prefix, now int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.beginLocked(now)
	a.recordLocked(actor{project: project, customer: customer}, actor{project: project, network: network})
}

func (a *actionLimiter) beginLocked(now int64) {
	if a.done == nil || len(a.done) >= actorsMax || now-a.since >= publicActionWindow.Milliseconds() {
		a.done, a.since = map[actor]uint32{}, now
	}
}

func (a *actionLimiter) recordLocked(byCustomer, byNetwork actor) {
	a.done[byCustomer]++
	if byNetwork.network.IsValid() {
		a.done[byNetwork]++
	}
}
