package test

import (
	"bytes"
	"context"
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

// Without it: a second node could not open, would find other codes than the first, or would
// begin again where the first has ended.
func TestThreeEnginesConverge(t *testing.T) {
	cluster := newCluster(t, 1)
	ctx, a := cluster.ctx, cluster.nodes[0]
	a.shop().TenPercent("spring", "", "")
	a.shop().Add("spring", "ONCE", `{"redemption":{"quantity":1}}`)
	b, c := cluster.add(), cluster.add()
	first, err := a.shop().Try("paid", "ONCE", "")
	a.ok(err)
	for _, w := range []*world{b, c} {
		if v := w.shop().Validate("ONCE", ""); v.Valid || v.Redeemables[0].Result.Error.Key != "quantity_exceeded" {
			t.Errorf("it can be used again: %+v", v)
		}
		_, err := w.shop().Try("other", "ONCE", "")
		if err == nil {
			t.Error("it was used again")
		}
		name := "OF" + w.core.Host.NodeID()
		w.shop().Create(name, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
		for _, any := range cluster.nodes {
			any.shop().Voucher(name) // P8
		}
	}
	cluster.stop(0)
	cluster.lead(1) // c may have won the election
	again, err := b.shop().Try("paid", "ONCE", "")
	b.ok(err)
	if again.ID != first.ID {
		t.Errorf("the retry of a success is %s, it was %s", again.ID, first.ID)
	}
	b.shop().Create("NEW", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
	c.shop().Voucher("NEW")
	sameBytes(t, ctx, b, c, b.core.CatLog, c.core.CatLog)
	sameBytes(t, ctx, b, c, b.core.Shards[0].Log, c.core.Shards[0].Log)
}

type snapshotter interface {
	Snapshot(ctx context.Context) (raftstore.SnapshotInfo, error)
}

// sameBytes compares snapshots of two nodes of one group, as soon as both are of one entry: what
// the leader does beside requests may be on its way to the other.
func sameBytes(t *testing.T, ctx context.Context, b, c *world, ofB, ofC snapshotter) {
	t.Helper()
	for {
		x, errB := ofB.Snapshot(ctx)
		y, errC := ofC.Snapshot(ctx)
		if err := errors.Join(errB, errC); err != nil {
			t.Fatal(err)
		}
		if x.Index != y.Index {
			continue
		}
		one, errB := durable.ReadFile(b.fs, x.Path)
		other, errC := durable.ReadFile(c.fs, y.Path)
		if err := errors.Join(errB, errC); err != nil {
			t.Fatal(err)
		}
		if x.Bytes != y.Bytes || !bytes.Equal(one[:x.Bytes], other[:y.Bytes]) {
			t.Errorf("group %d: two nodes hold different things at entry %d", x.Group, x.Index)
		}
		return
	}
}
