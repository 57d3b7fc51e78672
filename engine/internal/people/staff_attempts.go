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

// Wrong passwords are counted for the member and for the network that they came from. Somebody
// who guesses another's password must not lock her out: a browser that she has signed in from
// before has a count of its own.
//
// Nodes tell each other what they have counted: see gossip.go.

const (
	// wrongPasswordsMax is how many wrong passwords there may be within triesWithin.
	wrongPasswordsMax = 10
	// wrongOfNetworkMax is more: an office is one network.
	wrongOfNetworkMax = 50
	triesWithin       = 15 * time.Minute
	// triesMax bounds what is remembered, at some 100 bytes each.
	triesMax = 16_384
	// passwordsAtOnce bounds the processors and the memory that passwords take: 19 MiB each.
	passwordsAtOnce = 2
	// passwordsWaiting is how many wait for that: less than two seconds.
	passwordsWaiting = 64
)

// tried is who a count is about: a member, with the device if it is known, or a network.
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
	gossip  *gossip // for other nodes; nil where there are none
	now     func() int64
	working chan struct{}
	waiting chan struct{}

	mu     sync.Mutex
	counts map[tried]triedCount // guarded by mu
}

func newSignInGuard(now func() int64) *signInGuard {
	return &signInGuard{now: now, working: make(chan struct{}, passwordsAtOnce), waiting: make(chan struct{}, passwordsWaiting), counts: map[tried]triedCount{}}
}

// work lets a password be checked. Its caller calls done afterwards.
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

// tries are the counts that one attempt is about.
type tries struct {
	guard   *signInGuard
	member  tried
	network tried
	most    int // for the member
}

func (g *signInGuard) of(email string, network netip.Prefix, device string) tries {
	return tries{g, tried{email: email, device: device}, tried{network: network}, wrongPasswordsMax}
}

// admit refuses who has been wrong too often.
func (t *tries) admit(c *core.Call) error {
	if left := t.left(); left > 0 {
		return tooManyFor(c, left, "Too many incorrect passwords. Try again later, or ask an admin for a sign-in link")
	}
	return nil
}

// left is for how many milliseconds an attempt is refused.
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

// left is for how many milliseconds somebody is refused. The caller holds mu.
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

// add counts. The caller holds mu.
func (g *signInGuard) add(who tried) {
	now := g.now()
	n, ok := g.counts[who]
	if !ok && len(g.counts) >= triesMax {
		// If every entry is locked out, evict the lockout that expires first.
		var evict tried
		oldest := int64(math.MaxInt64)
		for old, m := range g.counts { // a map begins anywhere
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

// passed forgets what the member got wrong.
func (t *tries) passed() {
	t.forget()
	t.guard.gossip.add(gossipAct{Member: t.member.email, Device: t.member.device, Passed: true})
}

func (t *tries) forget() {
	t.guard.mu.Lock()
	defer t.guard.mu.Unlock()
	delete(t.guard.counts, t.member)
}
