package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Replace follows the normal redemption path. The checks exclude the order's existing usage, which
// is refunded in the same step. It writes ordinary rollback and redemption records.
//
// A historical redemption consumed no use or budget, so it frees none. If its code is retained at
// no greater value, the replacement is historical too and a card is refunded only the difference.
// Otherwise the code is redeemed as new.

type replacement struct {
	*Replace
	sale       Record
	carried    []carriedTake
	selections []Record // of Replace.Empty
}

// carriedTake is the usage that a retained code keeps in its original period.
type carriedTake struct {
	part int
	record.Usage
	used, until int64 // of the meter
}

func (s *Shard) applyReplace(h *Header, body []byte, r *Reply) error {
	o, q := &s.deciding, &s.replaceBody
	if err := decodeReplace(body, q, &o.Order, &s.customerBody); err != nil {
		return err
	}
	o.usesLiveBalance, o.replaces = false, &replacement{Replace: q}
	defer func() { o.replaces = nil }()
	countOrders(o.Parts)
	return s.redeem(h, o, len(body), r)
}

func (x *replacement) owned(s *Shard) bool {
	return (x.Sale == nil || s.owns(x.SaleSlot)) && s.ownsAll(x.Was) && s.ownsAll(x.Empty)
}

// findReplacedSelections loads the order's empty selections, which must be as the proposer saw them.
func (s *Shard) findReplacedSelections(x *replacement, seen uint64) (outcome coupon.Outcome) {
	x.selections, outcome = s.loadEmptySelections(x.Empty, seen)
	if outcome != coupon.OK {
		return outcome
	}

	isReturned := slices.ContainsFunc(x.Empty, func(q Rollback) bool { return s.returnedSince(q.Redemption, seen) })
	if isReturned || len(x.selections) < len(x.Empty) {
		return coupon.LookAgain
	}

	return coupon.OK
}

func (s *Shard) returnedSince(parent coupon.ID, seen uint64) bool {
	f := s.newestReversal(KindReturn, parent)

	return f != nil && f.Seq() > seen
}

// findReplaced loads the order's redemptions into s.refunds and checks that they match the
// proposer's view.
func (s *Shard) findReplaced(h *Header, o *redemption) coupon.Outcome {
	x := o.replaces
	s.refunds = s.refunds[:0]
	for i := range x.Was {
		s.refunds = append(s.refunds, refund{})
		q, b := &x.Was[i], &s.refunds[i]
		known, missed := s.loadRedemption(q, h.Seen, &b.red)
		switch {
		case missed || known && s.reversedSince(q.Redemption, h.Seen):
			return coupon.LookAgain
		case !known:
			return coupon.NotFound
		case b.red.Currency == coupon.Points.Numeric() && b.red.Gift > 0 && !b.red.PaysWithPoints(): // spent on a reward
			return coupon.InvalidRollback
		}
		switch decline := s.refundable(h, q, b); {
		case decline == coupon.InvalidRollback && s.refundOverflows(b):
			return decline
		case decline != coupon.OK: // already rolled back
			return coupon.LookAgain
		}
	}
	if outcome := s.findReplacedSelections(x, h.Seen); outcome != coupon.OK {
		return outcome
	}
	if s.now >= x.BackUntil {
		return coupon.InvalidRollback
	}
	if !s.paymentsUnchanged(h.Seen, o.Project, o.Details) || h.Flags&FlagOrderGuard != 0 && s.updatedOrReturned(h.Seen, o) {
		return coupon.LookAgain
	}
	if x.Sale != nil {
		setSale(&x.sale, x.Sale)
		if !s.saleUnchanged(h.Seen, &x.sale) {
			return coupon.LookAgain
		}
	}
	return coupon.OK
}

// updatedOrReturned reports whether the order was updated, cancelled or partly returned after the
// record seen. A return of items without a discount leaves no rollback that would reveal it.
func (s *Shard) updatedOrReturned(seen uint64, o *redemption) bool {
	for i := range s.refunds {
		red := &s.refunds[i].red
		parent := red.ID
		if red.Flags&RecordChild != 0 {
			parent = red.Ref
		}
		if s.returnedSince(parent, seen) {
			return true
		}
	}
	order := Record{Details: o.Details}
	return !s.orderUnchanged(seen, o.Project, order.OrderName())
}

