package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Expire writes the ledger entry for expired points of the card at (Header.Slot, Ordinal). The
// points expire whether or not it runs.
type Expire struct{ Ordinal uint32 }

func (r *Expire) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal)
	return c
}

// AppendExpire appends the body to dst.
func AppendExpire(dst []byte, r *Expire) []byte { return r.fields(codec.NewEncoder(dst)).Out }

func (s *Shard) applyExpire(h *Header, body []byte, r *Reply) error {
	var q Expire
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	row := s.codeRow(h.Slot, q.Ordinal)
	switch {
	case s.now > h.NotAfter:
		r.Outcome = coupon.TooLate
		return nil
	case row == nil:
		r.Outcome = coupon.NotFound
		return nil
	case s.reserveExhausted(recordOverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	s.view(h.Slot, q.Ordinal, row, &s.codeView)
	if rec := s.recordDuePoints(h, row, &s.codeView); rec != nil {
		r.fill(rec)
	}
	return nil
}

// recordDuePoints records the points that have activated or expired on card v and returns the last
// record, or nil. Every balance change calls it first, so that ledger entries add up to their
// running balance. The stripe must be held, with no other record in progress.
func (s *Shard) recordDuePoints(h *Header, row codeRow, v *CodeView) *Record {
	if v.Ended == 0 && v.Come == 0 {
		return nil
	}
	rec := s.recordActivations(h, row, v)
	n, _ := v.lots.Expired(s.now)
	gone, left := v.lots[:n*record.LotBytes], append(record.Lots(nil), v.lots[n*record.LotBytes:]...)
	if v.Ended > 0 {
		rec = s.newLedgerRecord(h, v, KindExpire)
		rec.Gift, rec.Balance, rec.Details = -v.Ended, v.Balance, record.AppendLots(nil, gone)
		s.commit(v.Slot, rec)
	}
	extra := s.mutableExtra(v.Slot, v.Ordinal, row)
	extra.put(extraBalance, v.Balance)
	extra.put(extraIssued, v.Issued)
	extra.put(extraUpdated, v.Updated)
	s.countCampaign(v.Campaign, func(c *campaignState) {
		addSaturating(&c.creditsIn, v.Come)
		addSaturating(&c.creditsOut, v.Ended)
	})
	s.setLotsAndPending(v.Slot, v.Ordinal, row, left, append(pendings(nil), v.pending...))
	if s.extraOf(v.Slot, row).debt() != v.Debt {
		s.setDebt(v.Slot, v.Ordinal, row, v.Debt)
	}
	extra = s.extraOf(v.Slot, row)
	v.Ended, v.Come, v.lots, v.pending = 0, 0, extra.lots(), extra.pendings()
	return rec
}

// recordActivations writes a record for each pending entry that has activated.
func (s *Shard) recordActivations(h *Header, row codeRow, v *CodeView) (rec *Record) {
	if v.Come == 0 {
		return nil
	}
	balance := s.extraOf(v.Slot, row).i64(extraBalance)
	debt := s.extraOf(v.Slot, row).debt()
	for e, rest, ok := s.extraOf(v.Slot, row).pendings().first(); ok && e.From <= s.now; e, rest, ok = rest.first() {
		balance += e.Amount
		rec = s.newLedgerRecord(h, v, KindBalance)
		rec.Gift, rec.Balance, rec.Ref, rec.Details = e.Amount, balance, e.ID, slices.Clone(e.Details)
		if e.Until != 0 {
			rec.Details = record.AppendLots(rec.Details, record.Lots(nil).With(e.Until, e.Amount))
		}
		rec.Details = record.AppendDebt(rec.Details, 0, debt)
		s.commit(v.Slot, rec)
		if repaid := min(e.Amount, debt); repaid > 0 {
			balance, debt = balance-repaid, debt-repaid
			rec = s.recordRepayment(h, v, repaid, balance, debt)
		}
	}
	return rec
}

// newLedgerRecord starts a ledger record without a key or actor.
func (s *Shard) newLedgerRecord(h *Header, v *CodeView, kind Kind) *Record {
	s.record = Record{Kind: kind, Flags: RecordIsGift, Stamp: s.now, CatalogIndex: h.CatalogIndex,
		Project: v.Project, Campaign: v.Campaign, Ordinal: v.Ordinal, Currency: v.Currency, Uses: v.Used}
	return &s.record
}
