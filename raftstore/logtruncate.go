package raftstore

import (
	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// DeleteRange removes an inclusive range: a conflicting suffix or, after an install, the whole log.
// TrailingLogs leaves prefix removal to truncatePrefix.
//
// It fail-stops rather than remove applied entries or the whole log without a covering snapshot
// (R10), as stock raft would after a stale InstallSnapshot.
func (s *logStore) DeleteRange(minIndex, maxIndex uint64) error {
	first, _ := s.FirstIndex()
	last, _ := s.LastIndex()
	minIndex, maxIndex = max(minIndex, first), min(maxIndex, last)
	if first == 0 || minIndex > maxIndex {
		return nil
	}
	snapshot, applied := s.prog.snapshot.Load(), s.prog.applied.Load()
	switch {
	case maxIndex != last:
		s.failStop.halt("group %d: raft wants to delete %d..%d inside the log %d..%d", s.group, minIndex, maxIndex, first, last)
	case max(minIndex, snapshot+1) <= applied:
		s.failStop.halt("group %d: raft wants to delete %d..%d, applied up to %d, newest snapshot at %d", s.group, minIndex, maxIndex, applied, snapshot)
	case minIndex == first && snapshot+1 < first || minIndex == first && snapshot == 0:
		s.failStop.halt("group %d: raft wants to delete the whole log %d..%d, newest snapshot at %d", s.group, first, last, snapshot)
	}
	s.deleteSuffix(minIndex, max(snapshot, minIndex-1))
	return nil
}

// deleteSuffix durably removes from..last. It lowers the synced mark first, so a crash cannot leave
// the mark ahead of a healthy disk.
func (s *logStore) deleteSuffix(from, mark uint64) {
	s.mu.RLock()
	first, last := s.first, s.last
	s.mu.RUnlock()
	if last == 0 || from > last {
		return
	}
	if err := s.mark.lowerSynced(mark); err != nil {
		s.failStop.halt("group %d: lower the synced mark to %d: %v", s.group, mark, err)
	}
	b, file := s.newBatch()
	if err := b.DeleteRange(makeKey(s.group, kindLog, from), makeKey(s.group, kindLog, last+1), nil); err != nil {
		s.failStop.halt("group %d: delete log %d..%d: %v", s.group, from, last, err)
	}
	s.commit(b, file, "truncate")

	s.mu.Lock()
	defer s.mu.Unlock()
	if from <= first {
		s.first, s.last = 0, 0
	} else {
		s.last = from - 1
	}
	s.recent = [recentMax]raft.Log{}
}

// truncatePrefix removes the entries up to and including index, which a durable
// snapshot holds. It is not synced: a crash that undoes it leaves a longer log. The
// last entry always stays, so that raft finds its term.
func (s *logStore) truncatePrefix(index uint64) error {
	s.mu.RLock()
	first, last := s.first, s.last
	s.mu.RUnlock()
	index = min(index, s.prog.snapshot.Load())
	if last == 0 || index < first || index >= last {
		return nil
	}
	if err := s.db.DeleteRange(makeKey(s.group, kindLog, first), makeKey(s.group, kindLog, index+1), pebble.NoSync); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.first = index + 1
	for i := range s.recent {
		if s.recent[i].Index <= index {
			s.recent[i] = raft.Log{}
		}
	}
	return nil
}

// reset durably removes the whole log before raft starts, to resume from the snapshot at index.
func (s *logStore) reset(index uint64) error {
	if err := s.mark.lowerSynced(index); err != nil {
		return err
	}
	lower, upper := logBounds(s.group)
	if err := s.db.DeleteRange(lower, upper, pebble.Sync); err != nil {
		return err
	}
	if err := s.failStop.err(); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.first, s.last = 0, 0
	s.recent = [recentMax]raft.Log{}
	return nil
}
