package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Imported orders count toward a customer's history but never earn points. Only the first write can
// mark an order as imported, since a live one may have earned points by then.

func (svc *Service) MarkImported(c *core.Call, ch *OrderWrite, was *ShopOrder, sale *shard.Sale) error {
	is := was.IsPast()
	requested := ch.Req.Past.Or(is)
	switch {
	case requested != is && was.ID != (coupon.ID{}) && is:
		return core.Field(c, wire.KeyInvalidOrder, "past", "The order was imported as history and earns no points. Create a new order with a different source_id")
	case requested != is && was.ID != (coupon.ID{}):
		return core.Field(c, wire.KeyInvalidOrder, "past", "The order already exists and may have earned points. Only a new order can be marked as past")
	case !requested:
		return nil
	}
	placed := int64(ch.Req.CreatedAt.Or(0))
	if is {
		placed, _ = was.importedAt() // the creation time is immutable
	} else if placed > svc.core.Clock.UnixMilli() {
		return core.Field(c, wire.KeyInvalidOrder, "created_at", "must not be in the future for a past order")
	}
	sale.Details = journal.AppendPast(sale.Details, placed)
	return nil
}

// importedAt returns when an imported order was placed, or false if unspecified.
func (o *ShopOrder) importedAt() (int64, bool) {
	if o.Sale != nil {
		return o.Sale.PastSince()
	}
	return o.Redemptions[0].Rec.PastSince()
}

// WithImportMark carries the import mark over to a changed order.
func (o *ShopOrder) WithImportMark(details []byte) []byte {
	if !o.IsPast() {
		return details
	}
	placed, _ := o.importedAt()
	return journal.AppendPast(details, placed)
}

// WithImportDefaults defaults the status of an imported order to paid.
func WithImportDefaults(req *wire.OrderPut, was *ShopOrder) *wire.OrderPut {
	if !req.Past.Value || req.Status != "" || was.Sale != nil {
		return req
	}
	own := *req
	own.Status = wire.OrderPaid
	return &own
}

// IsPast reports whether the order was imported, regardless of later redemptions.
func (o *ShopOrder) IsPast() bool {
	if o.Sale != nil {
		return o.Sale.IsPast()
	}
	return len(o.Redemptions) > 0 && o.Redemptions[0].Rec.IsPast()
}
