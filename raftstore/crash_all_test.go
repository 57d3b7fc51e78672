package raftstore

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it: an acknowledged success could be lost, or counted twice, by a power
// loss at some moment (P2, P4, R1): between a sync and its synced mark, a snapshot and its
// truncation, a term and its vote.
//
//test:norace
func TestCrashAtAnyFileOperation(t *testing.T) {
	t.Parallel()
	rng := suite.Rand(t)
	points := suite.CrashPoints(t)
	queue := []crash{{vfs.NewCrashableMem(), newHistory()}}
	snapshots := 0
	// A small sample may not reach a snapshot, so it is extended until it does.
	const extendedMax = 200
	for checked := 0; (checked < points || snapshots == 0 && checked < extendedMax) && !t.Failed(); checked++ {
		if len(queue) == 0 {
			t.Fatal("no crash was taken")
		}
		i := rng.IntN(len(queue)) // old and new disks, shallow and deep histories
		next := queue[i]
		queue[i] = queue[len(queue)-1]
		queue = queue[:len(queue)-1]
		want := 2
		if len(queue) > 16 { // bounded memory: stop branching
			want = 1
		}
		queue = append(queue, life(t, rng, next, want)...)
		if names, err := next.fs.List("data/images/00000007"); err == nil && len(names) >= 2 {
			snapshots++
		}
	}
	if snapshots == 0 {
		t.Error("no node went on from a snapshot: the test has lost its subject")
	}
}
