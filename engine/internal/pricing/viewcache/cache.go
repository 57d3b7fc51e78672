package viewcache

import (
	"sync"
	"sync/atomic"
	"weak"

	"github.com/scrip-engine/scrip/internal/catalog"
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
	updating sync.Mutex // lets concurrent requests share one update

	// older is for requests that a write has overtaken. It is weak, since it would keep everything that a
	// price list has replaced until the next write.
	older atomic.Pointer[weak.Pointer[T]]
}

func (s *slot[T]) setOlder(ix *T) { s.older.Store(new(weak.Make(ix))) }

func (s *slot[T]) loadOlder() *T {
	if older := s.older.Load(); older != nil {
		return older.Value()
	}

	return nil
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
	s.setOlder(base)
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

	older := s.loadOlder()
	if older == nil || P(older).View() != v {
		older = newest.UpdatedTo(v)
		s.setOlder(older)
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
