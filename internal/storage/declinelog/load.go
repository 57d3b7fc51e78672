package declinelog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const (
	fileSuffix    = ".seg"
	oldTempSuffix = ".tmp" // of unfinished files of earlier versions
)

func (s *store) path(number uint64) string {
	return s.fs.PathJoin(s.dir, fmt.Sprintf("%08d%s", number, fileSuffix))
}

// open loads the segments and resumes the last one.
func (s *store) open(now int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := durable.MakeDir(s.fs, s.dir); err != nil {
		if _, missing := s.fs.Stat(s.dir); missing != nil {
			return fmt.Errorf("open refusals: %w", err)
		}
		s.log.Warn("refusals: failed to sync the directory", "error", err)
	}
	numbers, err := s.list()
	if err != nil {
		return fmt.Errorf("open refusals: %w", err)
	}
	if len(numbers) == 0 {
		s.completeSince, s.number = minuteOf(now), 1
		s.beginLocked(now)
		return nil
	}
	for _, number := range numbers[:len(numbers)-1] {
		if err := s.openFinishedLocked(number, now); err != nil {
			return err
		}
	}
	return s.openLastLocked(numbers[len(numbers)-1], now)
}

// list returns the numbers of the segments in order, and removes what a crash
// left half-written.
func (s *store) list() (numbers []uint64, err error) {
	entries, err := s.fs.List(s.dir)
	if err != nil {
		return nil, err
	}
	for _, name := range entries {
		if strings.HasSuffix(name, durable.TempSuffix) || strings.HasSuffix(name, oldTempSuffix) {
			if err := s.fs.Remove(s.fs.PathJoin(s.dir, name)); err != nil {
				return nil, err
			}
			continue
		}
		n, err := strconv.ParseUint(strings.TrimSuffix(name, fileSuffix), 10, 64)
		if err == nil && strings.HasSuffix(name, fileSuffix) {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return numbers, nil
}

// read returns a segment's bytes. An oversized file is cut short and so reads as corrupt.
func (s *store) read(number uint64) ([]byte, error) {
	return durable.ReadFileStart(s.fs, s.path(number), segmentReadBytesMax)
}

// openFinishedLocked loads a finished segment. A corrupt one is rewritten with its readable
// records, and its time range becomes a gap.
func (s *store) openFinishedLocked(number uint64, now int64) error {
	b, err := s.read(number)
	if err != nil {
		return fmt.Errorf("open refusals: %w", err)
	}
	found := countMap{}
	c := decodeSegment(b, s.into(found))
	g := segment{number: number, min: c.head.min, max: c.head.max, bytes: int64(len(b))}
	s.completeSince = max(s.completeSince, c.head.completeSince)
	if c.intact {
		s.finished = append(s.finished, g)
		return nil
	}
	s.log.Warn("refusals: a file is damaged; keeping its readable records", "file", s.path(number))
	gap := Gap{From: int64(g.min) * minuteMillis, Until: (int64(g.max) + 1) * minuteMillis}
	if g.max == 0 { // the header is unreadable too
		gap = Gap{From: int64(s.completeSince) * minuteMillis, Until: now}
		if n := len(s.finished); n > 0 {
			gap.From = int64(s.finished[n-1].max) * minuteMillis
		}
		g.min, g.max = minuteOf(gap.From), minuteOf(gap.Until)
	}
	gap.Seconds = (gap.Until - gap.From) / 1000
	s.gapLocked(gap)
	b = appendHead(nil, now, &head{completeSince: s.completeSince, min: g.min, max: g.max})
	if err := durable.WriteFile(s.fs, s.path(number), appendCounts(b, now, found, s.names)); err != nil {
		return fmt.Errorf("write refusals: %w", err)
	}
	s.finished = append(s.finished, g)
	return nil
}

// openLastLocked resumes the last segment. It records a gap if the clean shutdown marker is
// missing.
func (s *store) openLastLocked(number uint64, now int64) error {
	b, err := s.read(number)
	if err != nil {
		return fmt.Errorf("open refusals: %w", err)
	}
	c := decodeSegment(b, s.into(s.current))
	s.number, s.completeSince = number, max(s.completeSince, c.head.completeSince)
	for _, g := range c.head.gaps {
		s.gapLocked(g)
	}
	if !c.closed || !c.intact {
		s.gapLocked(Gap{From: min(c.stamp, now), Until: now, Seconds: flushSeconds})
	}
	s.beginLocked(now)
	return nil
}

// beginLocked creates the current segment's file. A failure does not block startup; the next flush
// retries.
func (s *store) beginLocked(now int64) {
	if err := s.rewriteLocked(now, &head{completeSince: s.completeSince, gaps: s.gaps}); err != nil {
		s.log.Warn("decline counters are not written yet; buffering in memory", "error", err)
	}
}

// gapLocked records a gap, merging the oldest two at the limit.
func (s *store) gapLocked(g Gap) {
	s.gaps = append(s.gaps, g)
	if len(s.gaps) > gapsMax {
		a, b := s.gaps[0], s.gaps[1]
		s.gaps[1] = Gap{From: min(a.From, b.From), Until: max(a.Until, b.Until), Seconds: a.Seconds + b.Seconds}
		s.gaps = slices.Delete(s.gaps, 0, 1)
	}
}

// into returns a callback that adds decoded counters to m. It interns keys from other versions,
// which is safe only during Open.
func (s *store) into(m countMap) func(minute, project, campaign uint32, key []byte, op Operation, n uint64) {
	return func(minute, project, campaign uint32, key []byte, op Operation, n uint64) {
		key, cause := splitKey(key)
		m[newCounterKey(minute, project, campaign, s.names.add(string(key)), op).withCause(cause)] += n
	}
}
