package test

import (
	"context"
	"errors"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// The nodes' initial roles. After an election they may swap, which fails no test.
const staleLeader, staleFollower = 0, 1

// newStaleCluster starts a cluster whose only fault is holdBack.
func newStaleCluster(t *testing.T) *simulation {
	s := &simulation{t: t, clock: clock.NewFakeMilli(shopsim.Epoch), network: faultnet.New(rand.New(rand.NewPCG(1, 2)))}
	t.Cleanup(s.shutDown)
	s.startCluster()

	return s
}

// holdBack brings the follower up to date. It then receives no entries of the selected logs until
// shortly after its next request.
func (s *simulation) holdBack(lag simLag) {
	follower := s.cluster.nodes[staleFollower]
	p := s.processOf(follower)
	s.catchUp(p)

	if lag.includes(simLagCatalog) {
		p.catalogLag.begin(func() func() { return s.network.Hold(follower.id, node.CatalogGroup) })
	}
	if lag.includes(simLagShard) {
		p.shardLag.begin(func() func() { return s.network.Hold(follower.id, node.FirstShardGroup) })
	}
}

// catchUp returns once a node's pauses have ended and it has applied all writes.
func (s *simulation) catchUp(p *simProcess) {
	p.endLagAfter(0)

	s.eventually(func() error {
		if p.catalogLag.isPaused() || p.shardLag.isPaused() {
			return errors.New("a log is still paused")
		}

		ctx, cancel := context.WithTimeout(s.t.Context(), simTimeout)
		defer cancel()

		_, catalogErr := p.core.CatLog.ReadIndex(ctx)
		_, shardErr := p.core.Shards[0].Log.ReadIndex(ctx)

		return errors.Join(catalogErr, shardErr)
	})
}

// faultnet recognizes log entries by their wire format. If that changed, no follower would lag, and the
// other tests would still pass.
func TestStaleFollowerMissesOnlyTheHeldLog(t *testing.T) {
	suite.Parallel(t)

	s := newStaleCluster(t)
	follower := s.cluster.nodes[staleFollower]
	p := s.processOf(follower)
	s.catchUp(p)

	release := s.network.Hold(follower.id, node.CatalogGroup)
	defer release()

	term, wasFollower := p.core.CatLog.Term(), follower.follows(p.core.CatLog.Leader())

	for _, line := range []string{`missed POST /categories {"name":"new"}`, `missed POST /customers {"source_id":"ann"}`} {
		_, op := parseStaleLine(line, 0)
		s.perform(s.cluster, staleLeader, op)
	}

	_, err := p.core.Shards[0].Log.ReadIndex(t.Context())
	s.must(err)

	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()

	_, err = p.core.CatLog.ReadIndex(ctx)
	if err == nil && wasFollower && p.core.CatLog.Term() == term {
		t.Error("the follower has caught up on the held log")
	}

	release()
	s.catchUp(p)
}
