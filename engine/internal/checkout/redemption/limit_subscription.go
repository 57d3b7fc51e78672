package redemption

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// endlessTerm is about 292 years.
const endlessTerm = time.Duration(math.MaxInt64)

// resolveDurations sets the term of each limit in calendar months, which depends on the date of the
// customer's first use.
func (ld *loader) resolveDurations(p *loadedCode, zone *time.Location) {
	for i, limit := range p.Limits {
		if p.Usages[i].Measure != journal.MeasureDuration {
			continue
		}

		if ld.reconciled() != nil {
			limit.Term = endlessTerm // it was valid when it was first accepted
		} else {
			first := cmp.Or(p.Counters[i].Used, ld.Now)
			limit.Term = time.Duration(MonthsAfter(first, limit.Most, zone)-first) * time.Millisecond
		}

		p.Usages[i].Limit = limit.Ceiling()
	}
}

// MonthsAfter returns the start of the same day n months later, or of that month's last day. Ending
// at midnight keeps a renewal that is billed a little early from getting an extra discount.
func MonthsAfter(at, n int64, zone *time.Location) int64 {
	year, month, day := time.UnixMilli(at).In(zone).Date()
	month += time.Month(n)
	last := time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
	return time.Date(year, month, min(day, last), 0, 0, 0, 0, zone).UnixMilli()
}

// loadSubscription distinguishes sign-ups from renewals. It follows loadRules and loadLimits.
func (ld *loader) loadSubscription(p *loadedCode) {
	switch {
	case p.Campaign == nil:
	case p.IsRenewal():
		ld.endSpeculation() // a rollback may have ended the subscription
		ld.waiveSignUpTerms(p)
	case p.Campaign.JoinBy != 0:
		ld.applyJoinBy(p)
	}
}

// applyJoinBy makes the offer expire at the sign-up deadline.
func (ld *loader) applyJoinBy(p *loadedCode) {
	// The limit declines an unidentified customer, who may be a subscriber, as missing.
	unidentified := p.Facts.Customer == (coupon.ID{}) && slices.ContainsFunc(p.Usages, pricing.IsDurationLimit)
	if unidentified || ld.reconciled() != nil {
		return
	}

	p.Facts.CampaignUntil = min(p.Facts.CampaignUntil, p.Campaign.JoinBy)
	p.Until = min(p.Until, p.Campaign.JoinBy)
}

// waiveSignUpTerms exempts a renewal from the deadline and the conditions for joining.
func (ld *loader) waiveSignUpTerms(p *loadedCode) {
	exempted := p.Campaign.JoinBy != 0

	for i := range p.Rules {
		if rules := p.Rules[i].Rules; rules != nil {
			p.Rules[i].Rules = rules.ForRenewal(ld.isSignUpSegment)
			exempted = exempted || p.Rules[i].Rules != rules
		}
	}

	// A concurrent rollback can end the subscription, and this request would then start a new one.
	// Depending on the customer's history makes the shard reject it in that case.
	if exempted {
		ld.orderHistory.needed = true
		ld.orderHistory.raiseBound(unboundedHistory())
	}
}

// isSignUpSegment reports whether a segment depends only on order history, account age and birthday.
func (in *requestState) isSignUpSegment(segment string) bool {
	d, ok := in.View.DocumentByRef(in.Project.Ordinal, catalog.DocumentSegment, segment)
	if !ok {
		return false
	}

	set, ok := in.Service.domain.Sets.Of(in.View, d)
	if !ok || set.Filter == nil {
		return false
	}

	fields := set.Filter.Fields()
	for _, field := range fields {
		if !strings.HasPrefix(field, "summary.") && !slices.Contains([]string{"created_at", "birthdate", "birthday"}, field) {
			return false
		}
	}

	return len(fields) > 0
}
