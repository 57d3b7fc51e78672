package views

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/journal"
)

func TestNurseryKeepsValuesUntilCommitted(t *testing.T) {
	t.Parallel()
	n := nursery{size: 10}
	var buffer writeBuffer
	key := func(i int64) []byte { return appendCounts(nil, 0, customerScope(1, customerID(uint64(i)))) }
	add := func(i int64) { n.add(hashKey(key(i)), buffer.add(key(i), &sum{i + 1})) }
	for i := range int64(500) {
		add(i)
	}
	for i := range int64(500) {
		var got sum
		if value, ok := n.take(key(i)); !ok || got.decode(value) != nil || got.marked != i+1 {
			t.Fatalf("key %d: value %x, found %v", i, value, ok)
		}
		if _, ok := n.take(key(i)); ok {
			t.Fatalf("key %d can be taken twice, when its value is stale", i)
		}
	}
	for i := range int64(100) {
		n.flush()
		n.committed()
		add(500 + i)
	}
	if held := n.young.count + n.old.count; held > 2*n.size {
		t.Errorf("%d values, want at most %d", held, 2*n.size)
	}
}

func TestProjectingACheckoutDoesNotAllocate(t *testing.T) {
	src := &madeJournal{record: newCustomerRecord}
	src.last.Store(10_000)
	v, p := openProjector(t, vfs.NewMem(), src)
	var rec journal.Record
	allocs := testing.AllocsPerRun(2000, func() {
		for range 2 {
			src.Record(rec.Seq+1, &rec)
			_, err := p.apply(&rec)
			must(t, err)
		}
	})
	if allocs != 0 {
		t.Errorf("%v allocations per checkout", allocs)
	}
	must(t, errors.Join(v.closeStore(v.db), v.lock.Close()))
}
