package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// loadEmptySelections returns the active ones among the empty selections that a command names.
func (rf *refunder) loadEmptySelections(named []Rollback, seen uint64) (active []journal.Record, outcome coupon.Outcome) {
	for i := range named {
		q := &named[i]

		f, missed := rf.recordOrAttached(q.Redemption, q.Archived, seen)
		if missed || rf.reversedSince(q.Redemption, seen) {
			return nil, coupon.LookAgain
		}

		var rec journal.Record
		if f == nil || journal.DecodeRecord(f, &rec) != nil || !rec.IsEmptySelection() || rec.Project != q.Project {
			return nil, coupon.NotFound
		}

		if len(q.Back) == 0 && rf.receipts.NewestReversal(journal.KindRollback, rec.ID) == nil {
			active = append(active, rec)
		}
	}

	return active, coupon.OK
}

// endEmptySelection completes and appends the rollback of an empty selection.
func (rf *refunder) endEmptySelection(selection, rec *journal.Record, details []byte) {
	rec.Kind, rec.Ref = journal.KindOrderRollback, selection.ID
	rec.Flags |= journal.RecordEnd
	rec.Project, rec.Ordinal, rec.Customer = selection.Project, selection.Ordinal, selection.Customer
	rec.Currency, rec.Order = selection.Currency, selection.Order
	rec.Details = journal.AppendDetail(slices.Clip(details), journal.TagAutomatic, []byte{0})

	receipt := rf.recorder.append(selection.ID.Slot, rec)
	rf.receipts.AddRollback(rec)
	rf.receipts.Add(receipt)
}
