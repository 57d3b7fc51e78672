package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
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
		return itemA.IsSame(&itemB) && itemA.Quantity == itemB.Quantity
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

// WithReturned drops the lines and amount of a write that merely reflects a return, so that
// returned items are not subtracted twice.
func (o *ShopOrder) WithReturned(req *wire.OrderPut) (*wire.OrderPut, error) {
	if len(o.Redemptions) == 0 || len(req.Items) == 0 && !req.Amount.Set {
		return req, nil
	}
	b, err := o.sharedPurchase()
	if err != nil || !b.hasReturns() {
		return req, err
	}

	kept, amount := b.Order.Amount.Value, req.Amount.Or(b.Order.Amount.Value)

	if len(req.Items) == 0 && amount == kept {
		return WithoutGoods(req), nil
	}

	// Beside the kept items, a shop may state their price, their balance, or a total from before the return.
	isKnownAmount := amount == kept || b.isBalanceDue(amount, kept) || amount == b.GrossAmount || amount == b.Ledger.NetBeforeReturns()
	if len(req.Items) > 0 && areSameItems(req.Items, b.Order.Items) && isKnownAmount {
		return WithoutGoods(req), nil
	}

	return req, nil
}

// WithoutGoods returns a write that leaves the order's lines and amount as they are.
func WithoutGoods(req *wire.OrderPut) *wire.OrderPut {
	own := wire.OrderPut{Order: req.Order, Customer: req.Customer, Copied: req.Copied, Past: req.Past}
	own.Items, own.Amount = nil, wire.Opt[int64]{}

	return &own
}

// WithFullAmount restores the order's own amount in a write that copies another one from a response: the amount
// paid, or the amount with gifts that the order's lines omit.
func (o *ShopOrder) WithFullAmount(req *wire.OrderPut) (*wire.OrderPut, error) {
	if !req.Amount.Set || len(o.Redemptions) == 0 {
		return req, nil
	}

	b, err := o.sharedPurchase()
	if err != nil || !b.Order.Amount.Set {
		return req, err
	}

	whole, lines := b.GrossAmount, b.Order.Items
	if o.Sale != nil {
		if lines, whole, err = o.sharedLines(); err != nil {
			return req, err
		}
	}

	amount := req.Amount.Value

	linesDecide := len(req.Items) > 0 && (!areSameItems(req.Items, lines) || amount == ledger.OrderAmount(&wire.Order{Items: req.Items}))
	if linesDecide || !b.restatesAmount(amount, whole, lines) {
		return req, nil
	}

	own := *req
	own.Amount = wire.Some(whole)

	return &own, nil
}

// restatesAmount reports whether a response has shown another amount for an order with these lines and a whole amount.
func (b *PurchasedOrder) restatesAmount(amount, whole int64, lines []wire.OrderItem) bool {
	if amount >= whole {
		return amount > whole && amount == whole+b.Ledger.OmittedGiftCost(lines)
	}

	returned := b.GrossAmount - b.Order.Amount.Value

	return b.isBalanceDue(amount, whole-returned) || b.hasReturns() && amount == b.Ledger.NetBeforeReturns()
}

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
