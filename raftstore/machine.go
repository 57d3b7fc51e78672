package raftstore

import (
	"context"
	"io"
)

// Entry is a committed batch of commands, in apply order. The log owns the byte slices, so a
// Machine must copy any it retains after Apply.
type Entry struct {
	// Index is the log position. Configuration changes and no-ops leave gaps.
	Index uint64
	// Term is the term of the leader that proposed the entry.
	Term uint64
	// Stamp is the leader's clock when it proposed, unix milliseconds. It may
	// step back between leaders; the Machine keeps max(last, Stamp) (P9).
	Stamp int64
	// Back means that an operator rewound replicated time to Stamp, the only way it can decrease.
	// The entry has no commands.
	Back bool
	// Version is the group's active version, which every member supports. Apply must branch on it,
	// never on the binary's version.
	Version uint32
	// Commands may be empty: a TermStart carries only time.
	Commands [][]byte
}

// Machine is a replicated state machine. R is the reply to one command; use a value type so that a
// batch's replies take one allocation.
//
// Apply, Snapshot and Restore are never called concurrently. The Machine must synchronize its own
// readers.
type Machine[R any] interface {
	// Apply executes an entry and stores the reply to Commands[i] in replies[i]. replies has the
	// same length as Commands, or is nil if no caller is waiting. Apply must be deterministic: no
	// clock, randomness or I/O. An error means that a committed command is unreadable, and is fatal
	// (R6).
	Apply(e *Entry, replies []R) error

	// Snapshot captures the state for writing later. It must do no I/O and return in well under a
	// millisecond. At most one Snapshot is live at a time.
	Snapshot() (Snapshot, error)

	// Restore replaces the state with a previously verified snapshot. After an error the Machine
	// must not be used.
	Restore(r io.Reader) error
}

// Sized is implemented by a Machine that can estimate its next snapshot's size. The default
// estimate is the last snapshot plus the log since.
type Sized interface {
	// SnapshotBytes is called from any goroutine.
	SnapshotBytes() int64
}

// Snapshot is a point-in-time view of a Machine. WriteTo runs concurrently with Apply and must not
// block it for more than 5 ms at a time. Release is called exactly once, after any WriteTo.
type Snapshot interface {
	WriteTo(w io.Writer) (int64, error)
	Release()
}

// Relying is implemented by a Machine whose snapshots depend on data stored outside them.
type Relying interface {
	// Rely fetches that data from node before its snapshot is installed. Calls are serialized, but
	// concurrent with Apply. An error rejects the snapshot, and the node retries later.
	Rely(ctx context.Context, node string) error
}
