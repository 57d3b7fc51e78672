package test

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// trio are three nodes with one clock, of which a leads.
type trio struct {
	*cluster
	a, b, c *world
	now     *clock.Fake
}

func newTrio(t *testing.T, change ...func(*Config)) *trio {
	n := &trio{now: clock.NewFakeMilli(epoch)}
	n.cluster = newCluster(t, 3, append(change, func(c *Config) { c.Clock = n.now })...)
	n.a, n.b, n.c = n.nodes[0], n.nodes[1], n.nodes[2]
	for _, w := range n.nodes {
		w.clock = n.now
	}
	return n
}

// again starts the third node, which was stopped.
func (n *trio) again() *world {
	n.t.Helper()
	n.c = n.start(2)
	n.c.clock = n.now
	return n.c
}

// archive archives everything that is a day old. Nodes that answer are waited for.
func (n *trio) archive() {
	n.t.Helper()
	want, _ := n.a.core.Shards[0].State.Archivable(n.a.clock.UnixMilli())
	for n.a.archivedRecords() < want {
		n.a.ok(errors.Join(n.a.node.ArchiveOld(n.ctx, n.a.core.Shards[0]), n.ctx.Err()))
	}
}

// shortenLogs has the first two nodes, whoever leads, let go of what the third one needs.
// The nodes in serving catch up first, because a snapshot would make them exit.
func (n *trio) shortenLogs(serving ...*world) {
	n.t.Helper()
	for range 2 { // the log goes back to the older of two snapshots
		n.current(n.a)
		n.current(n.b)
		for _, w := range serving {
			n.current(w)
		}
		for _, w := range []*world{n.a, n.b} {
			_, err := w.core.Shards[0].Log.Snapshot(n.ctx)
			w.ok(err)
		}
		n.a.advance(1)
	}
}

// current waits until a node has applied and listed what the leader has.
func (n *trio) current(w *world) {
	n.t.Helper()
	_, err := w.core.Shards[0].Log.ReadIndex(n.ctx)
	w.ok(errors.Join(err, w.customers.AwaitViews(n.ctx)))
}

// answersOf asks a node for everything about a past.
func (n *trio) answersOf(w *world, p *past) string {
	n.t.Helper()
	n.current(w)
	same := past{world: w, redemptions: p.redemptions, rollbacks: p.rollbacks, codes: p.codes}
	return cursors.ReplaceAllString(same.answers(), "")
}

// Without it a node that was away while records were archived would deny them, and redeem a
// second time for an order that it has forgotten.
func TestNodeCatchesUpOnHistoryAfterOutage(t *testing.T) {
	suite.Parallel(t)
	for name, snapshot := range map[string]bool{"by the log": false, "by a snapshot": true} {
		t.Run(name, func(t *testing.T) {
			n := newTrio(t)
			p := newPastIn(n.a, 1)
			n.a.shop().Create("OWN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
			paid, err := n.a.shop().Try("", "OWN", paidOrder("own-1", "PAID", 3000))
			n.a.ok(err)
			n.current(n.c)
			n.stop(2)
			n.a.advance(2 * day)
			n.archive()
			if snapshot {
				n.shortenLogs()
			}
			want := n.answersOf(n.a, p)
			c := n.again()
			for _, w := range []*world{c, n.b} {
				if got := n.answersOf(w, p); got != want {
					t.Errorf("node %s answers\n%s\nthe leader\n%s", w.core.Host.NodeID(), firstOther(got, want), firstOther(want, got))
				}
				if end, archived := w.core.Shards[0].History.Durable(), w.archivedRecords(); end < archived || archived == 0 {
					t.Errorf("node %s has %d records of %d in its history", w.core.Host.NodeID(), end, archived)
				}
			}
			n.lead(2)
			again, err := c.shop().Try("", "OWN", paidOrder("own-1", "FULFILLED", 3000))
			if err != nil || again.ID != paid.ID || !again.Replayed {
				t.Errorf("an old order that is sent again: %+v, %v; it was %s", again, err, paid.ID)
			}
		})
	}
}

// firstOther is the first line of a that b does not have there.
func firstOther(a, b string) string {
	other := strings.Split(b, "\n")
	for i, line := range strings.Split(a, "\n") {
		if i >= len(other) || line != other[i] {
			return line
		}
	}
	return ""
}

// A node that serves cannot replace its state under who reads it. It must say so and go on from
// the snapshot when it is started again.
func TestASnapshotForANodeThatServes(t *testing.T) {
	n := newTrio(t)
	p := newPastIn(n.a, 1)
	n.stop(2)
	exits, usual := make(chan string, 16), n.change
	n.change = append(usual, func(c *Config) { c.Exit = func(_ int, reason string) { exits <- reason } })
	c := n.again()
	n.change = usual
	n.net.Isolate("c", "a", "b")
	n.a.advance(2 * day)
	n.archive()
	n.shortenLogs()
	n.net.Heal()
	select {
	case reason := <-exits:
		if !strings.Contains(reason, "this node fell behind while serving") {
			t.Fatalf("it ended: %s", reason)
		}
	case <-n.ctx.Done():
		t.Fatal("it got no snapshot")
	}
	if err := c.Close(); err != nil {
		t.Logf("close: %v", err) // it has failed
	}
	c = n.again()
	if got, want := n.answersOf(c, p), n.answersOf(n.a, p); got != want {
		t.Errorf("it answers\n%s\nthe leader\n%s", firstOther(got, want), firstOther(want, got))
	}
}
