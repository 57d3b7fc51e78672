package offers

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/wire"
)

// limitRefuses reports a limit of the whole campaign that has refused a customer, in its period and, unless it is used up,
// since the campaign was changed. A budget does so long before it is used up: what does not fit is refused whole. The row then
// shows that limit.
func (s *survey) limitRefuses(ctx context.Context, r *progress) bool {
	m := r.of
	for _, key := range [...]string{wire.KeyBudgetExceeded, wire.KeyQuantityExceeded} {
		if s.refused[m.Ordinal][key+" "+wire.ScopePerCampaign] == 0 {
			continue
		}
		// A refusal does not say which limit it was. The one with the least rest would refuse it, too.
		var least *measured
		var from int64
		for i := range r.limits {
			l := &r.limits[i]
			if (l.measure == wire.MeasureRedemptions) != (key == wire.KeyQuantityExceeded) {
				continue
			}
			if from = max(from, l.from); least == nil || l.Free() < least.Free() {
				least = l
			}
		}
		if least != nil && !least.UsedUp { // one that is used up was not mended by the change
			from = max(from, m.Updated)
		}
		if least == nil || key == wire.KeyQuantityExceeded && !least.UsedUp || !s.refusedSince(ctx, r, key, from) {
			continue
		}
		r.refusedBy(least)
		return true
	}
	return false
}

// reservationsRefuse reports a limit of which open carts leave too little: for any use, or for an order of the last minutes.
// One with a period is meant to be reached, and counts only when it has refused somebody.
func (s *survey) reservationsRefuse(ctx context.Context, r *progress) bool {
	var least *measured
	limits := append(slices.Clip(r.limits), measured{Allowance: r.Uses, measure: wire.MeasureRedemptions}) // it may be that of a code
	for i := range limits {
		switch l := &limits[i]; {
		case l.Allowance == nil || l.Locked == 0:
		case l.AllReserved && l.Period == "":
			r.refusedBy(l)
			return true
		case (l.AllReserved || l.measure != wire.MeasureRedemptions) && (least == nil || l.Free() < least.Free()):
			least = l
		}
	}
	if least == nil || s.refused[r.of.Ordinal][wire.KeyLockedBySession+" "+wire.ScopePerCampaign] == 0 ||
		!s.refusedSince(ctx, r, wire.KeyLockedBySession, max(r.of.Updated, least.from, s.now-reservedMillis)) {
		return false
	}
	r.refusedBy(least)
	return true
}

// reservedMillis is how long a refusal says something of the carts that are open: about the time of a checkout.
const reservedMillis = 15 * minuteMillis

// refusedBy has the row show a limit as the one that refuses.
func (r *progress) refusedBy(l *measured) {
	if l.Refuses = true; l.measure == wire.MeasureRedemptions {
		r.Uses = l.Allowance
	} else {
		r.Budget, r.measure = l.Allowance, l.measure
	}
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
