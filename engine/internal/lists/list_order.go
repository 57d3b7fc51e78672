package lists

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// sortOrder is a parsed Page.Order.
type sortOrder struct {
	path       string // empty for the order of creation
	descending bool
}

func readOrder(c *core.Call, shape *Shape, requested string) (sortOrder, error) {
	field, descending := strings.CutPrefix(requested, "-")
	if field == "" || field == "created_at" {
		return sortOrder{descending: descending || requested == ""}, nil
	}

	path, ok := shape.Path(field)
	if !ok {
		return sortOrder{}, core.Field(c, wire.KeyInvalidQueryParams, "order", "does not refer to a field of "+shape.Object+shape.Suggest(field))
	}

	return sortOrder{path, descending}, nil
}

// startIn is StartOf for any order. In a list that is sorted by a field, the cursor is an offset.
func (svc *Service) startIn(c *core.Call, p queries.Page, kind cursorKind, order sortOrder) (after views.Position, offset int64, err error) {
	if order.path == "" || p.Cursor == "" {
		return svc.StartOf(c, p, kind)
	}

	b, err := svc.OpenCursor(c, kind, p.Cursor)
	if err != nil {
		return after, 0, err
	}
	if len(b) != 8 {
		return after, 0, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is not a cursor returned by this list")
	}

	return after, int64(binary.BigEndian.Uint64(b)), nil
}

func (svc *Service) offsetCursor(kind cursorKind, offset int64) string {
	return svc.SignCursor(kind, binary.BigEndian.AppendUint64(nil, uint64(offset)))
}

// ranking keeps the first objects of a sorted list without sorting the rest. Objects with equal keys
// stay in order of arrival.
type ranking[T any] struct {
	size       int // at least 1
	descending bool

	entries []rankedEntry[T]
	arrived int
	isFull  bool // entries[size-1] is the entry that a new one must precede
}

type rankedEntry[T any] struct {
	key     []byte
	arrival int
	object  T
}

// add copies key, which is a JSON value.
func (r *ranking[T]) add(key []byte, object T) {
	if r.isFull && r.compareKeys(key, r.entries[r.size-1].key) >= 0 {
		return
	}

	r.arrived++
	r.entries = append(r.entries, rankedEntry[T]{bytes.Clone(key), r.arrived, object})

	if len(r.entries) == 2*r.size {
		r.trim()
	}
}

func (r *ranking[T]) compareKeys(a, b []byte) int {
	if r.descending {
		return compareValues(b, a)
	}

	return compareValues(a, b)
}

func (r *ranking[T]) trim() {
	slices.SortFunc(r.entries, func(a, b rankedEntry[T]) int {
		return cmp.Or(r.compareKeys(a.key, b.key), cmp.Compare(a.arrival, b.arrival))
	})

	if len(r.entries) >= r.size {
		r.entries, r.isFull = r.entries[:r.size], true
	}
}

// from returns the ranked objects after skipping offset of them.
func (r *ranking[T]) from(offset int) []T {
	r.trim()

	objects := []T{}
	for _, entry := range r.entries[min(offset, len(r.entries)):] {
		objects = append(objects, entry.object)
	}

	return objects
}

// compareValues orders JSON values: missing, then numbers, then strings.
func compareValues(a, b []byte) int {
	rank := func(v []byte) int {
		switch {
		case len(v) == 0 || v[0] == 'n':
			return 0
		case v[0] == '"':
			return 2
		}
		return 1
	}
	if order := cmp.Compare(rank(a), rank(b)); order != 0 || rank(a) == 0 {
		return order
	}
	if rank(a) == 2 {
		return bytes.Compare(a[1:len(a)-1], b[1:len(b)-1])
	}
	x, errX := strconv.ParseFloat(string(a), 64)
	y, errY := strconv.ParseFloat(string(b), 64)
	if errX != nil || errY != nil { // booleans
		return bytes.Compare(a, b)
	}
	return cmp.Compare(x, y)
}
