package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Expire writes the record of the points that have ended on the card at (Header.Slot, Ordinal).
// They are gone without it: it completes the ledger.
type Expire struct{ Ordinal uint32 }

func (r *Expire) fields(c *coder) *coder {
	c.u32(&r.Ordinal)
	return c
}

// AppendExpire appends the body to dst.
func AppendExpire(dst []byte, r *Expire) []byte { return r.fields(writing(dst)).out }

// applyExpire does nothing where nothing has ended.
func (s *Shard) applyExpire(h *Header, body []byte, r *Reply) error {
	var q Expire
	if err := q.fields(reading(body)).end(); err != nil {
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
	case s.spent(recordRoom):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- nothing refuses below this line ----
	s.view(h.Slot, q.Ordinal, row, &s.codeView)
	if rec := s.noteEnded(h, row, &s.codeView); rec != nil {
		r.fill(rec)
	}
	return nil
}

// noteEnded writes the records of the points that have come to a card by themselves, and of those
// that have ended; v shows the card. Each change of a balance does that first, so that the entries
// of a ledger come to the balance that each of them says. It returns the last record, or nil. The
// stripe is held, and no other record is begun.
func (s *Shard) noteEnded(h *Header, row codeRow, v *CodeView) *Record {
	if v.Ended == 0 && v.Come == 0 {
		return nil
	}
	rec := s.noteCome(h, row, v)
	n, _ := v.lots.ended(s.now)
	gone, left := v.lots[:n*lotBytes], append(lots(nil), v.lots[n*lotBytes:]...)
	if v.Ended > 0 {
		rec = s.byItself(h, v, KindExpire)
		rec.Gift, rec.Balance, rec.Details = -v.Ended, v.Balance, appendLots(nil, gone)
		s.commit(v.Slot, rec)
	}
	extra := s.ownExtra(v.Slot, v.Ordinal, row)
	extra.put(extraBalance, v.Balance)
	extra.put(extraIssued, v.Issued)
	extra.put(extraUpdated, v.Updated)
	s.countCampaign(v.Campaign, func(c *campaignState) {
		count(&c.creditsIn, v.Come)
		count(&c.creditsOut, v.Ended)
	})
	s.setEnds(v.Slot, v.Ordinal, row, left, append(pendings(nil), v.pending...))
	if s.extraOf(v.Slot, row).debt() != v.Debt {
		s.setDebt(v.Slot, v.Ordinal, row, v.Debt)
	}
	extra = s.extraOf(v.Slot, row)
	v.Ended, v.Come, v.lots, v.pending = 0, 0, extra.lots(), extra.pendings()
	return rec
}

// noteCome writes a record for each entry of pending points that has come.
func (s *Shard) noteCome(h *Header, row codeRow, v *CodeView) (rec *Record) {
	if v.Come == 0 {
		return nil
	}
	balance := s.extraOf(v.Slot, row).i64(extraBalance)
	debt := s.extraOf(v.Slot, row).debt()
	for e, rest, ok := s.extraOf(v.Slot, row).pendings().first(); ok && e.From <= s.now; e, rest, ok = rest.first() {
		balance += e.Amount
		rec = s.byItself(h, v, KindBalance)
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

// byItself begins a record of what time alone does to a card.
func (s *Shard) byItself(h *Header, v *CodeView, kind Kind) *Record {
	s.record = Record{Kind: kind, Flags: RecordIsGift, Stamp: s.now, CatalogIndex: h.CatalogIndex,
		Project: v.Project, Campaign: v.Campaign, Ordinal: v.Ordinal, Currency: v.Currency, Uses: v.Used}
	return &s.record
}

// appendLots appends to the details of a record which of its points end when.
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

// EachLot calls f with every end that points of a record have, in order, and how many have it: of
// those that it moved, whichever way.
func EachLot(rec *Record, f func(until, points int64)) {
	for c := newCursor(DetailOf(rec.Details, TagLots)); c.Len() > 0; {
		if until, points := int64(c.Uvarint()), int64(c.Uvarint()); c.err() == nil && until > 0 && points > 0 {
			f(until, points)
		}
	}
}

// lotsOf are the lots that a redemption took.
func lotsOf(rec *Record) (l lots) {
	if rec.Flags&RecordIsGift != 0 && HasField(rec.Details, TagLots) {
		EachLot(rec, func(until, points int64) { l = l.with(until, points) })
	}
	return l
}

// EndedAtOnce is how many of the points that a record put on a card had ended by then.
// Points that repay a debt do not count.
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
