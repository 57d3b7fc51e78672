package domain

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Points expire at the end of a day in the program's time zone. The shard receives the resulting
// instant.

const periodMonthsMax = 1200

// CompilePointsExpiry validates and encodes expiration rules; nil means none.
func CompilePointsExpiry(c *core.Call, w *wire.PointsExpiration, key, field string) (json.RawMessage, error) {
	if !w.IsSet() {
		return nil, nil
	}
	if place, reason := CheckPointsExpiry(w); reason != "" {
		return nil, core.Field(c, key, field+place, reason)
	}
	text, err := json.Marshal(w)
	return text, WireError(c, err)
}

// CheckPointsExpiry returns the invalid field of expiration rules and the reason, or empty strings.
func CheckPointsExpiry(w *wire.PointsExpiration) (field, reason string) {
	within := func(n wire.Opt[int64], maximum int64) bool {
		return n.Set && !n.Null && n.Value >= 1 && n.Value <= maximum
	}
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

// ReadPointsExpiry reads what CompilePointsExpiry made; nil for none.
func ReadPointsExpiry(stored json.RawMessage) *wire.PointsExpiration {
	w := new(wire.PointsExpiration)
	if len(stored) == 0 || json.Unmarshal(stored, w) != nil {
		return nil
	}
	return w
}

func daysIn(year int, month time.Month) int {
	return time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
}

// pointsExpiryAt returns the expiration of points earned at a time: midnight after their last valid
// day.
func pointsExpiryAt(w *wire.PointsExpiration, zone *time.Location, at int64) int64 {
	year, month, day := time.UnixMilli(at).In(zone).Date()
	if w.PeriodType == wire.PointsOnFixedDay {
		fixed, last := time.Month(w.FixedMonth.Value), int(w.FixedDay.Value)
		if month > fixed || month == fixed && day >= min(last, daysIn(year, fixed)) {
			year++ // points earned on that day last a year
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

// EarnedPointsExpiry returns the expiration of points earned at a time, or 0 for never. r may be nil.
func (svc *Service) EarnedPointsExpiry(program *catalog.Campaign, r *EarningContent, at int64) int64 {
	if program == nil {
		return 0
	}
	w := ReadPointsExpiry(program.Voucher.PointsEnd)
	if r != nil && r.Ends != nil {
		w = r.Ends
	}
	if w == nil {
		return 0
	}
	return pointsExpiryAt(w, svc.ZoneOf(svc.core.Catalog.View().Project(program.Project), program), at)
}

// AddedPointsExpiry returns the expiration of manually added points, or 0 for never.
func (svc *Service) AddedPointsExpiry(c *core.Call, card *shard.Look, req *wire.PointsChange) (int64, error) {
	v, now := svc.core.Catalog.View(), svc.core.Clock.UnixMilli()
	program := v.Campaign(card.View.Campaign)
	switch {
	case req.ExpirationDate != 0 && req.ExpirationType != "" && req.ExpirationType != wire.PointsEndByDate:
		return 0, core.Field(c, wire.KeyInvalidAddBalanceParams, "expiration_date", "is only allowed with the expiration_type "+wire.PointsEndByDate)
	case req.ExpirationDate == 0 && req.ExpirationType == wire.PointsEndByDate:
		return 0, core.Field(c, wire.KeyInvalidAddBalanceParams, "expiration_date", "is required with the expiration_type "+wire.PointsEndByDate)
	case req.ExpirationDate != 0:
		var start wire.Time
		end := req.ExpirationDate
		svc.ResolveDates(ProjectOf(c, v), program, &start, &end)
		if int64(end) <= now && !card.HasReceipt {
			return 0, core.Field(c, wire.KeyInvalidAddBalanceParams, "expiration_date", "is in the past, so the points could not be spent")
		}
		return int64(end), nil
	case req.ExpirationType == wire.PointsStay:
		return 0, nil
	}
	return svc.EarnedPointsExpiry(program, nil, now), nil
}

// ExpiryOf returns the expiration of a ledger entry's points, or 0 for never.
func ExpiryOf(rec *journal.Record) (until int64) {
	journal.EachLot(rec, func(end, _ int64) { until = end })
	return until
}

// ZoneOfCode returns the time zone of a code's dates.
func (svc *Service) ZoneOfCode(v catalog.View, code *tables.CodeView) *time.Location {
	campaign := v.Campaign(code.Campaign)
	if campaign == nil {
		campaign = new(catalog.Campaign)
	}
	return svc.ZoneOf(v.Project(code.Project), campaign)
}

// LastDay returns the last date before an exclusive end.
func LastDay(until int64, zone *time.Location) string {
	return time.UnixMilli(until - 1).In(zone).Format(time.DateOnly)
}
