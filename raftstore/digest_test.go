package raftstore

import (
	"errors"
	"testing"
)

// Without it: nodes that hold different things would answer differently, and nobody would
// know before a customer says so.
func TestDigestsDetectDivergence(t *testing.T) {
	c := startCluster(t, 3)
	for v := range uint64(20) {
		c.propose(v)
	}
	mark := func() (index uint64, sums map[string]Digest) {
		t.Helper()
		_, lead := c.leader()
		index, err := lead.MarkDigest(soon(t))
		if err != nil {
			t.Fatal(err)
		}
		c.propose(1000 + index) // what comes later is not in the sum
		sums = map[string]Digest{}
		for _, id := range c.ids {
			if sums[id], err = c.nodes[id].DigestAt(soon(t), index); err != nil {
				t.Fatal(err)
			}
		}
		return index, sums
	}
	index, sums := mark()
	for id, d := range sums {
		if d != sums["a"] || d.Index != index || d.Bytes != 20*12 {
			t.Errorf("%s: %+v, a: %+v", id, d, sums["a"])
		}
	}
	wrong := c.nodes["b"].ledger
	wrong.mu.Lock()
	wrong.counts[7]++
	wrong.mu.Unlock()
	if _, sums = mark(); sums["a"] != sums["c"] || sums["a"].Sum == sums["b"].Sum {
		t.Errorf("b holds something else: %+v", sums)
	}
}

// Without it: an audit would wait for ever for a node that was busy, or a snapshot and an audit
// would meet in one machine, which ends the process.
func TestABusyNodeHasNoDigest(t *testing.T) {
	c := startCluster(t, 3)
	follower := c.nodes["b"]
	follower.host.snapshotSlot <- struct{}{}
	index, err := c.nodes["a"].MarkDigest(soon(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := follower.DigestAt(soon(t), index); !errors.Is(err, ErrNoDigest) {
		t.Errorf("while a snapshot is written: %v", err)
	}
	<-follower.host.snapshotSlot
	if index, err = c.nodes["a"].MarkDigest(soon(t)); err != nil {
		t.Fatal(err)
	}
	if _, err := follower.DigestAt(soon(t), index); err != nil {
		t.Error(err)
	}
	c.stop("b")
	if _, err := c.start("b").DigestAt(soon(t), index); !errors.Is(err, ErrNoDigest) {
		t.Errorf("after a start: %v", err)
	}
}
