package redemption

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// An order's currency comes from the request, else the stored order, else the project. It is fixed
// while the order has active redemptions.

// storedOrderState is the stored state of a request's order.
type storedOrderState struct {
	currency      string
	fixedCurrency money.Currency        // set if the order has active redemptions
	checked       bool                  // the shard must verify that this is current
	cached        bool                  // already loaded; reuse it
	stored        *orderstate.ShopOrder // nil if not stored
	order         *orderstate.ShopOrder // likewise, and nil if it is hidden from the caller
	withLines     *wire.Order           // the request's order with stored lines; see withStoredLines
	// sellsCards is set if the stored lines include gift cards.
	sellsCards bool
	// partial is set if the views were behind, so that order has only its newest records.
	partial bool
	// replayed is set if the request has already replayed one of the order's redemptions.
	replayed bool
	// excludesCaller is set if the request of a public key may not join the order.
	excludesCaller bool
}

// orderCurrencyCode returns the order's currency, or "" for the project's.
func (in *requestState) orderCurrencyCode() string {
	return cmp.Or(in.req.Order.Currency, in.priorOrder.currency)
}

// effectiveOrder returns the request's order, completed from stored state.
func (in *requestState) effectiveOrder() *wire.Order {
	o := cmp.Or(in.paid.intended, in.priorOrder.withLines, in.req.Order)
	if o == nil || o.Currency == in.orderCurrencyCode() {
		return o
	}
	own := *o
	own.Currency = in.orderCurrencyCode()
	return &own
}

// loadStoredOrder loads the stored order with its currency and lines.
func (ld *loader) loadStoredOrder(ctx context.Context) error {
	if ld.priorOrder.cached {
		return nil
	}
	ld.priorOrder = storedOrderState{}
	if ld.req.Order == nil {
		return nil
	}
	name, first, err := ld.resolveOrderName()
	if len(name) == 0 || err != nil || first == nil && wire.Unnamed(ld.req.Order.SourceID) {
		return err
	}
	ld.priorOrder.checked = !ld.readOnly // a reservation too, since the shop charges its total
	o, err := ld.loadOrderByName(ctx, name, first)
	if o == nil || err != nil {
		return domain.WireError(ld.Call, err)
	}
	ld.endSpeculation()
	ld.priorOrder.stored = o
	if ld.isPublic() {
		if ld.priorOrder.withLines, err = ld.admitToOrder(o); err != nil {
			return err
		}
	}
	if !ld.canSeeOrder(o) {
		return ld.pinHiddenOrderCurrency(o)
	}
	ld.priorOrder.order = o
	if ld.priorOrder.currency, err = o.Currency(ld.Project.Currency); err != nil {
		return domain.HistoryError(ld.Call, err)
	}
	if ld.priorOrder.withLines, err = ld.completeOrder(o); err != nil {
		return domain.HistoryError(ld.Call, err)
	}
	if err := ld.resolvePlaceholders(o); err != nil {
		return err
	}
	if ld.req.Order.Currency == "" || ld.reconciled() != nil {
		return nil
	}
	redeemed, err := o.IsRedeemed()
	if err != nil {
		return domain.HistoryError(ld.Call, err)
	}
	if redeemed {
		ld.priorOrder.fixedCurrency, _ = money.ParseCurrency(ld.priorOrder.currency) // stored currencies are valid
	}
	return nil
}

// pinHiddenOrderCurrency prevents a caller that cannot see the order from redeeming on it in a second currency.
func (ld *loader) pinHiddenOrderCurrency(o *orderstate.ShopOrder) error {
	if ld.quote {
		return nil
	}
	currency, err := o.Currency(ld.Project.Currency)
	if err != nil {
		return domain.HistoryError(ld.Call, err)
	}
	ld.priorOrder.fixedCurrency, _ = money.ParseCurrency(currency) // none if no record has an amount
	return nil
}

// loadOrderByName returns an order, or nil if it is not stored. While the views are behind, it
// returns a partial order instead of failing, because a retry can still be replayed.
func (ld *loader) loadOrderByName(ctx context.Context, name []byte, first *orderstate.RedeemedOn) (*orderstate.ShopOrder, error) {
	order, err := ld.readOrder(ctx, writeIndex(), name, first)
	if !errors.Is(err, errViewsBehind) {
		return order, err
	}

	if err := ld.requireBarrier(); err != nil {
		return nil, err
	}
	ld.priorOrder.partial = true

	return ld.Service.orderFromMemory(ld.Project, name, first)
}

// checkStoredOrder returns an error if the request cannot be evaluated on a partial order.
func (ld *loader) checkStoredOrder() error {
	if !ld.priorOrder.partial {
		return nil
	}

	return ld.checkUnindexedOrder()
}

