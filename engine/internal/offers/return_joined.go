package offers

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An order may be redeemed in several requests, such as a discount and then a gift card. A return
// that names any of them covers all, and each refunds its share. All returns of the order use the
// same parent, so that the shard detects concurrent ones. TagWhole records the redemptions
// involved.

// loadJoinedSale sets r.Sold to all redemptions on the named redemption's order.
func (r *ItemReturn) loadJoinedSale(ctx context.Context) error {
	r.Sold = r.named
	o, err := r.orderOf(ctx)
	if r.order = o; o == nil || err != nil {
		return err
	}
	all, err := r.requestsOn(o)
	if err != nil {
		return HistoryError(r.C, err)
	}
	if r.Offers.paysPerRequest(ProjectOf(r.C, r.Offers.core.Catalog.View())) && areParcels(all) {
		all = slices.DeleteFunc(all, func(s *orderRequest) bool { return s.storedOrder != r.named })
	}
	base, with, err := r.chooseSale(o, all)
	if err != nil {
		return HistoryError(r.C, err)
	}
	if err := r.checkPaidAmount(all); err != nil || base == nil {
		return err
	}
	if len(with) > coupon.RedeemablesMax {
		return core.Field(r.C, wire.KeyInvalidRollbackParams, "items",
			fmt.Sprintf("cannot be returned from an order with more than %d redemptions; roll them back instead", coupon.RedeemablesMax))
	}
	r.Sold, err = joinSales(r.Group, base, with)
	if err != nil {
		return HistoryError(r.C, err)
	}
	return nil
}

// checkPaidAmount rejects an order whose amount dropped between redemption and payment. Its codes were
// not recomputed, so a return would refund money that was never paid. Older projects refund by the
// redemption.
func (r *ItemReturn) checkPaidAmount(all []*orderRequest) error {
	p := ProjectOf(r.C, r.Offers.core.Catalog.View())
	if EvaluationOf(p) < wire.EvaluationOfGoods || len(all) == 0 || lastReturn(all, nil) != nil {
		return nil
	}
	milestones, err := r.Offers.milestonesOf(p.Ordinal, r.named.parent.OrderName())
	if err != nil || milestones.as == nil {
		return WireError(r.C, err)
	}
	for _, s := range all {
		gifts := orderAmount(&wire.Order{Items: s.items}) - orderAmount(&wire.Order{Items: withoutAdded(s.items)})
		if s.isActive() && s.at().Compare(milestones.paid) < 0 && !IsChange(milestones.as) && milestones.as.Order < s.Order.Amount-gifts {
			return core.Declined(r.C, coupon.OrderRules, "The order total dropped between redemption and payment. First "+
				"use POST /v1/orders/{id}/changes to recalculate its codes and the amount due")
		}
	}
	return nil
}

// orderOf reads the named redemption's order, or returns nil if that redemption suffices.
func (r *ItemReturn) orderOf(ctx context.Context) (*ShopOrder, error) {
	number, p := shard.DetailOf(r.named.parent.Details, shard.TagOrderSource), ProjectOf(r.C, r.Offers.core.Catalog.View())
	if known, err := r.Offers.ordersEnabled(ctx); !known {
		return nil, WireError(r.C, err)
	}
	if len(number) == 0 { // no other request can redeem on it
		alone, err := readOrderRequest(r.Group, r.named)
		if err != nil {
			return nil, HistoryError(r.C, err)
		}
		if !alone.isReversed() {
			return nil, nil
		}
	}
	if err := r.Offers.AwaitViews(ctx); err != nil {
		return nil, ViewError(r.C, err)
	}
	if len(number) == 0 {
		o := &ShopOrder{Name: r.named.parent.OrderName()}
		return o, r.Offers.ReadRecords(r.C, p, o, &RedeemedOn{Group: r.Group, Rec: *r.named.parent})
	}
	o, err := r.Offers.redemptionsBySourceID(ctx, r.C, p, number)
	if errors.Is(err, errViewsBehind) {
		return nil, core.Fail(r.C, wire.KeyUnavailable, "The order's redemption index is being built; try again")
	}
	return o, WireError(r.C, err)
}

