package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Several requests may redeem on one order, each sending its full amount with or without lines, its
// remaining balance, or only its ID. Records always store the undiscounted amount, so responses,
// changes, returns and totals agree.
//
// Items added later are charged at full price. An order that has become cheaper needs an order
// change first, or a percentage would still apply to items that were not bought.

// PurchasedOrder is an order according to its active redemptions, whatever the shop has written.
// Without one, only Ledger is set.
type PurchasedOrder struct {
	Ledger      *ledger.Ledger
	Sale        *render.StoredOrder // the ledger's basis; read-only
	Order       wire.Order          // lines and amount, net of returns
	GrossAmount int64               // amount before returns

	chargedGifts []wire.OrderItem // not in Order
}

// Purchase folds the order's requests.
func (o *ShopOrder) Purchase() (PurchasedOrder, error) {
	b, err := o.sharedPurchase()
	b.Order.Items = slices.Clone(b.Order.Items)

	return b, err
}

// sharedPurchase is Purchase for callers that do not modify the lines.
func (o *ShopOrder) sharedPurchase() (PurchasedOrder, error) {
	records, err := o.decodeRequests()
	if err != nil {
		return PurchasedOrder{}, err
	}

	l := ledger.Fold(records)
	if !l.IsPriced {
		return PurchasedOrder{Ledger: l}, nil
	}

	b := PurchasedOrder{Ledger: l, Sale: o.Stored(l.Basis), GrossAmount: l.Amount}
	b.Order = wire.Order{Items: l.Items, Amount: wire.Some(l.Amount)}

	if b.hasReturns() {
		kept := l.Kept()
		b.Order.Items, b.Order.Amount.Value = kept.Items, kept.Amount

		if len(l.Items) > 0 {
			b.chargedGifts = kept.ChargedItems()
		}
	}

	return b, nil
}

func (b *PurchasedOrder) hasReturns() bool { return b.Ledger.IsPriced && b.Ledger.ReturnedCost() > 0 }

// HasFreeUnits reports whether an active request has free units.
func (b *PurchasedOrder) HasFreeUnits() bool {
	return slices.ContainsFunc(b.Ledger.Requests, func(r ledger.Request) bool { return r.PricesOrder() && hasFreeUnits(r.Steps) })
}

// IsFromRolledBack reports whether the order is active, but has the lines of a rolled-back request.
func (b *PurchasedOrder) IsFromRolledBack() bool {
	return b.Ledger.IsPriced && !b.Ledger.Requests[b.Ledger.Basis].IsActive()
}

// isBalanceDue reports whether amount is a balance due that an earlier response returned.
func (b *PurchasedOrder) isBalanceDue(amount, of int64) bool {
	return slices.ContainsFunc(b.Ledger.Deductions(), func(off int64) bool { return amount == max(of-off, 0) })
}

// areSameItems compares products and quantities, ignoring prices.
func areSameItems(a, b []wire.OrderItem) bool {
	return slices.EqualFunc(a, b, func(a, b wire.OrderItem) bool {
		itemA, itemB := orderlines.ToItem(&a), orderlines.ToItem(&b)
		return itemA.IsSame(&itemB) && itemA.Portions() == itemB.Portions()
	})
}

func LacksPrice(items []wire.OrderItem) bool {
	return slices.ContainsFunc(items, func(line wire.OrderItem) bool {
		it := orderlines.ToItem(&line)
		return !it.HasAmount && !it.HasPrice && it.Quantity > 0
	})
}

const OrderTotalDropped = "The order total has dropped since an earlier redemption. First recalculate its " +
	"codes with POST /v1/orders/{id}/changes, or send either the full total or the exact balance due"

// AsRedeemed returns the order without its stored version if that is unpaid and a later redemption
// has a different amount.
func (o *ShopOrder) AsRedeemed() *ShopOrder {
	if o.Sale == nil || o.Sale.Counted().Settled || len(o.Redemptions) == 0 {
		return o
	}
	newest := &o.Redemptions[len(o.Redemptions)-1].Rec
	if newest.Order == o.Sale.Order || ledger.MomentOf(newest).Compare(ledger.MomentOf(o.Sale)) < 0 {
		return o
	}
	return &ShopOrder{Name: o.Name, ID: o.ID, Redemptions: o.Redemptions, until: o.until}
}

// Customer returns the order record's customer, or else the first redeemer.
func (o *ShopOrder) Customer() coupon.ID {
	if o.Sale != nil && o.Sale.Customer != (coupon.ID{}) {
		return o.Sale.Customer
	}
	for i := range o.Redemptions {
		if id := o.Redemptions[i].Rec.Customer; id != (coupon.ID{}) {
			return id
		}
	}
	return coupon.ID{}
}
