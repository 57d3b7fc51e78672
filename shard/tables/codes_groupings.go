package tables

import (
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// GroupingsMax bounds the groupings of a project's codes with one number of characters, and so the lookups of a text
// that is no code.
const GroupingsMax = 32

// groupings records where codes have their separators, so that one can be found without them and needs no second
// index entry. Like the Bloom filter, it is derived from the codes that have been resident, and no command reads it.
type groupings struct {
	mu    sync.RWMutex
	lists map[groupingKey][]coupon.Grouping // guarded by mu; only the applying goroutine writes

	scratch []byte
}

type groupingKey struct{ project, characters uint32 }

func (g *groupings) add(project uint32, code []byte) {
	var characters int

	g.scratch, characters = coupon.AppendGrouping(g.scratch[:0], code)

	key := groupingKey{project, uint32(characters)}
	known := g.lists[key]

	isSame := func(other coupon.Grouping) bool { return string(other) == string(g.scratch) }
	if len(known) > GroupingsMax || slices.ContainsFunc(known, isSame) {
		return
	}

	g.mu.Lock()
	defer g.mu.Unlock()

	if g.lists == nil {
		g.lists = map[groupingKey][]coupon.Grouping{}
	}

	g.lists[key] = append(known, coupon.Grouping(g.scratch))
}

// Groupings returns those of a project's codes that have a number of characters besides their separators. With more
// than GroupingsMax, the list is incomplete. It needs no view, and must not be modified.
func (t *Codes) Groupings(project uint32, characters int) []coupon.Grouping {
	t.groupings.mu.RLock()
	defer t.groupings.mu.RUnlock()

	return t.groupings.lists[groupingKey{project, uint32(characters)}]
}
