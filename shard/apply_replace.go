package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
)

// How the shard has an order redeem anew. The way is that of a redemption (apply_redeem.go); what the order has taken is
// out of its way at each check, and is given back in the same step. What is left behind are records as rollbacks and
// redemptions leave them, so whoever reads them needs to know nothing of this.
//
// A redemption of the past (apply_past.go) has taken no use and no budget, so it frees none. Where its code stays and takes
// no more, what has its place is of the past, too, and a card gets back the difference alone. Where it takes more, it is
// redeemed now, like a code that comes to the order.

// replacing is what a Replace adds to a redemption.
type replacing struct {
	*Replace
	sale    Record
	carried []carriedTake
}

// carriedTake is what a code that stays goes on taking of a meter, in the period of then.
type carriedTake struct {
	part int
	taken
	until int64
}

func (s *Shard) applyReplace(h *Header, body []byte, r *Reply) error {
	o, q := &s.deciding, &s.replaceBody
	if err := decodeReplace(body, q, &o.Order, &s.customerBody); err != nil {
		return err
	}
	o.asItIs, o.replaces = false, &replacing{Replace: q}
	defer func() { o.replaces = nil }()
	countOrders(o.Parts)
	return s.redeem(h, o, len(body), r)
}

// owns reports whether what is replaced lives here.
func (x *replacing) owned(s *Shard) bool {
	owned := x.Sale == nil || s.owns(x.SaleSlot)
	for i := range x.Was {
		owned = owned && s.owns(x.Was[i].Redemption.Slot)
	}
	return owned
}

