package tables

import (
	"cmp"
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Reservation holds a session's reserved codes. It is replaced rather than modified, so snapshots
// can read it concurrently and it needs no undo.
type Reservation struct {
	session Session
	parts   []ReservedPart
	at      int // heap index; for the writer only
}

// Session describes a reservation, apart from its codes.
type Session struct {
	Name         coupon.Hash
	Until        int64
	Customer     coupon.ID
	Paying       bool // see shard.Order
	MultiCapture bool
	Order        coupon.Hash // identifies the order, if MultiCapture is set
	Quote        []byte
}

// ReservedPart is one reserved use of a code.
type ReservedPart struct {
	Code          journal.CodePlace
	Campaign      uint32
	ByCustomer    bool // counts toward a per-customer limit
	Applied, Gift int64
	Order         int64 // order amount
	Units         int64 // discounted units
	Takes         []journal.Usage
}

// NewReservation takes ownership of its arguments. It returns nil if there is neither a part nor a quote.
func NewReservation(session Session, parts []ReservedPart) *Reservation {
	if len(parts) == 0 && len(session.Quote) == 0 {
		return nil
	}

	return &Reservation{session: session, parts: parts}
}

// Session returns the reservation's session.
func (res *Reservation) Session() Session { return res.session }

// IsMultiCapture reports whether the reservation, which may be nil, outlasts a redemption.
func (res *Reservation) IsMultiCapture() bool { return res != nil && res.session.MultiCapture }

// Len returns the number of parts.
func (res *Reservation) Len() int { return len(res.parts) }

// Parts yields copies of the parts.
func (res *Reservation) Parts() iter.Seq[ReservedPart] { return slices.Values(res.parts) }

// Units returns the cost against ReservedUnitsMax.
func (res *Reservation) Units() int {
	n := len(res.parts) + QuoteUnits(res.session.Quote)
	for i := range res.parts {
		n += len(res.parts[i].Takes)
	}

	return n
}

// QuoteUnits returns the cost of a quote against ReservedUnitsMax.
func QuoteUnits(quote []byte) int { return min(len(quote), 1) }

// bytes returns the cost against the budget.
func (res *Reservation) bytes() int64 {
	return int64(ReservationBytes + res.Units()*reservedUnitBytes + len(res.session.Quote))
}

// Credits returns the reserved gift card amount. The receiver may be nil.
func (res *Reservation) Credits() (sum int64) {
	for i := 0; res != nil && i < len(res.parts); i++ {
		sum += res.parts[i].Gift
	}

	return sum
}

// EachMeter calls f for each amount that the reservation holds of a meter or campaign counter.
func (res *Reservation) EachMeter(f func(name coupon.Hash, amount int64)) {
	for i := range res.parts {
		res.eachMeterOf(&res.parts[i], f)
	}
}

func (res *Reservation) eachMeterOf(p *ReservedPart, f func(name coupon.Hash, amount int64)) {
	if p.Campaign != 0 {
		first := journal.MeasureUses
		if p.sharesUse() {
			first = journal.MeasureDiscount // its mark counts the use
		}

		for m := first; m <= journal.MeasureCredits; m++ {
			f(journal.CampaignMeter(p.Campaign, m), p.cost(m))
		}
	}

	for _, take := range p.Takes {
		countsOnce := take.Measure == journal.MeasureShared || take.Measure == journal.MeasureCustomers || take.Measure == journal.MeasureSharedUse
		if !countsOnce || res.isFirstOf(p, take) {
			f(take.Meter, p.cost(take.Measure))
		}
	}
}

// isFirstOf reports whether no part before p has the same usage.
func (res *Reservation) isFirstOf(p *ReservedPart, take journal.Usage) bool {
	for i := range res.parts {
		if before := &res.parts[i]; before == p || slices.Contains(before.Takes, take) {
			return before == p
		}
	}

	return true
}

// AmountOn returns what the reservation, which may be nil, holds of a meter.
func (res *Reservation) AmountOn(name coupon.Hash) (sum int64) {
	for i := 0; res != nil && i < len(res.parts); i++ {
		p := &res.parts[i]

		mayCount := name.Hi == journal.CampaignMeter(p.Campaign, journal.MeasureUses).Hi
		for k := range p.Takes {
			mayCount = mayCount || p.Takes[k].Meter == name
		}

		if !mayCount {
			continue
		}

		res.eachMeterOf(p, func(meter coupon.Hash, amount int64) {
			if meter == name {
				sum += amount
			}
		})
	}

	return sum
}

// AmountFor returns what the reservation, which may be nil, holds of a meter for one code, or -1.
func (res *Reservation) AmountFor(code journal.CodePlace, name coupon.Hash, m journal.Measure) int64 {
	matches := func(take journal.Usage) bool {
		isShared := m == journal.MeasureUses && take.Measure == journal.MeasureSharedUse || m == journal.MeasureOrder && take.Measure == journal.MeasureShared
		return take.Meter == name && (take.Measure == m || isShared)
	}

	for i := 0; res != nil && i < len(res.parts); i++ {
		if p := &res.parts[i]; p.Code == code && slices.ContainsFunc(p.Takes, matches) {
			return p.cost(m)
		}
	}

	return -1
}

// sharesUse reports whether the part has a SharedUseMark, which is its last usage.
func (p *ReservedPart) sharesUse() bool {
	return len(p.Takes) > 0 && p.Takes[len(p.Takes)-1].Measure == journal.MeasureSharedUse
}

func (p *ReservedPart) cost(m journal.Measure) int64 {
	switch m {
	case journal.MeasureDiscount:
		return p.Applied
	case journal.MeasureCredits:
		return p.Gift
	case journal.MeasureOrder, journal.MeasureShared:
		return p.Order
	case journal.MeasureUnits:
		return p.Units
	}

	return 1
}

// CompareReservations orders reservations by expiration. The order is total, so all replicas break ties alike.
func CompareReservations(a, b *Reservation) int {
	x, y := &a.session, &b.session
	return cmp.Or(cmp.Compare(x.Until, y.Until), cmp.Compare(x.Name.Hi, y.Name.Hi), cmp.Compare(x.Name.Lo, y.Name.Lo))
}
