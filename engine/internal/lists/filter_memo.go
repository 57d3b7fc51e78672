package lists

import (
	"bytes"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/discount"
)

// The results that a filterTest remembers are bounded in number and size.
const (
	memoEntriesMax  = 4096
	memoKeyBytesMax = 256
)

// filterTest applies a filter to many objects. Evaluating a filter parses JSON, so the test remembers
// the result for each combination of values.
type filterTest[O any] struct {
	filter *discount.Filter
	now    int64
	zone   *time.Location

	fields  []string
	readers []func(O) []byte // for each field; the caller adds them

	values     [][]byte
	results    map[string]bool
	key        []byte
	lastKey    []byte // neighbors often have equal values
	lastResult bool
}

func newFilterTest[O any](filter *discount.Filter, now int64, zone *time.Location) *filterTest[O] {
	fields := filter.Fields()

	return &filterTest[O]{filter: filter, now: now, zone: zone, fields: fields, values: make([][]byte, len(fields)), results: map[string]bool{}}
}

func (t *filterTest[O]) passes(object O) bool {
	t.key = t.key[:0]

	for i, read := range t.readers {
		t.values[i] = read(object)
		t.key = append(append(t.key, t.values[i]...), 0) // JSON contains no zero byte
	}

	if bytes.Equal(t.key, t.lastKey) {
		return t.lastResult
	}

	result, isKnown := t.results[string(t.key)]
	if !isKnown {
		result = t.filter.Meets(t.now, t.zone, func(field string) []byte { return t.values[slices.Index(t.fields, field)] })

		if len(t.results) < memoEntriesMax && len(t.key) <= memoKeyBytesMax {
			t.results[string(t.key)] = result
		}
	}

	t.key, t.lastKey, t.lastResult = t.lastKey, t.key, result

	return result
}
