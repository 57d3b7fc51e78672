package listindex

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// Definition describes a column. A Store retains it, so its functions must not capture a view.
type Definition struct {
	// Name identifies the column within a project.
	Name string
	// Essential exempts the column from the Store's size limit.
	Essential bool

	// Changed returns the ordinals whose values may differ between two views, in any order. Either
	// view may be the newer one, and from may be the zero View.
	Changed func(from, to catalog.View, project uint32) []uint32
	// Read adds an object's values to its row, or nothing if the object does not exist.
	Read func(v catalog.View, ordinal uint32, row Row) error
}

// tracker moves a column from view to view.
type tracker struct {
	Definition
	project uint32

	lastUse time.Time // guarded by Store.mu
	size    atomic.Int64
	waiting atomic.Int32 // requests that need the column

	lock   chan struct{} // guards the fields below; a channel, so that waiting can be cancelled
	view   catalog.View
	column Column
	stale  []uint32 // ascending ordinals whose rows do not describe view yet
}

// moveTo returns the column for a view. If ctx ends first, the next call continues the work.
func (t *tracker) moveTo(ctx context.Context, v catalog.View) (Column, error) {
	select {
	case t.lock <- struct{}{}:
		defer func() { <-t.lock }()
	case <-ctx.Done():
		return Column{}, ctx.Err()
	}

	if t.view != v {
		t.stale = append(t.stale, t.Changed(t.view, v, t.project)...)
		slices.Sort(t.stale)
		t.stale, t.view = slices.Compact(t.stale), v
	}

	if len(t.stale) == 0 {
		return t.column, nil
	}

	defer func() { t.size.Store(int64(t.column.size())) }()

	t.column.segments = slices.Clone(t.column.segments) // readers keep the old ones
	builder := &segmentBuilder{byClass: map[Class][]cell{}}

	for len(t.stale) > 0 {
		if err := ctx.Err(); err != nil {
			return Column{}, err
		}

		started := time.Now()
		if err := t.updateSegment(builder); err != nil {
			return Column{}, err
		}

		t.yield(time.Since(started))
	}

	t.stale = nil

	return t.column, nil
}

// pauseMax bounds the delay of a request that arrives during a pause.
const pauseMax = 10 * time.Millisecond

// yield leaves CPU time to checkouts. Work that no request waits for takes about half a core.
func (t *tracker) yield(worked time.Duration) {
	if t.waiting.Load() > 0 {
		runtime.Gosched()
		return
	}

	time.Sleep(min(worked, pauseMax))
}

// updateSegment rebuilds the segment of the first stale ordinal.
func (t *tracker) updateSegment(builder *segmentBuilder) error {
	first, count := firstOrdinal(t.stale[0]), 1
	for count < len(t.stale) && firstOrdinal(t.stale[count]) == first {
		count++
	}

	c := &t.column

	index, exists := c.locate(first)
	if !exists {
		c.segments = slices.Insert(c.segments, index, &segment{first: first})
	}

	builder.start(c.segments[index], t.stale[:count])

	for _, ordinal := range t.stale[:count] {
		if err := t.Read(t.view, ordinal, Row{builder, byte(ordinal)}); err != nil {
			return fmt.Errorf("index %s, object %d: %w", t.Name, ordinal, err)
		}
	}

	c.segments[index] = builder.finish(first)
	if len(c.segments[index].blocks) == 0 {
		c.segments = slices.Delete(c.segments, index, index+1)
	}

	t.stale = t.stale[count:]

	return nil
}
