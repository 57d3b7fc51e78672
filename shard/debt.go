package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Debt is value that was reversed after the card's holder had spent it. It is stored apart from
// the balance, which is never negative. Every command that credits a card repays its debt before
// releasing the stripe, so between commands a card has a balance or a debt, never both.
//
// The debt is an int64 in the card's extra block, in front of the PIN. Cards without debt do not
// have the field, so snapshots keep their layout until format 4 allows the first debt.
const (
	debtBytes = 8
	hasDebt   = uint32(1) << 28
)

// debtField returns the bytes of the debt, or nil.
func (b extraBlock) debtField() []byte {
	if binary.LittleEndian.Uint32(b)&hasDebt == 0 {
		return nil
	}
	end := len(b) - b.lots().Size() - b.pendings().size() - len(b.pin())
	if end-debtBytes < extraFixedBytes {
		return nil
	}
	return b[end-debtBytes : end]
}

func (b extraBlock) owes() bool { return b != nil && binary.LittleEndian.Uint32(b)&hasDebt != 0 }

func (b extraBlock) debt() int64 {
	if field := b.debtField(); field != nil {
		return int64(binary.LittleEndian.Uint64(field))
	}
	return 0
}

// validDebt reports whether commands could have produced the debt of a block from a snapshot.
func (b extraBlock) validDebt() bool {
	return !b.owes() || b.debt() > 0 && b.debt() <= coupon.AmountMax && b.i64(extraBalance) == 0
}

// setDebt replaces the card's extra block, which invalidates views of it. The stripe is held.
func (s *Shard) setDebt(slot uint16, ordinal uint32, row codeRow, debt int64) {
	extra := s.mutableExtra(slot, ordinal, row)
	updated := extra.i64(extraUpdated)
	var sp Spec
	extra.spec(&sp)
	sp.debt = debt
	s.replaceExtra(slot, ordinal, row, &sp)
	s.extraOf(slot, row).put(extraUpdated, updated)
}

// repay settles a card's debt from the credit that the current command gave it. Refunded points
// count even if they expired while they were spent. The stripe is held, and the command's own
// records are complete.
func (s *Shard) repay(h *Header, slot uint16, ordinal uint32) {
	row := s.codeRow(slot, ordinal)
	extra := s.extraOf(slot, row)
	if !extra.owes() || extra.i64(extraBalance) == 0 {
		return
	}
	balance, debt := extra.i64(extraBalance), extra.debt()
	amount := min(balance, debt)
	left, _ := extra.lots().Take(amount, 0)
	var v CodeView
	s.view(slot, ordinal, row, &v)
	s.recordRepayment(h, &v, amount, balance-amount, debt-amount)

	extra = s.mutableExtra(slot, ordinal, row)
	extra.put(extraBalance, balance-amount)
	extra.put(extraIssued, extra.i64(extraIssued)-amount)
	extra.put(extraUpdated, s.now)
	s.setLots(slot, ordinal, row, left)
	s.setDebt(slot, ordinal, row, debt-amount)
}

// repayFromRefunds calls repay for every card in s.refunds. The stripes are held.
func (s *Shard) repayFromRefunds(h *Header) {
	for i := range s.refunds {
		if b := &s.refunds[i]; !b.isNoop() {
			s.repay(h, b.red.ID.Slot, b.red.Ordinal)
		}
	}
}

// recordRepayment writes the ledger entry of a repayment, with the balance and debt that remain.
func (s *Shard) recordRepayment(h *Header, v *CodeView, amount, balance, debt int64) *Record {
	rec := s.newLedgerRecord(h, v, KindBalance)
	rec.Gift, rec.Balance, rec.Details = -amount, balance, record.AppendDebt(nil, -amount, debt)
	s.commit(v.Slot, rec)
	s.countCampaign(v.Campaign, func(c *campaignState) { addSaturating(&c.creditsOut, amount) })
	return rec
}
