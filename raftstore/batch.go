package raftstore

import (
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// Commit is the log position of an applied command.
type Commit struct {
	Index uint64
	Term  uint64
	Stamp int64 // the leader's stamp, unix ms
}

// batch collects the commands of one entry and their replies. Waiters share one channel, avoiding a
// timer and a channel per command.
type batch[R any] struct {
	kind     entryKind
	version  uint32 // for TermStart and RaiseVersion
	term     uint64 // for TermStart
	queuedAt time.Time

	// Guarded by the proposer's lock until closed, then fixed.
	commands [][]byte // nil if withdrawn
	bytes    int      // including overhead
	live     int
	closed   bool
	position []int32 // slot → position in the entry; nil when none was withdrawn

	// entry is the encoded proposal, and replies is indexed by position. Both are written either
	// before proposing or by the FSM goroutine.
	entry   []byte
	replies []R

	// The goroutine that sets finished writes commit and err, then closes done.
	finished atomic.Bool
	commit   Commit
	err      error
	done     chan struct{}

	waiters waiters[R] // Submit callbacks

	// Cluster only; see forward.go. Guarded by the proposer's lock, except for respond.
	submission *submission
	merged     []*batch[R] // other batches in the same entry
	claimed    bool        // committed and being applied
	skipped    bool        // possibly covered by an installed snapshot
	abandoned  []int       // slots whose callers received ErrUnknown
	deadline   batchDeadline
	traces     []tracing.Parent // spans of traced callers; append only
	// respond responds to the forwarding node. It is nil for local batches.
	respond func(c Commit, err error)
}

// entryBatches returns b and the batches merged into its entry.
func (b *batch[R]) entryBatches() []*batch[R] {
	return append([]*batch[R]{b}, b.merged...)
}

func newBatch[R any](kind entryKind) *batch[R] {
	return &batch[R]{kind: kind, done: make(chan struct{})}
}

// addLocked appends a command and returns its slot.
func (b *batch[R]) addLocked(cmd []byte) int {
	b.commands = append(b.commands, cmd)
	b.bytes += commandOverhead + len(cmd)
	b.live++
	return len(b.commands) - 1
}

// count returns the number of commands in b's entry, including merged batches.
func (b *batch[R]) count() int {
	n := b.live
	for _, w := range b.merged {
		n += w.live
	}
	return n
}

// withdrawLocked removes a command from an open batch.
func (b *batch[R]) withdrawLocked(slot int) (size int) {
	size = commandOverhead + len(b.commands[slot])
	b.commands[slot] = nil
	b.bytes -= size
	b.live--
	return size
}

// closeLocked freezes the commands and assigns their positions.
func (b *batch[R]) closeLocked() {
	b.closed = true
	if b.live == len(b.commands) {
		return
	}
	b.position = make([]int32, len(b.commands))
	var n int32
	for i, c := range b.commands {
		b.position[i] = n
		if c != nil {
			n++
		}
	}
}

// encode builds the entry. Called once, after closing.
func (b *batch[R]) encode(stamp int64) {
	if b.kind != entryCommands {
		b.entry = appendControl(make([]byte, 0, entryHeaderSize+4), b.kind, stamp, b.version)
		return
	}
	if b.submission != nil {
		b.entry = appendBatches(stamp, b.submission.term, b.entryBatches())
		return // replies are allocated on apply
	}
	b.entry = appendCommands(make([]byte, 0, entryHeaderSize+b.bytes), stamp, b.live, b.commands)
	b.replies = make([]R, b.live)
}

// carries reports whether data is this batch's entry, by pointer identity. raft passes the leader's
// FSM the slice that was proposed.
func (b *batch[R]) carries(data []byte) bool {
	return len(data) > 0 && &data[0] == &b.entry[0]
}

// finish publishes the outcome. Only the first call has an effect.
func (b *batch[R]) finish(c Commit, err error) bool {
	if !b.finished.CompareAndSwap(false, true) {
		return false
	}
	b.commit, b.err = c, err
	close(b.done)
	b.notify()
	if b.respond != nil && err != nil { // success was already reported at commit
		b.respond(c, err)
	}
	return true
}

// reply returns a slot's reply. It is valid once the batch has succeeded.
func (b *batch[R]) reply(slot int) R {
	if b.position != nil {
		slot = int(b.position[slot])
	}
	return b.replies[slot]
}
