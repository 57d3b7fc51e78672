package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Several requests may redeem on one order, each sending its full amount with or without lines, its
// remaining balance, or only its ID. Records always store the undiscounted amount, so responses,
// changes, returns and totals agree.
//
// Items added later are charged at full price. An order that has become cheaper needs an order
// change first, or a percentage would still apply to items that were not bought.

// PurchasedOrder is an order according to its active redemptions.
type PurchasedOrder struct {
	on          *RedeemedOn         // the source; the newest redemption if none is active
	Sale        *render.StoredOrder // the source's request, or nil if none is active; read-only
	Order       wire.Order          // lines and amount, net of returns
	GrossAmount int64               // amount before returns
	returned    bool
	Deductions  []int64 // cumulative deduction after each request, then the total of all discounts

	HasFreeUnits bool             // an active request has free units
	soldLines    []wire.OrderItem // before returns
	chargedGifts []wire.OrderItem // free units that a return has charged for; not in Order
}

// Purchase returns the zero value for an order without redemptions.
func (o *ShopOrder) Purchase() (PurchasedOrder, error) {
	b, err := o.sharedPurchase()
	b.Order.Items = slices.Clone(b.Order.Items)

	return b, err
}

// sharedPurchase is Purchase for callers that do not modify the lines.
func (o *ShopOrder) sharedPurchase() (b PurchasedOrder, err error) {
	var sale *render.StoredOrder
	var taken, discounts int64
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := on.sale()
		if err != nil {
			return b, err
		}
		off, ofCards, err := o.deduction(on, s)
		if err != nil {
			return b, err
		}
		if on.EndedAt != (domain.Moment{}) || !s.HasOrder || len(s.Members()) == 0 {
			continue
		}
		taken, discounts = taken+off, discounts+off-ofCards
		b.Deductions = append(b.Deductions, taken)
		b.HasFreeUnits = b.HasFreeUnits || hasFreeUnits(s.Steps)

		supersedes, err := o.supersedes(s, sale)
		if err != nil {
			return b, err
		}
		if supersedes {
			sale, b.on = s, on
		}
	}
	if sale == nil {
		if n := len(o.Redemptions); n > 0 {
			b.on = &o.Redemptions[n-1]
		}
		return b, nil
	}

	placed, err := o.placedBefore(sale)
	if err != nil {
		return b, err
	}
	if placed != nil {
		b.on = placed
	}
	if sale, err = b.on.sale(); err != nil {
		return b, err
	}

	b.Sale = sale
	b.Order = wire.Order{Items: purchasedLines(sale), Amount: wire.Some(sale.Order.Amount)}
	b.GrossAmount, b.Deductions = sale.Order.Amount, append(b.Deductions, discounts)
	err = b.applyReturns(o)

	return b, err
}

// IsFromRolledBack reports whether the order is active, but has the lines of a rolled-back request.
func (b *PurchasedOrder) IsFromRolledBack() bool {
	return b.Sale != nil && b.on.EndedAt != domain.Moment{}
}

// placedBefore returns the rolled-back request that still describes the order in place of an active
// one, or nil. The order's returns refer to its lines, whereas later requests have only the kept items.
func (o *ShopOrder) placedBefore(active *render.StoredOrder) (*RedeemedOn, error) {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		isRolledBack := on.EndedAt != (domain.Moment{}) && !on.Replaced
		if !isRolledBack || o.isAbandoned(i) {
			continue
		}

		last, err := o.CurrentReturn(on, &on.Rec)
		if err != nil {
			return nil, err
		}
		if last == nil {
			continue
		}

		placed, err := on.sale()
		if err != nil {
			return nil, err
		}

		if superseded, err := o.supersedes(active, placed); !superseded || err != nil {
			return on, err
		}
	}

	return nil, nil
}

// supersedes reports whether a request describes the order in place of an earlier one, which may be nil.
// Among equal amounts the later lines count, except that returns refer to the first. A request that
// follows a return has only the remaining items, even if charged gifts make up the amount.
func (o *ShopOrder) supersedes(request, earlier *render.StoredOrder) (bool, error) {
	if earlier == nil {
		return true, nil
	}

	order := compareSales(&OrderRequest{StoredOrder: request}, &OrderRequest{StoredOrder: earlier})
	if order != 0 || AreSameLines(request.Order.Items, earlier.Order.Items) {
		return order >= 0, nil
	}

	returned, err := ReturnedCost(o)

	return returned == 0, err
}

func (b *PurchasedOrder) applyReturns(o *ShopOrder) error {
	cost, err := ReturnedCost(o) // including returns that refunded no code
	if cost == 0 || err != nil {
		return err
	}
	b.returned, b.soldLines = true, b.Order.Items

	if b.HasFreeUnits && len(b.soldLines) > 0 {
		if _, b.chargedGifts, err = o.UnlistedReturns(AsCalculated(b.soldLines)); err != nil {
			return err
		}
	}

	return o.SubtractReturned(&b.Order, cost)
}

