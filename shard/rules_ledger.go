package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// cardLedger writes the ledger entries that accompany any change to a card's balance: for due points
// before it, and for repaid debt after it. No other record may be in progress.
type cardLedger struct {
	recorder *recorder

	clock     *tables.Clock
	campaigns *tables.Campaigns
}

// recordDuePoints records the points that have activated or expired in v and returns the last record,
// or nil. Every balance change calls it first, so that ledger entries add up to their running balance.
func (l *cardLedger) recordDuePoints(h *Header, card tables.Code, v *tables.CodeView) (rec *journal.Record) {
	if v.Ended == 0 && v.Come == 0 {
		return nil
	}

	if v.Come != 0 {
		rec = l.recordActivations(h, card.Funds(), v)
	}

	if v.Ended > 0 {
		lots := tables.CardLots(v)
		expired, _ := lots.Expired(l.clock.Now())

		rec = l.recorder.beginLedgerEntry(h, v, journal.KindExpire)
		rec.Gift, rec.Balance, rec.Details = -v.Ended, v.Balance, journal.AppendLots(nil, lots[:expired*journal.LotBytes])
		l.recorder.append(v.Slot, rec)
	}

	l.campaigns.CountAdjustment(v.Campaign, v.Come)
	l.campaigns.CountAdjustment(v.Campaign, -v.Ended)
	card.StoreDuePoints(v)

	return rec
}

// recordActivations writes a record for each pending entry that has activated.
func (l *cardLedger) recordActivations(h *Header, funds tables.Funds, v *tables.CodeView) (rec *journal.Record) {
	balance, debt := funds.Balance, funds.Debt

	for _, entry := range funds.Pending.List() {
		if entry.From > l.clock.Now() {
			break
		}

		details := slices.Clone(entry.Details)
		if entry.Until != 0 {
			details = journal.AppendLots(details, journal.Lots(nil).With(entry.Until, entry.Amount))
		}

		balance += entry.Amount

		rec = l.recorder.beginLedgerEntry(h, v, journal.KindBalance)
		rec.Gift, rec.Balance, rec.Ref, rec.Details = entry.Amount, balance, entry.ID, journal.AppendDebt(details, 0, debt)
		l.recorder.append(v.Slot, rec)

		if repaid := min(entry.Amount, debt); repaid > 0 {
			balance, debt = balance-repaid, debt-repaid
			rec = l.recordRepayment(h, v, repaid, balance, debt)
		}
	}

	return rec
}

// repay settles a card's debt from the credit that the current command gave it. Refunded points
// count even if they expired while they were spent.
func (l *cardLedger) repay(h *Header, card tables.Code) {
	funds := card.Funds()

	amount := min(funds.Balance, funds.Debt)
	if amount == 0 {
		return
	}

	var v tables.CodeView
	card.Read(&v)
	l.recordRepayment(h, &v, amount, funds.Balance-amount, funds.Debt-amount)

	left, _ := funds.Lots.Take(amount, 0)
	card.SetBalance(funds.Balance-amount, funds.Issued-amount, l.clock.Now())
	card.SetLots(left)
	card.SetDebt(funds.Debt - amount)
}

// recordRepayment writes the ledger entry of a repayment, with the balance and debt that remain.
func (l *cardLedger) recordRepayment(h *Header, v *tables.CodeView, amount, balance, debt int64) *journal.Record {
	rec := l.recorder.beginLedgerEntry(h, v, journal.KindBalance)
	rec.Gift, rec.Balance, rec.Details = -amount, balance, journal.AppendDebt(nil, -amount, debt)

	l.recorder.append(v.Slot, rec)
	l.campaigns.CountAdjustment(v.Campaign, -amount)

	return rec
}
