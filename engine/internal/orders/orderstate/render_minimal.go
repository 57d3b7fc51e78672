package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// RenderMinimal renders the fields that wire's AppendMinimal writes.
func (svc *Service) RenderMinimal(b *render.Buffer, out *wire.Redemption, c *core.Call, g *core.ShardGroup, rec *journal.Record, order *wire.OrderCalculated, code *tables.CodeView, replayed bool) error {
	*out = wire.Redemption{ID: svc.render.IDAndOrder(b, rec, order), Object: "redemption", Result: wire.ResultSuccess, Status: wire.StatusSucceeded, Order: order}
	render.FillAmount(out, rec)
	if replayed { // a new redemption cannot have been rolled back yet
		if err := svc.render.RollbackStatus(g, rec, out); err != nil {
			return domain.HistoryError(c, err)
		}
	}
	if rec.Customer != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(b.CustomerID(svc.render, rec.Customer))
	}
	if rec.Kind == journal.KindOrder {
		out.RelatedObjectType, out.RelatedObjectID = "redemption", out.ID
		return nil
	}
	svc.renderRelatedMinimal(b, out, rec, code)
	return nil
}

// RenderParent renders a parent redemption. It counts as rolled back when all of its children are.
func (svc *Service) RenderParent(b *render.Buffer, c *core.Call, g *core.ShardGroup, s *render.StoredOrder, replayed bool) (*wire.Redemption, error) {
	order, err := s.RenderFinal()
	if err != nil {
		return nil, err
	}
	out := new(wire.Redemption)
	if c.Minimal && !replayed {
		return out, svc.RenderMinimal(b, out, c, g, s.Parent, order, nil, false)
	}
	if err := svc.render.Full(b, out, c, g, s.Parent, s.Parent.Details, order, nil); err != nil {
		return nil, err
	}
	var stacked []string
	if len(s.Children) > 0 {
		out.Status = wire.StatusRolledBack
	}
	for _, i := range s.ResponseOrder() {
		stacked = append(stacked, svc.domain.RedemptionID(s.Children[i].ID))
		var rendered wire.Redemption
		if err := svc.render.RollbackStatus(g, &s.Children[i], &rendered); err != nil {
			return nil, err
		}
		if rendered.Status != wire.StatusRolledBack {
			out.Status = wire.StatusSucceeded
		}
		if rendered.ReplacedBy != "" {
			by, err := replacedBy(g, &s.Children[i], new(journal.Record))
			if err != nil {
				return nil, err
			}
			out.ReplacedBy = svc.domain.RedemptionID(by.By)
		}
	}
	if order != nil && out.ID != "" {
		order.Redemptions = map[string]wire.OrderRedemption{out.ID: {Date: out.Date, RelatedObjectType: "redemption",
			RelatedObjectID: out.ID, Stacked: stacked}}
	}
	return out, nil
}

// renderRelatedMinimal sets the redeemed voucher or promotion tier. A tier's code is its ID.
func (svc *Service) renderRelatedMinimal(b *render.Buffer, out *wire.Redemption, rec *journal.Record, code *tables.CodeView) {
	if offerterms.IsPromotion(svc.core.Catalog.View().Campaign(rec.Campaign)) {
		tier := b.NewTier()
		*tier = wire.PromotionTier{ID: b.String(code.Code), Object: wire.ObjectPromotionTier}
		tier.Name = render.TierName(b, rec) // for the offers of an expanded order

		out.RelatedObjectType, out.RelatedObjectID, out.PromotionTier = wire.ObjectPromotionTier, tier.ID, tier

		return
	}

	voucher := b.NewVoucher()
	*voucher = wire.Voucher{ID: b.ID(svc.render, coupon.PrefixVoucher, code.ID), Code: b.String(code.Code), Object: "voucher"}
	out.RelatedObjectType, out.RelatedObjectID, out.Voucher = "voucher", voucher.ID, voucher
}