// findReplaced finds out what the order has taken, into s.refunds, and refuses where that is not what the proposer saw.
func (s *Shard) findReplaced(h *Header, o *redemption) coupon.Outcome {
	x := o.replaces
	s.refunds = s.refunds[:0]
	for i := range x.Was {
		s.refunds = append(s.refunds, refund{})
		q, b := &x.Was[i], &s.refunds[i]
		known, missed := s.redemption(q, h.Seen, &b.red)
		switch {
		case missed || known && s.reversedSince(q.Redemption, h.Seen):
			return coupon.LookAgain
		case !known:
			return coupon.NotFound
		case b.red.Currency == coupon.Points.Numeric(): // points pay for no order
			return coupon.InvalidRollback
		}
		switch refusal := s.refundable(h, q, b); {
		case refusal == coupon.InvalidRollback && s.tooMuchBack(b):
			return refusal
		case refusal != coupon.OK: // it was given back
			return coupon.LookAgain
		}
	}
	if s.now >= x.BackUntil {
		return coupon.InvalidRollback
	}
	if !s.paidStands(h.Seen, o.Project, o.Details) || h.Flags&FlagOrderGuard != 0 && s.updatedOrReturned(h.Seen, o) {
		return coupon.LookAgain
	}
	if x.Sale != nil {
		x.sale.sell(x.Sale)
		if !s.saleStands(h.Seen, &x.sale) {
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
		if f := s.newestReversal(KindReturn, parent); f != nil && f.seq() > seen {
			return true
		}
	}
	order := Record{Details: o.Details}
	return !s.orderStands(seen, o.Project, order.OrderName())
}

// noteFreed notes what the order gives back of each limit.
func (s *Shard) noteFreed(o *redemption) {
	free := func(name coupon.Hash, n int64) {
		m := o.meters[name]
		m.freed += n
		o.meters[name] = m
	}
	for i := range s.refunds {
		b := &s.refunds[i]
		for m := MeasureUses; m <= MeasureCredits && !b.red.IsPast(); m++ {
			free(campaignMeter(b.red.Campaign, m), b.of(m))
		}
		eachTaken(&b.red, func(t taken) {
			if t.measure != measureShared || s.isFirstFreed(i, t) {
				free(t.meter, b.of(t.measure))
			}
		})
	}
}

// isFirstFreed reports whether no refund before this one has counted the same order on the meter.
func (s *Shard) isFirstFreed(at int, t taken) bool {
	first := true
	for i := range at {
		if s.refunds[i].red.Ref == s.refunds[at].red.Ref {
			eachTaken(&s.refunds[i].red, func(other taken) { first = first && other != t })
		}
	}
	return first
}

// isOf reports a refund of the code.
func (b *refund) isOf(slot uint16, ordinal uint32) bool {
	return b.red.ID.Slot == slot && b.red.Ordinal == ordinal
}

// goesOnAs reports a refund whose use the part has from now on.
func (b *refund) goesOnAs(p *Part) bool {
	return b.isOf(p.Slot, p.Ordinal) && b.red.IsPast() == p.isPast()
}

// leaveFreed takes out of the view of a code what the order itself has taken of it.
func (s *Shard) leaveFreed(v *CodeView, customer coupon.ID) {
	for i := range s.refunds {
		b := &s.refunds[i]
		if !b.isOf(v.Slot, v.Ordinal) {
			continue
		}
		if !b.red.IsPast() {
			v.Used--
		}
		v.Balance += b.credits()
		if b.red.Customer != (coupon.ID{}) && s.lead(b.red.Customer) == customer && v.countedThen(&b.red) {
			v.CustomerUses--
		}
	}
}

// takesNoMore reports whether a code that stays takes no more money than it has taken, and a use only if it has one.
func (s *Shard) takesNoMore(p *Part) bool {
	var discount, credits int64
	stays, used := false, false
	for i := range s.refunds {
		if b := &s.refunds[i]; b.isOf(p.Slot, p.Ordinal) {
			stays, used = true, used || !b.red.IsPast()
			discount += b.discount()
			credits += b.credits()
		}
	}
	return stays && used != p.isPast() && p.Applied <= discount && p.Gift <= credits
}

// carry notes what the codes that stay go on taking, before it is given back with the rest.
func (s *Shard) carry(o *redemption) {
	x := o.replaces
	for i := range o.Parts {
		p := &o.Parts[i]
		for k := range s.refunds {
			b := &s.refunds[k]
			if !b.goesOnAs(p) {
				continue
			}
			carries := p.Keeps && len(p.Takes) == 0 && !b.red.CountsOrder()
			eachTaken(&b.red, func(t taken) {
				if t.measure != MeasureUses && !carries {
					return
				}
				if row, _ := s.meter(t.meter); row != nil {
					x.carried = append(x.carried, carriedTake{i, t, row.until()})
				}
			})
			break // one use goes on, however many there were
		}
	}
}

// appendCarried appends the meters that a code goes on taking of.
func (x *replacing) appendCarried(all []taken, part int) []taken {
	for _, t := range x.carried {
		if t.part == part {
			all = append(all, t.taken)
		}
	}
	return all
}

// chargeCarried takes of them, as much as the code takes by now.
func (s *Shard) chargeCarried(o *redemption, part int) {
	for _, t := range o.replaces.carried {
		if t.part == part {
			take := Take{Measure: t.measure}
			s.charge(t.meter, take.cost(&o.Parts[part]), t.until)
		}
	}
}

// leavePaid notes what cards go on having paid in the past. No record takes that from them again, so it is not given back.
func (s *Shard) leavePaid(o *redemption) {
	for i := range o.Parts {
		p := &o.Parts[i]
		paid := p.Gift
		for k := range s.refunds {
			if b := &s.refunds[k]; p.isPast() && b.goesOnAs(p) {
				b.stays = min(paid, b.credits())
				paid -= b.stays
			}
		}
	}
}

// giveAllBack writes a rollback of each redemption that is replaced, and reads the codes again. The stripes are held.
func (s *Shard) giveAllBack(h *Header, o *redemption) {
	s.carry(o)
	s.leavePaid(o)
	ids := make([]coupon.ID, 0, len(s.refunds)+1+len(o.Parts))
	for i := range s.refunds {
		ids = append(ids, coupon.ID{Slot: s.refunds[i].red.ID.Slot})
	}
	ids = append(ids, coupon.ID{Slot: h.Slot})
	for i := range o.Parts {
		ids = append(ids, coupon.ID{Slot: o.Parts[i].Slot})
	}
	s.planIDs(coupon.Slots, ids) // behind nothing
	next := ids[len(s.refunds):]
	for i := range s.refunds {
		b, q, by := &s.refunds[i], &o.replaces.Was[i], Replaced{By: next[0]}
		for k := range o.Parts {
			if b.isOf(o.Parts[k].Slot, o.Parts[k].Ordinal) {
				by.Next = next[k+1]
			}
		}
		q.Details = appendReplaced(q.Details[:len(q.Details):len(q.Details)], by)
		rec := s.newRecord(h)
		rec.Kind, rec.Key = KindRollback, coupon.Hash{}
		rec.Flags = rec.Flags&^(RecordMinted|RecordDerived|RecordOrder) | RecordChild | RecordShown
		s.giveBack(b, q, rec)
		invariant.Check(rec.ID == ids[i], "S6: a rollback got another id than was planned")
	}
	for i := range o.codes {
		p, c := &o.Parts[i], &o.codes[i]
		s.view(p.Slot, p.Ordinal, c.row, &c.view)
		if s.reservations.units != 0 {
			s.fillReserved(&c.view, o.customer, o.own)
		}
	}
}

// appendGoesOn says in the details of a redemption whose place it takes.
func (s *Shard) appendGoesOn(details []byte, p *Part) []byte {
	i := slices.IndexFunc(s.refunds, func(b refund) bool { return b.goesOnAs(p) })
	if i < 0 { // it was of the past, if it was there
		i = slices.IndexFunc(s.refunds, func(b refund) bool { return b.isOf(p.Slot, p.Ordinal) })
	}
	if i < 0 {
		return details
	}
	return AppendDetail(details, TagGoesOn, binary.LittleEndian.AppendUint64(nil, packID(s.refunds[i].red.ID)))
}

// writeSale writes the order as the shop has it from now on. The stripes are held.
func (s *Shard) writeSale(h *Header, x *replacing) {
	if x.Sale == nil {
		return
	}
	rec := s.newRecord(h)
	rec.sell(x.Sale)
	rec.Key, rec.Flags = coupon.Hash{}, rec.Flags&RecordForeign
	s.commit(x.SaleSlot, rec)
}