// deduction returns a redemption's remaining deduction, excluding free items it added, and the part
// paid by cards.
func (o *ShopOrder) deduction(r *RedeemedOn, s *render.StoredOrder) (off, ofCards int64, err error) {
	ended, endedAt := 0, domain.Moment{}
	members := s.Members()
	for k := range members {
		var rec shard.Record
		red := &members[k]
		if _, err := domain.NewestRollback(r.Group, red, &rec); err != nil {
			return 0, 0, err
		}
		if rec.Flags&shard.RecordEnd != 0 {
			_, replaced := rec.Replaced()
			r.Replaced = r.Replaced || replaced
			ended, endedAt = ended+1, domain.Latest(endedAt, domain.MomentOf(&rec))
			continue
		}
		if red.IsEmptySelection() {
			continue
		}
		free, err := o.KeptFreeCost(red.ID, &s.Steps[k])
		if err != nil {
			return 0, 0, err
		}
		amount := red.Applied + red.Money() - rec.Applied - free
		if off += max(amount, 0); !red.IsDiscount() {
			ofCards += max(amount, 0)
		}
	}
	if r.read = true; ended == len(members) && ended > 0 || r.Replaced {
		r.EndedAt = endedAt
	}
	return off, ofCards, nil
}

// isBalanceDue reports whether amount is a balance due that an earlier response returned.
func (b *PurchasedOrder) isBalanceDue(amount, of int64) bool {
	return slices.ContainsFunc(b.Deductions, func(off int64) bool { return amount == max(of-off, 0) })
}

// areSameItems compares products and quantities, ignoring prices.
func areSameItems(a, b []wire.OrderItem) bool {
	return slices.EqualFunc(a, b, func(a, b wire.OrderItem) bool {
		itemA, itemB := domain.ToItem(&a), domain.ToItem(&b)
		return itemA.IsSame(&itemB) && itemA.Quantity == itemB.Quantity
	})
}

func LacksPrice(items []wire.OrderItem) bool {
	return slices.ContainsFunc(items, func(line wire.OrderItem) bool {
		it := domain.ToItem(&line)
		return !it.HasAmount && !it.HasPrice && it.Quantity > 0
	})
}

const OrderTotalDropped = "The order total has dropped since an earlier redemption. First recalculate its " +
	"codes with POST /v1/orders/{id}/changes, or send either the full total or the exact balance due"

// WithReturned drops the lines and amount of a write that merely reflects a return, so that
// returned items are not subtracted twice.
func (o *ShopOrder) WithReturned(req *wire.OrderPut) (*wire.OrderPut, error) {
	if len(req.Items) == 0 && !req.Amount.Set {
		return req, nil
	}
	b, err := o.sharedPurchase()
	if err != nil || !b.returned {
		return req, err
	}
	same := len(req.Items) == 0 || areSameItems(req.Items, b.Order.Items)
	if !same || req.Amount.Or(b.Order.Amount.Value) != b.Order.Amount.Value {
		return req, nil
	}
	own := wire.OrderPut{Order: req.Order, Customer: req.Customer, Copied: req.Copied, Past: req.Past}
	own.Items, own.Amount = nil, wire.Opt[int64]{}
	return &own, nil
}

// WithFullAmount restores the full amount of a write that sends the amount paid.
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
	if amount >= whole || !b.isBalanceDue(amount, whole-(b.GrossAmount-b.Order.Amount.Value)) ||
		len(req.Items) > 0 && (!areSameItems(req.Items, lines) || amount == OrderAmount(&wire.Order{Items: req.Items})) {
		return req, nil
	}
	own := *req
	own.Amount = wire.Some(whole)
	return &own, nil
}

// IsPlacedAgain reports whether all earlier redemptions on the order were rolled back before rec.
func (o *ShopOrder) IsPlacedAgain(rec *shard.Record) bool {
	at := domain.MomentOf(rec)
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		if domain.MomentOf(&r.Rec).Compare(at) < 0 && (r.EndedAt == domain.Moment{} || r.EndedAt.Compare(at) > 0) {
			return false
		}
	}
	return true
}

// AsRedeemed returns the order without its stored version if that is unpaid and a later redemption
// has a different amount.
func (o *ShopOrder) AsRedeemed() *ShopOrder {
	if o.Sale == nil || o.Sale.Counted().Settled || len(o.Redemptions) == 0 {
		return o
	}
	newest := &o.Redemptions[len(o.Redemptions)-1].Rec
	if newest.Order == o.Sale.Order || domain.MomentOf(newest).Compare(domain.MomentOf(o.Sale)) < 0 {
		return o
	}
	return &ShopOrder{Name: o.Name, ID: o.ID, Redemptions: o.Redemptions}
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
