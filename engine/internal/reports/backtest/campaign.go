package backtest

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// campaign is a campaign with the offers that it makes to an order.
type campaign struct {
	*catalog.Campaign
	tiers [][]string // a promotion's offers, as tier IDs; nil for a campaign with codes
	needs orderData  // of its discounts
	rules []*catalog.ValidationRule
	live  bool // a running automatic promotion that the request does not name

	codes      int64 // 0 is unlimited
	usesEach   int64 // of a code, or tables.Unlimited
	sharedCode string
	sharedSpec tables.Spec // what sharedCode overrides
}

func (c *campaign) isPromotion() bool { return c.tiers != nil }

func (r *run) loadCampaign(stored *catalog.Campaign) (*campaign, error) {
	c := &campaign{Campaign: stored, usesEach: stored.Voucher.Quantity}
	for _, assigned := range stored.Rules {
		c.rules = append(c.rules, r.view.ValidationRule(assigned.Rule))
	}

	schedule, err := domain.ReadSchedule(stored.Schedule)
	if err != nil {
		return nil, err
	}

	if offerterms.IsPromotion(stored) {
		c.tiers, c.needs = r.promotionOffers(r.view, stored.Ordinal)
		c.needs.requireSchedule(schedule)
		if len(c.tiers) == 0 {
			return nil, core.Fail(r.call, wire.KeyInvalidPayload, "A promotion of the backtest has no enabled tier. Add or enable one")
		}
		for _, offer := range c.tiers {
			r.addOwnRule(c, offer[0])
		}
		return c, nil
	}
	count := r.base.Domain.CountCodes(stored)
	if stored.Type != wire.CampaignAutoUpdate {
		c.codes = max(count, stored.VouchersCount)
	}
	if count == 1 {
		if err := r.loadSharedCode(c); err != nil {
			return nil, err
		}
	}
	encoded := stored.Voucher.Discount
	if len(c.sharedSpec.Discount) > 0 {
		encoded = c.sharedSpec.Discount
	}
	discount, _, err := discount.DecodeDiscount(encoded)
	c.needs.require(&discount)
	c.needs.requireSchedule(schedule)
	return c, err
}

// promotionOffers returns the IDs of the tiers in each offer of a promotion: every enabled tier
// alone, and every stack. needs covers all their discounts.
func (s *Service) promotionOffers(v catalog.View, campaign uint32) (offers [][]string, needs orderData) {
	for _, d := range s.base.Domain.TiersOf(v, campaign) {
		if t, ok := s.base.Domain.Tiers.Of(d); ok && !t.Off {
			offers = append(offers, []string{d.ID})
			needs.require(&t.CompiledDiscount)
			needs.requireSchedule(t.CompiledSchedule)
		}
	}
	for _, d := range s.base.Domain.StacksOf(v, campaign) {
		if stack, ok := s.base.Domain.Stacks.Of(d); ok {
			offers = append(offers, stack.Tiers)
		}
	}
	return offers, needs
}

// loadSharedCode adopts the terms of a campaign's only code.
func (r *run) loadSharedCode(c *campaign) error {
	page, err := r.base.Domain.Views.Codes(views.CodeQuery{Project: c.Project, Campaign: c.Ordinal, Limit: 1})
	if err != nil || len(page.Codes) == 0 {
		return err
	}
	var look shard.Look
	ref := page.Codes[0]
	if err := r.core.Shards[ref.Shard].State.Lookup(&shard.Query{Project: c.Project, ByPlace: true, Slot: ref.Slot, Ordinal: ref.Ordinal}, &look); err != nil {
		return err
	}
	v := &look.View
	c.sharedCode, c.usesEach = string(v.Code), v.Limit
	c.sharedSpec = tables.Spec{Mask: v.Mask & (tables.SpecLimit | tables.SpecPerCustomer | tables.SpecDiscount | tables.SpecCategory),
		Limit: v.Limit, PerCustomer: v.PerCustomer, Discount: v.Discount, Category: v.Category}
	r.addOwnRule(c, c.sharedCode)
	return nil
}

// addOwnRule adds the validation rule of a code or tier.
func (r *run) addOwnRule(c *campaign, code string) {
	d := r.base.Render.TermsOf(r.view, r.project, []byte(code))
	if d == nil {
		return
	}
	terms, ok := r.base.Domain.Terms.Of(d)
	if !ok {
		return
	}
	if rule, ok := r.view.ValidationRuleByID(c.Project, terms.Rule); ok && !slices.Contains(c.rules, rule) {
		c.rules = append(c.rules, rule)
	}
}

// budgetOf returns a campaign's lowest lifetime discount budget.
func (r *run) budgetOf(c *campaign) (budget wire.Opt[int64]) {
	consider := func(scope, period, measure string, amount int64) {
		if scope == wire.ScopePerCampaign && period == "" && measure == wire.MeasureDiscountAmount {
			budget = wire.Some(min(budget.Or(amount), amount))
		}
	}
	for _, l := range c.Limits {
		consider(l.Scope, l.Period, l.Measure, l.Most)
	}
	for _, rule := range c.rules {
		if compiled, ok := r.base.Redemption.Rules.Of(rule); ok {
			for _, l := range compiled.Limits() {
				consider(l.Scope, l.Period, l.Measure, l.Most)
			}
		}
	}
	return budget
}
