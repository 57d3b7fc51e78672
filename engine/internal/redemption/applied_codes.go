package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A follower is an automatic promotion whose rules test order.applied_campaigns. Screening assumes that
// all codes of the request apply, and selection those of each code set. The final pass applies followers
// after all codes, and so sees the real ones (docs/adr/0074).

// FollowsCodes reports whether a rule, which may be nil, tests order.applied_campaigns.
func (svc *Service) FollowsCodes(rule *catalog.ValidationRule) bool {
	compiled, ok := svc.Rules.Of(rule)

	return ok && len(compiled.CodeCampaigns()) > 0
}

// followedCampaigns returns the IDs of the campaigns that a promotion's rules name. A changed order has
// the rules of its sale.
func (p *loadedCode) followedCampaigns() (ids []string) {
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

func (p *loadedCode) isFollower() bool { return len(p.followedCampaigns()) > 0 }

// followedByTier is followedCampaigns for a tier that an earlier request redeemed.
func (ld *loader) followedByTier(id string) (ids []string) {
	if entry := ld.offerIndex().FindTiers([]string{id})[0]; entry != nil && entry.Tier != nil {
		for _, rule := range entry.Tier.Rules {
			ids = append(ids, rule.Compiled.CodeCampaigns()...)
		}
	}

	return ids
}

// codeCampaign returns the ID of a discount code's campaign, or "" for anything else.
func (p *loadedCode) codeCampaign() string {
	if p.automatic || p.Campaign == nil || p.Look.View.IsGift || offerterms.IsPromotion(p.Campaign) {
		return ""
	}

	return p.Campaign.ID
}

// follows reports whether a promotion names the campaign of a code. Neither then excludes the other.
func (c stackedCode) follows(code stackedCode) bool {
	return slices.Contains(c.followed, code.campaign)
}

// HasCodeOf satisfies promo.AppliedCodes.
func (k *ruleContext) HasCodeOf(campaign string) bool {
	ev, follower := k.Ev, k.P
	if !follower.automatic && !follower.reported {
		return false
	}

	if slices.ContainsFunc(ev.paid.stack.codes, func(code stackedCode) bool { return code.campaign == campaign }) {
		return true
	}

	applies := ev.assumesCode

	switch {
	case follower.reported: // the register has decided
		applies = anyCode
	case applies == nil:
		applies = func(p *Part) bool { return !p.hasLapsed && slices.Contains(ev.chosen, p) }
	}

	for i := range ev.named() {
		if p := &ev.Parts[i]; p.codeCampaign() == campaign && applies(p) {
			return true
		}
	}

	return false
}

// followsAddedCode reports whether a promotion follows a code that an order change adds. It is part of
// that code's benefit, so even a paid order gets it.
func (ev *Evaluation) followsAddedCode(promotion *Part) bool {
	followed := promotion.followedCampaigns()

	for i := range ev.named() {
		if code := &ev.Parts[i]; code.previous == nil && slices.Contains(followed, code.codeCampaign()) {
			return true
		}
	}

	return false
}

func anyCode(*Part) bool { return true }

// screenFollowers marks the offers of the followers that a set of codes does not satisfy. offers is
// parallel to tiers.
func (ev *Evaluation) screenFollowers(tiers []*Part, offers []selection.Offer, set codeSet) {
	for i, p := range tiers {
		if offers[i].Follows = p.followedCampaigns(); offers[i].Follows != nil {
			offers[i].LacksCode = !ev.mayMeetWith(p, set)
		}
	}
}

// mayMeetWith repeats the screening of a follower's rules with a set of codes.
func (ev *Evaluation) mayMeetWith(p *Part, set codeSet) bool {
	ev.assumesCode = func(code *Part) bool {
		return slices.ContainsFunc(set.offers, func(o selection.Offer) bool { return o.CodeCampaign == code.codeCampaign() })
	}
	withSet := ev.meetsRules(p)

	// This cart has no sale prices yet, so a failure counts only if the codes cause it.
	ev.assumesCode = anyCode
	mayMeet := withSet || !ev.meetsRules(p)
	ev.assumesCode = nil

	return mayMeet
}

// meetsRules checks a tier's rules against the cart as it is now, and records nothing.
func (ev *Evaluation) meetsRules(p *Part) bool {
	ev.CaptureOrder(p)

	if p.previous != nil {
		return ev.meetsOriginalRules(p)
	}

	for i := range p.Rules {
		q := ev.RuleRequest(p, &p.Rules[i])
		if outcome, _ := p.Rules[i].Rules.Check(&q); outcome != coupon.OK {
			return false
		}
	}

	return true
}

// declineFollowers records why selection left out the followers without a code, for explanations.
func (ev *Evaluation) declineFollowers(tiers []*Part) {
	for _, p := range tiers {
		lacksCode := p.selection.lost == wire.LostIneligible && p.selection.offer.Discount != nil && p.previous == nil
		if !lacksCode || !p.isFollower() {
			continue
		}

		ev.CaptureOrder(p)
		ev.evaluateRules(p)
		p.check = shard.Check{Outcome: p.violation.outcome, Refuses: p.violation.outcome != coupon.OK}
	}
}

// followersLast orders followers after the other discounts, and before the payments.
func followersLast(a, b *Part) int {
	rank := func(p *Part) int { return 2*p.paymentRank() + min(len(p.followedCampaigns()), 1) }

	return cmp.Compare(rank(a), rank(b))
}
