package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// stableStore is the raft.StableStore of one group: the current term and the
// vote, nothing else.
//
// raft writes a vote in two steps, SetUint64(LastVoteTerm) then
// Set(LastVoteCand). A crash between them would leave the new term with the old
// candidate, and a second vote in that term could be granted without looking at
// the log (raft #661). So the term is staged and both are written in one synced
// batch. raft does this from one goroutine, one after the other; any other
// sequence ends the process, because it means that the library changed.
type stableStore struct {
	group    uint32
	db       *pebble.DB
	failStop *failStop
	watch    *stallWatch
	mark     *syncedMark
	notes    *syncNotes

	mu        sync.Mutex // guards the fields below
	term      uint64
	voteTerm  uint64
	candidate []byte // nil before the first vote
	staged    uint64 // vote term that waits for its candidate, 0 when none
}

var _ raft.StableStore = (*stableStore)(nil)

// The keys that raft uses.
const (
	stableTerm          = "CurrentTerm"
	stableVoteTerm      = "LastVoteTerm"
	stableVoteCandidate = "LastVoteCand"
)

func openStableStore(s *stableStore) error {
	key := makeKey(s.group, kindTerm, 0)
	v, err := getSummed(s.db, key, 8)
	if err != nil {
		return fmt.Errorf("read term: %w", err)
	}
	if v != nil {
		s.term = binary.LittleEndian.Uint64(v)
	}
	if v, err = getSummed(s.db, makeKey(s.group, kindVote, 0), 8); err != nil {
		return fmt.Errorf("read vote: %w", err)
	}
	if v != nil {
		s.voteTerm, s.candidate = binary.LittleEndian.Uint64(v), v[8:]
	}
	return nil
}

// SetUint64 stores the current term, durable on return, or stages a vote's term.
func (s *stableStore) SetUint64(key []byte, v uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch string(key) {
	case stableTerm:
		return s.setTermLocked(v)
	case stableVoteTerm:
		if s.staged != 0 || v < s.voteTerm || v == 0 {
			s.failStop.halt("group %d: vote for term %d after term %d (staged %d)", s.group, v, s.voteTerm, s.staged)
		}
		s.staged = v
		return nil
	}
	s.failStop.halt("group %d: raft stores a number under unknown key %q", s.group, key)
	return nil
}

func (s *stableStore) setTermLocked(v uint64) error {
	if v == s.term {
		return nil // NewRaft writes back the term it read
	}
	if v < s.term || s.staged != 0 {
		s.failStop.halt("group %d: term %d after term %d (staged vote %d)", s.group, v, s.term, s.staged)
	}
	s.writeLocked("term", makeKey(s.group, kindTerm, 0), binary.LittleEndian.AppendUint64(nil, v), nil)
	s.term = v
	s.mark.noteTerm(v)
	return nil
}

// Set stores a vote's candidate together with the staged term, durable on return.
func (s *stableStore) Set(key, candidate []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if string(key) != stableVoteCandidate || s.staged == 0 {
		s.failStop.halt("group %d: raft stores %q out of order (staged vote %d)", s.group, key, s.staged)
	}
	if s.staged == s.voteTerm && string(candidate) != string(s.candidate) {
		s.failStop.halt("group %d: second vote in term %d, for %q after %q", s.group, s.staged, candidate, s.candidate)
	}
	s.writeLocked("vote", makeKey(s.group, kindVote, 0), binary.LittleEndian.AppendUint64(nil, s.staged), candidate)
	s.voteTerm, s.candidate, s.staged = s.staged, append([]byte{}, candidate...), 0
	if err := s.mark.recordVote(s.voteTerm); err != nil {
		s.failStop.halt("group %d: write the synced mark after a vote: %v", s.group, err)
	}
	return nil
}

// writeLocked durably stores number | checksum | rest, or fail-stops.
func (s *stableStore) writeLocked(operation string, key, number, rest []byte) {
	s.watch.begin()
	err := s.write(key, encodeSummed(key, number, rest))
	s.watch.end()
	if err != nil || s.failStop.failed.Load() {
		s.failStop.halt("group %d: write %s: %v", s.group, operation, err)
	}
}

func (s *stableStore) write(key, value []byte) error {
	b := s.db.NewBatch()
	file, err := s.notes.begin(b)
	if err == nil {
		err = b.Set(key, value, nil)
	}
	if err == nil {
		err = b.Commit(pebble.Sync)
	}
	if err == nil {
		s.notes.synced(b, file)
	}
	return errors.Join(err, b.Close())
}

// GetUint64 returns 0 for an unset key, because raft accepts only the exact error text "not found".
func (s *stableStore) GetUint64(key []byte) (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch string(key) {
	case stableTerm:
		return s.term, nil
	case stableVoteTerm:
		return max(s.voteTerm, s.staged), nil
	}
	return 0, fmt.Errorf("unknown stable key %q", key)
}

// Get returns the candidate voted for. It returns nil before the first vote and while a new vote
// term is staged.
func (s *stableStore) Get(key []byte) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if string(key) != stableVoteCandidate {
		return nil, fmt.Errorf("unknown stable key %q", key)
	}
	if s.staged != 0 && s.staged != s.voteTerm {
		return nil, nil
	}
	return s.candidate, nil
}

// encodeSummed is number | crc32c of (key, number, rest) | rest.
func encodeSummed(key, number, rest []byte) []byte {
	v := make([]byte, len(number)+4+len(rest))
	copy(v, number)
	copy(v[len(number)+4:], rest)
	crc32c.Put(v[len(number):], key, number, rest)
	return v
}

// getSummed reads what encodeSummed wrote, without the sum; nil when there is
// nothing. numberSize is the length of the number in front.
func getSummed(db *pebble.DB, key []byte, numberSize int) ([]byte, error) {
	v, closer, err := db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = closer.Close() }() // only releases a block
	if len(v) < numberSize+4 {
		return nil, fmt.Errorf("%w: value of %d bytes", ErrCorrupt, len(v))
	}
	number, rest := v[:numberSize], v[numberSize+4:]
	if crc32c.Sum(key, number, rest) != binary.LittleEndian.Uint32(v[numberSize:]) {
		return nil, fmt.Errorf("%w: checksum of key %x", ErrCorrupt, key)
	}
	return append(append([]byte{}, number...), rest...), nil
}

// putTerm adds a term to a batch.
func putTerm(b *pebble.Batch, group uint32, term uint64) error {
	key := makeKey(group, kindTerm, 0)
	return b.Set(key, encodeSummed(key, binary.LittleEndian.AppendUint64(nil, term), nil), nil)
}
