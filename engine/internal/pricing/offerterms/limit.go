package offerterms

import (
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Limit is a campaign limit in the request's period.
type Limit struct {
	*catalog.Limit
	Within discount.Interval
	// Date is the same calendar period in UTC. It keys the counter, so that a change of time zone
	// does not reset a budget. Only a counter unused since that change may expire at the period's
	// old end.
	Date discount.Interval
	// Term is the length of this customer's subscription, for a limit in calendar months.
	Term time.Duration
}

// Ceiling returns the maximum in the unit of the shard's counter. Most is in the unit of the API,
// and must not reach a shard.Take.
func (l *Limit) Ceiling() int64 {
	if l.Measure == wire.MeasureMonths {
		return l.Term.Milliseconds()
	}

	return l.Most
}

// LimitAt binds a limit to the period that contains at.
func LimitAt(l *catalog.Limit, at int64, zone *time.Location) *Limit {
	return new(Limit).Bind(l, at, zone)
}

// Bind is LimitAt in the memory of l.
func (l *Limit) Bind(stored *catalog.Limit, at int64, zone *time.Location) *Limit {
	p := discount.Period(stored.Period)
	within, _ := p.At(at, zone)
	date := within
	if p != discount.AllTime && zone != time.UTC {
		year, month, day := time.UnixMilli(within.From).In(zone).Date()
		date, _ = p.At(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).UnixMilli(), time.UTC)
	}
	*l = Limit{Limit: stored, Within: within, Date: date}
	return l
}
