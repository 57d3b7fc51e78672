package reports

import (
	"context"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// giftSums totals the payments of a campaign's cards, some of which may be in other currencies.
type giftSums struct {
	currency string // of the campaign's cards, or of the project
	// others holds the totals in other currencies, net of refunds. If there are any, own holds the
	// campaign currency's total for each interval.
	others []wire.CurrencyAmount
	own    []views.Moved
}

func (s *giftSums) isMultiCurrency() bool { return s.own != nil }

// campaignGifts totals card payments between edges, like Views.Spans. Single-currency campaigns use
// their counters instead.
func (svc *Service) campaignGifts(c *core.Call, campaign *catalog.Campaign, edges []int64) (out giftSums, err error) {
	out.currency = pricing.CardCurrency(domain.ProjectOf(c, svc.core.Catalog.View()), campaign)
	q := views.LiabilityQuery{Project: campaign.Project, Campaign: campaign.Ordinal, From: edges[0], Until: edges[len(edges)-1]}
	all, _, err := svc.domain.Views.Liability(q)
	if err != nil {
		return out, domain.ViewError(c, err)
	}
	others := false
	for i := range all {
		currency := money.Currency(all[i].Currency)
		if currency == money.Points || currency.String() == out.currency {
			continue
		}
		others = true
		if amount := all[i].Redeemed - all[i].Refunded; amount != 0 {
			at := slices.IndexFunc(out.others, func(o wire.CurrencyAmount) bool { return o.Currency == currency.String() })
			if at < 0 {
				at, out.others = len(out.others), append(out.others, wire.CurrencyAmount{Currency: currency.String()})
			}
			out.others[at].RedeemedAmount += amount
		}
	}
	if !others {
		return out, nil
	}
	out.own = make([]views.Moved, len(edges)-1)
	for i := range out.own {
		q.From, q.Until = edges[i], edges[i+1]
		day, _, err := svc.domain.Views.Liability(q)
		if err != nil {
			return out, domain.ViewError(c, err)
		}
		for k := range day {
			if money.Currency(day[k].Currency).String() == out.currency {
				out.own[i].Redeemed += day[k].Redeemed
				out.own[i].Refunded += day[k].Refunded
			}
		}
	}
	return out, nil
}

// CampaignSummary counts a campaign's codes and redemptions, as of the views. Limit usage and
// reservations are current.
func (svc *Service) CampaignSummary(ctx context.Context, c core.Call, ref string) (*wire.CampaignSummary, error) {
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	svc.redemption.ExpireReservations(ctx, &c)
	n, asOf, err := svc.domain.Views.CampaignCounts(campaign.Project, campaign.Ordinal)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	var held, credits, spent int64 // from the shards, since reservations have no records
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		held, credits, spent = held+info.ReservedUses, credits+info.ReservedCredits, spent+info.Credits-info.CreditsBack
	}
	gifts, err := svc.campaignGifts(&c, campaign, []int64{0, math.MaxInt64})
	if err != nil {
		return nil, err
	}
	if gifts.isMultiCurrency() {
		n.Gift, n.GiftBack = gifts.own[0].Redeemed, gifts.own[0].Refunded
	}
	out := &wire.CampaignSummary{Object: "campaign_summary", CampaignID: campaign.ID, Name: campaign.Name,
		Vouchers: wire.CampaignVoucherCounts{Total: n.Issued - n.Deleted, Deleted: n.Deleted, Disabled: n.Disabled},
		Redemptions: wire.CampaignRedemptionCount{Succeeded: n.Redemptions, RolledBack: n.RolledBack,
			DiscountAmount: n.Discount - n.DiscountBack, GiftAmount: n.Gift - n.GiftBack, OrderAmount: n.Order - n.OrderBack, OtherGifts: wire.ListOrNil(gifts.others),
			Others: n.Foreign - n.ForeignBack,
			Locked: wire.Some(held), LockedGiftAmount: wire.Some(credits)},
		Limits: svc.redemption.LimitsUsed(ctx, &c, domain.ProjectOf(&c, svc.core.Catalog.View()), campaign), AsOf: wire.Time(asOf)}
	if campaign.Voucher.Type == wire.VoucherLoyalty {
		r := &out.Redemptions
		r.RedeemedPoints, r.LockedPoints, r.LockedGiftAmount = wire.Some(spent), wire.Some(credits), wire.Some[int64](0)
		if out.Loyalty, err = svc.loyaltySummary(campaign, n.Held); err != nil {
			return nil, domain.ViewError(&c, err)
		}
	}
	return out, nil
}
