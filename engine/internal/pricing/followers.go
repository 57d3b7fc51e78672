package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A follower is an automatic promotion whose rules test order.applied_campaigns. Screening assumes that
// all codes of the request apply, and selection those of each code set. The final pass applies followers
// after all codes, and so sees the real ones (docs/adr/0074).

// followedCampaigns returns the IDs of the campaigns that a promotion's rules name. A changed order has
// the rules of its sale.
func (p *Offer) followedCampaigns() (ids []string) {
	if sold := p.sold(); sold != nil {
		for _, rules := range sold.Rules {
			ids = append(ids, rules.CodeCampaigns()...)
		}

		return ids
	}

	for i := range p.Rules {
		ids = append(ids, p.Rules[i].Rules.CodeCampaigns()...)
	}

	return ids
}

func (p *Offer) isFollower() bool { return len(p.followedCampaigns()) > 0 }

// codeCampaign returns the ID of a discount code's campaign, or "" for anything else.
func (p *Offer) codeCampaign() string {
	if p.IsAutomatic() || p.Campaign == nil || p.Look.View.IsGift || offerterms.IsPromotion(p.Campaign) {
		return ""
	}

	return p.Campaign.ID
}

// followsAddedCode reports whether a promotion follows a code that an order change adds. It is part of
// that code's benefit, so even a paid order gets it.
func followsAddedCode(in *Input, promotion *Verdict) bool {
	followed := promotion.followedCampaigns()

	for _, code := range in.named() {
		if code.Held == nil && slices.Contains(followed, code.codeCampaign()) {
			return true
		}
	}

	return false
}

// screenFollowers marks the offers of the followers that a set of codes does not satisfy. offers is
// parallel to tiers.
func screenFollowers(k RuleChecker, tiers []*Verdict, offers []selection.Offer, set codeSet) {
	for i, p := range tiers {
		if offers[i].Follows = p.followedCampaigns(); offers[i].Follows != nil {
			offers[i].LacksCode = !mayMeetWith(k, p, set)
		}
	}
}

// mayMeetWith repeats the screening of a follower's rules with a set of codes.
func mayMeetWith(k RuleChecker, p *Verdict, set codeSet) bool {
	isInSet := func(code *Offer) bool {
		return slices.ContainsFunc(set.offers, func(o selection.Offer) bool { return o.CodeCampaign == code.codeCampaign() })
	}

	// This cart has no sale prices yet, so a failure counts only if the codes cause it.
	return k.assuming(isInSet).meetsRules(p) || !k.assuming(anyCode).meetsRules(p)
}

// declineFollowers records why selection left out the followers without a code, for explanations.
func declineFollowers(k RuleChecker, tiers []*Verdict) {
	for _, p := range tiers {
		lacksCode := p.Selection.Lost == wire.LostIneligible && p.Selection.offer.Discount != nil && p.Held == nil
		if !lacksCode || !p.isFollower() {
			continue
		}

		k.cart.CaptureOrder(p)
		k.evaluateRules(p)
		p.Check = shard.Check{Outcome: p.Violation.Outcome, Refuses: p.Violation.Outcome != coupon.OK}
	}
}

// followersLast orders followers after the other discounts, and before the payments.
func followersLast(a, b *Verdict) int {
	rank := func(p *Verdict) int { return 2*p.PaymentRank() + min(len(p.followedCampaigns()), 1) }

	return cmp.Compare(rank(a), rank(b))
}
