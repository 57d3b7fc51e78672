package test

import (
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/node"
)

// A follower evaluates a request on its own replica before it proposes a command. With requests
// sent one at a time, that replica is nearly always current, so the simulation holds it back.

const (
	// simLagMax ends a pause that no request ends, since the follower may be elected or stopped.
	simLagMax = time.Second

	// simLagAfterRequest gives a request the time to read the stale replica.
	simLagAfterRequest = 15 * time.Millisecond
)

// simLag selects the logs that followers are behind on. The zero value selects none.
type simLag string

const (
	simLagShard   simLag = "lagging shard"
	simLagCatalog simLag = "lagging catalog"
	simLagBoth    simLag = "both logs lagging"
)

var simLags = []simLag{simLagShard, simLagCatalog, simLagBoth}

func (l simLag) includes(log simLag) bool { return l == log || l == simLagBoth }

// lagShards makes the followers' shards miss the next writes, until each gets a request of its own.
// They still store the entries, so all of them can lag at once.
func (s *simulation) lagShards(lag simLag) {
	if !lag.includes(simLagShard) {
		return
	}

	for _, n := range s.cluster.nodes {
		p := n.process.Load()
		if p == nil || !n.follows(p.core.Shards[0].Log.Leader()) {
			continue
		}

		p.shardLag.begin(func() func() {
			ended := make(chan struct{})
			go p.core.Shards[0].State.BetweenEntries(func() { <-ended })

			return func() { close(ended) }
		})
	}
}

// lagCatalog makes one follower's catalog miss the next writes, until it gets a request. It does not
// receive the entries, so the other nodes must form a quorum.
func (s *simulation) lagCatalog(lag simLag, follower *simNode) {
	others := slices.DeleteFunc(s.cluster.healthy(), func(n *simNode) bool { return n == follower })
	hasQuorum := len(others) > len(s.cluster.nodes)/2

	p := follower.process.Load()
	if !lag.includes(simLagCatalog) || !hasQuorum || p == nil || !follower.follows(p.core.CatLog.Leader()) {
		return
	}

	p.catalogLag.begin(func() func() { return s.network.Hold(follower.id, node.CatalogGroup) })
}

func (n *simNode) follows(leader string) bool { return leader != "" && leader != n.id }

// endLag resumes all followers, so that work which involves them does not wait for simLagMax.
func (s *simulation) endLag() {
	for _, n := range s.cluster.nodes {
		if p := n.process.Load(); p != nil {
			p.endLagAfter(0)
		}
	}
}

func (p *simProcess) endLagAfter(delay time.Duration) {
	p.shardLag.endAfter(delay)
	p.catalogLag.endAfter(delay)
}

// replicaLag times the pauses of one log on one node. It is safe for concurrent use.
type replicaLag struct {
	mu  sync.Mutex
	end *time.Timer // nil unless the log is paused
}

// begin starts a pause. One that is in progress continues instead.
func (l *replicaLag) begin(pause func() (resume func())) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.end != nil {
		return
	}

	resume := pause()

	l.end = time.AfterFunc(simLagMax, func() {
		l.mu.Lock()
		defer l.mu.Unlock()

		l.end = nil
		resume()
	})
}

// endAfter reschedules the end of the current pause, if any.
func (l *replicaLag) endAfter(delay time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.end != nil && l.end.Stop() {
		l.end.Reset(delay)
	}
}

func (l *replicaLag) isPaused() bool {
	l.mu.Lock()
	defer l.mu.Unlock()

	return l.end != nil
}
