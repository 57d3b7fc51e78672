package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

// Replace follows the normal redemption path. The checks exclude the order's existing usage, which
// is refunded in the same step. It writes ordinary rollback and redemption records.
//
// A historical redemption consumed no use or budget, so it frees none. If its code is retained at
// no greater value, the replacement is historical too and a card is refunded only the difference.
// Otherwise the code is redeemed as new.

type replacement struct {
	Replace
	refunds    []refund // of Replace.Was
	sale       journal.Record
	carried    []carriedTake
	selections []journal.Record // of Replace.Empty
}

// carriedTake is the usage that a retained code keeps in its original period.
type carriedTake struct {
	part int
	journal.Usage
	used, until int64 // of the meter
}

func (rd *redeemer) applyReplace(h *Header, body []byte, r *Reply) error {
	o, x := &rd.deciding, &rd.replacement
	if err := decodeReplace(body, &x.Replace, &o.Order, &rd.customerBody); err != nil {
		return err
	}

	*x = replacement{Replace: x.Replace, refunds: x.refunds[:0]}

	o.usesLiveBalance, o.replaces = false, x
	defer func() { o.replaces = nil }()

	countOrders(o.Parts)

	return rd.redeem(h, o, len(body), r)
}

func (x *replacement) isOwned(g *gate) bool {
	return (x.Sale == nil || g.owns(x.SaleSlot)) && g.ownsAll(x.Was) && g.ownsAll(x.Empty)
}

// findReplaced loads the order's redemptions and checks that they match the proposer's view.
func (rd *redeemer) findReplaced(h *Header, o *redemption) coupon.Outcome {
	x := o.replaces

	for i := range x.Was {
		x.refunds = append(x.refunds, refund{})

		if outcome := rd.refunder.planReplaced(h, &x.Was[i], &x.refunds[i]); outcome != coupon.OK {
			return outcome
		}
	}

	if outcome := rd.findReplacedSelections(x, h.Seen); outcome != coupon.OK {
		return outcome
	}

	if x.Sale != nil {
		setSale(&x.sale, x.Sale)
	}

	switch {
	case rd.clock.Now() >= x.BackUntil:
		return coupon.InvalidRollback
	case !rd.guards.paymentsUnchanged(h.Seen, o.Project, o.Details),
		h.Flags&FlagOrderGuard != 0 && rd.updatedOrReturned(h.Seen, o),
		x.Sale != nil && !rd.guards.saleUnchanged(h.Seen, &x.sale):
		return coupon.LookAgain
	}

	return coupon.OK
}

// planReplaced computes the refund of a redemption that an order change replaces.
func (rf *refunder) planReplaced(h *Header, q *Rollback, b *refund) coupon.Outcome {
	known, missed := rf.loadRedemption(q, h.Seen, &b.red)

	switch {
	case missed || known && rf.reversedSince(q.Redemption, h.Seen):
		return coupon.LookAgain
	case !known:
		return coupon.NotFound
	case b.red.Currency == money.Points.Numeric() && b.red.Gift > 0 && !b.red.PaysWithPoints(): // spent on a reward
		return coupon.InvalidRollback
	}

	switch decline := rf.refundable(h, q, b); {
	case decline == coupon.InvalidRollback && rf.refundOverflows(b):
		return decline
	case decline != coupon.OK: // already rolled back
		return coupon.LookAgain
	}

	return coupon.OK
}

// findReplacedSelections loads the order's empty selections, which must be as the proposer saw them.
func (rd *redeemer) findReplacedSelections(x *replacement, seen uint64) (outcome coupon.Outcome) {
	x.selections, outcome = rd.refunder.loadEmptySelections(x.Empty, seen)
	if outcome != coupon.OK {
		return outcome
	}

	isReturned := slices.ContainsFunc(x.Empty, func(q Rollback) bool { return rd.receipts.ReversedSince(journal.KindReturn, q.Redemption, seen) })
	if isReturned || len(x.selections) < len(x.Empty) {
		return coupon.LookAgain
	}

	return coupon.OK
}

