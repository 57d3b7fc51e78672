package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A synced mark is a per-group file that records what is known to be durable. It detects silently
// lost votes and entries (R11), as after restoring an old volume or bit rot in a Pebble manifest
// (pebble #4560).
//
// The file, in floor/, has two alternating slots in separate 4 KiB blocks, so a torn write cannot
// damage both:
//
//	magic u32 | version u32 | sequence u64 | group u32 | zero u32 |
//	term u64 | vote term u64 | newest snapshot u64 | last synced index u64 | crc32c u32
//
// The mark never runs ahead of the disk: it is written after the sync it describes, and durably
// lowered before a log suffix is removed. It adds no fsync to commands, being written about once a
// second and on a vote, snapshot or clean close.
const (
	marksDir = "floor"

	markMagic    = 0x464c4f52 // "FLOR"
	markVersion  = 1
	markSumAt    = 56
	markSlotLen  = markSumAt + 4
	markSlotStep = 4096
)

type markState struct {
	Term     uint64
	VoteTerm uint64
	Snapshot uint64
	Synced   uint64
}

type syncedMark struct {
	fs    vfs.FS
	path  string
	group uint32

	// Synced since the last write of the file; noted without a lock.
	notedTerm   atomic.Uint64
	notedSynced atomic.Uint64

	mu       sync.Mutex // guards the fields below
	file     vfs.File
	sequence uint64
	state    markState
}

// openSyncedMark reads the file. exists is false when there is none.
func openSyncedMark(fs vfs.FS, path string, group uint32) (m *syncedMark, exists bool, err error) {
	m = &syncedMark{fs: fs, path: path, group: group}
	r, err := fs.Open(path)
	if oserror.IsNotExist(err) {
		return m, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("open synced mark: %w", err)
	}
	defer func() { _ = r.Close() }() // only read from
	for slot := range int64(2) {
		buf := make([]byte, markSlotLen)
		if _, err := r.ReadAt(buf, slot*markSlotStep); err != nil {
			if errors.Is(err, io.EOF) {
				continue
			}
			return nil, false, fmt.Errorf("read synced mark: %w", err)
		}
		if st, seq, ok := decodeMark(buf, group); ok && seq >= m.sequence {
			m.state, m.sequence, exists = st, seq, true
		}
	}
	if !exists {
		return nil, false, fmt.Errorf("%w: no slot of synced mark %s verifies", ErrCorrupt, path)
	}
	m.notedTerm.Store(m.state.Term)
	m.notedSynced.Store(m.state.Synced)
	return m, true, nil
}

// create creates the file atomically, because one without a valid slot is rejected. It fills the
// second slot, so the next write uses the first.
func (m *syncedMark) create(st markState) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.notedTerm.Store(st.Term)
	m.notedSynced.Store(st.Synced)
	m.state = st
	m.sequence++
	if err := durable.WriteFile(m.fs, m.path, append(make([]byte, markSlotStep), encodeMark(st, m.sequence, m.group)...)); err != nil {
		return fmt.Errorf("create synced mark: %w", err)
	}
	return nil
}

// noteTerm and noteSynced record durable values for the next write.
func (m *syncedMark) noteTerm(v uint64)   { m.notedTerm.Store(v) }
func (m *syncedMark) noteSynced(v uint64) { m.notedSynced.Store(v) }

// recordVote writes immediately, because a lost vote is the most dangerous loss.
func (m *syncedMark) recordVote(term uint64) error {
	return m.update(func(st *markState) { st.VoteTerm = term })
}

func (m *syncedMark) recordSnapshot(index uint64) error {
	return m.update(func(st *markState) { st.Snapshot = max(st.Snapshot, index) })
}

// lowerSnapshot lowers the snapshot index when a newer snapshot is corrupt but the log covers it.
func (m *syncedMark) lowerSnapshot(index uint64) error {
	return m.update(func(st *markState) { st.Snapshot = index })
}

// lowerSynced durably lowers the synced index. Call it before removing later entries.
func (m *syncedMark) lowerSynced(index uint64) error {
	m.notedSynced.Store(min(index, m.notedSynced.Load()))
	return m.update(func(*markState) {})
}

// replace overwrites the state after an accepted data loss.
func (m *syncedMark) replace(st markState) error {
	m.notedTerm.Store(st.Term)
	m.notedSynced.Store(st.Synced)
	return m.update(func(now *markState) { *now = st })
}

// flush writes what was noted, if anything was.
func (m *syncedMark) flush() error {
	m.mu.Lock()
	clean := m.state.Term == m.notedTerm.Load() && m.state.Synced == m.notedSynced.Load()
	m.mu.Unlock()
	if clean {
		return nil
	}
	return m.update(func(*markState) {})
}

func (m *syncedMark) update(change func(*markState)) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.state.Term, m.state.Synced = m.notedTerm.Load(), m.notedSynced.Load()
	change(&m.state)
	return m.writeLocked()
}

func (m *syncedMark) writeLocked() error {
	if m.file == nil {
		file, err := m.fs.OpenReadWrite(m.path, vfs.WriteCategoryUnspecified)
		if err != nil {
			return fmt.Errorf("write synced mark: %w", err)
		}
		m.file = file
	}
	m.sequence++
	if _, err := m.file.WriteAt(encodeMark(m.state, m.sequence, m.group), int64(m.sequence%2)*markSlotStep); err != nil {
		return fmt.Errorf("write synced mark: %w", err)
	}
	if err := m.file.Sync(); err != nil {
		return fmt.Errorf("sync synced mark: %w", err)
	}
	return nil
}

func (m *syncedMark) close() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.file == nil {
		return nil
	}
	err := m.file.Close()
	m.file = nil
	return err
}

func encodeMark(st markState, sequence uint64, group uint32) []byte {
	b := make([]byte, 0, markSlotLen)
	b = binary.LittleEndian.AppendUint32(b, markMagic)
	b = binary.LittleEndian.AppendUint32(b, markVersion)
	b = binary.LittleEndian.AppendUint64(b, sequence)
	b = binary.LittleEndian.AppendUint32(b, group)
	b = binary.LittleEndian.AppendUint32(b, 0)
	for _, v := range []uint64{st.Term, st.VoteTerm, st.Snapshot, st.Synced} {
		b = binary.LittleEndian.AppendUint64(b, v)
	}
	return binary.LittleEndian.AppendUint32(b, crc32c.Sum(b))
}

func decodeMark(b []byte, group uint32) (st markState, sequence uint64, ok bool) {
	u32, u64 := binary.LittleEndian.Uint32, binary.LittleEndian.Uint64
	if u32(b) != markMagic || u32(b[4:]) != markVersion || u32(b[16:]) != group || crc32c.Sum(b[:markSumAt]) != u32(b[markSumAt:]) {
		return markState{}, 0, false
	}
	return markState{Term: u64(b[24:]), VoteTerm: u64(b[32:]), Snapshot: u64(b[40:]), Synced: u64(b[48:])}, u64(b[8:]), true
}
