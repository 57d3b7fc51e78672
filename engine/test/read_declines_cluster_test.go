package test

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

func (w *world) refusalCounts(q RefusalCountQuery) *wire.RefusalCounts {
	w.t.Helper()
	out, err := w.reports.RefusalCounts(w.t.Context(), w.c, q)
	w.ok(err)
	return out
}

func (w *world) refusalList(q RefusalQuery) *wire.List[wire.Refusal] {
	w.t.Helper()
	if q.Limit == 0 {
		q.Limit = 100
	}
	out, err := w.reports.Refusals(w.t.Context(), w.c, q)
	w.ok(err)
	return out
}

// Without it: support asks one node why a customer was refused, and hears nothing of what another
// one refused; or a follower says that it is not ready.
func TestDeclinesOfAllNodes(t *testing.T) {
	nodes := newCluster(t, 2)
	a, b := nodes.nodes[0], nodes.nodes[1]
	a.shop().TenPercent("spring", "", "")
	a.shop().Add("spring", "ONCE", `{"redemption":{"quantity":1}}`)
	a.shop().Redeem("ONCE", "")
	_, err := b.core.Shards[0].Log.ReadIndex(nodes.ctx) // b holds what refuses, and does not ask the leader
	b.ok(err)

	for _, w := range []*world{a, b, b, a, b} { // in this order, seconds apart
		a.clock.Advance(time.Second)
		b.clock.Advance(time.Second)
		_, err := w.shop().Try("", "ONCE", "")
		w.wants(err, wire.KeyQuantityExceeded)
	}
	for _, w := range []*world{a, b} {
		var c *wire.RefusalCounts
		nodes.until("both count", func() bool { // a busy machine may not answer in time
			c = w.refusalCounts(RefusalCountQuery{})
			return c.MissingNodes == nil
		})
		if c.Total != 5 || len(c.Data) != 1 {
			t.Errorf("counted: %+v", c)
		}
		nodes.until("both list", func() bool {
			var seconds []int64
			q := RefusalQuery{Limit: 2}
			for more := true; more; {
				page := w.refusalList(q)
				if page.Kept.MissingNodes != nil {
					return false
				}
				for _, r := range page.Data {
					seconds = append(seconds, (int64(r.CreatedAt)-epoch)/1000)
				}
				if page.Total != 5 || len(page.Data) > 2 {
					t.Errorf("%+v %+v", page, page.Kept)
				}
				q.Cursor, more = page.NextCursor, page.HasMore
			}
			if !slices.Equal(seconds, []int64{5, 4, 3, 2, 1}) {
				t.Errorf("refused at %v", seconds)
			}
			return true
		})
		nodes.until("a node that leads or follows is ready", func() bool {
			ready, _ := w.node.Ready()
			return ready
		})
	}

	nodes.net.Isolate("a", "b")
	c := a.refusalCounts(RefusalCountQuery{})
	if c.Total != 2 || !slices.Equal(c.MissingNodes, []string{"b"}) {
		t.Errorf("without b: %+v", c)
	}
	if l := a.refusalList(RefusalQuery{}); l.Total != 2 || l.Kept.MissingNodes == nil || !slices.Equal(*l.Kept.MissingNodes, []string{"b"}) {
		t.Errorf("without b: %+v %+v", l, l.Kept)
	}
	nodes.net.Heal()
}
