package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// orderSteps is an order with each code's step, from an evaluation or from records.
type orderSteps struct {
	hasOrder bool // there is an order
	Order    promo.Order
	items    []wire.OrderItem
	Steps    []promo.Step
	before   int64 // deducted by earlier requests
	pays     payments
	buffer   *renderBuffer
	head     wire.OrderCalculated // fields that do not depend on the codes
}

// payments has a bit for each step paid by gift card or points. There are at most
// coupon.RedeemablesMax steps.
type payments uint64

func paymentsOf(redemptions []shard.Record) (pays payments) {
	for i := range redemptions {
		if redemptions[i].Flags&shard.RecordIsGift != 0 {
			pays |= 1 << i
		}
	}
	return pays
}

// renderPayments sets the order's and each line's payments for the steps [first, end).
func (s *orderSteps) renderPayments(out *wire.OrderCalculated, first, end int) {
	if s.pays == 0 {
		return
	}
	sum := func(of func(*promo.Step) int64) (paid int64) {
		for i := first; i < end; i++ {
			if s.pays&(1<<i) != 0 {
				paid += of(&s.Steps[i])
			}
		}
		return paid
	}
	out.AppliedPaymentAmount = optionalPayment(sum((*promo.Step).Taken))
	for line := range out.Items {
		out.Items[line].AppliedPaymentAmount = optionalPayment(sum(func(step *promo.Step) int64 {
			if line >= len(step.Lines) { // added by a later code
				return 0
			}
			return step.Lines[line]
		}))
	}
}

// optionalPayment omits a zero amount.
func optionalPayment(amount int64) wire.Opt[int64] {
	return wire.Opt[int64]{Value: amount, Set: amount != 0}
}

// renderAfter renders the order after n codes. The applied amounts are those of the last one.
func (s *orderSteps) renderAfter(n int) (*wire.OrderCalculated, error) {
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
		if last.Items != 0 { // otherwise it is a share of the order discount; see fillItem
			own = off
		}
		out.Items[i].AppliedDiscountAmount, out.Items[i].TotalAppliedDiscountAmount = wire.Some(own), wire.Some(off)
	}
	s.renderPayments(out, n-1, n)
	return out, nil
}

// RenderFinal renders the order after all codes, with their combined applied amounts.
func (s *orderSteps) RenderFinal() (*wire.OrderCalculated, error) { return s.render(len(s.Steps)) }

func (s *orderSteps) render(n int) (*wire.OrderCalculated, error) {
	if !s.hasOrder {
		return nil, nil
	}
	res := s.buffer.scratchResult()
	if decline := promo.Replay(&s.Order, s.Steps[:n], res); decline != coupon.OK {
		return nil, errSteps
	}
	out := s.buffer.newOrder()
	*out = s.head
	fillOrder(out, res)
	applyPriorDeduction(out, s.before)
	items := linesToStore(s.items, res)
	out.Items = s.buffer.newItems(len(items))
	for i := range items {
		fillItem(&out.Items[i], &items[i], &res.Lines[i])
	}
	s.renderPayments(out, 0, n)
	return out, nil
}

// readSteps decodes an order from its parent and child records.
func readSteps(b *renderBuffer, parent *shard.Record, children []shard.Record) (s orderSteps, err error) {
	s.buffer = b
	s.Steps = make([]promo.Step, 0, len(children))
	for i := range children {
		step, _, err := promo.DecodeStep(shard.DetailOf(children[i].Details, shard.TagStep))
		if err != nil {
			return s, err
		}
		s.Steps = append(s.Steps, step)
	}
	s.head, s.hasOrder = orderHead(b, parent)
	s.before, s.pays = priorDeduction(parent), paymentsOf(children)
	if s.items, err = b.orderLines(parent); err != nil {
		return s, err
	}
	s.Order = promo.Order{Amount: parent.Order, HasAmount: true}
	s.Order.Items = slices.Grow(s.Order.Items, len(s.items))
	for i := range s.items {
		s.Order.Items = append(s.Order.Items, toItem(&s.items[i]))
	}
	return s, nil
}
