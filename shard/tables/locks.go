package tables

import (
	"sync"
	"sync/atomic"
)

// Stripes is the number of locks over the slots. A command holds one for a few microseconds,
// so 256 avoid contention without a cache line per slot.
const Stripes = 256

// stripe guards the slots with the same low eight bits, in all tables. A reader thus sees a code
// together with its counters and receipts.
type stripe struct {
	sync.RWMutex
	_ [40]byte // fills a cache line
}

// locks synchronizes the writer with readers. The order is entry, stripes, shared, and then the
// private lock of a table. Only the writer holds more than one stripe, so their order does not matter.
type locks struct {
	stripes [Stripes]stripe
	shared  sync.RWMutex // guards what is not stored by slot

	entry   sync.RWMutex  // held by the writer within an entry
	entries atomic.Uint64 // seqlock counter: odd during an entry

	// The writer's locks, until release.
	isHeld      [Stripes]bool
	held        []uint16
	holdsShared bool
}

func (l *locks) stripe(slot uint16) *sync.RWMutex { return &l.stripes[slot%Stripes].RWMutex }

// holdSlot locks a slot for the writer, unless it is locked already.
func (l *locks) holdSlot(slot uint16) {
	if !l.isHeld[slot%Stripes] {
		l.acquire(slot % Stripes)
	}
}

func (l *locks) acquire(stripe uint16) {
	l.releaseShared() // a reader of the stripe may be waiting for it

	l.stripes[stripe].Lock()
	l.isHeld[stripe] = true
	l.held = append(l.held, stripe)
}

// holdShared locks the shared state for the writer, until release or until it locks another stripe.
// Consecutive changes to campaigns and reservations are therefore atomic.
func (l *locks) holdShared() {
	if !l.holdsShared {
		l.shared.Lock()
		l.holdsShared = true
	}
}

func (l *locks) releaseShared() {
	if l.holdsShared {
		l.holdsShared = false
		l.shared.Unlock()
	}
}

// release unlocks everything that the writer holds.
func (l *locks) release() {
	l.releaseShared()

	for _, stripe := range l.held {
		l.isHeld[stripe] = false
		l.stripes[stripe].Unlock()
	}

	l.held = l.held[:0]
}

// Tx is the writer's current transaction, which begins with its first write. It cannot be rolled
// back: a command validates first, and then writes (S3).
type Tx struct {
	locks   *locks
	journal *Journal
}

// Commit shows the writes so far to readers. A command that changes many independent rows commits
// after each, so that it does not stall them.
func (tx *Tx) Commit() {
	tx.journal.commit()
	tx.locks.release()
}
