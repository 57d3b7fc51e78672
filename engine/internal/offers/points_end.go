package offers

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// When points end. A program or an earning rule says it in days, and points end with a day, by the
// clocks of the program. The shard is told the instant.

// periodMonthsMax is far above every promise that a shop makes.
const periodMonthsMax = 1200

// compilePointsEnd checks rules and brings them into the catalog's form; nil for none.
func compilePointsEnd(c *core.Call, w *wire.PointsExpiration, key, field string) (json.RawMessage, error) {
	if !w.IsSet() {
		return nil, nil
	}
	if place, why := CheckPointsEnd(w); why != "" {
		return nil, core.Field(c, key, field+place, why)
	}
	text, err := json.Marshal(w)
	return text, OrNil(c, err)
}

// CheckPointsEnd says what is wrong with rules, and where.
func CheckPointsEnd(w *wire.PointsExpiration) (field, why string) {
	within := func(n wire.Opt[int64], most int64) bool { return n.Set && !n.Null && n.Value >= 1 && n.Value <= most }
	switch {
	case w == nil:
		return "", ""
	case w.PeriodType == "":
		return ".period_type", "is required: " + wire.PointsAfterMonths + " or " + wire.PointsOnFixedDay
	case w.PeriodType == wire.PointsOnFixedDay && !within(w.FixedMonth, 12):
		return ".fixed_month", "must be from 1 to 12"
	case w.PeriodType == wire.PointsOnFixedDay && !within(w.FixedDay, int64(daysIn(2000, time.Month(w.FixedMonth.Value)))): // a leap year
		return ".fixed_day", "must be a day of the month"
	case w.PeriodType == wire.PointsOnFixedDay:
		return "", ""
	case !within(w.PeriodValue, periodMonthsMax):
		return ".period_value", "must be a number of months, from 1 to " + strconv.Itoa(periodMonthsMax)
	case w.RoundingType == wire.RoundParticularMonth && !within(w.RoundingValue, 12):
		return ".rounding_value", "must be a month, from 1 to 12"
	}
	return "", ""
}

// readPointsEnd reads what compilePointsEnd made; nil for none.
func readPointsEnd(stored json.RawMessage) *wire.PointsExpiration {
	w := new(wire.PointsExpiration)
	if len(stored) == 0 || json.Unmarshal(stored, w) != nil {
		return nil
	}
	return w
}

func daysIn(year int, month time.Month) int {
	return time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
}

// pointsEndAt is the instant at which points end that come at another one: the beginning of the day
// after their last one.
func pointsEndAt(w *wire.PointsExpiration, zone *time.Location, at int64) int64 {
	year, month, day := time.UnixMilli(at).In(zone).Date()
	if w.PeriodType == wire.PointsOnFixedDay {
		fixed, last := time.Month(w.FixedMonth.Value), int(w.FixedDay.Value)
		if month > fixed || month == fixed && day >= min(last, daysIn(year, fixed)) {
			year++ // what comes on the day itself lasts a year
		}
		return time.Date(year, fixed, min(last, daysIn(year, fixed))+1, 0, 0, 0, 0, zone).UnixMilli()
	}
	months := int(month) - 1 + int(w.PeriodValue.Value)
	year, month = year+months/12, time.Month(months%12+1)
	round := func(size int) { month, day = (month+time.Month(size)-1)/time.Month(size)*time.Month(size), 31 }
	switch w.RoundingType {
	case wire.RoundMonth:
		round(1)
	case wire.RoundQuarter:
		round(3)
	case wire.RoundHalfYear:
		round(6)
	case wire.RoundYear:
		round(12)
	case wire.RoundParticularMonth:
		if named := time.Month(w.RoundingValue.Value); named < month {
			year, month, day = year+1, named, 31
		} else {
			month, day = named, 31
		}
	}
	return time.Date(year, month, min(day, daysIn(year, month))+1, 0, 0, 0, 0, zone).UnixMilli()
}

// EndOfEarned is when points end that somebody gets in a program at an instant, by an earning rule
// or without one (nil); 0: never.
func (e *Offers) EndOfEarned(program *catalog.Campaign, r *EarningContent, at int64) int64 {
	if program == nil {
		return 0
	}
	w := readPointsEnd(program.Voucher.PointsEnd)
	if r != nil && r.Ends != nil {
		w = r.Ends
	}
	if w == nil {
		return 0
	}
	return pointsEndAt(w, e.ZoneOf(e.core.Catalog.View().Project(program.Project), program), at)
}

// endOfAdded is when points end that are put on a card by hand; 0: never.
func (e *Offers) endOfAdded(c *core.Call, card *shard.Look, req *wire.PointsChange) (int64, error) {
	v, now := e.core.Catalog.View(), e.core.Clock.UnixMilli()
	program := v.Campaign(card.View.Campaign)
	switch {
	case req.ExpirationDate != 0 && req.ExpirationType != "" && req.ExpirationType != wire.PointsEndByDate:
		return 0, core.Field(c, wire.KeyInvalidAddBalanceParams, "expiration_date", "is only allowed with the expiration_type "+wire.PointsEndByDate)
	case req.ExpirationDate == 0 && req.ExpirationType == wire.PointsEndByDate:
		return 0, core.Field(c, wire.KeyInvalidAddBalanceParams, "expiration_date", "is required with the expiration_type "+wire.PointsEndByDate)
	case req.ExpirationDate != 0:
		var start wire.Time
		end := req.ExpirationDate
		e.SettleDaysOf(ProjectOf(c, v), program, &start, &end)
		if int64(end) <= now && !card.HasReceipt {
			return 0, core.Field(c, wire.KeyInvalidAddBalanceParams, "expiration_date", "is in the past, so the points could not be spent")
		}
		return int64(end), nil
	case req.ExpirationType == wire.PointsStay:
		return 0, nil
	}
	return e.EndOfEarned(program, nil, now), nil
}

// EndOf is when the points of a ledger's entry end; 0: never.
func EndOf(rec *shard.Record) (until int64) {
	shard.EachLot(rec, func(end, _ int64) { until = end })
	return until
}

// ZoneOfCode is the time zone in which the days of a code are counted.
func (e *Offers) ZoneOfCode(v catalog.View, code *shard.CodeView) *time.Location {
	campaign := v.Campaign(code.Campaign)
	if campaign == nil {
		campaign = new(catalog.Campaign)
	}
	return e.ZoneOf(v.Project(code.Project), campaign)
}

// lastDay is the day that ends at an instant, or in which that lies.
func lastDay(until int64, zone *time.Location) string {
	return time.UnixMilli(until - 1).In(zone).Format(time.DateOnly)
}
