package shard

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

// Without this a node that was restored decides otherwise than one that was not, or a second payment for an order is
// taken for the first.
func TestPaidIndexIsNeverStale(t *testing.T) {
	t.Parallel()
	const orders, records = 400, 20_000
	name := func(i int) []byte { return fmt.Appendf(nil, "o-%d", i) }
	// Of all numbers those are taken that share one of two buckets.
	var numbers [][]byte
	for i := 0; len(numbers) < orders; i++ {
		if at, _ := paidPlace(1, name(i)); at < 2 {
			numbers = append(numbers, name(i))
		}
	}
	r := rand.New(rand.NewPCG(1, 2))
	all, restored := new(Shard), new(Shard)
	all.paid.Store(new(paidTable))
	restored.paid.Store(new(paidTable))
	newest := map[string]uint64{}
	const archived = records - 300
	for seq := uint64(1); seq <= records; seq++ {
		number := numbers[r.IntN(1+r.IntN(orders))]
		rec := Record{Kind: KindRedeem, Seq: seq, Project: 1, Details: AppendDetail(nil, TagOrderSource, number)}
		if all.notePaid(&rec); seq > archived {
			restored.notePaid(&rec)
		}
		if newest[string(number)] = seq; seq%100 != 0 {
			continue
		}
		for _, n := range numbers {
			if got := all.Paid(1, n); got < newest[string(n)] {
				t.Fatalf("record %d: the newest of %s is %d, not %d", seq, n, newest[string(n)], got)
			}
			if a, b := max(all.Paid(1, n), archived), max(restored.Paid(1, n), archived); seq > archived && a != b {
				t.Fatalf("record %d of %s: %d, and %d after a restore", seq, n, a, b)
			}
		}
	}
}
