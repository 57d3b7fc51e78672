package reports

import (
	"bytes"
	"context"
	"math"
	"reflect"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// forecast projects when a running campaign reaches its limits, from its last seven days.
func (s *overviewBuilder) forecast(r *progress) error { return s.forecastAfter(r, r.campaign) }

// forecastAfter forecasts r.of, a proposed version of stored.
func (s *overviewBuilder) forecastAfter(r *progress, stored *catalog.Campaign) error {
	if r.recent != nil {
		return nil
	}
	m, until := r.campaign, wholeMinute(s.now)+minuteMillis
	from := min(wholeMinute(max(s.now-rateWindowMillis, stored.Start, stored.Created)), until-minuteMillis)
	edges, discounts := s.discountsBetween(stored, from, until)
	sums, _, err := s.e.domain.Views.Spans(m.Project, m.Ordinal, edges)
	if err != nil {
		return domain.ViewError(s.c, err)
	}
	r.recent = new(views.Bucket)
	taken, former := map[string]float64{}, false
	for i := range sums {
		b := &sums[i]
		times, known := costRatio(discounts[i], m.Voucher.Discount)
		former = former || !known && b.Discount > 0
		taken[wire.MeasureRedemptions] += float64(b.Redemptions - b.RolledBack)
		taken[wire.MeasureDiscountAmount] += float64(b.Discount-b.DiscountBack) * times
		taken[wire.MeasureGiftAmount] += float64(b.Gift - b.GiftBack)
		taken[wire.MeasureOrderAmount] += float64(b.Order - b.OrderBack)
		r.recent.Redemptions += b.Redemptions
		r.recent.HandedOut += b.HandedOut
		r.recent.Issued += b.Issued
	}
	if r.usesMeasure == wire.MeasureRedemptions { // the views have no rate of units or new customers
		forecastLimit(r.Uses, taken[wire.MeasureRedemptions], r.recent.Redemptions, from, until, m.End)
	}
	forecastLimit(r.Budget, taken[r.measure], r.recent.Redemptions, from, until, m.End)
	if former && r.measure == wire.MeasureDiscountAmount && r.Budget.Period == "" && !r.Budget.TooEarly {
		r.Budget.FormerDiscount = true
	}
	return nil
}

// discountsBetween splits an interval at the minutes in which the campaign's terms changed, and
// returns each span's discount.
func (s *overviewBuilder) discountsBetween(m *catalog.Campaign, from, until int64) (edges []int64, discounts [][]byte) {
	edges, discounts = []int64{until}, [][]byte{m.Voucher.Discount}
	for i := 0; m.Terms >= from && i < len(m.Former); i++ { // newest first
		at := s.changedAt(m.Former[i].Until)
		if at < from {
			break
		}
		edges, discounts = append(edges, min(wholeMinute(at)+minuteMillis, edges[i])), append(discounts, m.Former[i].Discount)
	}
	edges = append(edges, from)
	slices.Reverse(edges)
	slices.Reverse(discounts)
	return edges, discounts
}

// changedAt returns the time of the campaign update at a catalog index, or 0 if older than seven
// days.
func (s *overviewBuilder) changedAt(index uint64) int64 {
	if s.changes == nil {
		s.changes = map[uint64]int64{}
		s.e.core.Catalog.View().JournalBefore(0, func(r *catalog.Record) bool {
			if r.Kind == wire.EventCampaignUpdated {
				s.changes[r.Index] = r.Stamp
			}
			return r.Stamp >= s.now-rateWindowMillis
		})
	}
	return s.changes[index]
}

// costRatio returns the cost of a discount relative to a former one. It is known if they differ
// only in percentage or amount.
func costRatio(former, now []byte) (times float64, known bool) {
	if bytes.Equal(former, now) {
		return 1, true
	}
	a, _, errA := discount.DecodeDiscount(former)
	b, _, errB := discount.DecodeDiscount(now)
	previous, current := float64(a.PercentOff)+float64(a.AmountOff), float64(b.PercentOff)+float64(b.AmountOff) // only one is set
	a.PercentOff, a.AmountOff = b.PercentOff, b.AmountOff
	if errA != nil || errB != nil || previous == 0 || !reflect.DeepEqual(a, b) {
		return 1, false
	}
	if b.AmountLimit > 0 || b.AggregatedAmountLimit > 0 {
		return max(1, current/previous), true // capped orders may stay capped
	}
	return current / previous, true
}

// forecastLimit extrapolates the usage in an interval to the limit's exhaustion time and its shortfall at
// end.
func forecastLimit(a *wire.Allowance, taken float64, uses, from, until, end int64) {
	if a == nil || a.Period != "" || taken <= 0 {
		return
	}
	span := rateWindowMillisMin
	if a.Used*lowDivisor >= a.Limit {
		span = rushMillisMin
	}
	if a.TooEarly = uses < rateUsesMin || until-from < span; a.TooEarly {
		return
	}
	if left := end - until; left > 0 && left <= extrapolationMax*(until-from) {
		a.Missing = max(0, int64(math.Ceil(taken*float64(left)/float64(until-from)))-a.Free())
	}
	if lasts := float64(a.Free()) / taken * float64(until-from); !a.UsedUp && lasts > 0 && lasts < float64(forecastMillisMax) {
		a.EmptyAt = wire.Time(wholeMinute(until + int64(lasts)))
	}
}

// forecastChange forecasts a running campaign's limits after a change.
func (s *overviewBuilder) forecastChange(ctx context.Context, stored, changed *catalog.Campaign, counts *views.Counts, out *wire.Preflight) error {
	if campaigns.StateOf(stored, s.now) != wire.StateRunning {
		return nil
	}
	r := &progress{campaign: changed, codes: out.Codes.Count}
	r.Used = counts.Redemptions - counts.RolledBack
	used := s.e.redemption.LimitsUsed(ctx, s.c, s.p, stored)
	for _, l := range changed.Limits {
		if l.Scope != wire.ScopePerCampaign || l.Period != "" {
			continue
		}
		a := &wire.Allowance{Limit: l.Most}
		for i := range used {
			for _, measure := range render.LimitMeasures(&used[i].CampaignLimit) {
				if _, has := measure.Most.Get(); has && measure.Name == l.Measure && used[i].Period == "" {
					a.Used, a.Locked = used[i].Used, used[i].Locked
				}
			}
		}
		a.UsedUp = s.e.redemption.IsUsedUp(changed, l.Measure, a.Limit, a.Used)
		r.limitedBy(l.Measure, a)
	}
	s.countCodes(r, counts)
	out.Uses, out.Budget = r.Uses, r.Budget
	return s.forecastAfter(r, stored)
}
