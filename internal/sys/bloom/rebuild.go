package bloom

import (
	"context"
	"fmt"
)

// rebuildCheckKeys is the batch between context checks, about 100 µs.
const rebuildCheckKeys = 1024

// Rebuild replaces the filter with one sized for twice keys and filled by each. Meanwhile Add
// writes to both and Test reads the old one.
//
// each must yield every key whose Add returned before it was called, until yield returns false, or
// else return an error. Order and duplicates do not matter. A scan under the lock that guards Add
// satisfies this.
//
// On any error the filter is unchanged.
func (f *Filter) Rebuild(ctx context.Context, keys uint64, each func(yield func(key uint64) bool) error) error {
	if !f.rebuild.TryLock() {
		return ErrRebuilding
	}
	defer f.rebuild.Unlock()
	before := f.gen.Load()
	next := f.generation(before.current.number+1, min(keys, keysMax)*2)
	f.gen.Store(&generations{current: before.current, next: next, partial: before.partial})
	done := false
	defer func() {
		if !done { // also on panic, or Add would keep filling the abandoned generation
			f.gen.Store(before)
		}
	}()
	if err := fillFrom(ctx, next, each); err != nil {
		return fmt.Errorf("filter: rebuild: %w", err)
	}
	f.gen.Store(&generations{current: next})
	done = true
	return nil
}

func fillFrom(ctx context.Context, g *generation, each func(yield func(key uint64) bool) error) error {
	keys := make([]uint64, 0, rebuildCheckKeys)
	err := each(func(key uint64) bool {
		if keys = append(keys, key); len(keys) < cap(keys) {
			return true
		}
		g.add(keys)
		keys = keys[:0]
		return ctx.Err() == nil
	})
	if err != nil {
		return err
	}
	g.add(keys)
	// A cancelled scan is incomplete.
	return ctx.Err()
}
