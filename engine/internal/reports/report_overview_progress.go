package reports

import (
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// Thresholds at which a running campaign needs attention; see docs/guides/campaigns.md.
const (
	minuteMillis = int64(60_000)
	// rateWindowMillis is the sampling window, which covers each weekday once.
	rateWindowMillis = 7 * 24 * 60 * minuteMillis
	// rateUsesMin is the minimum sample. Fewer uses may be one customer or a test.
	rateUsesMin = 5
	// rateWindowMillisMin is the minimum window, which covers quiet hours. Once a tenth of a limit is
	// used, rushMillisMin suffices.
	rateWindowMillisMin, rushMillisMin = 24 * 60 * minuteMillis, 60 * minuteMillis
	// warnMillis is the advance warning before a limit runs out.
	warnMillis = 2 * rateWindowMillis
	// earlyMillis is warnMillis for a campaign with an end date. It is longer, to expose an
	// insufficient increase.
	earlyMillis = 30 * 24 * 60 * minuteMillis
	// extrapolationMax bounds a shortfall forecast, as a multiple of the sampled span.
	extrapolationMax = 10
	// forecastMillisMax bounds a forecast to a year.
	forecastMillisMax = 52 * rateWindowMillis
	// soonMillis is the advance warning before a campaign ends: a weekend and a day.
	soonMillis = 3 * 24 * 60 * minuteMillis
	// A limit with less than 1/lowDivisor left is nearly exhausted at any rate.
	lowDivisor = 10
	// declineAlertThreshold per week is more than a few customers retrying.
	declineAlertThreshold = 20
)

// overviewBuilder holds the state of one overview request.
type overviewBuilder struct {
	e        *Service
	c        *core.Call
	p        *catalog.Project
	now      int64
	declines map[uint32]map[string]int64 // last seven days, by campaign and reason
	changes  map[uint64]int64            // see changedAt
	running  map[uint32]*progress        // by campaign
	live     listindex.Set               // the campaigns that have not ended by now
}

// progress is an overview row under construction.
type progress struct {
	wire.CampaignProgress
	campaign    *catalog.Campaign
	codes       int64
	limits      []measuredLimit // campaign-wide
	measure     string          // of Budget
	usesMeasure string          // of Uses
	counted     bool            // count has run
	recent      *views.Bucket   // last seven days; set by survey.pace
}

// measuredLimit is a limit with its measure and the start of its period.
type measuredLimit struct {
	*wire.Allowance
	measure string
	from    int64
}

func (s *overviewBuilder) countDeclines(ctx context.Context) (incomplete bool, err error) {
	found, incomplete, err := s.e.declinesBetween(ctx, s.c, s.p, s.now-rateWindowMillis, 0)
	s.declines = map[uint32]map[string]int64{}
	for _, row := range found.Rows {
		if s.declines[row.Campaign] == nil {
			s.declines[row.Campaign] = map[string]int64{}
		}
		s.declines[row.Campaign][row.Key+" "+row.Cause] += int64(row.N)
	}
	return incomplete, err
}

// setAttention sets the most urgent reason that a running campaign needs attention.
func (s *overviewBuilder) setAttention(ctx context.Context, r *progress) error {
	if err := s.count(ctx, r); err != nil {
		return err
	}
	if r.isUsedUp() {
		r.Attention = wire.AttentionUsedUp
		if r.Uses != nil && r.Uses.UsedUp && r.Uses.CodesClosed > 0 && r.mostCodesDisabled() {
			r.Attention = wire.AttentionCodesOff
		}
		return nil
	}
	if s.reservationsDecline(ctx, r) || s.limitDeclines(ctx, r) {
		r.Attention = wire.AttentionLimitRefuses
		return nil
	}
	// Periodic limits are expected to be reached, and reset soon.
	limits := slices.DeleteFunc([]*wire.Allowance{r.Uses, r.Budget}, func(a *wire.Allowance) bool { return a == nil || a.Period != "" })
	// Early usage predicts little. Without an end date, a limit is expected to be reached
	// eventually.
	gone, ahead := int64(2), warnMillis
	if r.campaign.End != 0 {
		gone, ahead = lowDivisor, min(earlyMillis, r.campaign.End-s.now)
	}
	hasPace := func(a *wire.Allowance) bool { return (a.Limit-a.Free())*gone >= a.Limit }
	left, handsOut := r.CodesLeft.Get()
	fewCodes := handsOut && left*lowDivisor < r.codes
	if fewCodes || r.Refused >= declineAlertThreshold || slices.ContainsFunc(limits, hasPace) {
		if err := s.forecast(r); err != nil {
			return err
		}
	}
	runsOut := func(a *wire.Allowance) bool {
		at := int64(a.EmptyAt)
		return a.Free()*lowDivisor < a.Limit || hasPace(a) && at != 0 && at < s.now+ahead
	}
	switch m := r.campaign; {
	case hasFixedCodes(m) && r.codes == 0 && m.Voucher.Type != wire.VoucherGift: // cards are issued on sale
		r.Attention = wire.AttentionNoCodes
	case r.mostCodesDisabled():
		r.Attention = wire.AttentionCodesOff
	case slices.ContainsFunc(limits, runsOut):
		r.Attention = wire.AttentionRunsOut
	case r.Refused >= declineAlertThreshold && r.Refused > r.recent.Redemptions && !s.isResolved(ctx, r):
		r.Attention = wire.AttentionRefused
	// otherwise codes are issued on demand
	case fewCodes && r.recent.HandedOut > 0 && r.recent.HandedOut != r.recent.Issued:
		r.Attention = wire.AttentionFewCodes
	// short campaigns are expected to end
	case m.End != 0 && m.End < s.now+soonMillis && m.End-max(m.Start, m.Created) > rateWindowMillis:
		r.Attention = wire.AttentionEndsSoon
	}
	return nil
}

func (r *progress) mostCodesDisabled() bool {
	return r.CodesOff > 0 && (r.codes-r.CodesOff)*lowDivisor < r.codes
}

// isUsedUp reports whether a lifetime limit is exhausted.
func (r *progress) isUsedUp() bool {
	return slices.ContainsFunc([]*wire.Allowance{r.Uses, r.Budget}, func(a *wire.Allowance) bool { return a != nil && a.Period == "" && a.UsedUp })
}

// isResolved reports whether the most frequent decline has stopped since the campaign or its rules
// changed. Counts are per minute, so the minute of the change is excluded.
func (s *overviewBuilder) isResolved(ctx context.Context, r *progress) bool {
	m, v := r.campaign, s.e.core.Catalog.View()
	changed := m.Updated
	for _, a := range m.Rules {
		if rule := v.ValidationRule(a.Rule); rule != nil {
			changed = max(changed, rule.Updated)
		}
	}
	if changed <= max(m.Created, s.now-rateWindowMillis) {
		return false
	}
	since, missing, err := s.e.clusterDeclineCounts(ctx, &declinelog.CountQuery{Project: m.Project, Campaign: m.Ordinal, ByCampaign: true,
		Key: r.RefusedKey, ByCause: true, From: wholeMinute(changed) + minuteMillis})
	// If in doubt, keep the warning.
	return err == nil && len(missing) == 0 && !slices.ContainsFunc(since.Rows, func(c declinelog.Count) bool { return c.Cause == r.RefusedCause })
}

// hasFixedCodes reports whether a campaign does not generate codes on demand.
func hasFixedCodes(m *catalog.Campaign) bool {
	return m.Type == wire.CampaignStatic && !offerterms.IsPromotion(m)
}

func (s *overviewBuilder) count(ctx context.Context, r *progress) error {
	if r.counted {
		return nil
	}
	m := r.campaign
	r.counted, r.codes = true, s.e.domain.CountCodes(m)
	for _, l := range s.e.redemption.LimitsUsed(ctx, s.c, s.p, m) {
		for _, measure := range render.LimitMeasures(&l.CampaignLimit) {
			if maximum, ok := measure.Most.Get(); ok {
				a := &wire.Allowance{Limit: maximum, Used: l.Used, Locked: l.Locked, Period: l.Period, UsedUp: l.UsedUp, AllReserved: l.AllReserved}
				period, _ := discount.Period(l.Period).At(int64(l.Until)-1, s.e.domain.ZoneOf(s.p, m))
				r.limits = append(r.limits, measuredLimit{a, measure.Name, period.From})
				r.limitedBy(measure.Name, a)
			}
		}
	}

	// A promotion's hidden codes cannot be disabled or assigned, and thousands may be running.
	if r.codes > 0 && !offerterms.IsPromotion(m) {
		n, _, err := s.e.domain.Views.CampaignCounts(m.Project, m.Ordinal)
		if err != nil {
			return domain.ViewError(s.c, err)
		}

		r.CodesOff = n.Disabled
		s.countCodes(r, &n)
	}

	mostly := ""                                    // key and cause
	for key, times := range s.declines[m.Ordinal] { // order: ties go to the alphabetically first key
		r.Refused += times
		if maximum := s.declines[m.Ordinal][mostly]; times > maximum || times == maximum && key < mostly {
			mostly = key
		}
	}
	r.RefusedKey, r.RefusedCause, _ = strings.Cut(mostly, " ")
	return nil
}

// countCodes adds the limits implied by a fixed set of codes.
func (s *overviewBuilder) countCodes(r *progress, n *views.Counts) {
	if hasFixedCodes(r.campaign) && n.Held > 0 {
		r.CodesLeft = wire.Some(max(0, r.codes-n.Held))
	}
	if all := s.e.limitOfCodes(r.campaign, n); all != nil {
		r.limitedBy(wire.MeasureRedemptions, all)
	}
}

// limitedBy tracks the tightest usage limit and the tightest budget.
func (r *progress) limitedBy(measure string, a *wire.Allowance) {
	free := func(a *wire.Allowance) float64 {
		if a.UsedUp && a.Period == "" {
			return -1 // never resets
		}
		if a.UsedUp || a.AllReserved {
			return 0
		}
		return float64(a.Free()) / float64(a.Limit)
	}
	switch {
	case !domain.IsAmount(measure) && (r.Uses == nil || free(a) < free(r.Uses)):
		r.Uses, r.usesMeasure = a, measure
	case domain.IsAmount(measure) && (r.Budget == nil || free(a) < free(r.Budget)):
		r.Budget, r.measure = a, measure
	}
}

func wholeMinute(at int64) int64 { return at - at%minuteMillis }

// complete loads the data that only displayed rows need.
func (s *overviewBuilder) complete(ctx context.Context, r *progress) error {
	if err := s.count(ctx, r); err != nil {
		return err
	}
	if r.State == wire.StateRunning && (r.Uses != nil || r.Budget != nil) {
		if err := s.forecast(r); err != nil {
			return err
		}
	}

	n, _, err := s.e.domain.Views.CampaignCounts(r.campaign.Project, r.campaign.Ordinal)
	if err != nil {
		return domain.ViewError(s.c, err)
	}
	r.Used = n.Redemptions - n.RolledBack

	w := s.e.weeksAt(s.p, s.now)
	sums, _, err := s.e.domain.Views.Spans(r.campaign.Project, r.campaign.Ordinal, []int64{w.last.From, w.last.Until, w.this.From, w.this.Until})
	if err != nil {
		return domain.ViewError(s.c, err)
	}
	r.LastWeek, r.ThisWeek = sums[0].Redemptions, sums[2].Redemptions
	return nil
}
