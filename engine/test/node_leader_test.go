package test

import (
	"context"
	"errors"
	"testing"
)

// Without it: what one node does for all is done by several at once, or by nobody after its
// leader has ended.
func TestLeaderWorkMovesWithTheLeader(t *testing.T) {
	c := newCluster(t, 2)
	ctx, a, b := c.ctx, c.nodes[0], c.nodes[1]
	type work struct {
		node string
		ctx  context.Context
	}
	began := make(chan work, 4)
	for _, w := range []*world{b, a} {
		w.core.LeaderWork(func(ctx context.Context) { began <- work{w.core.Host.NodeID(), ctx} })
	}
	first := <-began
	if first.node != "a" || first.ctx.Err() != nil {
		t.Fatalf("%s works, and a leads", first.node)
	}
	a.ok(a.core.CatLog.Transfer(ctx, "b"))
	<-first.ctx.Done()
	second := <-began
	if second.node != "b" || second.ctx.Err() != nil {
		t.Fatalf("%s works, and b leads", second.node)
	}
	a.ok(errors.Join(b.core.CatLog.Transfer(ctx, "a"), a.core.CatLog.WaitReady(ctx)))
	if third := <-began; third.node != "a" {
		t.Fatalf("%s works, and a leads again", third.node)
	}
	<-second.ctx.Done()
}
