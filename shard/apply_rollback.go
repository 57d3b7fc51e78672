package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/shard/tables"
)

// refunder applies rollbacks and returns. An order change uses it for the redemptions that it replaces.
type refunder struct {
	gate     *gate
	recorder *recorder
	reviver  *reviver
	guards   *conflictGuards
	ledger   *cardLedger
	usage    *usageRules
	excess   *excessRules

	clock     *tables.Clock
	budget    *tables.Budget
	campaigns *tables.Campaigns
	codes     *tables.Codes
	journal   *tables.Journal
	meters    *tables.Meters
	receipts  *tables.Receipts
	uses      *tables.Uses

	view         tables.CodeView
	single       refund   // of a KindRollback
	refunds      []refund // of a reversal
	reversalBody Reversal
}

// applyRollback refunds a redemption's uses, gift card credits, points and limit usage, the last in
// its original period. It restores the recorded amounts without reevaluating and ignores fences.
func (rf *refunder) applyRollback(h *Header, body []byte, r *Reply) error {
	var q Rollback
	if err := decodeRollback(body, &q); err != nil {
		return err
	}

	if q.Redemption.Slot != h.Slot {
		r.Outcome = coupon.Moved
		return nil
	}

	if !rf.reviver.ofRedemptions([]Rollback{q}, r) {
		return nil
	}

	b := &rf.single

	known, missed := rf.loadRedemption(&q, h.Seen, &b.red)
	if f := rf.receipts.Find(journal.KindRollback, h.Slot, codec.PackID(q.Redemption), h.Key); known && f != nil {
		return replayReceipt(f, h, r)
	}

	r.Outcome = rf.lookupOutcome(h, known, missed)
	if r.Outcome == coupon.OK {
		r.Outcome = rf.refundable(h, &q, b)
	}

	switch {
	case r.Outcome != coupon.OK:
	case rf.guards.isRefundOutdated(h.Seen, &b.red, q.Details):
		r.Outcome = coupon.LookAgain
	case rf.budget.ReserveExhausted(tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
	default:
		rf.rollBack(h, &q, b, r)
	}

	return nil
}

func (rf *refunder) rollBack(h *Header, q *Rollback, b *refund, r *Reply) {
	rf.recordDuePoints(h, b)

	rec := rf.recorder.begin(h)
	rf.writeRollback(b, q, rec)
	r.fill(rec)
	r.Version = rf.codeOf(b).Version()

	rf.countRefund(b)
	rf.ledger.repay(h, rf.codeOf(b))
}

func (rf *refunder) codeOf(b *refund) tables.Code { return rf.codes.At(b.red.ID.Slot, b.red.Ordinal) }

func (rf *refunder) lookupOutcome(h *Header, known, missed bool) coupon.Outcome {
	switch {
	case rf.gate.isLate(h):
		return coupon.TooLate
	case missed:
		return coupon.LookAgain
	case !known:
		return coupon.NotFound
	}

	return coupon.OK
}

// refundable computes the amounts of b and checks that the refund is allowed.
func (rf *refunder) refundable(h *Header, q *Rollback, b *refund) coupon.Outcome {
	b.refunded, b.retained, b.units, b.exhausted = 0, 0, 0, false
	f := rf.receipts.NewestReversal(journal.KindRollback, q.Redemption)

	if f == nil && len(q.Back) > 0 {
		f = journal.Encoded(q.Back)
	}

	if f != nil {
		b.exhausted = f.Flags()&journal.RecordEnd != 0
		if b.exhausted {
			return coupon.AlreadyRolledBack
		}

		b.refunded = f.Applied()
	}

	b.setUnits(q, f)
	if !b.setAmount(q.Amount) || rf.clock.Now() >= h.ValidUntil || rf.refundOverflows(b) {
		return coupon.InvalidRollback // exceeds the remainder, or the rollback window has closed
	}

	return coupon.OK
}

// refundOverflows reports whether refunding a historical redemption, which never debited the card here,
// would exceed the maximum balance.
func (rf *refunder) refundOverflows(b *refund) bool {
	if !b.isGift() || !b.red.IsPast() {
		return false
	}

	rf.codeOf(b).Read(&rf.view)
	return rf.view.Balance > money.AmountMax-b.amount
}

// loadRedemption reads a redemption from the journal or, if archived, from the command. missed is set
// if the proposer may not have seen all archived records.
func (rf *refunder) loadRedemption(q *Rollback, seen uint64, rec *journal.Record) (known, missed bool) {
	f, missed := rf.recordOrAttached(q.Redemption, q.Archived, seen)
	if missed {
		return false, true
	}

	known = f != nil && f.Kind() == journal.KindRedeem && journal.DecodeRecord(f, rec) == nil && rec.Project == q.Project
	return known && rf.codes.At(q.Redemption.Slot, rec.Ordinal).Exists(), false
}

// recordOrAttached returns a record from the journal or, if it is archived, the command's copy.
func (rf *refunder) recordOrAttached(id coupon.ID, attached []byte, seen uint64) (f journal.Encoded, missed bool) {
	if !rf.journal.IsArchived(id) {
		return rf.journal.ByID(id), false
	}

	return attached, len(attached) == 0 || seen < rf.journal.Archived()
}

// recordDuePoints brings the ledger of a refund's card up to date.
func (rf *refunder) recordDuePoints(h *Header, b *refund) {
	code := rf.codeOf(b)
	code.Read(&rf.view)
	rf.ledger.recordDuePoints(h, code, &rf.view)
}

// writeRollback writes one rollback and restores all counters except the campaign's.
func (rf *refunder) writeRollback(b *refund, q *Rollback, rec *journal.Record) {
	red, code, v := &b.red, rf.codeOf(b), &rf.view
	invariant.Check(code.Exists(), "S6: a redemption whose code is gone")
	code.Read(v)

	refundedLots := b.lots()
	b.fillRecord(rec, q, v)
	rec.Details = journal.AppendDebt(journal.AppendLots(slices.Clip(rec.Details), refundedLots), 0, v.Debt)
	receipt := rf.recorder.append(v.Slot, rec)

	code.StoreRollback(rec)

	if len(refundedLots) > 0 {
		code.SetLots(tables.CardLots(v).Merge(refundedLots))
	}

	if b.isFinal() && red.Customer != (coupon.ID{}) && tables.WasCounted(v, red) {
		rf.uses.Add(code.Place(), red.Customer, -1)
	}

	rf.refundMeters(b)
	rf.receipts.AddRollback(rec)
	rf.receipts.Add(receipt)
}

// refundMeters refunds the usage that a redemption's record lists.
func (rf *refunder) refundMeters(b *refund) {
	red, end := &b.red, b.isFinal()
	b.useRemains = end && rf.usage.leaveSharedUse(red)

	journal.EachUsage(red, func(t journal.Usage) {
		if journal.Enrolls(t.Measure) && end {
			rf.usage.unenroll(t)
		} else if t.Measure != journal.MeasureShared || b.isFinal() && rf.usage.releaseShare(t.Meter, red.Ref) {
			rf.meters.Charge(t.Meter, -b.amountIn(t.Measure), 0)
		}
	})
}

// countRefund applies a written rollback to its campaign's counters.
func (rf *refunder) countRefund(b *refund) {
	if b.red.IsPast() {
		return // never counted
	}

	uses := int64(0)
	if b.isFinal() && !b.useRemains {
		uses = 1
	}

	rf.campaigns.CountRefunded(b.red.Campaign, uses, b.amountIn(journal.MeasureDiscount), b.credits())
}

// finishRefunds follows a command's own records. It applies all refunds to the campaigns' counters at
// once, and repays the cards' debts.
func (rf *refunder) finishRefunds(h *Header, refunds []refund) {
	for i := range refunds {
		if b := &refunds[i]; !b.isNoop() {
			rf.countRefund(b)
			rf.ledger.repay(h, rf.codeOf(b))
		}
	}
}
