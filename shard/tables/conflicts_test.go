package tables

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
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
		if at, _ := PaidPlace(1, name(i)); at < 2 {
			numbers = append(numbers, name(i))
		}
	}
	r := rand.New(rand.NewPCG(1, 2))
	all, restored := new(Conflicts), new(Conflicts)
	all.open()
	restored.open()
	newest := map[string]uint64{}
	const archived = records - 300
	for seq := uint64(1); seq <= records; seq++ {
		number := numbers[r.IntN(1+r.IntN(orders))]
		rec := journal.Record{Kind: journal.KindRedeem, Seq: seq, Project: 1, Details: journal.AppendDetail(nil, journal.TagOrderSource, number)}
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

// Otherwise a request could report a payment as seen that it has missed, and a card would pay twice.
func TestAnOrderIsKnownAsPaidBeforeTheJournalGrows(t *testing.T) {
	s := newSet(t)
	code := addCode(s, "CARD", 0, Spec{})
	s.Tx.Commit()

	rec := redeem(s, code, "17")
	equal(t, "paid", s.Conflicts.Paid(1, []byte("17")), rec.Seq)
	equal(t, "committed", s.Journal.Committed(), rec.Seq-1)
}
