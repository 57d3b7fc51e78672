package raftstore

import (
	"io"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// partDropper is a transfer's body during which a local snapshot finishes.
type partDropper struct{ store *snapshotStore }

func (d partDropper) Read([]byte) (int, error) {
	if err := d.store.dropParts(); err != nil {
		return 0, err
	}

	return 0, io.EOF
}

func TestLocalSnapshotKeepsThePartBeingReceived(t *testing.T) {
	t.Parallel()

	store := &snapshotStore{fs: vfs.NewMem(), dir: "/"}
	request := &raft.InstallSnapshotRequest{LastLogIndex: 7, LastLogTerm: 1, Size: 100}

	body := io.MultiReader(strings.NewReader("a"), partDropper{store}, strings.NewReader("b"))
	if _, err := store.receive(body, request, 0); err == nil {
		t.Fatal("an incomplete transfer succeeded")
	}
	if got := store.receivedBytes(request); got != 2 {
		t.Errorf("received bytes = %d, want 2", got)
	}

	store.setActivePart("")
	if err := store.dropParts(); err != nil {
		t.Fatal(err)
	}
	if got := store.receivedBytes(request); got != 0 {
		t.Errorf("after the transfer, received bytes = %d, want 0", got)
	}
}
