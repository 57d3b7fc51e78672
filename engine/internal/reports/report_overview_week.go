package reports

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// weeks holds this week through the current minute, and last week through the same local time.
type weeks struct {
	zone       *time.Location
	this, last discount.Interval
}

func (svc *Service) weeksAt(p *catalog.Project, now int64) weeks {
	w := weeks{zone: svc.domain.ZoneOf(p, new(catalog.Campaign))}
	w.this, _ = discount.Week.At(now, w.zone)
	w.last, _ = discount.Week.At(w.this.From-1, w.zone)
	then := time.UnixMilli(wholeMinute(now)).In(w.zone).AddDate(0, 0, -7).UnixMilli()
	w.this.Until, w.last.Until = wholeMinute(now)+minuteMillis, min(max(then+minuteMillis, w.last.From), w.last.Until)
	return w
}

// WeekOverview compares the project's current week with the previous one, as of the views.
func (svc *Service) WeekOverview(ctx context.Context, c core.Call) (*wire.WeekOverview, error) {
	_, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	now := svc.core.Clock.UnixMilli()
	w := svc.weeksAt(p, now)
	days := []int64{w.last.From} // boundaries of 14 days
	for range 14 {
		day, _ := discount.Day.At(days[len(days)-1], w.zone)
		days = append(days, day.Until)
	}
	edges := append(slices.Clone(days), w.last.Until, w.this.Until)
	slices.Sort(edges)
	spans, asOf, err := svc.domain.Views.Spans(p.Ordinal, 0, slices.Compact(edges))
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	out := &wire.WeekOverview{Object: "week_overview", TimeZone: w.zone.String(), Currency: p.Currency, AsOf: wire.Time(asOf),
		ThisWeek: sumBetween(spans, w.this.From, w.this.Until), LastWeek: sumBetween(spans, w.last.From, w.last.Until)}
	for i := range 7 {
		from, until := days[7+i], days[8+i]
		day := wire.WeekDay{Date: dateOf(from, w.zone), LastWeek: sumBetween(spans, days[i], days[i+1]).Redeemed}
		if from <= now {
			day.ThisWeek = wire.Some(sumBetween(spans, from, min(until, w.this.Until)).Redeemed)
		}
		if from <= now && now < until {
			day.LastWeekSoFar = wire.Some(sumBetween(spans, days[i], w.last.Until).Redeemed)
		}
		out.Days = append(out.Days, day)
	}
	for _, week := range []*wire.WeekSums{&out.ThisWeek, &out.LastWeek} {
		found, incomplete, err := svc.declinesBetween(ctx, &c, p, int64(week.From), int64(week.Until))
		if err != nil {
			return nil, err
		}
		week.Refused, out.RefusalsIncomplete = int64(found.Total), out.RefusalsIncomplete || incomplete
	}

	if err := svc.addRecentDays(ctx, &c, p, w.zone, out); err != nil {
		return nil, err
	}
	return out, nil
}

// sumBetween totals the spans that start in [from, until).
func sumBetween(spans []views.Bucket, from, until int64) wire.WeekSums {
	out := wire.WeekSums{From: wire.Time(from), Until: wire.Time(until)}
	for i := range spans {
		if b := &spans[i]; b.Start >= from && b.Start < until {
			out.Redeemed += b.Redemptions
			out.DiscountAmount += b.Discount
			out.OrderAmount += b.Order
		}
	}
	return out
}

// declinesBetween counts a project's declines on all nodes, tolerating incomplete results.
func (svc *Service) declinesBetween(ctx context.Context, c *core.Call, p *catalog.Project, from, until int64) (_ declinelog.Counts, incomplete bool, _ error) {
	return svc.availableDeclines(ctx, c, &declinelog.CountQuery{Project: p.Ordinal, From: from, Until: until, ByCause: true})
}

// availableDeclines runs a query on all nodes. Missing nodes or too many rows make it incomplete.
func (svc *Service) availableDeclines(ctx context.Context, c *core.Call, q *declinelog.CountQuery) (_ declinelog.Counts, incomplete bool, _ error) {
	found, missing, err := svc.clusterDeclineCounts(ctx, q)
	switch {
	case errors.Is(err, declinelog.ErrTooManyRows):
		return declinelog.Counts{}, true, nil
	case err != nil:
		return declinelog.Counts{}, true, core.Fail(c, wire.KeyUnavailable, err.Error())
	}
	return *found, len(missing) > 0, nil
}