// updatedOrReturned reports whether the order was updated, cancelled or partly returned after the
// record seen. A return of items without a discount leaves no rollback that would reveal it.
func (rd *redeemer) updatedOrReturned(seen uint64, o *redemption) bool {
	for i := range o.replaces.refunds {
		red := &o.replaces.refunds[i].red
		parent := red.ID

		if red.Flags&journal.RecordChild != 0 {
			parent = red.Ref
		}

		if rd.receipts.ReversedSince(journal.KindReturn, parent, seen) {
			return true
		}
	}

	order := journal.Record{Details: o.Details}
	return !rd.guards.orderUnchanged(seen, o.Project, order.OrderName())
}

// rollBackReplaced rolls back the replaced redemptions and reloads the codes.
func (rd *redeemer) rollBackReplaced(h *Header, o *redemption) {
	x := o.replaces

	rd.carry(o)
	x.retainHistoricalPayments(o.Parts)

	for i := range x.refunds {
		rd.refunder.recordDuePoints(h, &x.refunds[i])
	}

	rollbacks, parent, children := rd.planReplacementIDs(h, o)

	for i := range x.selections {
		details := journal.AppendReplaced(slices.Clip(x.Empty[i].Details), journal.Replaced{By: parent})
		rd.refunder.endEmptySelection(&x.selections[i], rd.newReplacedRecord(h), details)
	}

	for i := range x.refunds {
		b, q, by := &x.refunds[i], &x.Was[i], journal.Replaced{By: parent}

		for k := range o.Parts {
			if b.isOf(o.Parts[k].Slot, o.Parts[k].Ordinal) {
				by.Next = children[k]
			}
		}

		q.Details = journal.AppendReplaced(slices.Clip(q.Details), by)

		rec := rd.newReplacedRecord(h)
		rd.refunder.writeRollback(b, q, rec)
		invariant.Check(rec.ID == rollbacks[i], "S6: a rollback got another id than was planned")
	}

	for i := range o.codes {
		v := &o.codes[i].view
		o.codes[i].code.Read(v)
		rd.usage.addReserved(v, o.customer, o.own)

		if o.Parts[i].Keeps && v.InPoints() { // the refunded points pay again even if they have expired
			v.Balance, v.Ended, v.ReservedBalance = v.Balance+v.Ended, 0, 0
		}
	}
}

// planReplacementIDs predicts the IDs of the records that follow the ends of the empty selections.
func (rd *redeemer) planReplacementIDs(h *Header, o *redemption) (rollbacks []coupon.ID, parent coupon.ID, children []coupon.ID) {
	x := o.replaces
	ids := make([]coupon.ID, 0, len(x.selections)+len(x.refunds)+1+len(o.Parts))

	for i := range x.selections {
		ids = append(ids, coupon.ID{Slot: x.selections[i].ID.Slot})
	}

	for i := range x.refunds {
		ids = append(ids, coupon.ID{Slot: x.refunds[i].red.ID.Slot})
	}

	parentAt := len(ids)
	ids = append(ids, coupon.ID{Slot: h.Slot})

	for i := range o.Parts {
		ids = append(ids, coupon.ID{Slot: o.Parts[i].Slot})
	}

	rd.recorder.planIDs(coupon.Slots, ids) // no record precedes them

	return ids[len(x.selections):parentAt], ids[parentAt], ids[parentAt+1:]
}

// newReplacedRecord starts a rollback that is part of a Replace.
func (rd *redeemer) newReplacedRecord(h *Header) *journal.Record {
	rec := rd.recorder.begin(h)
	rec.Kind, rec.Key = journal.KindRollback, coupon.Hash{}
	rec.Flags = rec.Flags&^(journal.RecordMinted|journal.RecordDerived|journal.RecordOrder) | journal.RecordChild | journal.RecordShown

	return rec
}

// appendPredecessor appends the ID of the redemption that p replaces.
func (x *replacement) appendPredecessor(details []byte, p *Part) []byte {
	i := slices.IndexFunc(x.refunds, func(b refund) bool { return b.continuesAs(p) })
	if i < 0 { // any predecessor was historical
		i = slices.IndexFunc(x.refunds, func(b refund) bool { return b.isOf(p.Slot, p.Ordinal) })
	}

	if i < 0 {
		return details
	}

	return journal.AppendDetail(details, journal.TagGoesOn, binary.LittleEndian.AppendUint64(nil, codec.PackID(x.refunds[i].red.ID)))
}
