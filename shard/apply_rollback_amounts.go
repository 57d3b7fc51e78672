package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/shard/tables"
)

// refund is the part of a redemption that a rollback or return restores: discount for a discount or
// a payment with points, otherwise credits.
type refund struct {
	red       journal.Record
	amount    int64
	units     int64 // released to unit limits
	refunded  int64 // by earlier rollbacks
	retained  int64 // historical credits that remain paid; see retainHistoricalPayments
	isReturn  bool  // the code remains used
	exhausted bool  // nothing was left to refund

	useRemains bool // other redemptions still share its use; set by writeRollback
}

func (rf *refund) originalAmount() int64 {
	if rf.red.IsDiscount() {
		return rf.red.Applied
	}

	return rf.red.Gift
}

func (rf *refund) isGift() bool { return rf.red.Flags&journal.RecordIsGift != 0 }

// isFinal reports whether the refund completes the rollback.
func (rf *refund) isFinal() bool { return !rf.isReturn && rf.refunded+rf.amount == rf.originalAmount() }

// isNoop reports whether the refund has no effect and needs no record.
func (rf *refund) isNoop() bool {
	return rf.exhausted || rf.isReturn && rf.amount == 0 && rf.units == 0
}

func (rf *refund) isOf(slot uint16, ordinal uint32) bool {
	return rf.red.ID.Slot == slot && rf.red.Ordinal == ordinal
}

// continuesAs reports whether p inherits the refunded use.
func (rf *refund) continuesAs(p *Part) bool {
	return rf.isOf(p.Slot, p.Ordinal) && rf.red.IsPast() == p.isHistorical()
}

func (rf *refund) credits() int64 {
	if rf.isGift() {
		return rf.red.CreditsFor(rf.refunded+rf.amount) - rf.red.CreditsFor(rf.refunded) - rf.retained
	}

	return 0
}

// lots returns the expiring points that the refund restores.
func (rf *refund) lots() journal.Lots {
	return journal.LotsOf(&rf.red).Refunded(rf.red.Gift, rf.red.CreditsFor(rf.refunded), rf.credits())
}

func (rf *refund) discount() int64 {
	switch {
	case rf.red.IsDiscount():
		return rf.amount
	case rf.isFinal():
		return rf.red.Applied
	}

	return 0
}

// amountIn returns the refund in measure m. Uses and order amounts are refunded only by the final
// rollback.
func (rf *refund) amountIn(m journal.Measure) int64 {
	switch {
	case m == journal.MeasureCredits:
		return rf.credits()
	case m == journal.MeasureDiscount:
		return rf.red.Summed(rf.discount())
	case m == journal.MeasureUnits:
		return rf.units
	case !rf.isFinal(), journal.Enrolls(m):
	case m == journal.MeasureSharedUse && rf.useRemains:
	case m == journal.MeasureOrder || m == journal.MeasureShared:
		return journal.LimitedOrder(&rf.red)
	default:
		return 1
	}

	return 0
}

// setAmount sets the refund amount and reports whether it is valid. A return is capped at the remainder.
// Other refunds must not exceed it, and must cover a discount in full.
func (rf *refund) setAmount(amount int64) bool {
	left := rf.originalAmount() - rf.refunded

	switch {
	case amount == RollbackAll:
		rf.amount = left
	case rf.isReturn:
		rf.amount = min(amount, left)
	case rf.red.PaysWithPoints(): // a rollback's amount is in points
		rf.amount = left
		return amount == rf.credits()
	default:
		rf.amount = amount
		return amount == left || amount < left && !rf.red.IsDiscount()
	}

	return true
}

// setUnits computes the units that q releases. newest is the redemption's latest rollback, or nil.
func (rf *refund) setUnits(q *Rollback, newest journal.Encoded) {
	held, counted := rf.red.Units()
	if !counted {
		return
	}

	var rollback journal.Record
	if newest != nil && journal.DecodeRecord(newest, &rollback) == nil {
		held, _ = rollback.Units()
	}

	retained, _ := journal.UnitsOf(q.Details)
	rf.units = max(held-retained, 0)
}

// fillRecord sets the amounts of the refund's rollback. v is the code before it.
func (rf *refund) fillRecord(rec *journal.Record, q *Rollback, v *tables.CodeView) {
	red := &rf.red

	rec.Project, rec.Campaign, rec.Ordinal, rec.Customer = red.Project, red.Campaign, red.Ordinal, red.Customer
	rec.Currency, rec.Order, rec.Gift, rec.Ref, rec.Details = red.Currency, red.Order, rf.credits(), q.Redemption, q.Details
	rec.Flags |= red.Flags&(journal.RecordIsGift|journal.RecordForeign) | statusFlags(rec.Flags, v)
	rec.Uses, rec.Balance = v.Used, v.Balance+v.Ended+rf.credits() // an earlier refund may have restored expired points

	if red.IsDiscount() {
		rec.Discount = rf.discount()
	}

	rec.Applied = rf.refunded + rf.amount // total refunded
	if rf.isFinal() {
		rec.Applied = red.Gift // the final rollback of a discount omits the total
		rec.Flags |= journal.RecordEnd
	}

	if red.IsPast() { // consumed no use of the code
		rec.Details = journal.AppendDetail(slices.Clip(rec.Details), journal.TagPast, journal.DetailOf(red.Details, journal.TagPast))
	} else if rf.isFinal() {
		rec.Uses--
	}

	invariant.Check(rec.Uses >= 0, "S5: more uses rolled back than redeemed")
}

// statusFlags returns the code's status flags if RecordShown is set.
func statusFlags(flags uint16, v *tables.CodeView) (out uint16) {
	if flags&journal.RecordShown == 0 {
		return 0
	}

	if v.Disabled {
		out |= journal.RecordOff
	}

	if v.Deleted {
		out |= journal.RecordGone
	}

	return out
}
