package render

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/indexset"
	"github.com/scrip-engine/scrip/wire"
)

// OrderSteps is an order with each code's step, from an evaluation or from records.
type OrderSteps struct {
	HasOrder bool // there is an order
	Order    discount.Order
	Items    []wire.OrderItem
	Steps    []discount.Step
	Before   int64        // deducted by earlier requests, or over the limit
	Pays     indexset.Set // the steps paid by gift card or points
	buffer   *Buffer
	Head     wire.OrderCalculated // fields that do not depend on the codes

	amount int64 // of Order, once RenderAmountsAfter has summed its lines
}

func PaymentsOf(redemptions []journal.Record) (pays indexset.Set) {
	for i := range redemptions {
		if redemptions[i].Flags&journal.RecordIsGift != 0 {
			pays.Add(i)
		}
	}
	return pays
}

// renderPayments sets the order's and each line's payments for the steps [first, end).
func (s *OrderSteps) renderPayments(out *wire.OrderCalculated, first, end int) {
	if s.Pays.IsEmpty() {
		return
	}
	sum := func(of func(*discount.Step) int64) (paid int64) {
		for i := first; i < end; i++ {
			if s.Pays.Has(i) {
				paid += of(&s.Steps[i])
			}
		}
		return paid
	}
	out.AppliedPaymentAmount = OptionalPayment(sum((*discount.Step).Taken))
	for line := range out.Items {
		out.Items[line].AppliedPaymentAmount = OptionalPayment(sum(func(step *discount.Step) int64 {
			if line >= len(step.Lines) { // added by a later code
				return 0
			}
			return step.Lines[line]
		}))
	}
}

// OptionalPayment omits a zero amount.
func OptionalPayment(amount int64) wire.Opt[int64] {
	return wire.Opt[int64]{Value: amount, Set: amount != 0}
}

// UseBuffer renders into b from now on.
func (s *OrderSteps) UseBuffer(b *Buffer) { s.buffer = b }

// RenderAfter renders the order after n codes. The applied amounts are those of the last one.
func (s *OrderSteps) RenderAfter(n int) (*wire.OrderCalculated, error) {
	out, err := s.render(n)
	if out == nil || n == 0 {
		return out, err
	}
	last := &s.Steps[n-1]
	out.AppliedDiscountAmount = wire.Some(last.Order)
	out.TotalAppliedDiscountAmount = last.Taken()
	out.ItemsAppliedDiscountAmount = wire.Opt[int64]{}
	if last.Items != 0 {
		out.ItemsAppliedDiscountAmount = wire.Some(last.Items)
	}
	for i := range out.Items {
		off, own := int64(0), int64(0)
		if i < len(last.Lines) {
			off = last.Lines[i]
		}
		if last.Items != 0 { // otherwise it is a share of the order discount; see FillItem
			own = off
		}
		out.Items[i].AppliedDiscountAmount, out.Items[i].TotalAppliedDiscountAmount = wire.Some(own), wire.Some(off)
	}
	s.renderPayments(out, n-1, n)
	return out, nil
}

// RenderFinal renders the order after all codes, with their combined applied amounts.
func (s *OrderSteps) RenderFinal() (*wire.OrderCalculated, error) { return s.render(len(s.Steps)) }

func (s *OrderSteps) render(n int) (*wire.OrderCalculated, error) {
	if !s.HasOrder {
		return nil, nil
	}
	res := s.buffer.scratchResult()
	if decline := discount.Replay(&s.Order, s.Steps[:n], res); decline != coupon.OK {
		return nil, ErrSteps
	}
	return s.renderResult(res, n), nil
}

// RenderResult is RenderFinal for a caller that has an order, and the result of all of its steps.
func (s *OrderSteps) RenderResult(res *discount.Result) *wire.OrderCalculated {
	return s.renderResult(res, len(s.Steps))
}

func (s *OrderSteps) renderResult(res *discount.Result, steps int) *wire.OrderCalculated {
	out := s.buffer.newOrder()
	*out = s.Head
	fillOrder(out, res)
	applyPriorDeduction(out, s.Before)
	out.Items = s.buffer.renderLines(s.Items, res)
	s.renderPayments(out, 0, steps)
	return out
}

