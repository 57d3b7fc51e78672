package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Answer renders the response from the committed records.
func (r *Redemption) Answer(reply *shard.Reply, out *wire.RedeemResponse) error {
	rec := &r.buf.record
	ok, err := Record(r.group, reply.Seq, rec)
	if !ok {
		return HistoryError(r.C, err)
	}
	if rec.Kind == shard.KindOrder {
		err = r.answerSeveral(rec, reply.Replayed, out)
	} else {
		out.Redemptions = append(out.Redemptions[:0], wire.Redemption{})
		err = r.render(reply, &out.Redemptions[0])
		out.Order = out.Redemptions[0].Order
	}
	asFirst(out)
	if DefaultsOf(r.project).TheirShapes {
		out.Inapplicable, out.Skipped = orNone(out.Inapplicable), orNone(out.Skipped)
	}
	return err
}

func orNone(list []wire.RedeemableResult) []wire.RedeemableResult {
	if list == nil {
		return []wire.RedeemableResult{}
	}
	return list
}

// asFirst has a retry say what the first answer did, also when the code was deleted or the order changed since.
func asFirst(out *wire.RedeemResponse) {
	one := func(r *wire.Redemption) {
		if r.Voucher != nil {
			r.Voucher.Deleted = false
		}
		if r.ReplacedBy != "" {
			r.Status, r.RolledBackAmount = wire.StatusSucceeded, wire.Opt[int64]{}
		}
	}
	for i := range out.Redemptions {
		one(&out.Redemptions[i])
	}
	if out.Parent != nil {
		one(out.Parent)
	}
}

// render answers a redemption from its record, as much of it as the caller wants.
func (r *Redemption) render(reply *shard.Reply, out *wire.Redemption) error {
	rec := &r.buf.record
	if ok, err := Record(r.group, reply.Seq, rec); !ok || rec.Kind != shard.KindRedeem {
		return HistoryError(r.C, err)
	}
	var err error
	if r.C.Minimal {
		err = r.fillBrief(reply.Replayed, out)
	} else {
		err = r.E.fillRedemption(out, r.C, r.group, rec, r.Codes[0].Look)
	}
	out.Replayed = reply.Replayed
	return err
}

// fillBrief renders what wire's AppendMinimal writes and looks up nothing else.
// TestBriefIsAPartOfTheWhole holds the two answers together.
func (r *Redemption) fillBrief(replayed bool, out *wire.Redemption) error {
	e, rec := r.E, &r.buf.record
	id, ofOrder, voucher, code := r.names()
	more := new(briefParts)
	*out = wire.Redemption{
		ID: id, Object: "redemption",
		Result: wire.ResultSuccess, Status: wire.StatusSucceeded,
	}
	e.relateBriefly(out, rec.Campaign, voucher, code, &more.voucher)
	order, err := e.briefOrder(rec, &more.order)
	if err != nil {
		return core.AsWire(r.C, err)
	}
	if out.Order = order; order != nil && order.ID == "" {
		order.ID = ofOrder
	}
	fillAmount(out, rec)
	if replayed {
		if err := e.rolledBack(r.group, rec, out); err != nil {
			return HistoryError(r.C, err)
		}
	}
	if rec.Customer != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(e.CustomerID(rec.Customer))
	}
	return nil
}

// relateBriefly says which voucher or promotion tier was redeemed. The text of a tier's code is its id.
func (e *Offers) relateBriefly(out *wire.Redemption, campaign uint32, voucher, code string, into *wire.Voucher) {
	if IsPromotion(e.core.Catalog.View().Campaign(campaign)) {
		out.PromotionTier = &wire.PromotionTier{ID: code, Object: wire.ObjectPromotionTier}
		out.RelatedObjectType, out.RelatedObjectID = wire.ObjectPromotionTier, code
		return
	}
	*into = wire.Voucher{ID: voucher, Code: code, Object: "voucher"}
	out.RelatedObjectType, out.RelatedObjectID, out.Voucher = "voucher", voucher, into
}

// briefParts are what a brief answer points to, in one piece of memory.
type briefParts struct {
	order   wire.OrderCalculated
	voucher wire.Voucher
}

// names writes the ids of the redemption, its order and the voucher, and the code into one
// string and cuts it.
func (r *Redemption) names() (id, order, voucher, code string) {
	e, rec := r.E, &r.buf.record
	b := e.appendKnownID(r.buf.said[:0], rec)
	idEnd := len(b)
	if r.req.Order != nil && r.req.Order.ID == "" {
		b = e.core.Secret.AppendID(b, coupon.PrefixOrder, rec.OrderID())
	}
	orderEnd := len(b)
	v := &r.Codes[0].Look.View // the record is of this code, whose id and text never change
	b = e.core.Secret.AppendID(b, coupon.PrefixVoucher, v.ID)
	voucherEnd := len(b)
	b = append(b, v.Code...)
	r.buf.said = b
	all := string(b)
	return all[:idEnd], all[idEnd:orderEnd], all[orderEnd:voucherEnd], all[voucherEnd:]
}

// briefOrder is OrderOf without what a minimal answer leaves out, into out where
// that is possible. Lines and gift credits are worked out as for the whole.
func (e *Offers) briefOrder(rec *shard.Record, out *wire.OrderCalculated) (*wire.OrderCalculated, error) {
	if rec.Flags&shard.RecordIsGift != 0 || shard.HasField(rec.Details, shard.TagItems) {
		return OrderOf(rec)
	}
	if shard.DetailOf(rec.Details, shard.TagOrderStatus) == nil {
		return nil, nil
	}
	*out = wire.OrderCalculated{
		ID:       string(shard.DetailOf(rec.Details, shard.TagOrderID)),
		SourceID: string(shard.DetailOf(rec.Details, shard.TagOrderSource)),
		Object:   "order",
	}
	var res promo.Result
	discountLines(rec, nil, &res)
	fillOrder(out, &res)
	return out, nil
}
