package declinelog

import (
	"errors"
	"fmt"
	"log/slog"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// store persists the counters. The current segment is fully in memory and each flush appends to its
// file; older segments are immutable. One lock covers memory and writes, so queries may wait for a
// write. Note never takes it.
type store struct {
	fs       vfs.FS
	dir      string
	log      *slog.Logger
	names    *names
	metrics  *metrics
	counters *counters

	mu            sync.Mutex
	current       countMap  // guarded by mu; includes unsaved
	unsaved       countMap  // guarded by mu; not on disk yet
	file          vfs.File  // guarded by mu; nil if it must be rewritten (F4)
	number        uint64    // guarded by mu; of the current segment
	bytes         int64     // guarded by mu; of its file
	finished      []segment // guarded by mu; in order of their numbers
	gaps          []Gap     // guarded by mu
	completeSince uint32    // guarded by mu; minute before which counters may be missing
}

// segment is a finished file. It is never changed, only removed.
type segment struct {
	number   uint64
	min, max uint32 // minutes
	bytes    int64
}

// drainLocked drains the stripes into current. Holding mu throughout keeps readers from missing
// counts in transit (F1).
func (s *store) drainLocked() {
	s.metrics.overflowed(s.counters.drain(s.addLocked))
}

func (s *store) addLocked(c counterKey, n uint64) {
	s.metrics.recorded(c.operation(), n)
	counted, folded := s.current.add(c, n, segmentCountersMax)
	switch {
	case !counted:
		s.metrics.overflowed(0, n)
		return
	case folded:
		s.metrics.overflowed(n, 0)
		c = c.folded()
	}
	s.unsaved[c] += n
}

// flush persists all recorded counts. After an error they remain in memory, and the next flush
// rewrites the file.
func (s *store) flush(now int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drainLocked()
	if err := s.saveLocked(now); err != nil {
		s.abandonLocked()
		return err
	}
	if s.fullLocked(now) {
		if err := s.rotateLocked(now); err != nil {
			s.abandonLocked()
			return err
		}
	}
	return s.retainLocked(now)
}

func (s *store) saveLocked(now int64) error {
	if s.file == nil {
		return s.rewriteLocked(now, &head{completeSince: s.completeSince, gaps: s.gaps})
	}
	if len(s.unsaved) == 0 {
		return nil
	}
	if err := s.appendLocked(appendCounts(nil, now, s.unsaved, s.names)); err != nil {
		return err
	}
	clear(s.unsaved)
	return nil
}

func (s *store) appendLocked(b []byte) error {
	if _, err := s.file.Write(b); err != nil {
		return fmt.Errorf("write refusals: %w", err)
	}
	if err := s.file.Sync(); err != nil {
		return fmt.Errorf("sync refusals: %w", err)
	}
	s.bytes += int64(len(b))
	return nil
}

// rewriteLocked replaces the current file from memory and leaves it open for appending.
func (s *store) rewriteLocked(now int64, h *head) error {
	s.abandonLocked()
	b := appendHead(nil, now, h)
	b = appendCounts(b, now, s.current, s.names)
	file, err := durable.ReplaceFile(s.fs, s.path(s.number), b)
	if err != nil {
		return fmt.Errorf("write refusals: %w", err)
	}
	s.file, s.bytes = file, int64(len(b))
	clear(s.unsaved)
	return nil
}

// abandonLocked closes a file whose contents can no longer be trusted.
func (s *store) abandonLocked() {
	if s.file == nil {
		return
	}
	if err := s.file.Close(); err != nil {
		s.log.Warn("refusals: a file was not closed", "error", err)
	}
	s.file = nil
}

// fullLocked reports whether the current segment is due for rotation.
func (s *store) fullLocked(now int64) bool {
	if len(s.current) == 0 {
		return false
	}
	if len(s.current) >= segmentCountersMax/2 || s.bytes >= segmentBytesMax {
		return true
	}
	first, _ := s.spanLocked()
	return int64(minuteOf(now))-int64(first) >= segmentMinutesMax
}

func (s *store) spanLocked() (first, last uint32) {
	first = 1<<32 - 1
	for c := range s.current {
		first, last = min(first, c.minute()), max(last, c.minute())
	}
	return first, last
}

// rotateLocked compacts the current segment and starts the next. After a crash in between, the
// compacted one is current again.
func (s *store) rotateLocked(now int64) error {
	first, last := s.spanLocked()
	if err := s.rewriteLocked(now, &head{completeSince: s.completeSince, min: first, max: last, gaps: s.gaps}); err != nil {
		return err
	}
	s.finished = append(s.finished, segment{number: s.number, min: first, max: last, bytes: s.bytes})
	s.number++
	clear(s.current)
	return s.rewriteLocked(now, &head{completeSince: s.completeSince, gaps: s.gaps})
}

// retainLocked removes segments beyond the age or size limit. It persists the new lower bound
// first, so a crash leaves only unused files for later removal.
func (s *store) retainLocked(now int64) error {
	total, present := s.bytes, minuteOf(now)
	for _, g := range s.finished {
		total += g.bytes
	}
	var retained, expired []segment
	for _, g := range s.finished {
		if old := int64(g.max)+retentionMinutes < int64(present); old || total > diskBytesMax {
			// Timestamps from a fast clock must not move the bound into the future.
			s.completeSince = max(s.completeSince, min(g.max+1, present))
			total -= g.bytes
			expired = append(expired, g)
			continue
		}
		retained = append(retained, g)
	}
	s.metrics.diskBytes.Set(float64(total))
	if len(expired) == 0 {
		return nil
	}
	s.finished = retained
	if err := s.rewriteLocked(now, &head{completeSince: s.completeSince, gaps: s.gaps}); err != nil {
		return err
	}
	var errs []error
	for _, g := range expired {
		if err := s.fs.Remove(s.path(g.number)); err != nil {
			errs = append(errs, fmt.Errorf("remove old refusals: %w", err))
		}
	}
	return errors.Join(errs...)
}

// close flushes and writes the clean shutdown marker.
func (s *store) close(now int64) error {
	err := s.flush(now)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil && s.file != nil {
		err = s.appendLocked(appendBlock(nil, kindClosed, now, nil))
	}
	s.abandonLocked()
	return err
}
