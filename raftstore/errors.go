package raftstore

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"

	"github.com/hashicorp/raft"
)

// The two families of failure (P5). Every error that Propose, ProposeAll, ReadIndex
// and RaiseVersion return belongs to exactly one.
var (
	// ErrNotProposed means that the operation did not and will not take effect (R2). It is safe to
	// retry.
	ErrNotProposed = errors.New("not proposed")
	// ErrUnknown means that the entry may have been or may yet be committed. Retry with the same
	// idempotency key.
	ErrUnknown = errors.New("outcome unknown")
)

// Members of the ErrNotProposed family.
var (
	// ErrNotLeader means that this node is not, or not yet, the group's leader.
	ErrNotLeader = fmt.Errorf("%w: this node does not lead the group", ErrNotProposed)
	// ErrNoLeader means that the context was done before a leader emerged. The context's error is
	// also wrapped.
	ErrNoLeader = fmt.Errorf("%w: no node leads the group", ErrNotProposed)
	// ErrQueueFull means that the queue exceeds its command, byte or age limit (P10). Report it as
	// a capacity error with Retry-After.
	ErrQueueFull = fmt.Errorf("%w: the group's queue is full", ErrNotProposed)
	// ErrTooLarge means that a command exceeds the size limit.
	ErrTooLarge = fmt.Errorf("%w: the command exceeds the maximum entry size", ErrNotProposed)
	// ErrClosed means that the group or host is closed or closing.
	ErrClosed = fmt.Errorf("%w: the group is closed", ErrNotProposed)
	// ErrRemoved means that this node was permanently removed. See Host.Leave.
	ErrRemoved = fmt.Errorf("%w: this node was removed from the cluster", ErrNotProposed)
	// ErrFailed means that the host has fail-stopped. It serves nothing until the process restarts.
	ErrFailed = fmt.Errorf("%w: the process is exiting after a storage or state failure", ErrNotProposed)
	// ErrClockJump is returned, possibly wrapped, by Config.Stamp when the leader's clock is out of
	// range.
	ErrClockJump = fmt.Errorf("%w: the clock jumped", ErrNotProposed)
	// ErrWithdrawn means that the context was done while the command was queued. The context's
	// error is also wrapped.
	ErrWithdrawn = fmt.Errorf("%w: withdrawn from the queue", ErrNotProposed)
	// ErrVersionNotSupported means that the version given to RaiseVersion is below the active one
	// or unsupported by a member.
	ErrVersionNotSupported = fmt.Errorf("%w: version not supported by every member", ErrNotProposed)
	// ErrMembersChanged means that the membership changed concurrently.
	ErrMembersChanged = fmt.Errorf("%w: the members have changed", ErrNotProposed)
	// ErrMembersRefused means that a membership change is invalid or would lose quorum.
	ErrMembersRefused = fmt.Errorf("%w: membership change rejected", ErrNotProposed)
)

// Errors returned by Open and OpenGroup.
var (
	// ErrLocked means that another process or Host has locked the directory.
	ErrLocked = errors.New("data directory is in use by another process")
	// ErrIdentity means that the directory's node or cluster ID differs from the configuration.
	ErrIdentity = errors.New("data directory belongs to another node or cluster")
	// ErrRolledBack means that the disk has lost synced writes (R11).
	ErrRolledBack = errors.New("disk has lost synced writes")
	// ErrLost means that acknowledged entries at the end of the log are unreadable. The disk is
	// left unchanged.
	ErrLost = errors.New("acknowledged changes cannot be read")
	// ErrLogGap means that entries are missing between the newest valid snapshot and the log.
	ErrLogGap = errors.New("log does not reach the snapshot")
	// ErrCorrupt means that stored data failed verification (R12).
	ErrCorrupt = errors.New("corrupt data")
	// ErrBinaryTooOld means that the active version or a file format is newer than this binary.
	ErrBinaryTooOld = errors.New("written by a newer binary")
)

// lockError distinguishes a held lock from a failure to create the lock file.
func lockError(dir string, err error) error {
	var pathErr *fs.PathError
	held := errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EACCES) || err.Error() == heldByUs
	if held && !errors.As(err, &pathErr) {
		return fmt.Errorf("%w: %s: %w", ErrLocked, dir, err)
	}
	return fmt.Errorf("lock %s: %w", dir, err)
}

// heldByUs is Pebble's error text for a lock held by this process.
const heldByUs = "lock held by current process"

// IsUnknown reports whether the operation may have happened.
func IsUnknown(err error) bool { return errors.Is(err, ErrUnknown) }

// classify maps a raft future's error to ErrNotProposed or ErrUnknown. errors_test.go pins raft's
// semantics.
//
// Only errors that raft returns before dispatchLogs mean not proposed. ErrLeadershipLost and
// ErrAbortedByRestore affect dispatched entries, ErrRaftShutdown can come before or after dispatch,
// and a StoreLogs error (prevented by R14) leaves the disk state unknown.
func classify(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return fmt.Errorf("%w (%w)", ErrNotLeader, err)
	case errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("%w (%w)", ErrQueueFull, err)
	default:
		return fmt.Errorf("%w: %w", ErrUnknown, err)
	}
}
