package offers

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The details of a record keep what a later GET shows of the request: the order's
// names, status, lines and metadata, the redemption's metadata, tracking id.

// orderCreated is the status of an order that does not say one.
const orderCreated = wire.OrderCreated

// checkKept refuses a request of which more would have to be kept than a record holds.
// Validations ask it too: what is valid for its size can be redeemed. What codes do to the
// lines is bounded by their number, and the record has room for it.
func (in *input) checkKept() error {
	n := len(in.req.TrackingID) + len(in.req.Metadata) + in.orderBytes
	if n > coupon.KeptBytesMax {
		return core.Field(in.C, wire.KeyInvalidPayload, "order", fmt.Sprintf("The order, its items and all metadata take %d KiB; the limit is %d",
			(n+1023)>>10, coupon.KeptBytesMax>>10))
	}
	return nil
}

// readOrder writes the request's order as the fingerprint reads it.
func (ld *loader) readOrder() {
	if ld.req.Order != nil {
		ld.buf.order = ld.req.Order.AppendJSON(ld.buf.order[:0])
		ld.orderBytes = len(ld.buf.order)
	}
}

// detailsOf builds the details for an evaluated request, in ascending order of tags.
func (ev *Evaluation) detailsOf(result *promo.Result) []byte {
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
		ev.storedLines = keptItems(o.Items, result)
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

// withDiscount adds to the details of one code alone what it gave, where the order has lines:
// of several codes the steps say it, and a return of goods may compute it again (RECOMPUTE).
func (ev *Evaluation) withDiscount(details []byte, p *part, result *promo.Result) []byte {
	v, d := &p.Look.View, p.Look.View.Discount
	switch {
	case p.promotion != nil:
		d = p.promotion.Discount
	case len(d) == 0 && p.campaign != nil:
		d = p.campaign.Voucher.Discount
	}
	if v.IsGift && !p.pays() || len(result.Lines) == 0 {
		return details
	}
	// The step's own discount has what the catalog, the project and rules said of the lines, and the currency.
	if own := ev.lastStep().Discount; len(ev.lines) > 0 || p.converted || p.pays() || len(own.Scopes)+len(own.Roles) > 0 {
		d = promo.AppendDiscount(nil, own)
	}
	ev.buf.details = shard.AppendLong(details, shard.TagDiscount, d)
	return ev.buf.details
}

// keptItems are the lines as they are kept: the request's, and what the evaluation
// made of them. A caller may send the lines of an earlier answer: what those said
// of discounts is not kept.
func keptItems(said []wire.OrderItem, r *promo.Result) []wire.OrderItem {
	if !r.HasOrder || r.ItemsAppliedDiscountAmount == 0 && len(r.Added) == 0 && !discountsSaid(said) {
		return said
	}
	items := append([]wire.OrderItem(nil), said...)
	for i := range r.Added {
		items = append(items, addedItem(&r.Added[i]))
	}
	for i := range items {
		keepLine(&items[i], &r.Lines[i])
	}
	return items
}

// discountsSaid says whether a line of a request has fields that only answers need.
func discountsSaid(items []wire.OrderItem) bool {
	for i := range items {
		it := &items[i]
		if it.DiscountAmount.Set || it.DiscountQuantity.Set || it.InitialAmount.Set || it.InitialQuantity.Set || it.ReturnedQuantity.Set {
			return true
		}
	}
	return false
}

// keepLine writes into a line what discountLines reads, and no more: most lines have no
// discount of their own.
func keepLine(it *wire.OrderItem, l *promo.Line) {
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
	if a.SKUID != "" { // clients look for the shop's id in either place
		it.SKU = wire.ItemProduct{ID: a.SKUID, SourceID: a.SourceID}
	} else {
		it.Product = wire.ItemProduct{ID: a.ProductID, SourceID: a.SourceID}
	}
	if a.HasPrice {
		it.Price = wire.Some(a.Price)
	}
	return it
}

// lineShares are the shares of the order's discount that fall on its lines, or
// nil when there are none.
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
