package offers

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A record's details store the request fields that a later GET returns: the order's IDs, status and
// lines, metadata and the tracking ID.

const orderCreated = wire.OrderCreated

// checkStoredSize rejects a request that is too large to store. Validations run it too, so that a valid
// request can be redeemed. Records reserve extra space for per-line discounts.
func (in *input) checkStoredSize() error {
	n := len(in.req.TrackingID) + len(in.req.Metadata) + in.orderBytes
	if n > coupon.KeptBytesMax {
		return core.Field(in.C, wire.KeyInvalidPayload, "order", fmt.Sprintf("The order, its items and all metadata take %d KiB; the limit is %d",
			(n+1023)>>10, coupon.KeptBytesMax>>10))
	}
	return nil
}

// encodeOrder encodes the request's order for the fingerprint.
func (ld *loader) encodeOrder() {
	if ld.req.Order != nil {
		ld.buf.order = ld.req.Order.AppendJSON(ld.buf.order[:0])
		ld.orderBytes = len(ld.buf.order)
	}
}

// encodeDetails encodes the details of an evaluated request in ascending tag order.
func (ev *Evaluation) encodeDetails(result *promo.Result) []byte {
	o, req := ev.order, ev.req
	t := ev.buf.details[:0]
	if o != nil {
		t = shard.AppendDetail(t, shard.TagOrderSource, []byte(o.SourceID))
	}
	t = shard.AppendDetail(t, shard.TagTracking, []byte(req.TrackingID))
	if o != nil {
		t = shard.AppendLong(t, shard.TagOrderMetadata, o.Metadata)
	}
	t = shard.AppendLong(t, shard.TagMetadata, req.Metadata)
	if o != nil {
		ev.storedLines = linesToStore(o.Items, result)
		if len(ev.storedLines) > 0 {
			ev.buf.items = wire.AppendItems(ev.buf.items[:0], ev.storedLines)
			t = shard.AppendLong(t, shard.TagItems, ev.buf.items)
		}
		t = shard.AppendDetail(t, shard.TagOrderID, []byte(o.ID))
		status := o.Status
		if status == "" {
			status = orderCreated
		}
		t = shard.AppendDetail(t, shard.TagOrderStatus, []byte(status))
		if len(ev.Parts) > 0 && ev.Parts[0].Look.View.InPoints() {
			t = shard.AppendDetail(t, shard.TagOrderCurrency, []byte(ev.cart.currency.String()))
		}
	}
	ev.buf.details = t
	return t
}

// withDiscount stores a single code's discount if the order has lines, so that a return can
// recompute it. Stacked codes store it in their steps.
func (ev *Evaluation) withDiscount(details []byte, p *part, result *promo.Result) []byte {
	v, d := &p.Look.View, p.Look.View.Discount
	switch {
	case p.promotion != nil:
		d = p.promotion.Discount
	case len(d) == 0 && p.campaign != nil:
		d = p.campaign.Voucher.Discount
	}
	if v.IsGift && !p.paysWithPoints() || len(result.Lines) == 0 {
		return details
	}
	// The step's discount includes the resolved scopes, roles and currency.
	if own := ev.lastStep().Discount; len(ev.lines) > 0 || p.converted || p.paysWithPoints() || len(own.Scopes)+len(own.Roles) > 0 {
		d = promo.AppendDiscount(nil, own)
	}
	ev.buf.details = shard.AppendLong(details, shard.TagDiscount, d)
	return ev.buf.details
}

// linesToStore returns the request's lines with the evaluated discounts. Discounts echoed from an
// earlier response are dropped.
func linesToStore(requested []wire.OrderItem, r *promo.Result) []wire.OrderItem {
	if !r.HasOrder || r.ItemsAppliedDiscountAmount == 0 && len(r.Added) == 0 && !hasResponseFields(requested) {
		return requested
	}
	items := append([]wire.OrderItem(nil), requested...)
	for i := range r.Added {
		items = append(items, addedItem(&r.Added[i]))
	}
	for i := range items {
		storeLine(&items[i], &r.Lines[i])
	}
	return items
}

func hasResponseFields(items []wire.OrderItem) bool {
	for i := range items {
		it := &items[i]
		if it.DiscountAmount.Set || it.DiscountQuantity.Set || it.InitialAmount.Set || it.InitialQuantity.Set || it.ReturnedQuantity.Set {
			return true
		}
	}
	return false
}

// storeLine sets only the fields that discountLines reads, since most lines have no discount.
func storeLine(it *wire.OrderItem, l *promo.Line) {
	absent := wire.Opt[int64]{}
	it.InitialQuantity, it.InitialAmount, it.DiscountQuantity, it.DiscountAmount, it.ReturnedQuantity = absent, absent, absent, absent, absent
	if l.DiscountAmount != 0 {
		it.DiscountAmount = wire.Some(l.DiscountAmount)
	}
	if l.DiscountQuantity != 0 {
		it.Quantity, it.Amount = wire.Some(l.Quantity), wire.Some(l.Amount)
		it.InitialQuantity, it.InitialAmount = wire.Some(l.InitialQuantity), wire.Some(l.InitialAmount)
		it.DiscountQuantity, it.DiscountAmount = wire.Some(l.DiscountQuantity), wire.Some(l.DiscountAmount)
	}
}

func addedItem(a *promo.Item) wire.OrderItem {
	it := wire.OrderItem{ProductID: a.ProductID, SKUID: a.SKUID, SourceID: a.SourceID}
	if a.SKUID != "" { // clients read the source ID from either field
		it.SKU = wire.ItemProduct{ID: a.SKUID, SourceID: a.SourceID}
	} else {
		it.Product = wire.ItemProduct{ID: a.ProductID, SourceID: a.SourceID}
	}
	if a.HasPrice {
		it.Price = wire.Some(a.Price)
	}
	return it
}

// lineShares returns each line's share of the order discount, or nil if all are zero.
func (ev *Evaluation) lineShares(result *promo.Result) []int64 {
	shares := ev.buf.lines[:0]
	some := false
	for i := range result.Lines {
		share := result.Lines[i].OrderShare
		some = some || share != 0
		shares = append(shares, share)
	}
	ev.buf.lines = shares
	if !some {
		return nil
	}
	return shares
}
