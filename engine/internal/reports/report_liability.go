package reports

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// Liability reports the opening and closing gift card liability and the movements in between. A
// report that ends in the past is final. An open-ended one includes every write acknowledged before
// the call.
func (svc *Service) Liability(ctx context.Context, c core.Call, q queries.LiabilityQuery) (*wire.Liability, error) {
	_, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	if q.To != 0 && q.To < q.From {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "to", "must not be before from")
	}
	out := &wire.Liability{Object: "liability", From: q.From, To: q.To, Data: []wire.CurrencyLiability{}}
	lq := views.LiabilityQuery{Project: p.Ordinal, From: int64(q.From), Until: int64(q.To)}
	if q.Campaign != "" {
		campaign, err := svc.domain.FindCampaign(ctx, &c, q.Campaign, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		out.CampaignID, lq.Campaign = campaign.ID, campaign.Ordinal
	}
	for i, g := range svc.core.Shards {
		complete, err := svc.domain.AwaitViewsUntil(ctx, &c, g, int64(q.To))
		if err != nil {
			return nil, err
		}
		if at := wire.Time(complete); i == 0 || at < out.AsOf {
			out.AsOf = at
		}
	}
	found, _, err := svc.domain.Views.Liability(lq)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	for i := range found {
		l := &found[i]
		if l.Currency == money.Points.Numeric() {
			continue // points are not a monetary liability
		}
		out.Add(&wire.OriginLiability{Origin: domain.OriginNames[l.Origin], CurrencyLiability: wire.CurrencyLiability{
			Currency: money.Currency(l.Currency).String(), Opening: l.Opening, Issued: l.Issued, Added: l.Added, Removed: l.Removed,
			Redeemed: l.Redeemed, Refunded: l.Refunded, Deleted: l.Deleted, Closing: l.Closing,
			IssuedSold: l.IssuedSold, AddedSold: l.AddedSold, AddedGoodwill: l.AddedGoodwill, AddedReplaced: l.AddedReplaced,
			RemovedCanceled: l.RemovedCanceled, RemovedReplaced: l.RemovedReplaced}})
	}
	return out, nil
}
