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
// index entry. No command reads it.
type groupings struct {
	// all has those of the resident codes, which a restore derives, and the kept ones.
	all groupingSet

	// kept has those of the retired codes, in order of retirement. Snapshots hold it, and it only grows.
	kept   []projectGrouping
	isKept groupingSet
}

type projectGrouping struct {
	project  uint32
	grouping coupon.Grouping
}

// groupingSet has at most GroupingsMax+1 groupings for each key.
type groupingSet struct {
	mu    sync.RWMutex
	lists map[groupingKey][]coupon.Grouping // guarded by mu; only the applying goroutine writes

	scratch []byte
}

type groupingKey struct{ project, characters uint32 }

// add returns the grouping of a code if it is new, or else "". A grouping is its own grouping.
func (g *groupingSet) add(project uint32, code []byte) coupon.Grouping {
	var characters int

	g.scratch, characters = coupon.AppendGrouping(g.scratch[:0], code)

	key := groupingKey{project, uint32(characters)}
	known := g.lists[key]

	isSame := func(other coupon.Grouping) bool { return string(other) == string(g.scratch) }
	if len(known) > GroupingsMax || slices.ContainsFunc(known, isSame) {
		return ""
	}

	g.mu.Lock()
	defer g.mu.Unlock()

	if g.lists == nil {
		g.lists = map[groupingKey][]coupon.Grouping{}
	}

	added := coupon.Grouping(g.scratch)
	g.lists[key] = append(known, added)

	return added
}

func (g *groupings) keep(project uint32, code []byte) {
	if added := g.isKept.add(project, code); added != "" {
		g.kept = append(g.kept, projectGrouping{project, added})
	}
}

// KeepGrouping makes the grouping of a resident code outlive its retirement. That needs format 9.
func (t *Codes) KeepGrouping(code Code) {
	t.groupings.keep(t.issueAt(code.Issue()).project(), code.Text())
}

// Groupings returns those of a project's codes that have a number of characters besides their separators. With more
// than GroupingsMax, the list is incomplete. It needs no view, and must not be modified.
func (t *Codes) Groupings(project uint32, characters int) []coupon.Grouping {
	all := &t.groupings.all

	all.mu.RLock()
	defer all.mu.RUnlock()

	return all.lists[groupingKey{project, uint32(characters)}]
}

// capturedGroupings is groupings.kept at the time of a snapshot.
type capturedGroupings []projectGrouping

func (c capturedGroupings) write(w *snapshotWriter) {
	w.u32(uint32(len(c)))

	for _, kept := range c {
		w.u32(kept.project)
		w.bytes([]byte(kept.grouping))
		w.flush(false)
	}
}

func (g *groupings) read(r *snapshotReader) {
	count := r.u32()

	for i := uint32(0); i < count && r.err == nil; i++ {
		project, grouping := r.u32(), r.bytes(coupon.CodeBytesMax)

		g.all.add(project, grouping)
		g.keep(project, grouping)
	}

	if count == 0 || uint32(len(g.kept)) != count {
		r.fail("groupings")
	}
}
