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

// A refund is computed only from stored records, never from amounts in the request.

// SaleOf reads the order of a single, parent or child redemption. It returns nil if the project has
// no such redemption.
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
		return readStoredOrder(nil, g, rec)
	case rec.Kind == shard.KindRedeem:
		s := &storedOrder{parent: rec, children: []shard.Record{*rec}}
		s.orderSteps, err = ReadSingleSteps(rec)
		return s, err
	}
	return nil, nil
}

// ReadSingleSteps is readSteps for a single-code redemption.
func ReadSingleSteps(rec *shard.Record) (s orderSteps, err error) {
	s.head, s.hasOrder = orderHead(nil, rec)
	s.before, s.pays = priorDeduction(rec), paymentsOf([]shard.Record{*rec})
	if s.items, err = storedItems(rec); err != nil {
		return s, err
	}
	step := promo.Step{Order: rec.Money()} // zero for points
	if s.hasOrder {
		var res promo.Result
		if rec.IsDiscount() {
			discountLines(rec, s.items, &res)
		} else {
			giftLines(rec, s.items, &res)
		}
		step = s.reconstructStep(&res)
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

// reconstructStep reconstructs the original order and the step of its only code.
func (s *orderSteps) reconstructStep(res *promo.Result) promo.Step {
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

func isAdded(l *promo.Line) bool {
	return l.DiscountQuantity != 0 && l.InitialQuantity == 0 && l.InitialAmount == 0
}

// lacksDiscount reports whether a code's discount is unknown. Older single-code records stored it only
// if it fit.
func (s *storedOrder) lacksDiscount() bool {
	for i := range s.children {
		if s.Steps[i].Discount == nil && s.children[i].Flags&shard.RecordIsGift == 0 && len(s.Order.Items) > 0 {
			return true
		}
	}
	return false
}

// Replay returns the order after all steps.
func (s *storedOrder) Replay() (*promo.Result, error) {
	res := new(promo.Result)
	if promo.Replay(s.orderOrNil(), s.Steps, res) != coupon.OK {
		return nil, errSteps
	}
	return res, nil
}

func (s *storedOrder) orderOrNil() *promo.Order {
	if !s.hasOrder {
		return nil
	}
	return &s.Order
}

// returnTotals is the content of TagReturn: the policy, the previous return's sequence number or 0, and
// the cumulative refund.
type returnTotals struct {
	Policy promo.Policy
	Before uint64
	Sum    promo.Refund
}

func (r *returnTotals) append(details []byte) []byte {
	b := binary.AppendUvarint([]byte{byte(r.Policy)}, r.Before)
	return shard.AppendLong(details, shard.TagReturn, promo.AppendRefund(b, &r.Sum))
}

// RenumberRecord implements shard.Revise. A return refers to its predecessor by sequence number.
func RenumberRecord(rec *shard.Record, seqOf func(uint64) uint64) error {
	if rec.Kind != shard.KindReturn || !shard.HasField(rec.Details, shard.TagReturn) {
		return nil
	}
	r, err := DecodeReturn(rec)
	if err == nil && r.Before != 0 {
		r.Before = seqOf(r.Before)
		rec.Details = shard.WithField(rec.Details, r.append(nil))
	}
	return err
}

func DecodeReturn(rec *shard.Record) (r returnTotals, err error) {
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

// returnedBefore returns the latest return's sequence number and the cumulative refund.
func returnedBefore(g *core.ShardGroup, s *storedOrder) (before uint64, sum promo.Refund, err error) {
	var rec shard.Record
	if ok, err := NewestReversal(g, shard.KindReturn, s.parent, &rec); !ok {
		return 0, sum, err
	}
	r, err := DecodeReturn(&rec)
	return rec.Seq, r.Sum, err
}
