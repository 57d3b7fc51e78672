package qualification

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A preview prices its carts as checkout would after the launch: automatic promotions are selected,
// and other offers are named.

// previewSale is the result of one such checkout. Unlike an Evaluation, it outlives the next one.
type previewSale struct {
	declined      bool
	amount, total int64

	discounts map[uint32]int64 // by campaign, for those that apply
	loss      previewLoss      // set if the previewed campaign does not apply
}

// previewLoss explains why checkout does not apply a campaign. See wire.PreflightCart.
type previewLoss struct {
	key     string
	lacks   *wire.Lacks
	reason  string
	winners []string
}

func (s *previewSale) applies(o *Offer) bool { return s.discounts[o.Campaign] > 0 }

// includes is like applies, but also counts a code that is redeemed without effect.
func (s *previewSale) includes(o *Offer) bool {
	_, included := s.discounts[o.Campaign]

	return included
}

// isAutomatic reports whether checkout selects the offer without being asked for it.
func (q Qualifier) isAutomatic(o *Offer) bool {
	campaign := q.assume.Campaign
	if campaign.Ordinal != o.Campaign {
		campaign = q.View.Campaign(o.Campaign)
	}

	return campaign != nil && campaign.Automatic
}

// cartPreview prices one order with the previewed campaign.
type cartPreview struct {
	Qualifier
	own *Offer // the campaign's best offer

	// selects is set if an automatic promotion matches the order. Otherwise the shop may not use them,
	// and asking for them would change the order in which codes apply.
	selects bool
}

func (p cartPreview) leavesToSelection(o *Offer) bool { return p.selects && p.isAutomatic(o) }

// checkout prices the order for a customer who enters those of the offers that are not automatic.
func (p cartPreview) checkout(ctx context.Context, offers ...*Offer) (*previewSale, error) {
	named := slices.DeleteFunc(slices.Clone(offers), p.leavesToSelection)

	requested := make([]wire.Redeemable, len(named))
	refs := make([]domain.CodeRef, len(named))

	for i, o := range named {
		requested[i], refs[i] = o.requested[0], o.Ref
	}

	p.SetOffers(requested, refs...)

	price := p.PriceOffers
	if p.selects {
		price = p.PriceWithPromotions
	}

	ev, err := p.keep(price(ctx))
	if err != nil {
		return nil, err
	}

	return ev.previewSale(p.own), nil
}

func (ev *Evaluation) previewSale(own *Offer) *previewSale {
	sale := &previewSale{declined: !ev.Applies(), discounts: map[uint32]int64{}}

	if !sale.declined {
		result := ev.Cart.Stack.Result()
		sale.amount, sale.total = result.Amount, result.TotalAmount

		for _, p := range ev.Applied {
			sale.discounts[p.Look.View.Campaign] += p.Use.Applied
		}
	}

	for i := range ev.Verdicts {
		if p := &ev.Verdicts[i]; p.Requested.ID == own.ID() && !sale.applies(own) {
			sale.loss = ev.lossOf(p)
		}
	}

	return sale
}

// lossOf explains why a code or tier gives no discount, with the reasons of Explain.
func (ev *Evaluation) lossOf(p *pricing.Verdict) previewLoss {
	if outcome := p.Check.Outcome; p.Check.Refuses && outcome != coupon.NoEffect {
		return previewLoss{key: outcome.Key(), lacks: ev.UnmetRequirements(p, outcome), reason: wire.LostIneligible}
	}

	loss := previewLoss{key: wire.KeyNoEffect, reason: wire.LostNoEffect}

	switch {
	case p.Selection != nil:
		ids := ev.WinnersOver(p, ev.Cart.MatchedLines(p))
		loss.reason = cmp.Or(p.Selection.Lost, loss.reason)
		loss.winners = ev.appliedCampaigns(func(other *pricing.Verdict) bool { return slices.Contains(ids, other.Requested.ID) })
	case p.Skip == wire.SkipExclusion:
		loss.reason = wire.LostExcluded
		loss.winners = ev.appliedCampaigns(func(other *pricing.Verdict) bool { return other.IsAutomatic() })
	}

	return loss
}

// appliedCampaigns returns the campaign names of the applied offers that match.
func (ev *Evaluation) appliedCampaigns(matches func(*pricing.Verdict) bool) (names []string) {
	for _, p := range ev.Applied {
		if matches(p) {
			names = append(names, p.Campaign.Name)
		}
	}

	return names
}
