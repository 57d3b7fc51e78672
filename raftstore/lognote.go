package raftstore

import (
	"encoding/binary"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
)

// Every synced write starts with a note of what was synced before it. Power loss can persist
// unsynced data in any order, so a hole followed by valid records proves data loss only if one of
// their notes covers it. logend.go reads the notes.
//
// Pebble's own synced offset lags further with each block in v2.1.7, so it mistakes damage in the
// last tenth of a file for a torn write.
//
// A note is a WAL-only record:
//
//	mark u8 | WAL file number u64 | sequence number after the last synced record u64
const (
	noteMark  = 0x53
	noteBytes = 1 + 8 + 8
)

// syncNote records that everything in file before sequence number next was synced.
type syncNote struct{ file, next uint64 }

// syncNotes belongs to the host: all groups write to one log.
type syncNotes struct {
	file atomic.Uint64 // current WAL file number

	mu    sync.Mutex // guards known
	known syncNote
}

// begin adds the note to an empty batch. Pass the returned file number to synced.
func (n *syncNotes) begin(b *pebble.Batch) (file uint64, err error) {
	n.mu.Lock()
	known := n.known
	n.mu.Unlock()
	var note [noteBytes]byte
	note[0] = noteMark
	binary.LittleEndian.PutUint64(note[1:], known.file)
	binary.LittleEndian.PutUint64(note[9:], known.next)
	// Read before committing. The batch may land in a later file, but an understated note is
	// harmless.
	return n.file.Load(), b.LogData(note[:], nil)
}

// synced is called when the batch is durable, and before it is closed.
func (n *syncNotes) synced(b *pebble.Batch, file uint64) {
	next := uint64(b.SeqNum()) + uint64(b.Count())
	n.mu.Lock()
	defer n.mu.Unlock()
	if next > n.known.next {
		n.known = syncNote{file, next}
	}
}

func decodeNote(b []byte) (n syncNote, ok bool) {
	if len(b) != noteBytes || b[0] != noteMark {
		return n, false
	}
	return syncNote{binary.LittleEndian.Uint64(b[1:]), binary.LittleEndian.Uint64(b[9:])}, true
}
