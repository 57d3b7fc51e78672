package test

import (
	"sync"
	"time"
)

// A follower evaluates a request on its own replica before it proposes a command. With requests
// sent one at a time, that replica is nearly always current, so the simulation holds it back.

const (
	// simLagMax ends a pause that no request ends, since the follower may be elected or stopped.
	simLagMax = time.Second

	// simLagAfterRequest gives a request the time to read the stale replica.
	simLagAfterRequest = 15 * time.Millisecond
)

// replicaLag keeps a shard from applying its log. It is safe for concurrent use.
type replicaLag struct {
	mu     sync.Mutex
	resume *time.Timer // nil unless the shard is paused
}

// lagFollowers makes the followers miss the next writes, until each gets a request of its own.
func (s *simulation) lagFollowers() {
	if !s.plan.has(simLaggingFollowers) {
		return
	}

	for _, n := range s.cluster.nodes {
		p := n.process.Load()
		if p == nil {
			continue
		}

		g := p.core.Shards[0]
		if leader := g.Log.Leader(); leader != "" && leader != n.id {
			p.lag.begin(g.State.BetweenEntries)
		}
	}
}

// endLag resumes all followers, so that work which involves them does not wait for simLagMax.
func (s *simulation) endLag() {
	for _, n := range s.cluster.nodes {
		if p := n.process.Load(); p != nil {
			p.lag.endAfter(0)
		}
	}
}

// begin starts a pause, unless one is in progress. The shard applies nothing during betweenEntries.
func (l *replicaLag) begin(betweenEntries func(func())) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.resume != nil {
		return
	}

	ended := make(chan struct{})
	go betweenEntries(func() { <-ended })

	l.resume = time.AfterFunc(simLagMax, func() {
		l.mu.Lock()
		defer l.mu.Unlock()

		l.resume = nil
		close(ended)
	})
}

// endAfter reschedules the end of the current pause, if any.
func (l *replicaLag) endAfter(delay time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.resume != nil && l.resume.Stop() {
		l.resume.Reset(delay)
	}
}
