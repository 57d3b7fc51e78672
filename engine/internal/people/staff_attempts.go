package people

import (
	"context"
	"math"
	"net/netip"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Wrong passwords are counted per member and network. A known device has its own counter, so an
// attacker cannot lock a member out. Counts are shared between nodes; see gossip.go.

const (
	// wrongPasswordsMax is the limit per triesWithin.
	wrongPasswordsMax = 10
	// wrongOfNetworkMax allows for an office behind one address.
	wrongOfNetworkMax = 50
	triesWithin       = 15 * time.Minute
	// triesMax is the number of counters, about 100 bytes each, at which eviction starts.
	triesMax = 16_384
	// passwordsAtOnce bounds the CPU and memory (19 MiB each) used for hashing.
	passwordsAtOnce = 2
	// passwordsWaiting bounds the hashing queue to under two seconds.
	passwordsWaiting = 64
)

// tried identifies a counter: a member with an optional device, or a network.
type tried struct {
	email, device string
	network       netip.Prefix
}

type triedCount struct {
	wrong int
	since int64
}

// signInGuard counts wrong passwords, and bounds how many are checked at once.
type signInGuard struct {
	gossip  *gossip // nil on a standalone node
	now     func() int64
	working chan struct{}
	waiting chan struct{}

	mu     sync.Mutex
	counts map[tried]triedCount // guarded by mu
}

func newSignInGuard(now func() int64) *signInGuard {
	return &signInGuard{now: now, working: make(chan struct{}, passwordsAtOnce), waiting: make(chan struct{}, passwordsWaiting), counts: map[tried]triedCount{}}
}

// work acquires a password hashing slot. The caller must call done.
func (g *signInGuard) work(ctx context.Context, c *core.Call) (done func(), err error) {
	select {
	case g.waiting <- struct{}{}:
	default:
		return nil, tooManyFor(c, 1000, "Sign-in is busy; try again shortly")
	}
	defer func() { <-g.waiting }()
	select {
	case g.working <- struct{}{}:
		return func() { <-g.working }, nil
	case <-ctx.Done():
		return nil, core.Fail(c, wire.KeyUnavailable, "Too many concurrent sign-ins; try again shortly")
	}
}

// tries refers to the counters for one attempt.
type tries struct {
	guard   *signInGuard
	member  tried
	network tried
	most    int // for the member
}

func (g *signInGuard) of(email string, network netip.Prefix, device string) tries {
	return tries{g, tried{email: email, device: device}, tried{network: network}, wrongPasswordsMax}
}

func (t *tries) admit(c *core.Call) error {
	if left := t.left(); left > 0 {
		return tooManyFor(c, left, "Too many incorrect passwords. Try again later, or ask an admin for a sign-in link")
	}
	return nil
}

// left returns the remaining lockout in milliseconds.
func (t *tries) left() int64 {
	g := t.guard
	g.mu.Lock()
	defer g.mu.Unlock()
	left := g.left(t.member, t.most)
	if t.member.device == "" && t.network.network.IsValid() {
		left = max(left, g.left(t.network, wrongOfNetworkMax))
	}
	return left
}

// left returns the remaining lockout in milliseconds. The caller holds mu.
func (g *signInGuard) left(who tried, most int) int64 {
	n, ok := g.counts[who]
	if !ok || n.wrong < most {
		return 0
	}
	return n.since + triesWithin.Milliseconds() - g.now()
}

func (t *tries) failed() {
	t.count()
	t.guard.gossip.add(gossipAct{Member: t.member.email, Device: t.member.device, Network: t.network.network})
}

func (t *tries) count() {
	g := t.guard
	g.mu.Lock()
	defer g.mu.Unlock()
	g.add(t.member)
	if t.network.network.IsValid() {
		g.add(t.network)
	}
}

// add counts a failure. The caller holds mu.
func (g *signInGuard) add(who tried) {
	now := g.now()
	n, ok := g.counts[who]
	if !ok && len(g.counts) >= triesMax {
		// If every entry is locked out, evict the lockout that expires first.
		var evict tried
		oldest := int64(math.MaxInt64)
		for old, m := range g.counts { // random order
			if now-m.since >= triesWithin.Milliseconds() || m.wrong < wrongPasswordsMax {
				evict = old
				break
			}
			if m.since < oldest {
				evict, oldest = old, m.since
			}
		}
		delete(g.counts, evict)
	}
	if now-n.since >= triesWithin.Milliseconds() {
		n = triedCount{since: now}
	}
	n.wrong++
	g.counts[who] = n
}

// passed resets the member's counter on all nodes.
func (t *tries) passed() {
	t.forget()
	t.guard.gossip.add(gossipAct{Member: t.member.email, Device: t.member.device, Passed: true})
}

func (t *tries) forget() {
	t.guard.mu.Lock()
	defer t.guard.mu.Unlock()
	delete(t.guard.counts, t.member)
}
