package shard

import (
	"sync/atomic"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/shard/internal/codec"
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

// paidPlace is the bucket and the mark of an order.
func paidPlace(project uint32, number []byte) (bucket, mark uint64) {
	h := xxhash.Sum64(number) ^ codec.SeqHash(uint64(project))
	return h % paidBuckets, h >> 48
}

func (s *Shard) notePaid(rec *Record) {
	if rec.Kind != KindRedeem && !rec.IsEmptySelection() {
		return
	}
	number := DetailOf(rec.Details, TagOrderSource)
	if len(number) > 0 {
		s.paid.Load().note(rec, number)
	}
}

// noteWritten indexes an order record for Written. The table is allocated on first use.
func (s *Shard) noteWritten(rec *Record) {
	if s.written.Load() == nil {
		s.written.CompareAndSwap(nil, new(paidTable))
	}
	s.written.Load().note(rec, rec.OrderName())
}

func (t *paidTable) note(rec *Record, number []byte) {
	at, mark := paidPlace(rec.Project, number)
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

// Paid returns an upper bound on the sequence of an order's last redemption, or 0 if none has been
// in memory since startup.
func (s *Shard) Paid(project uint32, number []byte) (seq uint64) {
	return s.paid.Load().find(project, number)
}

// find returns an upper bound on the sequence of the order's latest record. A nil table is empty.
func (t *paidTable) find(project uint32, number []byte) (seq uint64) {
	if t == nil {
		return 0
	}
	at, mark := paidPlace(project, number)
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

// paymentsUnchanged reports whether nothing was redeemed on the order since a record.
func (s *Shard) paymentsUnchanged(seen uint64, project uint32, details []byte) bool {
	number := DetailOf(details, TagOrderSource)
	return len(number) == 0 || seen >= s.journal.archived && s.Paid(project, number) <= seen
}
