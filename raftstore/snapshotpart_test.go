package raftstore

import (
	"bytes"
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// Without it: a connection that breaks once an hour keeps a node out of the cluster whose snapshot
// takes longer, and a part that the disk has spoilt would do so for ever.
func TestSnapshotTransferResumes(t *testing.T) {
	f := newFollower(t)
	f.add(1, 0, 0, 0, 0) // it knows the term
	q, file := f.snapshot(1, 9, 1)
	half := len(file) / 2
	send := func(body []byte) *raft.InstallSnapshotResponse {
		t.Helper()
		a := new(raft.InstallSnapshotResponse)
		if err := f.lead.InstallSnapshot("follower", "", q, a, bytes.NewReader(body)); err != nil {
			t.Log(err)
		}
		return a
	}
	held := func(want int) {
		t.Helper()
		if got := f.node.snapshots.receivedBytes(q); got != int64(want) {
			t.Errorf("%d bytes are there, want %d", got, want)
		}
	}
	spoilt := bytes.Repeat([]byte{'x'}, half)
	if a := send(spoilt); a.Success {
		t.Fatal("a half was taken for the whole")
	}
	held(0) // what does not verify is of no use
	if _, err := f.lead.peers.net.Stream(context.Background(), "follower", network.Frame{Kind: rpcInstall, Group: testGroup.ID, Body: encodeInstall(q, 0)}, bytes.NewReader(file[:half])); err != nil {
		t.Fatal(err)
	}
	held(half)
	if err := f.node.host.Close(); err != nil {
		t.Fatal(err)
	}
	f.start()
	f.add(1, 0, 0, 0, 0)
	held(half)
	if a := send(append(spoilt, file[half:]...)); !a.Success || f.node.ledger.count(9) != 1 { // the first half is not sent again
		t.Errorf("it was not taken: %+v", a)
	}
}

// Without it: the log that a node needs after its snapshot is gone when a slow network has brought that,
// and it gets one snapshot after the other.
func TestTheLogStaysWhileASnapshotIsSent(t *testing.T) {
	n := start(t, testConfig(t, vfs.NewMem(), nil))
	more := func() {
		mustPropose(t, n, n.Applied())
		mustSnapshot(t, n)
	}
	more()
	k, _ := n.snapshots.newest()
	_, body, err := n.snapshots.Open(snapshotName(k.Index, k.Term))
	if err != nil {
		t.Fatal(err)
	}
	for range 4 {
		more()
	}
	if first := n.Status().FirstIndex; first > k.Index+1 {
		t.Errorf("the log begins at %d, and the snapshot ends at %d", first, k.Index)
	}
	if err := body.Close(); err != nil {
		t.Fatal(err)
	}
	more()
	if first := n.Status().FirstIndex; first <= k.Index+1 {
		t.Errorf("the log still begins at %d", first)
	}
}

// Without it: a new node takes the disk and the network from those who redeem.
func TestTransfersAreRateLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := new(Host)
		h.SetCopyRate(1) // is CopyRateMin
		w, done := h.Slowly(t.Context(), "b", "a snapshot", io.Discard)
		began := time.Now()
		send := func(bytes int, want time.Duration) {
			t.Helper()
			before := time.Since(began)
			if _, err := w.Write(make([]byte, bytes)); err != nil {
				t.Error(err)
			}
			if took := time.Since(began) - before; took < want-time.Second || took > want+time.Second {
				t.Errorf("%d bytes took %v, want %v", bytes, took, want)
			}
		}
		send(30*CopyRateMin, 30*time.Second)
		h.SetCopyRate(10 * CopyRateMin)
		send(30*CopyRateMin, 3*time.Second)
		if all := h.Copies(); len(all) != 1 || all[0].Sent != 60*CopyRateMin || all[0].Node != "b" {
			t.Errorf("shown are %+v", all)
		}
		if done(); len(h.Copies()) != 0 {
			t.Error("it is still shown")
		}
	})
}