// orderFromMemory returns an order with its newest write and redemption, if the shard tracks them.
func (svc *Service) orderFromMemory(p *catalog.Project, name []byte, first *orderstate.RedeemedOn) (*orderstate.ShopOrder, error) {
	o := &orderstate.ShopOrder{Name: name}
	add := func(on orderstate.RedeemedOn) {
		switch on.Rec.Kind {
		case journal.KindSale:
			o.Sale = &on.Rec
		case journal.KindRedeem, journal.KindOrder:
			o.Redemptions = append(o.Redemptions, on)
		}
	}
	if first != nil {
		add(*first)
	}
	for _, g := range svc.core.Shards {
		for _, seq := range [...]uint64{g.State.Written(p.Ordinal, name), g.State.Paid(p.Ordinal, name)} {
			on := orderstate.RedeemedOn{Group: g}
			found, err := recordOfOrder(g, seq, p.Ordinal, name, &on.Rec)
			if err != nil {
				return nil, err
			}
			if found {
				add(on)
			}
		}
	}
	return o, o.SettleCurrency(p)
}

func (ld *loader) resolveIntendedOrder(o *orderstate.ShopOrder, b *orderstate.PurchasedOrder) {
	if b.GrossAmount == 0 || ld.reconciled() != nil || !ld.mayContinueOrder(o) {
		return
	}

	// The free units of earlier requests were not bought, even if the shop sends them back.
	isEcho := slices.ContainsFunc(ld.req.Order.Items, func(it wire.OrderItem) bool { return ledger.HasAddedUnits(&it) })
	if isEcho && b.HasFreeUnits() && !ld.req.Sold {
		ld.paid.intended = ledger.AsOrdered(ld.effectiveOrder())
	}

	ev := ld.unpriced() // completes the lines from the catalog
	defer ev.Release()
	meant, isLess := b.Intended(ev.Cart.Completed)
	if isLess && !ld.quote { // a quote may be for a different order
		ld.paid.IsLess = true
	}
	if meant != nil && !ld.HasRoomFor(len(wire.AppendItems(nil, meant.Items))) {
		meant.Items = cmp.Or(ld.paid.intended, ld.req.Order).Items // otherwise too large to store
	}
	ld.paid.intended = cmp.Or(meant, ld.paid.intended)
}

// mayContinueOrder reports whether the request may refer to the order as already redeemed. That excludes
// quotes for the order's own codes.
func (ld *loader) mayContinueOrder(o *orderstate.ShopOrder) bool {

	isRequested := func(red journal.Record) bool { return ld.codeFor(&red) != nil }

	for i := range o.Redemptions {
		if ld.quote && slices.ContainsFunc(o.Stored(i).Children, isRequested) {
			return false
		}
	}

	return true
}

// completeOrder completes the request's order from the stored one, or returns nil if it needs no change.
// A request that only names an order whose redemptions have all ended is for the goods that it still has.
func (ld *loader) completeOrder(o *orderstate.ShopOrder) (*wire.Order, error) {
	if admitted := ld.priorOrder.withLines; admitted != nil {
		return admitted, nil
	}

	completed, err := ld.withStoredLines(o)
	if completed != nil || err != nil {
		return completed, err
	}

	onlyNamesOrder := len(ld.req.Order.Items) == 0 && !ld.req.Order.Amount.Set
	if !onlyNamesOrder || ld.reconciled() != nil {
		return nil, nil
	}

	l, err := o.Ledger()
	if err != nil || l.IsPriced || l.Amount == 0 {
		return nil, err
	}

	order, kept := *ld.req.Order, l.Kept()
	order.Items, order.Amount = kept.Items, wire.Some(kept.Amount)

	return &order, nil
}

// withStoredLines completes the request's order from the stored lines, or returns nil if it needs no
// change.
func (ld *loader) withStoredLines(o *orderstate.ShopOrder) (*wire.Order, error) {
	own := *ld.req.Order
	if o.Sale == nil || ld.reconciled() != nil || len(own.Items) > 0 && !ld.Service.domain.HasProducts(ld.View, ld.Project.Ordinal) {
		return nil, nil
	}
	lines, amount, err := o.StoredLines()
	if err != nil {
		return nil, err
	}
	goods := amount - ld.Service.orderState.CostOfCards(ld.Project, lines)
	if ld.priorOrder.sellsCards = goods < amount; len(own.Items) > 0 {
		if !orderstate.LacksPrice(own.Items) {
			return nil, nil
		}
		own.Items = ld.Service.domain.AtPricesOf(ld.Project, own.Items, lines, o.Sale.Uses > 0)
		return &own, nil
	}
	byNumber := !own.Amount.Set && len(o.Redemptions) == 0
	own.Items, own.Amount = lines, wire.Some(own.Amount.Or(amount))
	if withCards := ld.priorOrder.sellsCards && own.Amount.Value > goods; !byNumber && !withCards {
		return nil, nil
	}
	return &own, nil
}

// resolvePlaceholders restores the metadata of lines that an earlier response has redacted.
func (ld *loader) resolvePlaceholders(stored *orderstate.ShopOrder) (err error) {
	if !orderstate.HasPlaceholders(ld.req.Order.Items) {
		return nil
	}

	order := *cmp.Or(ld.priorOrder.withLines, ld.req.Order)
	order.Items, err = ld.Service.orderState.ResolvePlaceholders(ld.Call, stored, order.Items)
	ld.priorOrder.withLines = &order

	return err
}
