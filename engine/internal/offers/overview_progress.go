package offers

import (
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Thresholds at which a running campaign needs attention; see docs/guides/campaigns.md.
const (
	minuteMillis = int64(60_000)
	// paceMillis is the time whose pace is taken to go on: a week has each weekday once.
	paceMillis = 7 * 24 * 60 * minuteMillis
	// paceUsesMin uses make a pace: fewer may be one customer, or a trial.
	paceUsesMin = 5
	// paceMillisMin is the shortest time that makes a pace: a day has its quiet hours. Where a tenth of a limit
	// is gone, nobody can wait that long, and rushMillisMin is enough.
	paceMillisMin, rushMillisMin = 24 * 60 * minuteMillis, 60 * minuteMillis
	// warnMillis is how long before its end a limit is told of: time to ask for more.
	warnMillis = 2 * paceMillis
	// earlyMillis is the same for a campaign that was promised until a day: a month, so that a raise that is too small is told of.
	earlyMillis = 30 * 24 * 60 * minuteMillis
	// reachTimes: what is missing is said for at most so many times the span in which the pace was measured.
	reachTimes = 10
	// foreseenMillis bounds a forecast: beyond a year it says nothing.
	foreseenMillis = 52 * paceMillis
	// soonMillis before its end a campaign is told of: a weekend and a day.
	soonMillis = 3 * 24 * 60 * minuteMillis
	// littlePart: with less than one in so many free, a limit is nearly used up at any pace.
	littlePart = 10
	// manyRefusals in a week are more than a few customers who try twice.
	manyRefusals = 20
)

// survey is one look at the campaigns of a project.
type survey struct {
	e       *Offers
	c       *core.Call
	p       *catalog.Project
	now     int64
	refused map[uint32]map[string]int64 // of the last seven days, by campaign and reason
	changes map[uint64]int64            // see changedAt
}

// progress is a row of the overview on its way.
type progress struct {
	wire.CampaignProgress
	of      *catalog.Campaign
	place   [4]int64
	codes   int64
	limits  []measured    // those that the campaign names for all of its codes
	measure string        // of Budget
	counted bool          // count has run
	recent  *views.Bucket // uses and codes of the last seven days, once pace has run
}

// measured is a limit with what it counts, and the instant from which it does.
type measured struct {
	*wire.Allowance
	measure string
	from    int64
}

func (s *survey) countRefusals(ctx context.Context) (incomplete bool, err error) {
	found, incomplete, err := s.e.refusedBetween(ctx, s.c, s.p, s.now-paceMillis, 0)
	s.refused = map[uint32]map[string]int64{}
	for _, row := range found.Rows {
		if s.refused[row.Campaign] == nil {
			s.refused[row.Campaign] = map[string]int64{}
		}
		s.refused[row.Campaign][row.Key+" "+row.Cause] += int64(row.N)
	}
	return incomplete, err
}

// judge says whether a running campaign needs somebody, and why most of all.
func (s *survey) judge(ctx context.Context, r *progress) error {
	if err := s.count(ctx, r); err != nil {
		return err
	}
	if r.isUsedUp() {
		r.Attention = wire.AttentionUsedUp
		if r.Uses != nil && r.Uses.UsedUp && r.Uses.CodesClosed > 0 && r.mostCodesAreOff() {
			r.Attention = wire.AttentionCodesOff
		}
		return nil
	}
	if s.reservationsRefuse(ctx, r) || s.limitRefuses(ctx, r) {
		r.Attention = wire.AttentionLimitRefuses
		return nil
	}
	// A limit with a period is meant to be reached, and is free again soon.
	limits := slices.DeleteFunc([]*wire.Allowance{r.Uses, r.Budget}, func(a *wire.Allowance) bool { return a == nil || a.Period != "" })
	// The first few uses say little of a pace. Without an end a limit is meant to be reached some day.
	gone, ahead := int64(2), warnMillis
	if r.of.End != 0 {
		gone, ahead = littlePart, min(earlyMillis, r.of.End-s.now)
	}
	hasPace := func(a *wire.Allowance) bool { return (a.Limit-a.Free())*gone >= a.Limit }
	left, handsOut := r.CodesLeft.Get()
	fewCodes := handsOut && left*littlePart < r.codes
	if fewCodes || r.Refused >= manyRefusals || slices.ContainsFunc(limits, hasPace) {
		if err := s.pace(r); err != nil {
			return err
		}
	}
	runsOut := func(a *wire.Allowance) bool {
		at := int64(a.EmptyAt)
		return a.Free()*littlePart < a.Limit || hasPace(a) && at != 0 && at < s.now+ahead
	}
	switch m := r.of; {
	case hasFixedCodes(m) && r.codes == 0 && m.Voucher.Type != wire.VoucherGift: // cards are made as they are sold
		r.Attention = wire.AttentionNoCodes
	case r.mostCodesAreOff():
		r.Attention = wire.AttentionCodesOff
	case slices.ContainsFunc(limits, runsOut):
		r.Attention = wire.AttentionRunsOut
	case r.Refused >= manyRefusals && r.Refused > r.recent.Redemptions && !s.isMended(ctx, r):
		r.Attention = wire.AttentionRefused
	case fewCodes && r.recent.HandedOut > 0 && r.recent.HandedOut != r.recent.Issued: // else each is made for who gets it
		r.Attention = wire.AttentionFewCodes
	case m.End != 0 && m.End < s.now+soonMillis && m.End-max(m.Start, m.Created) > paceMillis: // a short one is meant to end
		r.Attention = wire.AttentionEndsSoon
	}
	return nil
}

func (r *progress) mostCodesAreOff() bool {
	return r.CodesOff > 0 && (r.codes-r.CodesOff)*littlePart < r.codes
}

// isUsedUp reports a limit that is used up for good.
func (r *progress) isUsedUp() bool {
	return slices.ContainsFunc([]*wire.Allowance{r.Uses, r.Budget}, func(a *wire.Allowance) bool { return a != nil && a.Period == "" && a.UsedUp })
}

// isMended reports a campaign that was changed, or one of its rules, and has not been refused for its most
// frequent reason since. Refusals are counted by the minute, so that of the change is left out.
func (s *survey) isMended(ctx context.Context, r *progress) bool {
	m, v := r.of, s.e.core.Catalog.View()
	changed := m.Updated
	for _, a := range m.Rules {
		if rule := v.ValidationRule(a.Rule); rule != nil {
			changed = max(changed, rule.Updated)
		}
	}
	if changed <= max(m.Created, s.now-paceMillis) {
		return false
	}
	since, missing, err := s.e.countsOfAll(ctx, &refusals.CountQuery{Project: m.Project, Campaign: m.Ordinal, ByCampaign: true,
		Key: r.RefusedKey, ByCause: true, From: wholeMinute(changed) + minuteMillis})
	// Where that is not known, it still needs somebody.
	return err == nil && len(missing) == 0 && !slices.ContainsFunc(since.Rows, func(c refusals.Count) bool { return c.Cause == r.RefusedCause })
}

// hasFixedCodes reports a campaign that makes no codes as they are needed.
func hasFixedCodes(m *catalog.Campaign) bool { return m.Type == wire.CampaignStatic && !IsPromotion(m) }

// count reads the counters of a campaign.
func (s *survey) count(ctx context.Context, r *progress) error {
	if r.counted {
		return nil
	}
	m := r.of
	n, _, err := s.e.Views.CampaignCounts(m.Project, m.Ordinal)
	if err != nil {
		return ViewError(s.c, err)
	}
	r.counted, r.Used, r.codes, r.CodesOff = true, n.Redemptions-n.RolledBack, s.e.CodesOf(m), n.Disabled
	for _, l := range s.e.LimitsUsed(ctx, s.c, s.p, m) {
		for _, measure := range limitMeasures(&l.CampaignLimit) {
			if most, ok := measure.most.Get(); ok {
				a := &wire.Allowance{Limit: most, Used: l.Used, Locked: l.Locked, Period: l.Period, UsedUp: l.UsedUp, AllReserved: l.AllReserved}
				period, _ := promo.Period(l.Period).At(int64(l.Until)-1, s.e.ZoneOf(s.p, m))
				r.limits = append(r.limits, measured{a, measure.name, period.From})
				r.limitedBy(measure.name, a)
			}
		}
	}
	s.countCodes(r, &n)
	mostly := ""                                   // a key and its cause
	for key, times := range s.refused[m.Ordinal] { // order: a tie goes to the first key of the alphabet
		r.Refused += times
		if most := s.refused[m.Ordinal][mostly]; times > most || times == most && key < mostly {
			mostly = key
		}
	}
	r.RefusedKey, r.RefusedCause, _ = strings.Cut(mostly, " ")
	return nil
}

// countCodes adds the limits that a fixed number of codes is.
func (s *survey) countCodes(r *progress, n *views.Counts) {
	if hasFixedCodes(r.of) && n.Held > 0 {
		r.CodesLeft = wire.Some(max(0, r.codes-n.Held))
	}
	if all := s.e.limitOfCodes(r.of, n); all != nil {
		r.limitedBy(wire.MeasureRedemptions, all)
	}
}

// limitedBy keeps the limit of uses, and the one of money, of which the smallest part is free.
func (r *progress) limitedBy(measure string, a *wire.Allowance) {
	free := func(a *wire.Allowance) float64 {
		if a.UsedUp && a.Period == "" {
			return -1 // the next period does not mend it
		}
		if a.UsedUp || a.AllReserved {
			return 0
		}
		return float64(a.Free()) / float64(a.Limit)
	}
	switch {
	case measure == wire.MeasureRedemptions && (r.Uses == nil || free(a) < free(r.Uses)):
		r.Uses = a
	case measure != wire.MeasureRedemptions && (r.Budget == nil || free(a) < free(r.Budget)):
		r.Budget, r.measure = a, measure
	}
}

func wholeMinute(at int64) int64 { return at - at%minuteMillis }

// complete reads what only the rows of a page need.
func (s *survey) complete(ctx context.Context, r *progress) error {
	if err := s.count(ctx, r); err != nil {
		return err
	}
	if r.State == wire.StateRunning && (r.Uses != nil || r.Budget != nil) {
		if err := s.pace(r); err != nil {
			return err
		}
	}
	w := s.e.weeksAt(s.p, s.now)
	sums, _, err := s.e.Views.Spans(r.of.Project, r.of.Ordinal, []int64{w.last.From, w.last.Until, w.this.From, w.this.Until})
	if err != nil {
		return ViewError(s.c, err)
	}
	r.LastWeek, r.ThisWeek = sums[0].Redemptions, sums[2].Redemptions
	return nil
}
