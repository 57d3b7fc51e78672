package shard

import (
	"bytes"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// An order's entire state is its newest KindSale record, so orders are archived like redemptions
// and their number is unbounded. The engine reads that record through the views and retries if the
// order may have changed after Header.Seen (table_newest.go).

func (s *Shard) applySale(h *Header, body []byte, r *Reply) error {
	q := new(Sale)
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	rec, err := s.beginRecordOnly(h, q.Project, len(body), r)
	if rec == nil || err != nil {
		return err
	}
	setSale(rec, q)
	if !s.saleUnchanged(h.Seen, rec) || h.Flags&FlagOrderGuard != 0 && s.redeemedSince(h.Seen, rec) {
		r.Outcome = coupon.Reevaluate
		return nil
	}
	// ---- no declines below this line ----
	s.lowerExcessOfSale(rec)
	s.commitRecordOnly(h, rec, r)
	return nil
}

// redeemedSince reports whether the order of sale may have been redeemed on or changed after the
// record seen.
func (s *Shard) redeemedSince(seen uint64, sale *Record) bool {
	if HasField(sale.Details, TagOrderSource) {
		return !s.paymentsUnchanged(seen, sale.Project, sale.Details)
	}
	// An order without a source ID is not indexed, but only a change can redeem on it again.
	return sale.Ref != (coupon.ID{}) && s.changedSince(seen, sale.Project, sale.OrderName())
}

// changedSince scans the records after seen for a change of the named order. It reports true if
// there are too many to scan.
func (s *Shard) changedSince(seen uint64, project uint32, name []byte) bool {
	const scanMax = 1 << 14
	last := s.LastSeq()
	if seen < s.journal.archived || last > seen+scanMax {
		return true
	}
	var rec Record
	for seq := seen + 1; seq <= last; seq++ {
		f := s.journal.read(seq)
		if f.Kind() == KindOrder && DecodeRecord(f, &rec) == nil && rec.Project == project && bytes.Equal(DetailOf(rec.Details, TagOrderName), name) {
			return true
		}
	}
	return false
}

func setSale(rec *Record, q *Sale) {
	rec.Kind, rec.Project = KindSale, q.Project
	rec.Ref, rec.Customer, rec.Currency, rec.Details = q.Order, q.Customer, q.Currency, q.Details
	rec.Order, rec.Discount, rec.Uses = q.Amount, q.Discount, q.Count
	rec.Balance = int64(codec.BoolByte(q.Over) | codec.BoolByte(q.GivesBack)<<1)
}

func (s *Shard) applyHappening(h *Header, body []byte, r *Reply) error {
	var q Happening
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	rec, err := s.beginRecordOnly(h, q.Project, len(body), r)
	if rec == nil || err != nil {
		return err
	}
	// ---- no declines below this line ----
	rec.Customer, rec.Details = q.Customer, q.Details
	if by, ok := rec.Referred(); ok {
		rec.Campaign = by.Campaign
	}
	s.commitRecordOnly(h, rec, r)
	return nil
}

// beginRecordOnly runs the checks for a command that only writes a record, and starts that record. If it
// returns nil, r is final.
func (s *Shard) beginRecordOnly(h *Header, project uint32, size int, r *Reply) (*Record, error) {
	if f := s.receipt(s.now, h.Kind, h.Slot, 0, h.Key); f != nil {
		return nil, s.replayReceipt(f, h, r)
	}
	switch {
	case !s.admit(h, s.projectFence(project), r):
		return nil, nil
	case s.fullForRecords(size + recordOverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil, nil
	}
	rec := s.newRecord(h)
	rec.Project = project
	return rec, nil
}

func (s *Shard) commitRecordOnly(h *Header, rec *Record, r *Reply) {
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	s.commit(h.Slot, rec)
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	r.fill(rec)
}