// addRefundedUsage adds the refunded usage to o.meters.
func (s *Shard) addRefundedUsage(o *redemption) {
	free := func(name coupon.Hash, n int64) {
		m := o.meters[name]
		m.freed += n
		o.meters[name] = m
	}
	for i := range s.refunds {
		b := &s.refunds[i]
		for m := MeasureUses; m <= MeasureCredits && !b.red.IsPast(); m++ {
			free(record.CampaignMeter(b.red.Campaign, m), b.amountIn(m))
		}
		record.EachUsage(&b.red, func(t record.Usage) {
			if t.Measure != record.MeasureShared || s.isFirstFreed(i, t) {
				free(t.Meter, b.amountIn(t.Measure))
			}
		})
	}
}

// isFirstFreed reports whether no earlier refund counted the same order on the meter.
func (s *Shard) isFirstFreed(at int, t record.Usage) bool {
	first := true
	for i := range at {
		if s.refunds[i].red.Ref == s.refunds[at].red.Ref {
			record.EachUsage(&s.refunds[i].red, func(other record.Usage) { first = first && other != t })
		}
	}
	return first
}

func (rf *refund) isOf(slot uint16, ordinal uint32) bool {
	return rf.red.ID.Slot == slot && rf.red.Ordinal == ordinal
}

// continuesAs reports whether p inherits the refunded use.
func (rf *refund) continuesAs(p *Part) bool {
	return rf.isOf(p.Slot, p.Ordinal) && rf.red.IsPast() == p.isHistorical()
}

// excludeRefunded removes the order's existing usage from v.
func (s *Shard) excludeRefunded(v *CodeView, customer coupon.ID) {
	for i := range s.refunds {
		b := &s.refunds[i]
		if !b.isOf(v.Slot, v.Ordinal) {
			continue
		}
		if !b.red.IsPast() {
			v.Used--
		}
		v.Balance += b.credits()
		if b.red.Customer != (coupon.ID{}) && s.canonicalID(b.red.Customer) == customer && v.wasCounted(&b.red) {
			v.CustomerUses--
		}
	}
}

// mayKeep reports whether a part with Keeps may skip the checks of its code.
func (s *Shard) mayKeep(p *Part, v *CodeView) bool {
	if HasField(p.Details, TagRestored) {
		return v.Found && !v.IsGift && p.Gift == 0 && !p.isHistorical()
	}

	return s.takesNoMore(p)
}

// takesNoMore reports whether a retained code needs no more value or uses than before.
func (s *Shard) takesNoMore(p *Part) bool {
	var discount, credits, units int64
	stays, used := false, false
	for i := range s.refunds {
		if b := &s.refunds[i]; b.isOf(p.Slot, p.Ordinal) {
			stays, used = true, used || !b.red.IsPast()
			discount += b.discount()
			credits += b.credits()
			units += b.units
		}
	}
	return stays && used != p.isHistorical() && p.Applied <= discount && p.Gift <= credits && p.Units <= units
}

// carry collects the usage of retained codes before it is refunded.
func (s *Shard) carry(o *redemption) {
	x := o.replaces
	for i := range o.Parts {
		p := &o.Parts[i]
		for k := range s.refunds {
			b := &s.refunds[k]
			if !b.continuesAs(p) {
				continue
			}
			carries := p.Keeps && len(p.Takes) == 0 && !b.red.CountsOrder()
			record.EachUsage(&b.red, func(t record.Usage) {
				if t.Measure == record.MeasureSharedUse {
					return // see continueSharedUse
				}
				if !record.IgnoresAmounts(t.Measure) && !carries {
					return
				}
				if row, _ := s.meter(t.Meter); row != nil {
					x.carried = append(x.carried, carriedTake{i, t, row.used(), row.until()})
				}
			})
			break // only one use carries over
		}
	}
}

func (x *replacement) appendCarried(all []record.Usage, part int) []record.Usage {
	for _, t := range x.carried {
		if t.part == part {
			all = append(all, t.Usage)
		}
	}
	return all
}

// chargeCarried charges the carried meters at the part's new amounts.
func (s *Shard) chargeCarried(o *redemption, part int) {
	for _, t := range o.replaces.carried {
		switch {
		case t.part != part:
		case record.Enrolls(t.Measure):
			s.enroll(t.Usage, t.used, t.until)
		default:
			take := Take{Measure: t.Measure}
			s.charge(t.Meter, take.cost(&o.Parts[part]), t.until)
		}
	}
}

// retainHistoricalPayments excludes retained historical card payments from the refunds, since they are not debited
// again.
func (s *Shard) retainHistoricalPayments(o *redemption) {
	for i := range o.Parts {
		p := &o.Parts[i]
		paid := p.Gift
		for k := range s.refunds {
			if b := &s.refunds[k]; p.isHistorical() && b.continuesAs(p) {
				b.retained = min(paid, b.credits())
				paid -= b.retained
			}
		}
	}
}

