package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
)

// HasTimedPoints reports whether a card has expiring or pending points.
func HasTimedPoints(v *CodeView) bool { return v.lots != nil || v.pending != nil }

// CardLots returns the expiring points of a card, including those whose expiration has no record yet.
func CardLots(v *CodeView) journal.Lots { return v.lots }

// CardPendings returns the points of a card that have not activated yet.
func CardPendings(v *CodeView) Pendings { return v.pending }

// advanceTo activates pending points and expires lots in v as of now.
func (v *CodeView) advanceTo(now int64) {
	for e, rest, ok := v.pending.first(); ok && e.From <= now; e, rest, ok = rest.first() {
		v.pending = rest
		repaid := min(e.Amount, v.Debt)
		remaining := e.Amount - repaid
		v.Debt -= repaid
		v.Balance, v.Issued, v.Come = v.Balance+remaining, v.Issued+remaining, v.Come+e.Amount
		v.Updated = max(v.Updated, e.From)

		if e.Until != 0 && remaining > 0 {
			v.lots = v.lots.With(e.Until, remaining)
		}
	}

	n, ended := v.lots.Expired(now)
	v.Balance += v.Ended - ended
	v.Issued += v.Ended - ended

	if v.Ended = ended; n > 0 {
		v.Updated = max(v.Updated, v.lots.Until(n-1)) // expiration counts as an update
	}
}

// AdvanceToClock updates the points in v to a time after replicated time.
func AdvanceToClock(v *CodeView, clock int64) {
	ended := v.Ended
	v.advanceTo(clock)
	v.EndedByClock = v.Ended > ended
}

// StoreDuePoints stores the activations and expirations that v reflects, and clears them in v.
func (c Code) StoreDuePoints(v *CodeView) {
	expired, _ := v.lots.Expired(c.table.clock.Now())

	c.SetBalance(v.Balance, v.Issued, v.Updated)
	c.SetPoints(slices.Clone(v.lots[expired*journal.LotBytes:]), slices.Clone(v.pending))

	if c.extra().debt() != v.Debt {
		c.SetDebt(v.Debt)
	}

	extra := c.extra()
	v.Ended, v.Come = 0, 0
	v.lots, v.pending = extra.lots(), extra.pendings()
}

// PointsUntil returns the points that expire at the given time. They remain after that time until a
// record of the expiration is written.
func (v *CodeView) PointsUntil(until int64) (points int64) {
	for i := range v.lots.Len() {
		if v.lots.Until(i) == until {
			points += v.lots.Amount(i)
		}
	}

	return points
}

// EachEnd calls f for each unexpired lot, in order of expiration.
func (v *CodeView) EachEnd(f func(until, points int64)) {
	left := v.Ended

	for i := range v.lots.Len() {
		if left > 0 { // skip expired lots
			left -= v.lots.Amount(i)
			continue
		}

		f(v.lots.Until(i), v.lots.Amount(i))
	}
}
