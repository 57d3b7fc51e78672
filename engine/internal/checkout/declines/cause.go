package declines

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// CauseOf refines a decline's key with the limit scope or first unmet requirement.
func CauseOf(e *wire.Error) string {
	switch {
	case e.Key == wire.KeyQuantityExceeded || e.Key == wire.KeyBudgetExceeded || e.Key == wire.KeyLockedBySession:
		return e.LimitScope
	case e.Lacks != nil && (e.Key == wire.KeyOrderRulesViolated || e.Key == wire.KeyNoEffect):
		if cause := causeOfNeed(&e.Lacks.Needs[0]); cause != "" {
			return cause
		}
	}
	if e.ValidationRuleID != "" {
		return wire.CauseRule
	}
	return ""
}

// CauseInCode distinguishes causes in the code from those in its campaign or rules.
func CauseInCode(p *pricing.Verdict, key string) string {
	switch o := p.Check.Outcome; {
	case o.Key() != key:
	case o == coupon.VoucherDisabled && p.Campaign != nil && !p.Campaign.Active && !p.Campaign.Draft:
		return wire.CausePaused
	case p.Check.Scope != shard.ScopeCode:
	case o == coupon.VoucherDisabled:
		return wire.CauseCodeOff
	case o == coupon.VoucherNotActive:
		return wire.CauseCodeNotBegun
	case o == coupon.VoucherExpired:
		return wire.CauseCodeEnded
	case o == coupon.NotTheHolder && p.Look.View.Holder != (coupon.ID{}):
		return wire.CauseOtherHolder
	}
	return ""
}

// LacksFirstOrder reports whether the failed rule requires a first order. This is recorded, since
// the rule may change later.
func (d Describer) LacksFirstOrder(p *pricing.Verdict) bool {
	i := slices.IndexFunc(p.Rules, func(one pricing.Rule) bool { return one.ValidationRule == p.Violation.Rule && one.Rules != nil })
	if i < 0 {
		return false
	}
	q := d.result.Rules().RuleRequest(p, &p.Rules[i])
	q.HideCustomer = false // the caller does not see the cause
	needs, _ := p.Rules[i].Rules.Lacks(&q)
	return slices.ContainsFunc(needs, func(n wire.Need) bool { return n.Kind == wire.NeedFirstOrder })
}

func causeOfNeed(n *wire.Need) string {
	switch {
	case n.Kind == wire.NeedItem, n.Missing.Value > 0 && n.Actual.Value == 0 && len(n.Of) > 0:
		return wire.CauseGoodsMissing
	case n.Kind == wire.NeedNoItem, n.Kind == wire.NeedOnlyItems:
		return wire.CauseGoodsExcluded
	case n.Kind == wire.NeedAmount && n.Missing.Value > 0:
		return wire.CauseLeastAmount
	case n.Kind == wire.NeedQuantity && n.Missing.Value > 0:
		return wire.CauseLeastQuantity
	case n.Most.Set && n.Actual.Value > n.Most.Value:
		return wire.CauseTooMuch
	}
	return ""
}