// requestsOn reads the order's requests, oldest first. Those on another shard or in another currency
// are returned separately.
func (r *ItemReturn) requestsOn(o *ShopOrder) (all []*orderRequest, err error) {
	redemptions := o.Redemptions
	if len(r.named.children) == 0 { // a change removed all codes
		redemptions = append(redemptions[:len(redemptions):len(redemptions)], RedeemedOn{Group: r.Group, Rec: *r.named.parent})
	}
	for i := range redemptions {
		on, one := &redemptions[i], r.named
		if on.Group != r.Group {
			continue
		}
		if on.Rec.ID != r.named.parent.ID {
			if one, err = SaleOf(r.Group, on.Rec.ID, on.Rec.Project); err != nil {
				return nil, err
			}
		}
		if one == nil || !one.hasOrder || one.head.Currency != r.named.head.Currency {
			continue
		}
		s, err := readOrderRequest(r.Group, one)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

// chooseSale returns the common parent of the order's returns and the redemptions involved, or nil
// if the named one suffices. An order rolled back and placed again is a new order.
func (r *ItemReturn) chooseSale(o *ShopOrder, all []*orderRequest) (base *storedOrder, with []paidUse, err error) {
	at := slices.IndexFunc(all, func(s *orderRequest) bool { return s.storedOrder == r.named })
	if at < 0 {
		return nil, nil, nil
	}
	last := lastReturn(all, all[at])
	p, err := r.Offers.paymentOf(r.named.parent.Project, o.Name, all, last)
	if err != nil || !all[at].isActive() && !(p.paid && all[at].continues(all)) && len(r.named.children) > 0 {
		return nil, nil, err
	}
	if with, err = r.Offers.paidWith(p, all, last); err != nil || len(with) == 0 {
		return nil, nil, err
	}
	if last != nil {
		base = last.storedOrder
	} else {
		sold := slices.DeleteFunc(slices.Clone(all), func(s *orderRequest) bool { return !s.has(with) })
		base = slices.MaxFunc(sold, compareSales).storedOrder
	}
	if base == r.named && slices.Equal(with, base.uses()) {
		return nil, nil, nil
	}
	return base, with, nil
}

// compareSales prefers an order with lines, then the larger amount, since a request may send only
// the balance due. slices.MaxFunc takes the first of equals.
func compareSales(a, b *orderRequest) int {
	if some, others := len(a.Order.Items) > 0, len(b.Order.Items) > 0; some != others {
		if some {
			return 1
		}
		return -1
	}
	return int(min(max(a.Order.Amount-b.Order.Amount, -1), 1))
}

// joinSales applies the redemptions to base's order, each with its amount at payment time.
func joinSales(g *core.ShardGroup, base *storedOrder, with []paidUse) (*storedOrder, error) {
	out := &storedOrder{parent: base.parent, orderSteps: base.orderSteps, isJoined: true}
	sales, of, at := []*storedOrder{base}, make([]*storedOrder, len(with)), make([]int, len(with))
	for i, use := range with {
		k := slices.IndexFunc(sales, func(s *storedOrder) bool { return s.indexOf(use.id) >= 0 })
		if k < 0 {
			one, err := SaleOf(g, use.id, base.parent.Project)
			if err != nil || one == nil || one.indexOf(use.id) < 0 {
				return nil, errors.Join(node.ErrHistory, err)
			}
			k, sales = len(sales), append(sales, one)
		}
		of[i], at[i] = sales[k], sales[k].indexOf(use.id)
		out.Order.Amount = max(out.Order.Amount, of[i].Order.Amount)
	}
	out.Order.Items = slices.Clone(out.Order.Items)
	for i := range with { // restore shipping and fee roles
		if step := &of[i].Steps[at[i]]; step.Discount != nil && areSameLines(of[i].Order.Items, base.Order.Items) {
			promo.SetRoles(out.Order.Items, step.Discount.Roles)
		}
	}
	var again promo.Stack
	if again.Start(&out.Order) != coupon.OK {
		return nil, errSteps
	}
	added := map[*storedOrder][]int{} // positions of each request's added lines
	for i, use := range with {
		red, step := &of[i].children[at[i]], &of[i].Steps[at[i]]
		// A later request's card paid the discounted lines, which its record does not have.
		if use.amount < deductionOf(red) || step.Discount == nil && of[i] != of[0] {
			again.Repeat(&promo.Step{Discount: step.Discount, Order: use.amount}, false)
		} else {
			same := of[i] == base || areSameLines(of[i].Order.Items, base.Order.Items)
			moved, fits := step.Moved(len(of[i].Order.Items), len(again.Result().Lines), added[of[i]], same)
			if fits {
				added[of[i]], step = moved.Added, &moved.Step
			}
			again.Repeat(step, fits)
		}
		out.children = append(out.children, *red)
	}
	out.Steps, out.paid, out.pays = again.Steps(), with, paymentsOf(out.children)
	return out, nil
}

// indexOf returns the index of a child, or -1.
func (s *storedOrder) indexOf(id coupon.ID) int {
	return slices.IndexFunc(s.children, func(red shard.Record) bool { return red.ID == id })
}

// refundRemainder refunds each code in full once all items are returned. Two requests may have deducted
// more than the order total, and no line carries that excess.
func (s *storedOrder) refundRemainder(sum *promo.Refund, amounts []int64) error {
	if !s.isJoined {
		return nil
	}
	res, err := s.Replay()
	if err != nil || !sum.IsAll(res) {
		return err
	}
	for i := range amounts {
		amounts[i] = deductionOf(&s.children[i]) // the shard caps this at the remainder
	}
	return nil
}

func addsNothing(s *promo.Step) bool {
	return !slices.ContainsFunc(s.Units, func(u promo.StepUnits) bool { return u.Added != 0 })
}

// appendJoined stores the redemptions that a return was computed with.
func (s *storedOrder) appendJoined(details []byte) []byte {
	if !s.isJoined {
		return details
	}
	var ids, took []byte
	for i := range s.children {
		red := &s.children[i]
		ids = binary.AppendUvarint(binary.AppendUvarint(ids, uint64(red.ID.Slot)), uint64(red.ID.Seq))
		took = binary.AppendUvarint(took, uint64(s.paid[i].amount))
	}
	return shard.AppendDetail(shard.AppendDetail(details, shard.TagWhole, ids), shard.TagWholeTook, took)
}

// returnedWith decodes appendJoined. nil means the parent's own redemptions.
func returnedWith(rec *shard.Record) (with []paidUse, err error) {
	ids, took := shard.DetailOf(rec.Details, shard.TagWhole), shard.DetailOf(rec.Details, shard.TagWholeTook)
	for len(ids) > 0 {
		slot, n := binary.Uvarint(ids)
		seq, m := binary.Uvarint(ids[max(n, 0):])
		all, k := binary.Uvarint(took)
		if n <= 0 || m <= 0 || k <= 0 || slot >= coupon.Slots {
			return nil, fmt.Errorf("the redemptions of a return: %w", node.ErrHistory)
		}
		with = append(with, paidUse{coupon.ID{Slot: uint16(slot), Seq: seq}, int64(all)})
		ids, took = ids[n+m:], took[k:]
	}
	return with, nil
}

// saleOfReturn reconstructs the order that a return was computed from.
func saleOfReturn(g *core.ShardGroup, rec *shard.Record) (*storedOrder, error) {
	s, err := SaleOf(g, rec.Ref, rec.Project)
	if err != nil || s == nil {
		return nil, err
	}
	with, err := returnedWith(rec)
	if err != nil || with == nil {
		return s, err
	}
	return joinSales(g, s, with)
}
