package declines

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

func (d Describer) ExplainCode(p *pricing.Verdict) wire.ExplainedRedeemable {
	out := wire.ExplainedRedeemable{Code: p.Requested.ID, Valid: p.Skip == "" && !p.Check.Refuses, Key: p.Skip, Terms: d.renderTerms(p)}
	if p.Skip != "" && !p.Check.Refuses {
		return out
	}

	out.Checks = d.explainChecks(p)

	if p.Check.Refuses {
		out.Key, out.Lacks = p.Check.Outcome.Key(), d.UnmetRequirements(p, p.Check.Outcome)
	} else {
		offer := d.Benefit(nil, p)
		out.Gift, out.LoyaltyCard, out.Amount = offer.Gift, offer.LoyaltyCard, p.Use.Applied
		if offer.Gift != nil {
			out.Amount = offer.Gift.Credits
		}
	}
	return out
}

// explainChecks lists the shard's checks, with the rules in their place among them.
func (d Describer) explainChecks(p *pricing.Verdict) (all []wire.ExplainCheck) {
	var checks []shard.Check
	shard.ExaminePart(&p.Look.View, &p.Facts, &p.Use, p.AdjustedCounters, func(c shard.Check) { checks = append(checks, c) })
	own := len(checks) - len(p.Usages)
	for i := range checks {
		if i > 0 && checks[i-1].Outcome == coupon.RedemptionRules {
			all = d.explainRules(p, all)
		}
		one := explainCheck(&checks[i])
		if checks[i].Outcome == coupon.CurrencyMismatch && checks[i].Refuses {
			one.Actual = d.currencyMismatchDetails(p)
		}
		if checks[i].Outcome == coupon.RedemptionRules && p.WrongStore {
			one.Name, one.Wanted = "branch", d.validStoresMessage(p.Campaign)
		}
		if i >= own {
			l := p.Limits[i-own]
			if l.Most == pricing.CountOnly {
				continue // reported with its rule
			}
			one.Name = checks[i].Outcome.String() + "_" + strings.Trim(l.Scope+"_"+l.Period, "_")
			if domain.IsAmount(l.Measure) {
				one.Actual = strconv.FormatInt(checks[i].Actual, 10) + " taken"
				one.Unit, one.ActualNumber, one.WantedNumber = wire.UnitAmount, wire.Some(checks[i].Actual), wire.Some(l.Most)
				one.Wanted = "at most " + strconv.FormatInt(l.Most, 10) + " with " + strconv.FormatInt(p.Usages[i-own].Cost(&p.Use), 10) + " more"
			}
		}
		all = append(all, one)
	}

	return all
}

func explainCheck(c *shard.Check) wire.ExplainCheck {
	out := wire.ExplainCheck{Name: checkName(c), Key: c.Outcome.Key(), Passed: wire.Some(!c.Refuses)}
	count := func(unit string, boundless bool) {
		out.Unit, out.ActualNumber = unit, wire.Some(c.Actual)
		if !boundless {
			out.WantedNumber = wire.Some(c.Wanted)
		}
	}
	switch c.Outcome {
	case coupon.VoucherNotActive, coupon.VoucherExpired:
		out.Actual, out.Wanted = formatInstant(c.Actual), formatInstant(c.Wanted)
		count(wire.UnitTime, c.Wanted == tables.AlwaysFrom || c.Wanted == tables.AlwaysUntil)
	case coupon.QuantityExceeded:
		out.Actual, out.Wanted = strconv.FormatInt(c.Actual, 10)+" used", formatLimit(c)
		// counted only under a limit
		if count(wire.UnitUses, isUnlimited(c)); isUnlimited(c) && c.Scope == shard.ScopeCustomer {
			out.Actual, out.ActualNumber = "not counted", wire.Opt[int64]{}
		}
	case coupon.GiftAmountExceeded, coupon.PointsExceeded:
		out.Actual = "balance " + strconv.FormatInt(c.Actual, 10)
		out.Wanted = strconv.FormatInt(c.Wanted, 10)
		if count(wire.UnitAmount, false); c.Outcome == coupon.PointsExceeded {
			out.Unit = wire.UnitPoints
		}
	case coupon.CurrencyMismatch:
		out.Actual, out.Wanted = money.Currency(c.Actual).String(), money.Currency(c.Wanted).String()
	case coupon.VoucherDisabled:
		out.Actual = disabledDetails(c.Scope)
	}
	return out
}

func checkName(c *shard.Check) string {
	if c.Outcome == coupon.OK {
		return "evaluation"
	}
	if c.Scope == shard.ScopeCustomer {
		return c.Outcome.String() + "_by_customer"
	}
	return c.Outcome.String()
}

func isUnlimited(c *shard.Check) bool {
	return c.Wanted == tables.Unlimited || c.Scope == shard.ScopeCustomer && c.Wanted == 0
}

func formatLimit(c *shard.Check) string {
	if isUnlimited(c) {
		return "unlimited"
	}
	return "fewer than " + strconv.FormatInt(c.Wanted, 10)
}

