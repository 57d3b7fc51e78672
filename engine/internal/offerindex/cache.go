package offerindex

import (
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
)

// Cache holds the newest index of each project. It is safe for concurrent use.
type Cache struct {
	domain  *domain.Service
	compile func(*catalog.ValidationRule) (*promo.Rules, bool)

	projects sync.Map      // *slot by project ordinal
	swept    atomic.Uint64 // catalog index of the last sweep
}

type slot struct {
	newest   atomic.Pointer[Index]
	updating sync.Mutex // lets concurrent requests share one update
}

// NewCache returns an empty cache. compile returns false for a nil or unreadable rule.
func NewCache(d *domain.Service, compile func(*catalog.ValidationRule) (*promo.Rules, bool)) *Cache {
	return &Cache{domain: d, compile: compile}
}

// At returns a project's index for a view. A request waits for another only if both need an update.
func (c *Cache) At(v catalog.View, project uint32) *Index {
	c.sweep(v)

	stored, ok := c.projects.Load(project)
	if !ok {
		stored, _ = c.projects.LoadOrStore(project, new(slot))
	}

	s := stored.(*slot)
	if ix := s.reuse(v); ix != nil {
		return ix
	}

	s.updating.Lock()
	defer s.updating.Unlock()

	if ix := s.reuse(v); ix != nil {
		return ix
	}

	base := s.newest.Load()
	if base == nil {
		base = &Index{cache: c, project: project, tables: newTables()}
	}

	ix := base.updatedTo(v)
	s.newest.Store(ix)

	return ix
}

// reuse returns the index for a view, or nil if the newest index must be updated first.
func (s *slot) reuse(v catalog.View) *Index {
	newest := s.newest.Load()

	switch {
	case newest == nil || newest.view == v:
		return newest
	case v.Index() < newest.view.Index():
		return newest.updatedTo(v) // a write overtook the request
	case !newest.changesTo(v).isEmpty():
		return nil
	}

	moved := newest.withView(v)
	s.newest.CompareAndSwap(newest, moved)

	return moved
}

// sweepEntries is the number of catalog entries between sweeps.
const sweepEntries = 10_000

// sweep keeps idle projects from retaining old versions of the whole catalog. Their indexes move to
// the current view if nothing has changed for them, and are dropped otherwise.
func (c *Cache) sweep(v catalog.View) {
	last := c.swept.Load()
	if v.Index() < last+sweepEntries || !c.swept.CompareAndSwap(last, v.Index()) {
		return
	}

	for _, stored := range c.projects.Range {
		s := stored.(*slot)
		ix := s.newest.Load()

		if isIdle := ix != nil && ix.view.Index() <= last; isIdle && s.reuse(v) == nil {
			s.newest.CompareAndSwap(ix, nil)
		}
	}
}
