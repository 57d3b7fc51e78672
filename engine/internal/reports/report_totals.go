package reports

import (
	"context"
	"math"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// CampaignTotals is CampaignSummary in Voucherify's format.
func (svc *Service) CampaignTotals(ctx context.Context, c core.Call, ref string) (*wire.CampaignTotals, error) {
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	n, asOf, err := svc.domain.Views.CampaignCounts(campaign.Project, campaign.Ordinal)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	out := &wire.CampaignTotals{Object: "campaign_summary", Campaign: svc.render.Campaign(svc.core.Catalog.View(), campaign),
		Redemptions: n.Redemptions, RedemptionsSucceeded: n.Redemptions, Rollbacks: n.Rollbacks, RollbacksSucceeded: n.Rollbacks,
		OrdersAmount: n.Order, OrdersRolledBack: n.OrderBack, Discounted: n.Discount, DiscountedRolledBack: n.DiscountBack,
		VouchersCreated: n.Issued, VouchersDeleted: n.Deleted, AsOf: wire.Time(asOf)}
	switch campaign.Voucher.Type {
	case wire.VoucherGift:
		gifts, err := svc.campaignGifts(&c, campaign, []int64{0, math.MaxInt64})
		if err != nil {
			return nil, err
		}
		if gifts.isMultiCurrency() {
			n.Gift, n.GiftBack = gifts.own[0].Redeemed, gifts.own[0].Refunded
		}
		out.AmountRedeemed, out.AmountRolledBack = wire.Some(n.Gift), wire.Some(n.GiftBack)
	case wire.VoucherLoyalty:
		var spent, refunded int64
		for _, g := range svc.core.Shards {
			info, _ := g.State.Campaign(campaign.Ordinal)
			spent, refunded = spent+info.Credits, refunded+info.CreditsBack
		}
		out.PointsRedeemed, out.PointsRolledBack = wire.Some(spent), wire.Some(refunded)
	}
	return out, nil
}
