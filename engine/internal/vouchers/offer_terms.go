package vouchers

import (
	"cmp"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// offerTerms holds everything that decides whether a code or promotion tier applies.
type offerTerms struct {
	tier     string             // the tier's name; empty for a code
	discount *discount.Discount // nil for a card
	isCard   bool
	rules    []*discount.Rules
	limits   []catalog.Limit // includes the limits of the code and of its rules

	schedules          []*discount.Schedule
	start, end, joinBy int64 // 0 is unbounded

	now  int64
	zone *time.Location
	home string // the project's currency
}

// offersOf returns the terms of a campaign's codes, or of each enabled tier of a promotion.
func (svc *Service) offersOf(v catalog.View, m *catalog.Campaign) (offers []*offerTerms) {
	if offerterms.IsPromotion(m) {
		for _, d := range svc.domain.TiersOf(v, m.Ordinal) {
			if tier, ok := svc.domain.Tiers.Of(d); ok && !tier.Off {
				offers = append(offers, svc.tierTerms(v, m, d.ID, tier))
			}
		}

		return offers
	}

	offer := svc.sharedTerms(v, m)
	offer.isCard = m.Voucher.Type != wire.VoucherDiscount
	offer.addUseLimits(m.Voucher.Quantity, m.Voucher.PerCustomer)

	if d, _, err := discount.DecodeDiscount(m.Voucher.Discount); err == nil && !offer.isCard {
		offer.discount = &d
	}

	return []*offerTerms{offer}
}

// sharedTerms returns the terms that no code or tier of a campaign can override. Like the functions
// below, it omits what only a newer version can read.
func (svc *Service) sharedTerms(v catalog.View, m *catalog.Campaign) *offerTerms {
	project := v.Project(m.Project)
	offer := &offerTerms{
		limits: slices.Clone(m.Limits),
		start:  m.Start,
		end:    m.End,
		joinBy: m.JoinBy,
		now:    svc.core.Clock.UnixMilli(),
		zone:   svc.domain.ZoneOf(project, m),
		home:   project.Currency,
	}

	if schedule, err := domain.ReadSchedule(m.Schedule); err == nil {
		offer.addSchedule(schedule)
	}

	for _, assigned := range m.Rules {
		svc.addRule(offer, v.ValidationRule(assigned.Rule))
	}

	return offer
}

func (svc *Service) tierTerms(v catalog.View, m *catalog.Campaign, id string, tier *offerterms.Tier) *offerTerms {
	offer := svc.sharedTerms(v, m)
	offer.tier, offer.discount = tier.Name, &tier.CompiledDiscount
	offer.limits = append(offer.limits, tier.Limits...)

	offer.addDates(tier.Start, tier.End)
	offer.addSchedule(tier.CompiledSchedule)
	svc.addOwnTerms(offer, v, m.Project, id)

	return offer
}

func (svc *Service) codeTerms(v catalog.View, project uint32, code *wire.Voucher) *offerTerms {
	m, ok := v.CampaignByRef(project, code.CampaignID)
	if !ok {
		m = &catalog.Campaign{Project: project}
	}

	offer := svc.sharedTerms(v, m)
	offer.isCard = code.Type != wire.VoucherDiscount

	offer.addUseLimits(code.Redemption.Quantity.Or(0), code.Redemption.PerCustomer.Or(0))
	offer.addDates(int64(code.StartDate), int64(code.ExpirationDate))
	svc.addOwnTerms(offer, v, project, code.Code)

	if code.Discount != nil {
		if d, err := discount.FromRequest(code.Discount); err == nil {
			offer.discount = &d
		}
	}

	return offer
}

// addOwnTerms adds the rule and schedule that are assigned to a code or tier.
func (svc *Service) addOwnTerms(offer *offerTerms, v catalog.View, project uint32, code string) {
	d := svc.render.TermsOf(v, v.Project(project), []byte(code))
	if d == nil {
		return
	}

	terms, ok := svc.domain.Terms.Of(d)
	if !ok {
		return
	}

	offer.addSchedule(terms.CompiledSchedule)
	if rule, ok := v.ValidationRuleByID(project, terms.Rule); ok {
		svc.addRule(offer, rule)
	}
}

func (svc *Service) addRule(offer *offerTerms, stored *catalog.ValidationRule) {
	rules, ok := svc.redemption.Rules.Of(stored)
	if !ok {
		return
	}

	offer.rules = append(offer.rules, rules)
	for _, i := range rules.FirmLimits() {
		l := rules.Limits()[i]
		offer.limits = append(offer.limits, catalog.Limit{Scope: l.Scope, Period: l.Period, Measure: l.Measure, Most: l.Most})
	}
}

// addUseLimits adds a code's own limits. A value below 1 is unlimited.
func (o *offerTerms) addUseLimits(quantity, perCustomer int64) {
	if quantity > 0 {
		o.limits = append(o.limits, catalog.Limit{Scope: wire.ScopePerCode, Measure: wire.MeasureRedemptions, Most: quantity})
	}

	if perCustomer > 0 {
		o.limits = append(o.limits, catalog.Limit{Scope: wire.ScopePerCustomerPerCode, Measure: wire.MeasureRedemptions, Most: perCustomer})
	}
}

func (o *offerTerms) addDates(start, end int64) {
	o.start = max(o.start, start)
	if end != 0 {
		o.end = min(cmp.Or(o.end, end), end)
	}
}

// addSchedule adds a schedule's weekdays and hours, if there is one.
func (o *offerTerms) addSchedule(s *discount.Schedule) {
	if s != nil {
		o.schedules = append(o.schedules, &discount.Schedule{Days: s.Days, Hours: s.Hours})
	}
}

// scopedDiscount returns the discount, restricted to the products that its rules select.
func (o *offerTerms) scopedDiscount() *discount.Discount {
	scoped := *o.discount
	for _, rules := range o.rules {
		if scope := rules.Scope(); scope != nil && scoped.Kind != discount.Unit {
			scoped.Scopes = append(scoped.Scopes, *scope)
		}
	}

	return &scoped
}

// requirements returns what the rules and the discount require of every order.
func (o *offerTerms) requirements() (needs []wire.Need) {
	for _, rules := range o.rules {
		needs = append(needs, rules.Needs(&discount.RuleRequest{Unpriced: coupon.MissingOrder})...)
	}

	if o.discount != nil {
		needs = append(needs, o.discount.Needs(nil, true)...)
	}

	return needs
}

// lowestLimit returns the lowest limit of a measure. Store limits do not apply to every order.
func (o *offerTerms) lowestLimit(measure string) (lowest bound) {
	for _, l := range o.limits {
		if l.Measure == measure && l.Scope != wire.ScopePerBranch {
			lowest.lower(l.Most)
		}
	}

	return lowest
}
