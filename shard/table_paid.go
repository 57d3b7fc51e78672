package shard

import (
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
)

// A gift card pays for an order what its discounts leave, and once. What was redeemed on an order
// before, under whatever key and with whatever codes, the journal says, and the engine sums it up
// outside. Its command (FlagPaid) says up to which record it has looked, and is decided again where
// something was redeemed on the order since: so of two payments at one instant the later one knows of
// the earlier.
//
// A return of goods to all requests for an order (FlagWhole) rests on the same.
//
// What is kept for it is the newest record of some hundred thousand orders. So almost every first redemption on an order
// is known as such, however far the lists are behind. Orders that share a bucket and a mark are taken for one, and of an
// order that left its bucket the oldest one there speaks: the answer may be newer than the truth, never older.
//
// A bucket has the newest marks of all records since some point at or before the oldest in memory, in whatever order
// those came. A replica that was restored begins later, and has the same of all that is not archived: it decides the
// same (S1).

const (
	paidBuckets = 1 << 15 // 2 MiB
	paidWays    = 8       // a cache line
	paidMark    = 1<<16 - 1
)

// paidBucket has the records of orders, each above the order's mark.
type paidBucket [paidWays]atomic.Uint64

type paidTable [paidBuckets]paidBucket

// paidPlace is the bucket and the mark of an order.
func paidPlace(project uint32, number []byte) (bucket, mark uint64) {
	h := xxhash.Sum64(number) ^ seqHash(uint64(project))
	return h % paidBuckets, h >> 48
}

func (s *Shard) notePaid(rec *Record) {
	if rec.Kind != KindRedeem {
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
		one := b[i].Load()
		if one != 0 && one&paidMark == mark {
			oldest = i
			break
		}
		if one < b[oldest].Load() {
			oldest = i
		}
	}
	if next := rec.Seq<<16 | mark; next > b[oldest].Load() {
		b[oldest].Store(next)
	}
}

// Paid returns a record that is at least as new as the newest redemption on an order of the shop; 0 for
// none that was in memory since the start.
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
		one := b[i].Load()
		if one != 0 && one&paidMark == mark {
			return one >> 16
		}
		oldest = min(oldest, one)
	}
	return oldest >> 16
}

// paidStands reports whether nothing was redeemed on the order since a record.
func (s *Shard) paidStands(seen uint64, project uint32, details []byte) bool {
	number := DetailOf(details, TagOrderSource)
	return len(number) == 0 || seen >= s.journal.archived && s.Paid(project, number) <= seen
}
