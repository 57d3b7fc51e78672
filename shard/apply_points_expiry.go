package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Expire writes the ledger entry for expired points of the card at (Header.Slot, Ordinal). The
// points expire whether or not it runs.
type Expire struct{ Ordinal uint32 }

func (r *Expire) fields(c *coder) *coder {
	c.u32(&r.Ordinal)
	return c
}

// AppendExpire appends the body to dst.
func AppendExpire(dst []byte, r *Expire) []byte { return r.fields(newEncoder(dst)).out }

func (s *Shard) applyExpire(h *Header, body []byte, r *Reply) error {
	var q Expire
	if err := q.fields(newDecoder(body)).end(); err != nil {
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
	n, _ := v.lots.expired(s.now)
	gone, left := v.lots[:n*lotBytes], append(lots(nil), v.lots[n*lotBytes:]...)
	if v.Ended > 0 {
		rec = s.newLedgerRecord(h, v, KindExpire)
		rec.Gift, rec.Balance, rec.Details = -v.Ended, v.Balance, appendLots(nil, gone)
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
			rec.Details = appendLots(rec.Details, lots(nil).with(e.Until, e.Amount))
		}
		rec.Details = appendDebt(rec.Details, 0, debt)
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

func appendLots(details []byte, l lots) []byte {
	if len(l) == 0 {
		return details
	}
	var b []byte
	for i := range l.len() {
		b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(l.until(i))), uint64(l.amount(i)))
	}
	return AppendDetail(details, TagLots, b)
}

// EachLot calls f for each lot that rec credited or debited, in order of expiration.
func EachLot(rec *Record, f func(until, points int64)) {
	for c := newCursor(DetailOf(rec.Details, TagLots)); c.Len() > 0; {
		if until, points := int64(c.Uvarint()), int64(c.Uvarint()); c.err() == nil && until > 0 && points > 0 {
			f(until, points)
		}
	}
}

// lotsOf returns the lots that a redemption spent.
func lotsOf(rec *Record) (l lots) {
	if rec.Flags&RecordIsGift != 0 && HasField(rec.Details, TagLots) {
		EachLot(rec, func(until, points int64) { l = l.with(until, points) })
	}
	return l
}

// EndedAtOnce returns how many of the points that r credited had already expired, excluding those
// that repay debt.
func (r *Record) EndedAtOnce() (n int64) {
	if r.Kind == KindRollback || r.Kind == KindBalance && r.Gift > 0 {
		EachLot(r, func(until, points int64) {
			if until <= r.Stamp {
				n += points
			}
		})
		_, debt := r.Debt()
		n = max(n-debt, 0)
	}
	return n
}
