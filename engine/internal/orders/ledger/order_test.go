package ledger

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// testOrder builds records with the real pricing and refund arithmetic.
type testOrder struct {
	Records
	t      interface{ Fatalf(string, ...any) }
	byUnit bool
	seq    uint64
}

// parse reads lines such as "2*shirt@4000" and, with metadata, "1*shirt@4000#owl".
func (o *testOrder) parse(lines string) (items []wire.OrderItem) {
	for _, line := range strings.Fields(lines) {
		line, motif, _ := strings.Cut(line, "#")
		item := wire.OrderItem{Quantity: wire.Some[int64](0), Price: wire.Some[int64](0), Metadata: wire.Raw(motif)}

		fields := strings.NewReplacer("*", " ", "@", " ").Replace(line)
		if _, err := fmt.Sscan(fields, &item.Quantity.Value, &item.SourceID, &item.Price.Value); err != nil {
			o.t.Fatalf("line %q: %v", line, err)
		}

		items = append(items, item)
	}

	return items
}

func format(items []wire.OrderItem) string {
	var lines []string

	for _, item := range items {
		it := orderlines.ToItem(&item)
		line := fmt.Sprintf("%d*%s@%d#%s", it.Quantity, it.SourceID, CostOf(&it)/it.Quantity, []byte(item.Metadata))
		lines = append(lines, strings.TrimSuffix(line, "#"))
	}

	return strings.Join(lines, " ")
}

func (o *testOrder) tick() Moment {
	o.seq++

	return MomentOf(&journal.Record{Seq: o.seq})
}

func (o *testOrder) write(lines string) *Write {
	items := o.parse(lines)
	o.Write = &Write{At: o.tick(), Items: items, Amount: costOfAll(items)}

	return o.Write
}

// A code applies one step.
type code func(*discount.Stack) coupon.Outcome

func amountOff(amount int64) code {
	return func(s *discount.Stack) coupon.Outcome {
		return s.Discount(&discount.Discount{Kind: discount.Amount, Effect: discount.ApplyToOrder, AmountOff: amount})
	}
}

func card(balance int64) code {
	return func(s *discount.Stack) coupon.Outcome { return s.Gift(discount.Gift{Balance: balance}) }
}

// freeMug adds a mug of 5.00 to a line, which may be a new one. It lapses in a RECOMPUTE return.
func freeMug(line int) code {
	return func(s *discount.Stack) coupon.Outcome {
		const price = 500

		step := discount.Step{
			Discount: &discount.Discount{Kind: discount.Unit},
			Items:    price,
			Lines:    make([]int64, max(len(s.Result().Lines), line+1)),
			Units:    []discount.StepUnits{{Line: line, Free: 1, Added: 1, Cost: price, New: discount.Item{SourceID: "mug", Price: price, HasPrice: true}}},
		}
		step.Lines[line] = price
		s.Repeat(&step, true)

		return coupon.OK
	}
}

func (o *testOrder) redeem(lines string, codes ...code) {
	items := o.parse(lines)
	order := &discount.Order{Items: orderlines.AppendItems(nil, items), Amount: costOfAll(items), HasAmount: true, IsByLine: !o.byUnit}

	var stack discount.Stack
	stack.Start(order)

	for _, apply := range codes {
		if outcome := apply(&stack); outcome != coupon.OK {
			o.t.Fatalf("code declined: %v", outcome)
		}
	}

	request := Request{Sale: Sale{Order: order, Items: items, Steps: stack.Steps()}, At: o.tick()}

	for _, added := range stack.Result().Added {
		request.AddedItems = append(request.AddedItems, wire.OrderItem{SourceID: added.SourceID, Price: wire.Some(added.Price)})
	}

	for _, step := range request.Steps {
		o.tick()
		request.Redemptions = append(request.Redemptions,
			Redemption{ID: coupon.ID{Seq: o.seq}, IsDiscount: step.Discount != nil, IsPayment: step.Discount == nil, Deduction: step.Taken()})
	}

	o.Requests = append(o.Requests, request)
}

// takeBack returns one unit at each position of the first request.
func (o *testOrder) takeBack(policy discount.Policy, positions ...int) {
	request := &o.Requests[0]

	if request.Return == nil {
		request.Return = &Return{Sale: request.Sale}
		for _, redemption := range request.Redemptions {
			request.Return.Redemptions = append(request.Return.Redemptions, redemption.ID)
		}
	}

	units := make([]int64, slices.Max(positions)+1)
	for _, position := range positions {
		units[position]++
	}

	sale := request.Return.Priced()
	refund, outcome := sale.Refund(units, false)

	if policy == discount.Recompute {
		kept := make([]owed.Kept, len(sale.Steps))
		for i := range kept {
			kept[i].AsPaid = len(sale.Steps[i].Units) == 0
		}

		refund, outcome = sale.RefundAt(units, false, kept)
	}

	if outcome != coupon.OK {
		o.t.Fatalf("return declined: %v", outcome)
	}

	request.Return.At = o.tick()
	request.Return.Refunded.Add(&refund)

	for step, amount := range refund.Steps {
		request.Redemptions[step].Refunded += amount
	}
}

func (o *testOrder) rollBack(request int) {
	for i := range o.Requests[request].Redemptions {
		o.Requests[request].Redemptions[i].EndedAt = o.tick()
	}
}
