package listindex

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
)

const (
	// Clients can filter by any field, so the columns that are not essential have a common size limit.
	// Each counts as at least columnBytesMin, which also bounds their number.
	optionalBytesMax = 32 << 20
	columnBytesMin   = 256 << 10

	// idleMax is how long an unused column is kept.
	idleMax = 24 * time.Hour
)

// Store holds the columns of all projects. The zero value is empty. It is safe for concurrent use.
type Store struct {
	mu       sync.Mutex
	trackers map[columnKey]*tracker
}

type columnKey struct {
	project uint32
	name    string
}

// At returns a project's column for a view, building or updating it first if necessary.
func (s *Store) At(ctx context.Context, v catalog.View, project uint32, d Definition) (Column, error) {
	t := s.use(project, d)

	t.waiting.Add(1)
	defer t.waiting.Add(-1)

	return t.moveTo(ctx, v)
}

// Prepare builds a column ahead of its use, at a reduced pace.
func (s *Store) Prepare(ctx context.Context, v catalog.View, project uint32, d Definition) error {
	_, err := s.use(project, d).moveTo(ctx, v)

	return err
}

// Refresh drops unused columns and moves the others to the current view, at a reduced pace. Call it
// regularly: a column keeps its view in memory, and a request pays for all changes since that view.
func (s *Store) Refresh(ctx context.Context, current func() catalog.View) error {
	s.mu.Lock()
	s.evict()
	trackers := slices.Collect(maps.Values(s.trackers))
	s.mu.Unlock()

	var failures error
	for _, t := range trackers {
		_, err := t.moveTo(ctx, current())
		failures = errors.Join(failures, err)
	}

	return failures
}

func (s *Store) use(project uint32, d Definition) *tracker {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.trackers == nil {
		s.trackers = map[columnKey]*tracker{}
	}

	key := columnKey{project, d.Name}

	t := s.trackers[key]
	if t == nil {
		s.evict()

		t = &tracker{Definition: d, project: project, lock: make(chan struct{}, 1)}
		s.trackers[key] = t
	}

	t.lastUse = time.Now()
	t.Essential = t.Essential || d.Essential

	return t
}

// evict drops idle columns, and the least recently used ones beyond the size limit. The column that
// crosses the limit stays, so that paging by a large field does not rebuild it for every page.
func (s *Store) evict() {
	newestFirst := slices.SortedFunc(maps.Values(s.trackers), func(a, b *tracker) int {
		return b.lastUse.Compare(a.lastUse)
	})

	var optionalBytes int64

	for _, t := range newestFirst {
		isOverLimit := !t.Essential && optionalBytes >= optionalBytesMax
		if isOverLimit || time.Since(t.lastUse) > idleMax {
			delete(s.trackers, columnKey{t.project, t.Name})
		}

		if !t.Essential {
			optionalBytes += max(t.size.Load(), columnBytesMin)
		}
	}
}
