package redemption

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// checkStoredSize rejects a request that is too large to store. Validations run it too, so that a valid
// request can be redeemed. Records reserve extra space for per-line discounts.
func (in *Input) checkStoredSize() error {
	n := len(in.req.TrackingID) + len(in.req.Metadata) + in.orderBytes
	if n > coupon.KeptBytesMax {
		return core.Field(in.Call, wire.KeyInvalidPayload, "order", fmt.Sprintf("The order, its items and all metadata take %d KiB; the limit is %d",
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
	o, req := ev.Order, ev.req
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
		if ev.sendsLines() {
			ev.storedLines = render.LinesToStore(o.Items, result)
		}
		if len(ev.storedLines) > 0 {
			ev.buf.items = wire.AppendItems(ev.buf.items[:0], ev.storedLines)
			t = shard.AppendLong(t, shard.TagItems, ev.buf.items)
		}
		t = shard.AppendDetail(t, shard.TagOrderID, []byte(o.ID))
		status := o.Status
		if status == "" {
			status = orderstate.OrderCreated
		}
		t = shard.AppendDetail(t, shard.TagOrderStatus, []byte(status))
		if len(ev.Parts) > 0 && ev.Parts[0].Look.View.InPoints() {
			t = shard.AppendDetail(t, shard.TagOrderCurrency, []byte(ev.Cart.Currency.String()))
		}
	}
	ev.buf.details = t
	return t
}

// sendsLines reports whether the command carries the order's lines. A reservation stores none. That of
// a large order has them anyway, so that it fails if the redemption would not fit in a log entry.
func (ev *Evaluation) sendsLines() bool {
	return !ev.session.reserves() || ev.orderBytes > render.BufferBytesMax
}

// withDiscount stores a single code's discount with its order, so that a return or a change can
// recompute it. Stacked codes store it in their steps.
func (ev *Evaluation) withDiscount(details []byte, p *Part, result *promo.Result) []byte {
	v, d := &p.Look.View, p.Look.View.Discount
	switch {
	case p.promotion != nil:
		d = p.promotion.Discount
	case len(d) == 0 && p.Campaign != nil:
		d = p.Campaign.Voucher.Discount
	}
	isRepriceable := result.HasOrder && !v.IsGift && !ev.req.Past && !ev.session.reserves()
	isPlainAmount := len(result.Lines) == 0 && !isRepriceable
	if v.IsGift && !p.paysWithPoints() || isPlainAmount {
		return details
	}
	// The step's discount includes the resolved scopes, roles and currency.
	own := ev.lastStep().Discount
	isResolved := len(ev.lines) > 0 || p.converted || len(own.Scopes)+len(own.Roles) > 0
	if isResolved || p.paysWithPoints() || p.quoted != nil {
		d = promo.AppendDiscount(nil, own)
	}
	ev.buf.details = shard.AppendLong(details, shard.TagDiscount, d)
	return ev.buf.details
}

// lineShares returns each line's share of the order discount, or nil if all are zero.
func (ev *Evaluation) lineShares(result *promo.Result) []int64 {
	if !ev.sendsLines() {
		return nil
	}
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

func (ev *Evaluation) encryptMetadata(q *shard.Order) {
	if !ev.hasMetadataStrings() {
		return
	}
	details := &q.Details
	if !ev.isStacked() {
		details = &q.Parts[0].Details
	}
	t := ev.Service.domain.Cipher(shard.KindRedeem, q.Project)
	t.SkipsLines = !domain.LinesHaveStrings(ev.Order)
	if q.NewCustomer == nil {
		*details = t.EncryptFor(q.Customer, *details, domain.EncryptedDetailsBytesMax)
		return
	}
	q.NewCustomer.Fresh = true // a concurrent creation has a different key
	*details = t.Encrypt(*details, &q.NewCustomer.DataKey, domain.EncryptedDetailsBytesMax)
}

func (ev *Evaluation) hasMetadataStrings() bool {
	return domain.HasStrings(ev.req.Metadata) || domain.OrderHasStrings(ev.Order)
}

// withTier stores the tier's name with the redemption, since the tier may be deleted later.
func (ev *Evaluation) withTier(details []byte, p *Part) []byte {
	if p.promotion == nil && p.previous != nil { // a deleted tier keeps its name on a changed order
		if tier := shard.DetailOf(p.previous.rec.Details, shard.TagTier); len(tier) > 0 {
			return shard.AppendDetail(details, shard.TagTier, tier)
		}
	}
	if p.promotion == nil {
		return details
	}
	return appendTierName(details, p.promotion.Name)
}

func appendTierName(details []byte, name string) []byte {
	return shard.AppendDetail(details, shard.TagTier, append([]byte{1}, name...))
}
