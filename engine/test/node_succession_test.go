package test

import (
	"context"
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: what a leader has decided before it lost its place reaches a shard after the next one has
// decided otherwise. A referrer has a reward for a cancelled order, or not for a paid one; rows of an
// import are told as failed that were created, and others not.
func TestNothingOfAFormerLeaderTakesEffect(t *testing.T) {
	c := newCluster(t, 3)
	a, b := c.lead(0), c.nodes[1]
	reward := a.shop().Create("REWARD", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	led, end, err := a.core.CatLog.Lead(c.ctx)
	a.ok(err)
	defer end()
	call := a.c
	ref, l, err := a.domain.FindCode(c.ctx, &call, reward.Code)
	a.ok(err)
	off := func() []byte {
		q := shard.Enable{Ordinal: l.View.Ordinal, Project: l.View.Project}
		return shard.AppendEnable(a.core.Command(&call, journal.KindEnable, l.View.Slot, core.Identity{}, a.core.Catalog.View().Index()), &q)
	}
	late := off() // and waits somewhere

	began := make(chan uint64, 1)
	fence := func(w *world) uint64 { return w.core.Shards[0].State.Fence(l.View.Project, 0) }
	b.core.LeaderWork(func(context.Context) { began <- fence(b) })
	index := a.core.Catalog.View().Index()
	a.ok(a.core.CatLog.Transfer(c.ctx, b.core.Host.NodeID()))
	if at := <-began; at <= index {
		t.Errorf("the next leader works, and the fence is at %d: what was decided at %d is still applied", at, index)
	}
	reply, err := a.core.Propose(c.ctx, ref.Group, late)
	if a.ok(err); reply.Outcome != coupon.Stale {
		t.Errorf("the shard says %v", reply.Outcome)
	}
	a.ok(a.core.CatLog.WaitApplied(c.ctx, reply.CatalogIndex))

	// It knows by now what the next leader has decided by, and must not pass for it.
	_, err = a.vouchers.SetVoucherEnabled(led, a.c, reward.Code, false)
	a.wants(err, wire.KeyUnavailable)
	answered := make(chan error, 1)
	a.bulk.Jobs.SendChunk(led, 0, &shard.Import{Project: l.View.Project, Job: 1, Chunk: 1}, func(_ shard.Reply, err error) { answered <- err })
	if err := <-answered; !errors.Is(err, raftstore.ErrNotLeader) {
		t.Errorf("a chunk of an import: %v", err)
	}
	if !a.shop().Voucher(reward.Code).Active {
		t.Error("the code was switched off")
	}
	_, err = a.vouchers.SetVoucherEnabled(c.ctx, a.c, reward.Code, false) // whoever asks for it now is heard
	a.ok(err)
}