// rollBackReplaced rolls back the replaced redemptions and reloads the codes. The stripes must be held.
func (s *Shard) rollBackReplaced(h *Header, o *redemption) {
	s.carry(o)
	s.retainHistoricalPayments(o)
	ids := make([]coupon.ID, 0, len(s.refunds)+1+len(o.Parts))
	selections := o.replaces.selections
	for i := range selections {
		ids = append(ids, coupon.ID{Slot: selections[i].ID.Slot})
	}
	for i := range s.refunds {
		s.recordDuePointsFor(h, &s.refunds[i])
		ids = append(ids, coupon.ID{Slot: s.refunds[i].red.ID.Slot})
	}
	ids = append(ids, coupon.ID{Slot: h.Slot})
	for i := range o.Parts {
		ids = append(ids, coupon.ID{Slot: o.Parts[i].Slot})
	}
	s.planIDs(coupon.Slots, ids) // no record precedes them
	ids = ids[len(selections):]
	next := ids[len(s.refunds):]
	for i := range selections {
		details := record.AppendReplaced(slices.Clip(o.replaces.Empty[i].Details), Replaced{By: next[0]})
		s.endEmptySelection(&selections[i], s.newReplacedRecord(h), details)
	}
	for i := range s.refunds {
		b, q, by := &s.refunds[i], &o.replaces.Was[i], Replaced{By: next[0]}
		for k := range o.Parts {
			if b.isOf(o.Parts[k].Slot, o.Parts[k].Ordinal) {
				by.Next = next[k+1]
			}
		}
		q.Details = record.AppendReplaced(q.Details[:len(q.Details):len(q.Details)], by)
		rec := s.newReplacedRecord(h)
		s.writeRollback(b, q, rec)
		invariant.Check(rec.ID == ids[i], "S6: a rollback got another id than was planned")
	}
	for i := range o.codes {
		p, c := &o.Parts[i], &o.codes[i]
		s.view(p.Slot, p.Ordinal, c.row, &c.view)
		if s.reservations.units != 0 {
			s.fillReserved(&c.view, o.customer, o.own)
		}
		if v := &c.view; p.Keeps && v.InPoints() { // the refunded points pay again even if they have expired
			v.Balance, v.Ended, v.ReservedBalance = v.Balance+v.Ended, 0, 0
		}
	}
}

// newReplacedRecord starts a rollback that is part of a Replace.
func (s *Shard) newReplacedRecord(h *Header) *Record {
	rec := s.newRecord(h)
	rec.Kind, rec.Key = KindRollback, coupon.Hash{}
	rec.Flags = rec.Flags&^(RecordMinted|RecordDerived|RecordOrder) | RecordChild | RecordShown

	return rec
}

// spendLots takes points from a card's lots. A retained payment takes those that it was just
// refunded, so that an order change never extends an expiration.
func (s *Shard) spendLots(p *Part, all record.Lots, points int64) (left, spent record.Lots) {
	if !p.Keeps {
		return all.Take(points, 0)
	}
	var refunded record.Lots
	for i := range s.refunds {
		if b := &s.refunds[i]; b.isOf(p.Slot, p.Ordinal) {
			refunded = refunded.Merge(b.lots())
		}
	}
	_, spent = refunded.Take(points, 0)
	left = slices.Clone(all)
	for i := range spent.Len() {
		left, _ = left.Take(spent.Amount(i), spent.Until(i))
	}
	return left, spent
}

// appendPredecessor appends the ID of the redemption that p replaces.
func (s *Shard) appendPredecessor(details []byte, p *Part) []byte {
	i := slices.IndexFunc(s.refunds, func(b refund) bool { return b.continuesAs(p) })
	if i < 0 { // any predecessor was historical
		i = slices.IndexFunc(s.refunds, func(b refund) bool { return b.isOf(p.Slot, p.Ordinal) })
	}
	if i < 0 {
		return details
	}
	return AppendDetail(details, TagGoesOn, binary.LittleEndian.AppendUint64(nil, codec.PackID(s.refunds[i].red.ID)))
}

// writeSale writes an order as part of a redemption or a change. The stripes must be held.
func (s *Shard) writeSale(h *Header, slot uint16, sale *Sale) {
	if sale == nil {
		return
	}
	rec := s.newRecord(h)
	setSale(rec, sale)
	rec.Key, rec.Flags = coupon.Hash{}, rec.Flags&RecordForeign
	s.commit(slot, rec)
}
