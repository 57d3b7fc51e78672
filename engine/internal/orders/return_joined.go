package orders

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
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
	if err != nil {
		return err
	}
	r.order = o
	if o == nil {
		return r.loadSolePayment()
	}
	all, err := r.requestsOn(o)
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}
	if err := r.loadPayment(o.Name, all); err != nil {
		return err
	}
	if r.Service.areParcels(r.Call, all) {
		all = slices.DeleteFunc(all, func(s *orderstate.OrderRequest) bool { return s.StoredOrder != r.named })
		if err := r.loadParcelPayment(o.Name, all); err != nil {
			return err
		}
	}
	base, with := r.chooseSale(all), r.payment.Uses
	if err := r.checkPaidAmount(all); err != nil || base == nil {
		return err
	}
	if len(with) > ordersize.RedemptionsMax {
		return core.Field(r.Call, wire.KeyInvalidRollbackParams, "items",
			fmt.Sprintf("cannot be returned from an order with more than %d redemptions; roll them back instead", ordersize.RedemptionsMax))
	}
	r.joined = all
	r.Sold, err = orderstate.JoinSales(r.Group, base, with)
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}
	return nil
}

// emptySelections returns the empty selections that the return covers. While one is active, items can
// be returned even if every code is rolled back.
func (r *ItemReturn) emptySelections() (selections []*journal.Record) {
	if !r.Sold.IsJoined && r.Sold.Parent.IsEmptySelection() {
		return []*journal.Record{r.Sold.Parent}
	}

	for _, s := range r.joined {
		if s.IsActiveEmptySelection() {
			selections = append(selections, s.Parent)
		}
	}

	return selections
}

// checkPaidAmount rejects an order whose amount dropped between redemption and payment. Its codes were
// not recomputed, so a return would refund money that was never paid.
func (r *ItemReturn) checkPaidAmount(all []*orderstate.OrderRequest) error {
	p := domain.ProjectOf(r.Call, r.Service.core.Catalog.View())
	if len(all) == 0 || orderstate.LastReturn(all, nil) != nil {
		return nil
	}
	milestones, err := r.Service.orderState.MilestonesOf(p.Ordinal, r.named.Parent.OrderName())
	if err != nil || milestones.As == nil {
		return domain.WireError(r.Call, err)
	}
	for _, s := range all {
		gifts := ledger.OrderAmount(&wire.Order{Items: s.Items}) - ledger.OrderAmount(&wire.Order{Items: ledger.WithoutAdded(s.Items)})
		if s.IsActive() && s.At().Compare(milestones.Paid) < 0 && !orderstate.IsChange(milestones.As) && milestones.As.Order < s.Order.Amount-gifts {
			return core.Declined(r.Call, coupon.OrderRules, "The order total dropped between redemption and payment. First "+
				"use POST /v1/orders/{id}/changes to recalculate its codes and the amount due")
		}
	}
	return nil
}

// orderOf reads the named redemption's order, or returns nil if that redemption suffices.
func (r *ItemReturn) orderOf(ctx context.Context) (*orderstate.ShopOrder, error) {
	if r.pending != nil {
		return r.pending.Order, nil
	}
	number, p := journal.DetailOf(r.named.Parent.Details, journal.TagOrderSource), domain.ProjectOf(r.Call, r.Service.core.Catalog.View())
	if len(number) == 0 { // no other request can redeem on it
		single, err := orderstate.ReadOrderRequest(r.Group, r.named)
		if err != nil {
			return nil, domain.HistoryError(r.Call, err)
		}
		needsOrder := r.Req.Amount.Set || r.Req.OrderVersion != "" || single.LastReturn != nil
		if !needsOrder && !single.IsReversed() && !journal.HasField(single.Parent.Details, journal.TagKeepsSale) {
			return nil, nil
		}
	}
	if err := r.Service.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(r.Call, err)
	}
	if len(number) == 0 {
		o := &orderstate.ShopOrder{Name: r.named.Parent.OrderName()}
		return o, r.Service.orderState.ReadRecords(r.Call, p, o, &orderstate.RedeemedOn{Group: r.Group, Rec: *r.named.Parent})
	}
	o := &orderstate.ShopOrder{Name: number}
	if err := r.Service.orderState.ReadRecords(r.Call, p, o, &orderstate.RedeemedOn{}); err != nil || len(o.Redemptions) == 0 {
		return nil, err
	}
	return o, nil
}

