package offers

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/wire"
)

// limitRefuses reports a limit of the whole campaign that has refused a customer, in its period and since the campaign was
// changed. A budget does so long before it is used up: what does not fit is refused whole. The row then shows that limit.
func (s *survey) limitRefuses(ctx context.Context, r *progress) bool {
	m := r.of
	for _, key := range [...]string{wire.KeyBudgetExceeded, wire.KeyQuantityExceeded} {
		if s.refused[m.Ordinal][key+" "+wire.ScopePerCampaign] == 0 {
			continue
		}
		// A refusal does not say which limit it was. The one with the least rest would refuse it, too.
		var least *measured
		from := m.Updated
		for i := range r.limits {
			l := &r.limits[i]
			if (l.measure == wire.MeasureRedemptions) != (key == wire.KeyQuantityExceeded) {
				continue
			}
			if from = max(from, l.from); least == nil || l.Free() < least.Free() {
				least = l
			}
		}
		if least == nil || key == wire.KeyQuantityExceeded && !least.UsedUp || !s.refusedSince(ctx, r, key, from) {
			continue
		}
		if least.Refuses = true; key == wire.KeyQuantityExceeded {
			r.Uses = least.Allowance
		} else {
			r.Budget, r.measure = least.Allowance, least.measure
		}
		return true
	}
	return false
}

// refusedSince reports a refusal by a limit of the campaign from an instant on. Where that is not known, it needs somebody.
func (s *survey) refusedSince(ctx context.Context, r *progress, key string, from int64) bool {
	m := r.of
	if from <= max(m.Created, s.now-paceMillis) {
		return true
	}
	// Counters go by the minute. Of the minute of a change the newest refusals have the instants.
	whole := wholeMinute(from + minuteMillis - 1)
	counts, missing, err := s.e.countsOfAll(ctx, &refusals.CountQuery{Project: m.Project, Campaign: m.Ordinal, ByCampaign: true, Key: key, ByCause: true, From: whole})
	if err != nil || len(missing) > 0 || slices.ContainsFunc(counts.Rows, func(c refusals.Count) bool { return c.Cause == wire.ScopePerCampaign }) {
		return true
	}
	newest, _, _, err := s.e.recentOfAll(ctx, s.c, &refusals.RecentQuery{Project: m.Project, Campaign: m.Ordinal, ByCampaign: true, Key: key,
		From: from + 1, Until: whole, Limit: refusalsLookedAt}, nil)
	return err != nil || slices.ContainsFunc(newest.Records, func(one refusals.Record) bool { return one.Cause == wire.ScopePerCampaign })
}

// refusalsLookedAt is a page of the list of refusals.
const refusalsLookedAt = 100
