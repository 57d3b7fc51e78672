package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Snapshots are copy-on-write. A snapshot captures the number of rows in every slot. Each of those
// rows is saved before its first change, until the slot has been written.

// undoLog holds values as they were when the open snapshot was taken. The slot's stripe guards it.
type undoLog struct {
	isOpen bool
	saved  map[uint32][]byte
}

func (u *undoLog) open()  { u.isOpen = true }
func (u *undoLog) close() { *u = undoLog{} }

// save copies a value that is about to change, unless it was saved before.
func (u *undoLog) save(key uint32, value []byte) {
	if !u.isOpen || u.saved[key] != nil {
		return
	}

	if u.saved == nil {
		u.saved = map[uint32][]byte{}
	}

	u.saved[key] = slices.Clone(value)
}

// original returns the saved value, or current if it has not changed.
func (u *undoLog) original(key uint32, current []byte) []byte {
	if saved, ok := u.saved[key]; ok {
		return saved
	}

	return current
}

// mutableRows are rows that change in place.
type mutableRows struct {
	rows
	captured uint32 // rows in the snapshot
	undo     undoLog
}

func (t *mutableRows) capture() {
	t.captured = t.n
	t.undo.open()
}

// save must precede each change to row i.
func (t *mutableRows) save(i uint32, row []byte) {
	if t.undo.isOpen && i < t.captured {
		t.undo.save(i, row)
	}
}

// original returns row i as the snapshot has it.
func (t *mutableRows) original(a *arena.Arena, i uint32, size int) []byte {
	return t.undo.original(i, t.at(a, i, size))
}
