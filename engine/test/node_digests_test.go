package test

import (
	"slices"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// The runbook "Replicas differ", with memory that loses a bit. Without it: nobody hears of such a node,
// or the one that took its place counts as wrong, too.
func TestDivergentNodeIsReportedAndReplaced(t *testing.T) {
	c := newCluster(t, 3)
	reg := prometheus.NewRegistry()
	c.stop(0)
	c.change = append(c.change, func(cfg *Config) { cfg.Registerer = reg })
	c.start(0)
	c.change = nil
	a, wrong := c.lead(0), c.nodes[2]
	a.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	call := a.c
	_, l, err := a.domain.FindCode(c.ctx, &call, "ONCE")
	a.ok(err)
	still := func() bool {
		s, all := wrong.core.Shards[0].Log.Status(), a.core.Shards[0].Log.Status()
		return s.Applied == all.LastIndex && s.LastIndex == s.Applied && wrong.core.Catalog.View().Index() == a.core.Catalog.View().Index()
	}
	c.until("it has all", still)
	c.net.Isolate("c", "a", "b") // so that it applies nothing meanwhile
	c.until("it has applied what it has", func() bool { s := wrong.core.Shards[0].Log.Status(); return s.LastIndex == s.Applied })
	bit := shard.AppendEnable(wrong.core.Command(&call, journal.KindEnable, l.View.Slot, core.Identity{}, wrong.core.Catalog.View().Index()), &shard.Enable{Ordinal: l.View.Ordinal, Project: l.View.Project})
	replies := make([]shard.Reply, 1)
	a.ok(wrong.core.Shards[0].State.Apply(0, [][]byte{bit}, replies))
	if replies[0].Outcome != coupon.OK {
		t.Fatalf("the bit is as it was: %+v", replies[0])
	}
	c.net.Heal()

	shown := func() (differ []string, equal bool) {
		c.lead(0).node.CompareOnce(c.ctx)
		s, err := c.nodes[1].node.ClusterStatus(c.ctx)
		if err != nil || s.Groups[1].Compared == nil {
			return nil, false
		}
		if len(s.Groups[1].Compared.NotCompared) > 0 {
			return nil, false
		}
		return s.Groups[1].Compared.Differ, s.Groups[1].Compared.Equal
	}
	c.until("it is named", func() bool { differ, equal := shown(); return slices.Equal(differ, []string{"c"}) && !equal })
	if n := gathered(t, reg, "scrip_engine_differing_replicas")["shard-0"]; n != 1 {
		t.Errorf("the alert sees %v", n)
	}
	c.stop(2)
	c.until("the others go on", func() bool { return a.node.SafeToStop(c.ctx, "c") == nil }) // it may have led
	a.ok(a.node.ChangeCluster(c.ctx, ClusterChange{Do: ClusterRemove, Node: "c"}))
	c.until("it is gone", func() bool { return a.node.Nodes.IsGone("c") })
	c.add()
	c.until("its successor holds the same", func() bool { _, equal := shown(); return equal })
}

// Without it: a node whose state went wrong answers wrongly, and nobody knows which one it is.
func TestNodesAreCompared(t *testing.T) {
	c := newCluster(t, 3)
	a := c.nodes[0]
	a.shop().TenPercent("spring", "", "")
	a.shop().Add("spring", "ONCE", `{"redemption":{"quantity":1}}`)
	for _, w := range c.nodes { // any node can be asked
		all, err := w.node.Digests(c.ctx)
		w.ok(err)
		if len(all) != 2 || all[0].Group != "catalog" {
			t.Fatalf("%+v", all)
		}
		for _, d := range all {
			if s, err := a.node.ClusterStatus(c.ctx); err != nil || s.Groups[1].Compared == nil || !s.Groups[1].Compared.Equal {
				t.Errorf("the status does not say so: %+v, %v", s.Groups, err)
			}
			if !d.Equal || d.NotCompared != nil || len(d.Nodes) != 3 || d.Nodes[2].Digest == "" {
				t.Errorf("%+v", d)
			}
		}
	}
}

func TestComparisonWaitsForElection(t *testing.T) {
	c := newCluster(t, 3, withQuickElections)
	c.lead(0)
	c.stop(0)
	b := c.nodes[1]
	all, err := b.node.Digests(c.ctx)
	if err != nil || len(all) != 2 {
		t.Fatalf("got %+v, %v; want two groups", all, err)
	}
	for _, d := range all {
		if !d.Equal || !slices.Equal(d.NotCompared, []string{"a"}) {
			t.Errorf("got %+v, want equal digests from b and c", d)
		}
	}
}
