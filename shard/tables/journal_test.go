package tables

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

type durableUpTo uint64

func (d durableUpTo) Durable() uint64 { return uint64(d) }

func TestJournalFreesArchivedRecordsOnceTheyAreDurable(t *testing.T) {
	s := newSet(t)
	s.Journal.SetGeneration(2)

	ids := []coupon.ID{s.Journal.NextID(7, 0), s.Journal.NextID(7, 1), s.Journal.NextID(7, 2)}
	for _, id := range ids {
		equal(t, "ID", s.Journal.Append(7, &journal.Record{Kind: journal.KindHappening, Stamp: start}).ID(), id)
	}

	s.Tx.Commit()
	size := s.Journal.bytes / 3

	s.Journal.Archive(2, s.Receipts.Remove)
	s.Journal.trim(durableUpTo(1))

	equal(t, "has the durable record", s.Journal.AppendEncoded(nil, 1) != nil, false)
	equal(t, "unfreed bytes", s.Journal.unfreedBytes(), int64(len(s.Journal.AppendEncoded(nil, 2))))

	for _, s := range andRestored(t, s) {
		equal(t, "size", s.Journal.bytes, size)
		equal(t, "the second is archived", s.Journal.IsArchived(ids[1]) && s.Journal.ByID(ids[1]) == nil, true)
		equal(t, "sequence of the third", s.Journal.ByID(ids[2]).Seq(), 3)
		equal(t, "found in another generation", s.Journal.ByID(coupon.ID{Slot: 7, Seq: 3}) != nil, false)
	}
}
