package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// loadEmptySelections returns the active ones among the empty selections that a command names.
func (rf *refunder) loadEmptySelections(named []Rollback, seen uint64) (active []Record, outcome coupon.Outcome) {
	for i := range named {
		q := &named[i]

		f, missed := rf.recordOrAttached(q.Redemption, q.Archived, seen)
		if missed || rf.reversedSince(q.Redemption, seen) {
			return nil, coupon.LookAgain
		}

		var rec Record
		if f == nil || DecodeRecord(f, &rec) != nil || !rec.IsEmptySelection() || rec.Project != q.Project {
			return nil, coupon.NotFound
		}

		if len(q.Back) == 0 && rf.receipts.NewestReversal(KindRollback, rec.ID) == nil {
			active = append(active, rec)
		}
	}

	return active, coupon.OK
}

// endEmptySelection completes and appends the rollback of an empty selection.
func (rf *refunder) endEmptySelection(selection, rec *Record, details []byte) {
	rec.Kind, rec.Ref = KindOrderRollback, selection.ID
	rec.Flags |= RecordEnd
	rec.Project, rec.Ordinal, rec.Customer = selection.Project, selection.Ordinal, selection.Customer
	rec.Currency, rec.Order = selection.Currency, selection.Order
	rec.Details = AppendDetail(slices.Clip(details), TagAutomatic, []byte{0})

	receipt := rf.recorder.append(selection.ID.Slot, rec)
	rf.receipts.AddRollback(rec)
	rf.receipts.Add(receipt)
}
