package people

import (
	"net/netip"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// What public keys change is bounded for each customer and each network: a page may be a
// program, and what it redeems, reserves or publishes is gone for others. Nodes tell each other
// what they have counted: see gossip.go.

const (
	// publicActsWithin is the time in which the acts below are counted.
	publicActsWithin = time.Hour
	// customerActsMax is for one customer: nobody pays more carts in an hour.
	customerActsMax = 60
	// networkActsMax is for one network, in which a whole office may shop.
	networkActsMax = 600
	// actorsMax is how many customers and networks are remembered, at 100 bytes each. When
	// all places are taken, the counts begin anew.
	actorsMax = 65_536
)

// actor is a customer or a network.
type actor struct {
	project  uint32
	customer coupon.Hash
	network  netip.Prefix
}

// publicActs counts what actors did.
type actCounts struct {
	gossip *gossip // for other nodes; nil where there are none

	mu    sync.Mutex
	since int64            // guarded by mu
	done  map[actor]uint32 // guarded by mu
}

// act counts one act of a customer, or refuses it. A change in the name of nobody could not
// be bounded.
func (a *actCounts) act(c *core.Call, customer coupon.Hash, now int64) error {
	if customer.IsZero() {
		return core.Field(c, wire.KeyMissingCustomer, "customer", "Changes made with a public key require a customer")
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.beginLocked(now)
	who := actor{project: c.Caller.Project, customer: customer}
	where := actor{project: c.Caller.Project, network: core.AsShopper(c).Network}
	if a.done[who] >= customerActsMax || where.network.IsValid() && a.done[where] >= networkActsMax {
		return tooManyFor(c, a.since+publicActsWithin.Milliseconds()-now, "This customer or network has reached the hourly limit for changes with public keys")
	}
	a.noteLocked(who, where)
	a.gossip.add(gossipAct{Project: who.project, Actor: customer, Network: where.network})
	return nil
}

// note counts an act at another node.
func (a *actCounts) note(project uint32, customer coupon.Hash, network netip.Prefix, now int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.beginLocked(now)
	a.noteLocked(actor{project: project, customer: customer}, actor{project: project, network: network})
}

func (a *actCounts) beginLocked(now int64) {
	if a.done == nil || len(a.done) >= actorsMax || now-a.since >= publicActsWithin.Milliseconds() {
		a.done, a.since = map[actor]uint32{}, now
	}
}

func (a *actCounts) noteLocked(who, where actor) {
	a.done[who]++
	if where.network.IsValid() {
		a.done[where]++
	}
}
