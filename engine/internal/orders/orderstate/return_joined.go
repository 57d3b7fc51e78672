package orderstate

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
)

// JoinSales applies the redemptions to base's order, each with its amount at payment time.
func JoinSales(g *core.ShardGroup, base *render.StoredOrder, with []render.PaidUse) (*render.StoredOrder, error) {
	out := &render.StoredOrder{Parent: base.Parent, OrderSteps: base.OrderSteps, IsJoined: true}
	sales, of, at := []*render.StoredOrder{base}, make([]*render.StoredOrder, len(with)), make([]int, len(with))
	for i, use := range with {
		k := slices.IndexFunc(sales, func(s *render.StoredOrder) bool { return s.IndexOf(use.ID) >= 0 })
		if k < 0 {
			sale, err := SaleOf(g, use.ID, base.Parent.Project)
			if err != nil || sale == nil || sale.IndexOf(use.ID) < 0 {
				return nil, errors.Join(node.ErrHistory, err)
			}
			k, sales = len(sales), append(sales, sale)
		}
		of[i], at[i] = sales[k], sales[k].IndexOf(use.ID)
		out.Order.Amount = max(out.Order.Amount, of[i].Order.Amount)
	}
	out.Order.Items = slices.Clone(out.Order.Items)
	steps := make([]discount.Step, len(with))
	for i := range with {
		steps[i] = of[i].Steps[at[i]]
		out.Children = append(out.Children, of[i].Children[at[i]])
	}
	out.Order.IsByLine = !discount.PricedByUnit(steps)
	out.RestoreTies(steps)
	for i := range with { // restore shipping and fee roles
		if step := &of[i].Steps[at[i]]; step.Discount != nil && ledger.AreSameLines(of[i].Order.Items, base.Order.Items) {
			discount.SetRoles(out.Order.Items, step.Discount.Roles)
		}
	}
	var again discount.Stack
	if again.Start(&out.Order) != coupon.OK {
		return nil, render.ErrSteps
	}
	added := map[*render.StoredOrder][]int{} // positions of each request's added lines
	sequence := discount.Sequence(steps, paysCardsLast(out))
	for _, i := range sequence {
		use, red, step := with[i], &of[i].Children[at[i]], &of[i].Steps[at[i]]
		// A later request's card paid the discounted lines, which its record does not have.
		if use.Amount < render.DeductionOf(red) || step.Discount == nil && of[i] != of[0] {
			again.Repeat(&discount.Step{Discount: step.Discount, Order: use.Amount}, false)
		} else {
			same := of[i] == base || ledger.AreSameLines(of[i].Order.Items, base.Order.Items)
			moved, fits := step.Moved(len(of[i].Order.Items), len(again.Result().Lines), added[of[i]], same)
			if fits {
				added[of[i]], step = moved.Added, keepingGifts(&moved.Step, again.Result())
			} else if onBase, ok := stepOnBase(step, of[i], base); ok && !out.Order.IsByLine {
				step, fits = &onBase, true
			}
			again.Repeat(step, fits)
		}
	}
	out.Steps, out.Paid, out.Pays = again.StepsAsListed(sequence), with, render.PaymentsOf(out.Children)
	return out, nil
}

// keepingGifts moves the shares of a step with gifts off the lines that have too little left, as after a reduced
// discount was spread over them. Repeating the step would otherwise drop its gifts, to which returns refer.
func keepingGifts(step *discount.Step, order *discount.Result) *discount.Step {
	if ledger.AddsNothing(step) || step.Order != 0 {
		return step
	}

	room := make([]int64, len(step.Lines))
	for line := range order.Lines {
		room[line] = order.Lines[line].TotalAmount()
	}

	for _, free := range step.Units {
		room[free.Line] += free.Cost
	}

	shares := owed.Fit(step.Items, step.Lines, room, 1)
	if slices.Equal(shares, step.Lines) {
		return step
	}

	fitted := *step
	fitted.Lines, fitted.Items = shares, owed.Sum(shares)

	return &fitted
}

// paysCardsLast reports whether a joined sale lists a card before a discount that precedes it in
// pricing. A return fixes the positions of the redemptions so far, and later ones follow them.
func paysCardsLast(s *render.StoredOrder) bool {
	firstCard := slices.IndexFunc(s.Children, isCardPayment)
	if !s.IsJoined || s.Order.IsByLine || firstCard < 0 {
		return false
	}

	return slices.ContainsFunc(s.Children[firstCard:], func(red journal.Record) bool { return !isCardPayment(red) })
}

// stepOnBase moves a step of a request to the lines of base. An order-level discount is otherwise
// spread over all lines, which must not include those that were returned before it.
func stepOnBase(step *discount.Step, request, base *render.StoredOrder) (discount.Step, bool) {
	followsReturn := request.Parent.Seq > base.Parent.Seq && request.Order.Amount < base.Order.Amount
	if step.Order != 0 && followsReturn {
		return step.SharesOnLines(request.Order.Items, base.Order.Items)
	}

	return step.OnLines(request.Order.Items, base.Order.Items)
}

// returnedWith decodes AppendJoined. nil means the parent's own redemptions.
func returnedWith(rec *journal.Record) (with []render.PaidUse, err error) {
	ids, took := journal.DetailOf(rec.Details, journal.TagWhole), journal.DetailOf(rec.Details, journal.TagWholeTook)
	for len(ids) > 0 {
		slot, n := binary.Uvarint(ids)
		seq, m := binary.Uvarint(ids[max(n, 0):])
		all, k := binary.Uvarint(took)
		if n <= 0 || m <= 0 || k <= 0 || slot >= coupon.Slots {
			return nil, fmt.Errorf("the redemptions of a return: %w", node.ErrHistory)
		}
		with = append(with, render.PaidUse{ID: coupon.ID{Slot: uint16(slot), Seq: seq}, Amount: int64(all)})
		ids, took = ids[n+m:], took[k:]
	}
	return with, nil
}

// SaleOfReturn reconstructs the order that a return was computed from.
func SaleOfReturn(g *core.ShardGroup, rec *journal.Record) (*render.StoredOrder, error) {
	s, err := SaleOf(g, rec.Ref, rec.Project)
	if err != nil || s == nil {
		return nil, err
	}

	return joinAsReturned(g, s, rec)
}

// joinAsReturned is SaleOfReturn for a return whose parent is already read.
func joinAsReturned(g *core.ShardGroup, s *render.StoredOrder, rec *journal.Record) (*render.StoredOrder, error) {
	with, err := returnedWith(rec)
	if err != nil || with == nil {
		return s, err
	}
	return JoinSales(g, s, with)
}