// requestsOn reads the order's requests, oldest first. Those in another currency are returned
// separately.
func (r *ItemReturn) requestsOn(o *orderstate.ShopOrder) (all []*orderstate.OrderRequest, err error) {
	redemptions := o.Redemptions
	if len(r.named.Members()) == 0 { // a change removed all codes
		redemptions = append(redemptions[:len(redemptions):len(redemptions)], orderstate.RedeemedOn{Group: r.Group, Rec: *r.named.Parent})
	}
	for i := range redemptions {
		on, sale := &redemptions[i], r.named
		if on.Rec.ID != r.named.Parent.ID {
			if sale, err = orderstate.SaleOf(r.Group, on.Rec.ID, on.Rec.Project); err != nil {
				return nil, err
			}
		}
		if sale == nil || !sale.HasOrder || sale.Head.Currency != r.named.Head.Currency {
			continue
		}
		s, err := orderstate.ReadOrderRequest(r.Group, sale)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

// chooseSale returns the common parent of the order's returns, or nil if the named redemption
// suffices. An order rolled back and placed again is a new order.
func (r *ItemReturn) chooseSale(all []*orderstate.OrderRequest) *render.StoredOrder {
	named, p := r.namedAmong(all), r.payment
	if named == nil || len(p.Uses) == 0 {
		return nil
	}

	isRolledBack := !named.IsActive() && len(named.Members()) > 0
	isStillPaid := p.Settled && named.Continues(all)
	if isRolledBack && !isStillPaid {
		return nil
	}

	base := cmp.Or(p.Returned, p.LargestSale(all), named).StoredOrder
	if base == r.named && slices.Equal(p.Uses, base.Uses()) {
		return nil
	}

	return base
}

// namedAmong returns the request that the return names, or nil.
func (r *ItemReturn) namedAmong(all []*orderstate.OrderRequest) *orderstate.OrderRequest {
	for _, s := range all {
		if s.StoredOrder == r.named {
			return s
		}
	}

	return nil
}

// areParcels reports whether the card payments of an order were for separate parts of it, as v1.1.0
// allowed. Each is then returned on its own; joined into one sale, the return of one parcel would refund
// all of them.
func (svc *Service) areParcels(c *core.Call, all []*orderstate.OrderRequest) bool {
	p := domain.ProjectOf(c, svc.core.Catalog.View())
	precedesUpgrade := func(s *orderstate.OrderRequest) bool { return s.Parent.Stamp <= p.Upgraded }

	return p.HadParcels && slices.ContainsFunc(all, precedesUpgrade) && paySeparateParts(all)
}

// paySeparateParts reports whether card payments have different lines, or together exceed the largest
// order amount.
func paySeparateParts(all []*orderstate.OrderRequest) bool {
	var paid, largest int64
	var lines []discount.Item
	differ := false
	for _, s := range all {
		if slices.ContainsFunc(s.ReturnBasis, func(u render.PaidUse) bool { return s.IndexOf(u.ID) < 0 }) {
			return false // an earlier return has joined them
		}
		if s.IsReplaced() || !s.IsActive() && s.LastReturn == nil {
			continue
		}
		largest = max(largest, s.Order.Amount)
		var byCards int64
		for i := range s.Children {
			if s.RolledBackAt[i] == (ledger.Moment{}) || s.LastReturn != nil {
				byCards += s.Children[i].Money()
			}
		}
		paid += byCards
		if byCards > 0 && len(s.Order.Items) > 0 {
			differ = differ || lines != nil && !ledger.AreSameLines(lines, s.Order.Items)
			lines = s.Order.Items
		}
	}
	return differ || paid > largest
}

// checkNotDissolved rejects a return from a rolled-back request whose earlier returns covered other
// redemptions. The shard would decline it too, but their totals do not fit the request's own steps, so
// no command can be computed.
func (r *ItemReturn) checkNotDissolved() error {
	if r.Sold.IsJoined {
		return nil
	}

	request, err := orderstate.ReadOrderRequest(r.Group, r.Sold)
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}

	wasJoined := request.LastReturn != nil && !slices.Equal(request.ReturnBasis, r.Sold.Uses())
	isRolledBack := len(request.Members()) > 0 && !request.IsActive() && !request.IsReplaced()

	if wasJoined && isRolledBack {
		return rollbackError(r.Call, coupon.AlreadyRolledBack, r.Service.domain.RedemptionID(r.Sold.Parent.ID), true)
	}

	return nil
}
