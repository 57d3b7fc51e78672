package reports

import (
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// reportStep returns the row length in milliseconds, or 0 for calendar days and months.
func reportStep(q *queries.ReportQuery) int64 {
	switch q.Interval {
	case "minute":
		return time.Minute.Milliseconds()
	case "hour":
		return time.Hour.Milliseconds()
	}
	return 0
}

// reportRowAt returns the local minute, hour or month that contains at.
func reportRowAt(q *queries.ReportQuery, at int64, zone *time.Location) discount.Interval {
	step := reportStep(q)
	if step == 0 {
		month, _ := discount.Month.At(at, zone)
		return month
	}
	_, offset := time.UnixMilli(at).In(zone).Zone()
	from := at - (at+int64(offset)*1000)%step
	return discount.Interval{From: from, Until: from + step}
}

// reportEdges returns the boundaries of a report's rows, and normalizes q for the response.
func (svc *Service) reportEdges(c *core.Call, q *queries.ReportQuery, zone *time.Location) ([]int64, error) {
	if q.Interval == "" || q.Interval == "day" {
		q.Interval = ""
		return svc.daysOf(c, q, zone)
	}
	if reportStep(q) == 0 && q.Interval != "month" {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "interval", "must be minute, hour, day or month")
	}
	last, err := svc.parseBound(c, q, "to", q.To, zone, svc.core.Clock.UnixMilli()+1)
	if err != nil {
		return nil, err
	}
	defaultFrom := last.Until
	for range reportDays {
		defaultFrom = reportRowAt(q, defaultFrom-1, zone).From
	}
	first, err := svc.parseBound(c, q, "from", q.From, zone, max(0, defaultFrom))
	if err != nil {
		return nil, err
	}
	if first.From >= last.Until {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "from", "must not be after to")
	}
	edges := []int64{first.From}
	for at := first.From; at < last.Until; {
		if len(edges) > wire.ReportDaysMax {
			return nil, core.Field(c, wire.KeyQueryTooLarge, "from", fmt.Sprintf("A report can have at most %d rows: choose a shorter range or a longer interval", wire.ReportDaysMax))
		}
		at = min(reportRowAt(q, at, zone).Until, last.Until)
		edges = append(edges, at)
	}
	q.From, q.To = dateOf(first.From, zone), dateOf(last.Until-1, zone)
	return edges, nil
}

// parseBound returns one end of a range rounded down (From) and up (Until): a date to its day, and
// a timestamp to a row boundary. Empty text selects the time at.
func (svc *Service) parseBound(c *core.Call, q *queries.ReportQuery, field, text string, zone *time.Location, at int64) (discount.Interval, error) {
	if reportStep(q) == 0 || len(text) == len(time.DateOnly) {
		return svc.parseDay(c, field, text, zone, at)
	}
	if text != "" {
		parsed, err := time.Parse(time.RFC3339, text)
		if err != nil || parsed.Year() < 1971 || parsed.Year() > 9000 {
			return discount.Interval{}, core.Field(c, wire.KeyInvalidQueryParams, field, "must be a date, or a timestamp such as 2027-01-31T18:00:00Z")
		}
		at = parsed.UnixMilli()
	}
	return discount.Interval{From: reportRowAt(q, at, zone).From, Until: reportRowAt(q, at-1, zone).Until}, nil
}