// RenderDiscounts sets the discounts and payments of an order that has the lines of res, the result
// of all steps.
func (s *OrderSteps) RenderDiscounts(out *wire.OrderCalculated, res *discount.Result) {
	initial := out.InitialAmount
	fillOrder(out, res)
	out.InitialAmount = initial

	for i := range out.Items {
		item, line := &out.Items[i], &res.Lines[i]

		item.DiscountQuantity = wire.Opt[int64]{Value: line.DiscountQuantity, Set: line.DiscountQuantity != 0}
		item.DiscountAmount = wire.Opt[int64]{Value: line.DiscountAmount, Set: line.DiscountAmount != 0 || line.DiscountQuantity != 0}
		item.AppliedDiscountAmount = wire.Some(line.DiscountAmount)
		item.TotalAppliedDiscountAmount = wire.Some(line.TotalDiscountAmount())
		item.SubtotalAmount = wire.Some(line.SubtotalAmount())
	}

	s.renderPayments(out, 0, len(s.Steps))
}

// ReadSteps decodes an order from its parent and child records.
func ReadSteps(b *Buffer, parent *journal.Record, children []journal.Record) (OrderSteps, error) {
	items, err := b.orderLines(parent)
	if err != nil {
		return OrderSteps{}, err
	}

	return readStepsWith(b, parent, children, items)
}

// readStepsWith is ReadSteps for a record whose lines are already decoded.
func readStepsWith(b *Buffer, parent *journal.Record, children []journal.Record, items []wire.OrderItem) (s OrderSteps, err error) {
	steps, err := b.stepsOf(children)
	if err != nil {
		return s, err
	}

	s = orderWithSteps(b, parent, children, items, steps)
	s.Order.Items = b.cartOf(items)

	return s, nil
}

// orderWithSteps leaves Order.Items to the caller.
func orderWithSteps(b *Buffer, parent *journal.Record, children []journal.Record, items []wire.OrderItem, steps []discount.Step) OrderSteps {
	s := OrderSteps{buffer: b, Items: items, Steps: steps}
	s.Head, s.HasOrder = OrderHead(b, parent)
	s.Before, s.Pays = PriorDeduction(parent), PaymentsOf(children)
	s.Order = discount.Order{Amount: parent.Order, HasAmount: true, IsByLine: !discount.PricedByUnit(s.Steps)}
	return s
}

// stepsOf returns the steps of the records being rendered.
func (b *Buffer) stepsOf(children []journal.Record) (steps []discount.Step, err error) {
	if b != nil && b.Steps != nil && len(b.Steps) == len(children) {
		return b.Steps, nil
	}

	return decodeSteps(children)
}

func decodeSteps(children []journal.Record) (steps []discount.Step, err error) {
	steps = make([]discount.Step, len(children))

	for i := range children {
		details := children[i].Details

		steps[i], err = discount.DecodeAllocatedStep(journal.DetailOf(details, journal.TagStep), journal.DetailOf(details, journal.TagAllocation))
		if err != nil {
			return nil, err
		}
	}

	return steps, nil
}

// PriorDeduction decodes the value stored by withPriorDeduction.
func PriorDeduction(rec *journal.Record) int64 {
	taken, n := binary.Uvarint(journal.DetailOf(rec.Details, journal.TagTakenBefore))
	if n <= 0 {
		return 0
	}
	return int64(taken)
}

// applyPriorDeduction adds earlier deductions to an order's totals, but not to its applied amounts.
func applyPriorDeduction(out *wire.OrderCalculated, taken int64) {
	if taken = min(taken, out.TotalAmount); taken > 0 {
		out.DiscountAmount = wire.Some(out.DiscountAmount.Or(0) + taken)
		out.TotalDiscountAmount += taken
		out.TotalAmount -= taken
	}
}

// RestoreTies makes the order break ties as it did when steps were priced.
func (s *OrderSteps) RestoreTies(steps []discount.Step) {
	if slices.ContainsFunc(steps, func(step discount.Step) bool { return step.TiesBySource }) {
		s.Order.BreakTiesBySource(s.Items)
	}
}
