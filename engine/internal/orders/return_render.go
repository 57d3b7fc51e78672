package orders

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// loadReturn renders a return from its record, the previous return and the order.
func (svc *Service) loadReturn(c *core.Call, g *core.ShardGroup, rec *journal.Record) (*wire.Return, error) {
	s, err := orderstate.SaleOfReturn(g, rec)
	if err != nil || s == nil {
		return nil, domain.HistoryError(c, err)
	}
	r, back, err := ReadReturn(g, rec)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	out, err := svc.renderReturn(s, rec, &r, &back)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	for _, id := range journal.Children(nil, rec) {
		var child journal.Record
		if ok, err := domain.Event(g, id, &child); !ok {
			return nil, domain.HistoryError(c, err)
		}
		use, err := svc.returnedUse(g, &child)
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		out.Redemptions = append(out.Redemptions, use)
	}
	return out, nil
}

// noteUnrefunded states what the shop owes beyond the refunds, because a negative line paid it.
func (r *ItemReturn) noteUnrefunded(out *wire.Return) {
	if r.unrefunded.Amount == 0 {
		return
	}

	currency := cmp.Or(out.Currency, domain.ProjectOf(r.Call, r.Service.core.Catalog.View()).Currency)
	out.Notices = append(out.Notices, "Refund "+wire.Money(r.unrefunded.Amount, currency)+" separately: a negative line paid that part of these goods. "+
		"With earlier returns, that makes "+wire.Money(r.unrefunded.Total, currency)+".")
}

// renderReturn renders a return without its per-code refunds.
func (svc *Service) renderReturn(s *render.StoredOrder, rec *journal.Record, r *orderstate.ReturnTotals, back *discount.Refund) (*wire.Return, error) {
	res, err := s.Replay()
	if err != nil {
		return nil, err
	}
	refundable, err := refundableAfter(rec, max(res.TotalAmount-r.Sum.Total(), 0))
	if err != nil {
		return nil, err
	}
	out := &wire.Return{
		ID: svc.core.Secret.FormatID(coupon.PrefixRollback, rec.ID), Object: "return", Date: wire.Time(rec.Stamp),
		Redemption: svc.domain.RedemptionID(rec.Ref), Policy: wire.PolicyKeep, Currency: s.Head.Currency,
		Amount: back.Total(), RefundAmount: wire.Some(back.Total()), RefundableAmount: max(refundable-r.Withheld.Remaining, 0),
		Items: []wire.ReturnedItem{}, Redemptions: []wire.ReturnedUse{},
		Reason:     wire.Nullable(journal.DetailOf(rec.Details, journal.TagReason)),
		TrackingID: wire.Nullable(journal.DetailOf(rec.Details, journal.TagTracking)),
		Metadata:   domain.MetadataOr(journal.DetailOf(rec.Details, journal.TagMetadata)),
	}
	out.Fee, out.RefundAmount.Value = r.Payout.Fee, out.Amount-r.Payout.Fee-r.Payout.StoreCredit
	if r.Payout.StoreCredit > 0 {
		out.StoreCredit = &wire.StoreCredit{Amount: r.Payout.StoreCredit}
	}

	renderSpent(out, rec.Spent())
	out.BranchID, out.TillID = domain.LocationIDs(svc.core.Catalog.View(), rec.Spot())
	if r.Policy == discount.Recompute {
		out.Policy = wire.PolicyRecompute
	}
	if rec.Customer != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(svc.domain.CustomerID(rec.Customer))
	}
	for i, it := range s.LinesOf(res) {
		if back.Units[i] != 0 || back.Lines[i] != 0 {
			out.Items = append(out.Items, wire.ReturnedItem{Line: int64(i), SourceID: it.SourceID, ProductID: it.ProductID, SKUID: it.SKUID,
				Quantity: back.Units[i], Left: r.Sum.Left(res, i), Amount: back.Lines[i], Measured: it.Measure != 0})
		}
	}
	out.RestAmount = back.Lines[len(res.Lines)]
	return out, nil
}

func (svc *Service) returnedUse(g *core.ShardGroup, rec *journal.Record) (out wire.ReturnedUse, err error) {
	out = wire.ReturnedUse{Redemption: svc.domain.RedemptionID(rec.Ref), Rollback: svc.core.Secret.FormatID(coupon.PrefixRollback, rec.ID)}
	if offerterms.IsPromotion(svc.core.Catalog.View().Campaign(rec.Campaign)) {
		out.TierID = svc.domain.TierID(g, rec)
	} else {
		out.VoucherID, out.Code, err = svc.render.VoucherOf(g, rec)
	}
	if rec.Flags&journal.RecordIsGift != 0 {
		out.Gift, out.LoyaltyCard = domain.Credits(rec)
		out.Notice, out.Replacement = svc.describeRefund(g, rec)
	}
	if out.Gift == nil {
		out.DiscountAmount = wire.Some(rec.Discount)
	}
	return out, err
}

// ReadReturn decodes a return's cumulative totals and its own refund: the difference from the
// previous one, less what it withheld, or else its goodwill.
func ReadReturn(g *core.ShardGroup, rec *journal.Record) (r orderstate.ReturnTotals, back discount.Refund, err error) {
	if r, err = orderstate.DecodeReturn(rec); err != nil {
		return r, back, err
	}

	var last orderstate.ReturnTotals

	if r.Before != 0 {
		var earlier journal.Record
		if ok, err := domain.Record(g, r.Before, &earlier); !ok {
			return r, back, err
		}

		last, err = orderstate.DecodeReturn(&earlier)
	}

	back = lessWithheld(r.Sum.Since(&last.Sum), r.Withheld)
	back.Add(&discount.Refund{Lines: r.Payout.Goodwill})

	return r, back, err
}
