package orderstate

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// PlacedOrder is a stored order without its discounts, free items and returns.
type PlacedOrder struct {
	wire.Order
	At          int64     // Unix milliseconds
	Customer    coupon.ID // zero for a guest
	Redemptions int64     // codes and promotions that are not rolled back
}

// ReadPlacedOrder reads an entry of the order list. An order that consists only of rolled-back
// redemptions is cancelled.
func (svc *Service) ReadPlacedOrder(c *core.Call, p *catalog.Project, ref views.Ref) (*PlacedOrder, error) {
	first := RedeemedOn{Group: svc.core.Shards[ref.Shard]}
	ok, err := domain.Record(first.Group, ref.Seq, &first.Rec)
	if id := first.Rec.OrderID(); ok && id != first.Rec.ID {
		ok, err = domain.Event(first.Group, id, &first.Rec)
	}
	if !ok {
		return nil, domain.HistoryError(c, err)
	}
	o := &ShopOrder{Name: first.Rec.OrderName()}
	if err := svc.ReadRecords(c, p, o, &first); err != nil {
		return nil, err
	}

	return svc.placedOrder(p, o)
}

func (svc *Service) placedOrder(p *catalog.Project, o *ShopOrder) (*PlacedOrder, error) {
	l, err := o.Ledger()
	if err != nil {
		return nil, err
	}

	first, err := svc.firstRecord(o)
	if err != nil {
		return nil, err
	}

	out := &PlacedOrder{Order: o.AsPlaced(l), At: domain.HappenedAt(first)}
	out.SourceID = cmp.Or(out.SourceID, svc.core.Secret.FormatID(coupon.PrefixOrder, o.ID))
	out.Currency = cmp.Or(out.Currency, p.Currency)
	out.Items = slices.DeleteFunc(out.Items, func(it wire.OrderItem) bool { return it.Quantity.Value == 0 })

	if customer := o.Customer(); customer != (coupon.ID{}) {
		out.Customer = svc.domain.CanonicalCustomerID(customer)
	}

	err = o.EachCode(func(_ *journal.Record, _ int64, active bool) error {
		if active {
			out.Redemptions++
		}
		return nil
	})
	if o.Sale == nil && out.Redemptions == 0 && !l.IsActive() {
		out.Status = wire.OrderCanceled
	}

	return out, err
}

// AsPlaced returns the purchase of the order's ledger in request form, before returns.
func (o *ShopOrder) AsPlaced(l *ledger.Ledger) wire.Order {
	head, _ := render.OrderHead(nil, o.headRecord(l))
	order := wire.Order{SourceID: head.SourceID, Status: head.Status, Currency: head.Currency, Metadata: head.Metadata, Amount: wire.Some(l.Amount)}

	order.Items = slices.Grow(order.Items, len(l.Items))
	for i := range l.Items {
		order.Items = append(order.Items, l.Lines[i].AsOrdered())
	}

	return order
}

// headRecord returns the record that has the order's status, currency and metadata.
func (o *ShopOrder) headRecord(l *ledger.Ledger) *journal.Record {
	if o.Sale != nil {
		return o.Sale
	}

	return &o.Redemptions[l.Basis].request.parent
}
