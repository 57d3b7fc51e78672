package reports

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// limitDeclines reports whether a campaign-wide limit has caused a decline in its period and, unless
// exhausted, since the last update. A budget declines oversized discounts long before it is
// exhausted. The row then shows that limit.
func (s *overviewBuilder) limitDeclines(ctx context.Context, r *progress) bool {
	m := r.campaign
	for _, key := range [...]string{wire.KeyBudgetExceeded, wire.KeyQuantityExceeded} {
		if s.declines[m.Ordinal][key+" "+wire.ScopePerCampaign] == 0 {
			continue
		}
		// Declines do not identify the limit, so blame the one with the least left.
		var least *measuredLimit
		var from int64
		for i := range r.limits {
			l := &r.limits[i]
			if domain.IsAmount(l.measure) == (key == wire.KeyQuantityExceeded) {
				continue
			}
			if from = max(from, l.from); least == nil || l.Free() < least.Free() {
				least = l
			}
		}
		if least != nil && !least.UsedUp { // the update may have fixed it
			from = max(from, m.Updated)
		}
		if least == nil || key == wire.KeyQuantityExceeded && !least.UsedUp || !s.declinedSince(ctx, r, key, from) {
			continue
		}
		r.blockedBy(least)
		return true
	}
	return false
}

// reservationsDecline reports whether reservations leave too little of a limit for any use, or for a
// recent order. A periodic limit counts only after a decline.
func (s *overviewBuilder) reservationsDecline(ctx context.Context, r *progress) bool {
	var least *measuredLimit
	// may be a code's limit
	limits := append(slices.Clip(r.limits), measuredLimit{Allowance: r.Uses, measure: r.usesMeasure})
	for i := range limits {
		switch l := &limits[i]; {
		case l.Allowance == nil || l.Locked == 0:
		case l.AllReserved && l.Period == "":
			r.blockedBy(l)
			return true
		case (l.AllReserved || domain.IsAmount(l.measure)) && (least == nil || l.Free() < least.Free()):
			least = l
		}
	}
	if least == nil || s.declines[r.campaign.Ordinal][wire.KeyLockedBySession+" "+wire.ScopePerCampaign] == 0 ||
		!s.declinedSince(ctx, r, wire.KeyLockedBySession, max(r.campaign.Updated, least.from, s.now-reservedMillis)) {
		return false
	}
	r.blockedBy(least)
	return true
}

// reservedMillis is how long a decline reflects current reservations: about one checkout.
const reservedMillis = 15 * minuteMillis

// blockedBy shows l as the row's blocking limit.
func (r *progress) blockedBy(l *measuredLimit) {
	if l.Refuses = true; !domain.IsAmount(l.measure) {
		r.Uses, r.usesMeasure = l.Allowance, l.measure
	} else {
		r.Budget, r.measure = l.Allowance, l.measure
	}
}

// declinedSince reports whether a campaign limit has caused a decline since from. It returns true if
// unknown.
func (s *overviewBuilder) declinedSince(ctx context.Context, r *progress, key string, from int64) bool {
	m := r.campaign
	if from <= max(m.Created, s.now-rateWindowMillis) {
		return true
	}
	// Counters are per minute, so check the partial minute in the recent declines.
	whole := wholeMinute(from + minuteMillis - 1)
	counts, missing, err := s.e.clusterDeclineCounts(ctx, &declinelog.CountQuery{Project: m.Project, Campaign: m.Ordinal, ByCampaign: true, Key: key, ByCause: true, From: whole})
	if err != nil || len(missing) > 0 || slices.ContainsFunc(counts.Rows, func(c declinelog.Count) bool { return c.Cause == wire.ScopePerCampaign }) {
		return true
	}
	newest, _, _, err := s.e.clusterDeclines(ctx, s.c, &declinelog.RecentQuery{Project: m.Project, Campaign: m.Ordinal, ByCampaign: true, Key: key,
		From: from + 1, Until: whole, Limit: recentDeclinesMax}, nil)
	return err != nil || slices.ContainsFunc(newest.Records, func(one declinelog.Record) bool { return one.Cause == wire.ScopePerCampaign })
}

const recentDeclinesMax = 100
