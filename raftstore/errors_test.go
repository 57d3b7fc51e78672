package raftstore

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// Without it: an error could be in both families or in none (P5).
func TestEveryErrorHasOneFamily(t *testing.T) {
	family := func(err error, unknown bool) {
		t.Helper()
		if IsUnknown(err) != unknown || errors.Is(err, ErrNotProposed) == unknown {
			t.Errorf("%v: unknown %v, not proposed %v", err, IsUnknown(err), errors.Is(err, ErrNotProposed))
		}
	}
	for _, err := range []error{ErrNotLeader, ErrQueueFull, ErrTooLarge, ErrClosed, ErrClockJump, ErrWithdrawn, ErrVersionNotSupported} {
		family(err, false)
		family(fmt.Errorf("wrapped: %w", err), false)
	}
	for _, err := range []error{raft.ErrNotLeader, raft.ErrLeadershipTransferInProgress, raft.ErrEnqueueTimeout} {
		family(classify(err), false)
	}
	for _, err := range []error{
		raft.ErrLeadershipLost, raft.ErrRaftShutdown, raft.ErrAbortedByRestore, raft.ErrNotVoter, raft.ErrLeader,
		raft.ErrNothingNewToSnapshot, raft.ErrUnsupportedProtocol, raft.ErrCantBootstrap, raft.ErrIncompatibleLogStore,
		errors.New("a log store's own error"),
	} {
		family(classify(err), true)
		if !errors.Is(classify(err), err) {
			t.Errorf("%v is lost in %v", err, classify(err))
		}
	}
	if classify(nil) != nil {
		t.Error("success has an error")
	}
}

// Without it: the library could begin to answer ErrNotLeader or ErrEnqueueTimeout
// after it has stored the entry, and "not proposed" would be a lie (R2).
func TestRaftErrorsThatMeanNotProposedStoreNothing(t *testing.T) {
	s := openStores(t, vfs.NewMem(), 1)
	cfg := raft.DefaultConfig()
	cfg.LocalID = "node"
	cfg.HeartbeatTimeout, cfg.ElectionTimeout = time.Hour, time.Hour // stays a follower
	cfg.Logger = newRaftLogger(s.host.cfg.Logger, func() {})
	snapshots := &snapshotStore{fs: s.host.cfg.FS, dir: "data/images/1", group: 1, keep: 2, failStop: s.host.failStop, mark: s.log.mark, log: s.log, prog: s.log.prog, now: time.Now}
	if _, err := openSnapshotStore(snapshots); err != nil {
		t.Fatal(err)
	}
	f := &fsm[uint32]{machine: newLedger(), prog: s.log.prog, failStop: s.host.failStop}
	r, err := raft.NewRaft(cfg, f, s.log, s.stable, snapshots, newStandaloneTransport("node"))
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Apply([]byte("x"), 0).Error(); err != raft.ErrNotLeader {
		t.Errorf("follower answers %v", err)
	}
	if err := r.Shutdown().Error(); err != nil {
		t.Fatal(err)
	}
	if err := r.Apply([]byte("x"), 0).Error(); err != raft.ErrRaftShutdown {
		t.Errorf("after shutdown: %v", err)
	}
	s.holds(t, 0, 0)
}

// Without it: whoever has a directory that cannot be written looks for a process that
// is not there.
func TestOnlyAHeldLockIsAnotherProcess(t *testing.T) {
	try := func(err error, held bool) {
		t.Helper()
		if got := lockError("data", err); errors.Is(got, ErrLocked) != held || !errors.Is(got, err) {
			t.Errorf("%v: %v", err, got)
		}
	}
	try(syscall.EAGAIN, true)
	try(syscall.EACCES, true)
	try(errors.New("lock held by current process"), true)
	try(&fs.PathError{Op: "open", Path: "data/LOCK", Err: syscall.EACCES}, false)
	try(&fs.PathError{Op: "open", Path: "data/LOCK", Err: syscall.EROFS}, false)
	try(syscall.ENOLCK, false)
	dir := t.TempDir()
	lock, err := vfs.Default.Lock(dir + "/LOCK")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = lock.Close() }() // a file of this test
	_, err = vfs.Default.Lock(dir + "/LOCK")
	try(err, true)
}