func formatInstant(ms int64) string {
	if ms == tables.AlwaysFrom || ms == tables.AlwaysUntil {
		return "any time"
	}
	return coupon.FormatInstant(ms)
}

// RuleCheckPrefix starts the name of the check for a whole validation rule.
const RuleCheckPrefix = "validation_rule "

// explainRules appends a check for each validation rule, followed by its conditions.
func (d Describer) explainRules(p *pricing.Verdict, checks []wire.ExplainCheck) []wire.ExplainCheck {
	for i := range p.Rules {
		partRule := &p.Rules[i]
		if partRule.Rules == nil {
			continue
		}
		q := d.result.Rules().RuleRequest(p, partRule)
		decline, _ := partRule.Rules.Check(&q)
		whole := wire.ExplainCheck{Name: RuleCheckPrefix + partRule.ID, Key: decline.Key(), Passed: wire.Some(decline == coupon.OK), Wanted: partRule.Rules.Logic()}
		if decline == coupon.OK {
			whole.Key = coupon.OrderRules.Key()
		}
		checks = append(checks, whole)
		partRule.Rules.Explain(&q, func(c discount.RuleCheck) {
			shown := RenderRuleCheck(c, decline)
			shown.Need = &d.nameRequirements([]wire.Need{c.Need})[0]
			checks = append(checks, shown)
		})
	}
	return checks
}

// RenderRuleCheck renders one condition, given the outcome of the whole rule.
func RenderRuleCheck(c discount.RuleCheck, decline coupon.Outcome) wire.ExplainCheck {
	if decline == coupon.OK {
		decline = coupon.OrderRules
	}
	shown := wire.ExplainCheck{Name: "rule " + c.Key + ": " + c.Name, Key: decline.Key(), Actual: c.Found, Wanted: c.Wanted}
	if c.Known {
		shown.Passed = wire.Some(c.Met)
	}
	return shown
}

// ExplainPromotions reports the result of every automatic tier, oldest first.
func (d Describer) ExplainPromotions() (all []wire.ExplainedPromotion) {
	for _, p := range d.result.Promotions() {
		if p.Selection == nil || !p.IsAutomaticTier() {
			continue
		}

		one := wire.ExplainedPromotion{ID: p.Requested.ID, Name: p.Tier.Name, CampaignID: p.Campaign.ID, Lines: d.cart.MatchedLines(p)}
		one.PriceList = d.svc.domain.Hooks.Plans.PriceListOf(d.svc.core.Catalog.View(), p.Campaign)

		switch {
		case slices.Contains(d.result.Applied, p):
			one.Applied, one.Amount = true, p.Use.Applied
		case p.Selection.Lost == wire.LostIneligible && p.Check.Refuses:
			decline := d.Decline(p, &p.Check)
			one.Reason, one.Key, one.Details = wire.LostIneligible, decline.Key, cmp.Or(decline.Details, decline.Message)
			one.Lacks = d.UnmetRequirements(p, p.Check.Outcome)
		default:
			one.Reason, one.LostTo = p.Selection.Lost, d.result.WinnersOver(p, one.Lines)
		}

		all = append(all, one)
	}

	return all
}

// NearPromotions lists the promotions that a larger order would get, nearest first.
func (d Describer) NearPromotions() (near []wire.NearRedeemable) {
	for i := range d.result.Verdicts {
		p := &d.result.Verdicts[i]
		if p.Selection == nil || p.Selection.MissingAmount == 0 {
			continue
		}

		missing := p.Selection.MissingAmount
		near = append(near, wire.NearRedeemable{
			ID: p.Requested.ID, Object: p.Object(), Name: p.Tier.Name, Banner: p.Tier.Banner, CampaignID: p.Campaign.ID,
			Discount: p.Declared.Shown(), MissingAmount: missing, Message: d.cart.Currency.Decimal(missing) + " more",
		})
	}

	slices.SortFunc(near, func(a, b wire.NearRedeemable) int {
		return cmp.Or(cmp.Compare(a.MissingAmount, b.MissingAmount), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})

	return near[:min(len(near), pricing.NearPromotionsMax)]
}

// Benefit renders an applicable code's discount or payment.
func (d Describer) Benefit(b *render.Buffer, p *pricing.Verdict) wire.ResultDetails {
	v := &p.Look.View
	if v.IsGift {
		gift := &wire.GiftOffer{Credits: min(p.Use.Gift, v.Balance-v.ReservedBalance), Balance: wire.Some(v.Balance)}
		if v.ReservedBalance != 0 {
			gift.LockedBalance = wire.Some(v.ReservedBalance)
		}
		if v.InPoints() {
			points := wire.LoyaltyCard{Points: wire.Some(gift.Credits), Balance: gift.Balance, LockedBalance: gift.LockedBalance}
			return wire.ResultDetails{LoyaltyCard: &points}
		}
		return wire.ResultDetails{Gift: gift}
	}
	if discount, ok := d.cart.DiscountOf(p); ok {
		return wire.ResultDetails{Discount: b.Discount(discount)}
	}
	return wire.ResultDetails{}
}
