package viewcache

import (
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/catalog"
)

// Index is a pointer to an index of one project in one view.
type Index[T any] interface {
	*T

	// View returns the view that the index describes.
	View() catalog.View
	// IsCurrentIn reports whether another view has the same indexed objects.
	IsCurrentIn(catalog.View) bool
	// UpdatedTo returns the index for another view, which may be older. It leaves the receiver valid.
	UpdatedTo(catalog.View) *T
}

// Cache holds the newest index of each project. It is safe for concurrent use.
type Cache[T any, P Index[T]] struct {
	// Empty returns a project's index for the zero View.
	Empty func(project uint32) *T

	projects sync.Map      // *slot by project ordinal
	swept    atomic.Uint64 // catalog index of the last sweep
}

type slot[T any] struct {
	newest   atomic.Pointer[T]
	older    atomic.Pointer[T] // for requests that a write has overtaken
	updating sync.Mutex        // lets concurrent requests share one update
}

// At returns a project's index for a view. A request waits for another only if both need an update.
func (c *Cache[T, P]) At(v catalog.View, project uint32) *T {
	c.sweep(v)

	stored, ok := c.projects.Load(project)
	if !ok {
		stored, _ = c.projects.LoadOrStore(project, new(slot[T]))
	}

	s := stored.(*slot[T])
	if ix := c.reuse(s, v); ix != nil {
		return ix
	}

	s.updating.Lock()
	defer s.updating.Unlock()

	if ix := c.reuse(s, v); ix != nil {
		return ix
	}

	base := s.newest.Load()
	if base == nil {
		base = c.Empty(project)
	}

	ix := P(base).UpdatedTo(v)
	s.older.Store(base)
	s.newest.Store(ix)

	return ix
}

// reuse returns the index for a view, or nil if the newest index must be updated first.
func (c *Cache[T, P]) reuse(s *slot[T], v catalog.View) *T {
	newest := P(s.newest.Load())
	if newest == nil || newest.View() == v {
		return newest
	}

	if v.Index() >= newest.View().Index() {
		return nil
	}

	older := s.older.Load()
	if older == nil || P(older).View() != v {
		older = newest.UpdatedTo(v)
		s.older.Store(older)
	}

	return older
}

// sweepEntries is the number of catalog entries between sweeps.
const sweepEntries = 10_000

// sweep keeps idle projects from retaining old versions of the whole catalog. Their indexes move to
// the current view if nothing has changed for them, and are dropped otherwise.
func (c *Cache[T, P]) sweep(v catalog.View) {
	last := c.swept.Load()
	if v.Index() < last+sweepEntries || !c.swept.CompareAndSwap(last, v.Index()) {
		return
	}

	c.projects.Range(func(_, stored any) bool {
		s := stored.(*slot[T])
		s.older.Store(nil)

		switch ix := P(s.newest.Load()); {
		case ix == nil || ix.View().Index() > last:
		case ix.IsCurrentIn(v):
			s.newest.CompareAndSwap(ix, ix.UpdatedTo(v))
		default:
			s.newest.CompareAndSwap(ix, nil)
		}

		return true
	})
}
