package offers

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// What a return of goods is computed from: the order as its records have it, and what
// came back before. Nothing of it is the caller's word.

// SaleOf reads the order that a redemption is of: the one that it stands for, that it is
// one of several codes of, or its own. nil when the project has none.
func SaleOf(g *core.ShardGroup, id coupon.ID, project uint32) (*storedOrder, error) {
	rec := new(shard.Record)
	ok, err := Event(g, id, rec)
	if ok && rec.Kind == shard.KindRedeem && rec.Flags&shard.RecordChild != 0 {
		order := rec.Ref
		rec = new(shard.Record)
		ok, err = Event(g, order, rec)
	}
	switch {
	case !ok || rec.Project != project:
		return nil, err
	case rec.Kind == shard.KindOrder:
		return readOrder(nil, g, rec)
	case rec.Kind == shard.KindRedeem:
		s := &storedOrder{parent: rec, children: []shard.Record{*rec}}
		s.orderSteps, err = ReadAlone(rec)
		return s, err
	}
	return nil, nil
}

// ReadAlone reads the order of a code that was redeemed alone, and its step, from the one
// record that it left: what readSteps does for several.
func ReadAlone(rec *shard.Record) (s orderSteps, err error) {
	s.head, s.has = orderHead(nil, rec)
	s.before, s.pays = takenBefore(rec), paymentsOf([]shard.Record{*rec})
	if s.items, err = storedItems(rec); err != nil {
		return s, err
	}
	step := promo.Step{Order: rec.Money()} // points are no money
	if s.has {
		var res promo.Result
		if rec.IsDiscount() {
			discountLines(rec, s.items, &res)
		} else {
			giftLines(rec, s.items, &res)
		}
		step = s.beforeAlone(&res)
	}
	if raw := shard.DetailOf(rec.Details, shard.TagDiscount); raw != nil {
		d, _, err := promo.DecodeDiscount(raw)
		if err != nil {
			return s, err
		}
		step.Discount = &d
	}
	s.Steps = []promo.Step{step}
	return s, nil
}

// beforeAlone finds out what the order was before its only code, and what that did to it.
func (s *orderSteps) beforeAlone(res *promo.Result) promo.Step {
	step := promo.Step{Base: res.InitialAmount, Order: res.AppliedDiscountAmount, Items: res.ItemsAppliedDiscountAmount}
	s.Order = promo.Order{Amount: res.InitialAmount, HasAmount: true}
	ordered := len(s.items)
	for ordered > 0 && isAdded(&res.Lines[ordered-1]) {
		ordered--
	}
	for i := range s.items {
		l, it := &res.Lines[i], toItem(&s.items[i])
		step.Lines = append(step.Lines, l.TotalDiscountAmount())
		if l.DiscountQuantity != 0 {
			u := promo.StepUnits{Line: i, Free: l.DiscountQuantity, Added: l.Quantity - l.InitialQuantity, Cost: l.Amount - l.InitialAmount}
			it.Quantity, it.Amount, it.HasAmount = l.InitialQuantity, l.InitialAmount, i < ordered
			if i >= ordered {
				u.New = it
			}
			step.Units = append(step.Units, u)
		}
		if i < ordered {
			s.Order.Items = append(s.Order.Items, it)
		}
	}
	s.items = s.items[:ordered]
	return step
}

// isAdded reports a line that a code put into the order.
func isAdded(l *promo.Line) bool {
	return l.DiscountQuantity != 0 && l.InitialQuantity == 0 && l.InitialAmount == 0
}

// forgotten reports that the discount of a code is not known any more. Older
// records of one code alone have it only where there was room.
func (s *storedOrder) forgotten() bool {
	for i := range s.children {
		if s.Steps[i].Discount == nil && s.children[i].Flags&shard.RecordIsGift == 0 && len(s.Order.Items) > 0 {
			return true
		}
	}
	return false
}

// Replay is the order after all codes.
func (s *storedOrder) Replay() (*promo.Result, error) {
	res := new(promo.Result)
	if promo.Replay(s.orderOrNil(), s.Steps, res) != coupon.OK {
		return nil, errSteps
	}
	return res, nil
}

func (s *storedOrder) orderOrNil() *promo.Order {
	if !s.has {
		return nil
	}
	return &s.Order
}

// returned is what the record of a return of goods says (TagReturn): by which policy, the
// record of the return before it, 0 for none, and the sum of all up to it.
type returned struct {
	Policy promo.Policy
	Before uint64
	Sum    promo.Refund
}

func (r *returned) append(details []byte) []byte {
	b := binary.AppendUvarint([]byte{byte(r.Policy)}, r.Before)
	return shard.AppendLong(details, shard.TagReturn, promo.AppendRefund(b, &r.Sum))
}

// RenumberRecord satisfies shard.Revise: a return names the one before it by its sequence.
func RenumberRecord(rec *shard.Record, seqOf func(uint64) uint64) error {
	if rec.Kind != shard.KindReturn || !shard.HasField(rec.Details, shard.TagReturn) {
		return nil
	}
	r, err := ReturnedBy(rec)
	if err == nil && r.Before != 0 {
		r.Before = seqOf(r.Before)
		rec.Details = shard.WithField(rec.Details, r.append(nil))
	}
	return err
}

func ReturnedBy(rec *shard.Record) (r returned, err error) {
	b := shard.DetailOf(rec.Details, shard.TagReturn)
	if len(b) == 0 {
		return r, fmt.Errorf("a return without goods: %w", node.ErrHistory)
	}
	before, n := binary.Uvarint(b[1:])
	if n <= 0 {
		return r, fmt.Errorf("read earlier returns: %w", node.ErrHistory)
	}
	r.Policy, r.Before = promo.Policy(b[0]), before
	r.Sum, _, err = promo.DecodeRefund(b[1+n:])
	return r, err
}

// returnedBefore is what came back of a sale so far, and the newest record that says so.
func returnedBefore(g *core.ShardGroup, s *storedOrder) (before uint64, sum promo.Refund, err error) {
	var rec shard.Record
	if ok, err := NewestReversal(g, shard.KindReturn, s.parent, &rec); !ok {
		return 0, sum, err
	}
	r, err := ReturnedBy(&rec)
	return rec.Seq, r.Sum, err
}
