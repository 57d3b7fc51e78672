package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// ruleContext is the discount.RuleContext and discount.AppliedCodes of one offer.
type ruleContext struct {
	checker RuleChecker
	offer   *Offer
}

func (k *ruleContext) input() *Input { return k.checker.cart.in }

// Customer gives a new customer the current time as their creation time.
func (k *ruleContext) Customer() (*wire.Customer, int64) {
	profile, created := k.input().Facts.Customer()
	if profile == nil {
		return nil, 0
	}

	return profile, cmp.Or(created, k.input().Now)
}

func (k *ruleContext) IsHolder() bool { return k.input().Facts.IsCustomer(k.offer.Look.View.Holder) }

func (k *ruleContext) Past() discount.Past { return k.input().Facts.History() }

func (k *ruleContext) RoughPast() discount.Past { return k.input().Facts.RoughHistory() }

func (k *ruleContext) PastUpTo(bound discount.Past) discount.Past {
	return k.input().Facts.HistoryUpTo(bound)
}

func (k *ruleContext) InSegment(segment string) (in, known bool) {
	return k.input().Facts.InSegment(segment)
}

func (k *ruleContext) InCollection(collection string, line int) (in, known bool) {
	return k.checker.cart.InCollection(collection, line)
}

func (k *ruleContext) IsCollection(text string) bool {
	return orderlines.IsCollection(k.input().View, k.input().Project.Ordinal, text)
}

func (k *ruleContext) Product(line int) (metadata wire.Raw, price int64, priced bool) {
	return k.checker.cart.ProductOf(line)
}

func (k *ruleContext) HasCodeOf(campaign string) bool {
	if !k.offer.IsPromotion {
		return false
	}

	in := k.input()
	if slices.ContainsFunc(in.Earlier.Members, func(code selection.Member) bool { return code.CodeCampaign == campaign }) {
		return true
	}

	applies := k.checker.assumesCode
	if k.offer.IsReported() { // the register has decided
		applies = anyCode
	}

	if applies == nil {
		return slices.ContainsFunc(k.checker.applied, func(p *Verdict) bool { return !p.hasLapsed && p.codeCampaign() == campaign })
	}

	return slices.ContainsFunc(in.named(), func(p *Offer) bool { return p.codeCampaign() == campaign && applies(p) })
}

func anyCode(*Offer) bool { return true }
