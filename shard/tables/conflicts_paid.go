package tables

import (
	"sync/atomic"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// A gift card must pay an order's remaining amount only once. The engine sums the order's earlier
// redemptions from the journal, and a FlagPaid command is reevaluated if another followed
// Header.Seen. FlagWhole returns use the same check.
//
// A set-associative table holds the newest redemption of a few hundred thousand orders, so most
// first redemptions are recognized even when the views lag. Colliding orders share an entry, and
// evicted ones use the bucket's oldest entry. The result may be too new but never too old.
//
// A bucket holds the newest marks regardless of insertion order, so a restored replica agrees on
// all unarchived records and decides alike (S1).

const (
	paidBuckets = 1 << 15 // 2 MiB
	paidWays    = 8       // a cache line
	paidMark    = 1<<16 - 1
)

// paidBucket holds entries of the form sequence<<16 | mark.
type paidBucket [paidWays]atomic.Uint64

type paidTable [paidBuckets]paidBucket

// PaidPlace is the bucket and the mark of an order.
func PaidPlace(project uint32, number []byte) (bucket, mark uint64) {
	h := xxhash.Sum64(number) ^ codec.SeqHash(uint64(project))
	return h % paidBuckets, h >> 48
}

// Paid bounds an order's last redemption. It is 0 if none has been in memory since startup.
func (t *Conflicts) Paid(project uint32, number []byte) (seq uint64) {
	return t.paid.find(project, number)
}

// Written bounds an order's last update. It has fewer false positives than OfOrder, each of which
// makes a checkout wait for the views. No command may depend on it.
func (t *Conflicts) Written(project uint32, name []byte) (seq uint64) {
	return t.written.Load().find(project, name)
}

func (t *Conflicts) notePaid(rec *journal.Record) {
	if rec.Kind != journal.KindRedeem && !rec.IsEmptySelection() {
		return
	}

	if number := journal.DetailOf(rec.Details, journal.TagOrderSource); len(number) > 0 {
		t.paid.note(rec, number)
	}
}

func (t *Conflicts) noteWritten(rec *journal.Record) {
	if t.written.Load() == nil {
		t.written.CompareAndSwap(nil, new(paidTable))
	}

	t.written.Load().note(rec, rec.OrderName())
}

func (t *paidTable) note(rec *journal.Record, number []byte) {
	at, mark := PaidPlace(rec.Project, number)
	b, oldest := &t[at], 0

	for i := range b {
		entry := b[i].Load()
		if entry != 0 && entry&paidMark == mark {
			oldest = i
			break
		}

		if entry < b[oldest].Load() {
			oldest = i
		}
	}

	if next := rec.Seq<<16 | mark; next > b[oldest].Load() {
		b[oldest].Store(next)
	}
}

// find returns an upper bound on the sequence of the order's latest record. A nil table is empty.
func (t *paidTable) find(project uint32, number []byte) (seq uint64) {
	if t == nil {
		return 0
	}

	at, mark := PaidPlace(project, number)
	b, oldest := &t[at], ^uint64(0)

	for i := range b {
		entry := b[i].Load()
		if entry != 0 && entry&paidMark == mark {
			return entry >> 16
		}

		oldest = min(oldest, entry)
	}

	return oldest >> 16
}
