package access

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
	// wrongPasswordsMax is the limit per attemptWindow.
	wrongPasswordsMax = 10
	// wrongOfNetworkMax allows for an office behind one address.
	wrongOfNetworkMax = 50
	attemptWindow     = 15 * time.Minute
	// attemptCountersMax is the number of counters, about 100 bytes each, at which eviction starts.
	attemptCountersMax = 16_384
	// hashConcurrency bounds the CPU and memory (19 MiB each) used for hashing.
	hashConcurrency = 2
	// hashQueueMax bounds the hashing queue to under two seconds.
	hashQueueMax = 64
)

// attemptKey identifies a counter: a member with an optional device, or a network.
type attemptKey struct {
	email, device string
	network       netip.Prefix
}

type failureCount struct {
	failures int
	since    int64
}

// signInGuard counts wrong passwords, and bounds how many are checked at once.
type signInGuard struct {
	gossip  *gossip // nil on a standalone node
	now     func() int64
	working chan struct{}
	waiting chan struct{}

	mu     sync.Mutex
	counts map[attemptKey]failureCount // guarded by mu
}

func newSignInGuard(now func() int64) *signInGuard {
	return &signInGuard{now: now, working: make(chan struct{}, hashConcurrency), waiting: make(chan struct{}, hashQueueMax), counts: map[attemptKey]failureCount{}}
}

// acquire acquires a password hashing slot. The caller must call done.
func (g *signInGuard) acquire(ctx context.Context, c *core.Call) (done func(), err error) {
	select {
	case g.waiting <- struct{}{}:
	default:
		return nil, rateLimitError(c, 1000, "Sign-in is busy; try again shortly")
	}
	defer func() { <-g.waiting }()
	select {
	case g.working <- struct{}{}:
		return func() { <-g.working }, nil
	case <-ctx.Done():
		return nil, core.Fail(c, wire.KeyUnavailable, "Too many concurrent sign-ins; try again shortly")
	}
}

// signInAttempt refers to the counters for one attempt.
type signInAttempt struct {
	guard   *signInGuard
	member  attemptKey
	network attemptKey
	limit   int // for the member
}

func (g *signInGuard) attempt(email string, network netip.Prefix, device string) signInAttempt {
	return signInAttempt{g, attemptKey{email: email, device: device}, attemptKey{network: network}, wrongPasswordsMax}
}

func (s *signInAttempt) admit(c *core.Call) error {
	if left := s.lockoutMillis(); left > 0 {
		return rateLimitError(c, left, "Too many incorrect passwords. Try again later, or ask an admin for a sign-in link")
	}
	return nil
}

// lockoutMillis returns the remaining lockout in milliseconds.
func (s *signInAttempt) lockoutMillis() int64 {
	g := s.guard
	g.mu.Lock()
	defer g.mu.Unlock()
	left := g.lockoutMillis(s.member, s.limit)
	if s.member.device == "" && s.network.network.IsValid() {
		left = max(left, g.lockoutMillis(s.network, wrongOfNetworkMax))
	}
	return left
}

// lockoutMillis returns the remaining lockout in milliseconds. The caller holds mu.
func (g *signInGuard) lockoutMillis(key attemptKey, limit int) int64 {
	n, ok := g.counts[key]
	if !ok || n.failures < limit {
		return 0
	}
	return n.since + attemptWindow.Milliseconds() - g.now()
}

func (s *signInAttempt) failed() {
	s.count()
	s.guard.gossip.add(gossipEvent{Member: s.member.email, Device: s.member.device, Network: s.network.network})
}

func (s *signInAttempt) count() {
	g := s.guard
	g.mu.Lock()
	defer g.mu.Unlock()
	g.add(s.member)
	if s.network.network.IsValid() {
		g.add(s.network)
	}
}

// add counts a failure. The caller holds mu.
func (g *signInGuard) add(key attemptKey) {
	now := g.now()
	n, ok := g.counts[key]
	if !ok && len(g.counts) >= attemptCountersMax {
		// If every entry is locked out, evict the lockout that expires first.
		var evict attemptKey
		oldest := int64(math.MaxInt64)
		for old, m := range g.counts { // random order
			if now-m.since >= attemptWindow.Milliseconds() || m.failures < wrongPasswordsMax {
				evict = old
				break
			}
			if m.since < oldest {
				evict, oldest = old, m.since
			}
		}
		delete(g.counts, evict)
	}
	if now-n.since >= attemptWindow.Milliseconds() {
		n = failureCount{since: now}
	}
	n.failures++
	g.counts[key] = n
}

// passed resets the member's counter on all nodes.
func (s *signInAttempt) passed() {
	s.reset()
	s.guard.gossip.add(gossipEvent{Member: s.member.email, Device: s.member.device, Passed: true})
}

func (s *signInAttempt) reset() {
	s.guard.mu.Lock()
	defer s.guard.mu.Unlock()
	delete(s.guard.counts, s.member)
}
