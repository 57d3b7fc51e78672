package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/views"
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
func (svc *Offers) campaignGifts(c *core.Call, campaign *catalog.Campaign, edges []int64) (out giftSums, err error) {
	out.currency = cardCurrency(ProjectOf(c, svc.core.Catalog.View()), campaign)
	q := views.LiabilityQuery{Project: campaign.Project, Campaign: campaign.Ordinal, From: edges[0], Until: edges[len(edges)-1]}
	all, _, err := svc.Views.Liability(q)
	if err != nil {
		return out, ViewError(c, err)
	}
	others := false
	for i := range all {
		currency := coupon.Currency(all[i].Currency)
		if currency == coupon.Points || currency.String() == out.currency {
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
		day, _, err := svc.Views.Liability(q)
		if err != nil {
			return out, ViewError(c, err)
		}
		for k := range day {
			if coupon.Currency(day[k].Currency).String() == out.currency {
				out.own[i].Redeemed += day[k].Redeemed
				out.own[i].Refunded += day[k].Refunded
			}
		}
	}
	return out, nil
}
