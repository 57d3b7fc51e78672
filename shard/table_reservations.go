package shard

import (
	"cmp"
	"container/heap"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// reservation holds a session's reserved codes. It is replaced rather than modified, so snapshots
// can read it concurrently.
type reservation struct {
	name         coupon.Hash
	until        int64
	customer     coupon.ID
	paying       bool        // see Order.Paying
	multiCapture bool        // see Order.MultiCapture
	order        coupon.Hash // orderDigest, if multiCapture
	quote        []byte      // see Order.Quote; dropped when a part is released or added
	parts        []reservedPart
	at           int // heap index; owned by Apply
}

// reservedPart is one reserved use of a code.
type reservedPart struct {
	slot              uint16
	ordinal, campaign uint32
	byCustomer        bool // counts toward a per-customer limit
	applied, gift     int64
	order             int64 // order amount
	units             int64 // discounted units
	takes             []record.Usage
}

func (p *reservedPart) place() uint32 { return record.PackPlace(p.slot, p.ordinal) }

// sharesUse reports whether the part has a SharedUseMark, which is its last usage.
func (p *reservedPart) sharesUse() bool {
	return len(p.takes) > 0 && p.takes[len(p.takes)-1].Measure == record.MeasureSharedUse
}

func (p *reservedPart) cost(m Measure) int64 {
	switch m {
	case MeasureDiscount:
		return p.applied
	case MeasureCredits:
		return p.gift
	case MeasureOrder, record.MeasureShared:
		return p.order
	case MeasureUnits:
		return p.units
	}
	return 1
}

// units returns the cost against reservedUnitsMax.
func (res *reservation) units() int {
	n := len(res.parts) + quoteUnits(res.quote)
	for i := range res.parts {
		n += len(res.parts[i].takes)
	}
	return n
}

// bytes returns the cost against the budget.
func (res *reservation) bytes() int {
	return reservationBytes + res.units()*reservedUnitBytes + len(res.quote)
}

// reservations holds all reservations and their totals, guarded by meta. Totals are rebuilt on
// restore.
type reservations struct {
	byName map[coupon.Hash]*reservation
	queue  reservationQueue
	units  int

	uses     map[uint32]int64 // by code location
	credits  map[uint32]int64 // by code location
	byPerson map[personUse]int64
	meters   map[coupon.Hash]int64          // and campaigns' own counters, see CampaignMeter and addMeter
	carried  map[coupon.Hash]int64          // overflow of meters beyond 63 bits
	sessions map[coupon.ID][]*reservation   // by customer, unordered
	byOrder  map[coupon.Hash][]*reservation // multi-capture only, unordered
}

type personUse struct {
	place  uint32
	person coupon.ID
}

func newReservations() reservations {
	return reservations{byName: map[coupon.Hash]*reservation{}, uses: map[uint32]int64{}, credits: map[uint32]int64{},
		byPerson: map[personUse]int64{}, meters: map[coupon.Hash]int64{}, carried: map[coupon.Hash]int64{}, sessions: map[coupon.ID][]*reservation{},
		byOrder: map[coupon.Hash][]*reservation{}}
}

// add inserts h, whose name must be unused.
func (rs *reservations) add(h *reservation) {
	rs.byName[h.name] = h
	heap.Push(&rs.queue, h)
	rs.units += h.units()
	rs.count(h, 1)
	if h.multiCapture {
		rs.byOrder[h.order] = append(rs.byOrder[h.order], h)
	}
	if h.customer != (coupon.ID{}) {
		rs.sessions[h.customer] = append(rs.sessions[h.customer], h)
	}
}

func (rs *reservations) remove(h *reservation) {
	delete(rs.byName, h.name)
	heap.Remove(&rs.queue, h.at)
	rs.units -= h.units()
	rs.count(h, -1)
	unindex(rs.sessions, h.customer, h)
	if h.multiCapture {
		unindex(rs.byOrder, h.order, h)
	}
}

func unindex[K comparable](index map[K][]*reservation, key K, h *reservation) {
	if left := slices.DeleteFunc(index[key], func(other *reservation) bool { return other == h }); len(left) > 0 {
		index[key] = left
	} else {
		delete(index, key)
	}
}

// next returns the earliest expiration.
func (rs *reservations) next() int64 {
	if len(rs.queue) == 0 {
		return AlwaysUntil
	}
	return rs.queue[0].until
}

// count adds a reservation to the sums, or takes it away.
func (rs *reservations) count(h *reservation, sign int64) {
	for i := range h.parts {
		p := &h.parts[i]
		addTo(rs.uses, p.place(), sign)
		addTo(rs.credits, p.place(), sign*p.gift)
		if p.byCustomer {
			addTo(rs.byPerson, personUse{p.place(), h.customer}, sign)
		}
		h.eachMeter(p, func(name coupon.Hash, amount int64) { rs.addMeter(name, sign*amount) })
	}
}

// addMeter adjusts a reserved total. A thousand maximal amounts overflow int64, so a carry keeps it
// exact.
func (rs *reservations) addMeter(name coupon.Hash, by int64) {
	if by == 0 {
		return
	}
	sum := rs.meters[name] + by
	if sum < 0 {
		carry := int64(1)
		if by < 0 {
			carry = -1
		}
		addTo(rs.carried, name, carry)
		sum &= math.MaxInt64
	}
	setOrDelete(rs.meters, name, sum)
}

// reservedSumMax caps reported totals. It exceeds every limit, yet adding usage cannot overflow.
const reservedSumMax = int64(1) << 62

func (rs *reservations) meter(name coupon.Hash) int64 {
	if len(rs.carried) > 0 && rs.carried[name] != 0 {
		return reservedSumMax
	}
	return min(rs.meters[name], reservedSumMax)
}

// amountOn returns what the reservation, which may be nil, holds of a meter.
func (res *reservation) amountOn(name coupon.Hash) (sum int64) {
	for i := 0; res != nil && i < len(res.parts); i++ {
		p := &res.parts[i]

		mayCount := name.Hi == record.CampaignMeter(p.campaign, MeasureUses).Hi
		for k := range p.takes {
			mayCount = mayCount || p.takes[k].Meter == name
		}

		if !mayCount {
			continue
		}

		res.eachMeter(p, func(meter coupon.Hash, amount int64) {
			if meter == name {
				sum += amount
			}
		})
	}

	return sum
}

// eachMeter calls f for every meter and every counter of the campaign that a part of
// the reservation counts on.
func (res *reservation) eachMeter(p *reservedPart, f func(name coupon.Hash, amount int64)) {
	if p.campaign != 0 {
		first := MeasureUses
		if p.sharesUse() {
			first = MeasureDiscount // its mark counts the use
		}
		for m := first; m <= MeasureCredits; m++ {
			f(record.CampaignMeter(p.campaign, m), p.cost(m))
		}
	}
	for _, t := range p.takes {
		countsOnce := t.Measure == record.MeasureShared || t.Measure == MeasureCustomers || t.Measure == record.MeasureSharedUse
		if !countsOnce || res.isFirstOf(p, t) {
			f(t.Meter, p.cost(t.Measure))
		}
	}
}

// reserved returns the amount of a limit reserved for p, or -1. The receiver may be nil.
func (res *reservation) reserved(p *Part, t *Take, customer coupon.ID) int64 {
	if res == nil {
		return -1
	}
	for i := range res.parts {
		own, name := &res.parts[i], t.meterOf(p.Campaign, customer)
		if own.slot == p.Slot && own.ordinal == p.Ordinal && (slices.Contains(own.takes, record.Usage{Meter: name, Measure: t.Measure}) ||
			t.Measure == MeasureUses && slices.Contains(own.takes, record.Usage{Meter: name, Measure: record.MeasureSharedUse}) ||
			t.Measure == MeasureOrder && slices.Contains(own.takes, record.Usage{Meter: name, Measure: record.MeasureShared})) {
			return own.cost(t.Measure)
		}
	}
	return -1
}

// addTo adjusts m[k] and deletes it at zero.
func addTo[K comparable](m map[K]int64, k K, by int64) {
	if by != 0 {
		setOrDelete(m, k, m[k]+by)
	}
}

func setOrDelete[K comparable](m map[K]int64, k K, v int64) {
	if v != 0 {
		m[k] = v
	} else {
		delete(m, k)
	}
}

// without returns a copy without the matching parts, or nil if none or all match.
func (res *reservation) without(matches func(reservedPart) bool) (rest *reservation, found bool) {
	parts := slices.DeleteFunc(slices.Clone(res.parts), matches)
	if found = len(parts) < len(res.parts); !found || len(parts) == 0 {
		return nil, found
	}
	return &reservation{name: res.name, until: res.until, customer: res.customer, paying: res.paying, multiCapture: res.multiCapture, order: res.order, parts: parts}, true
}

// reservationQueue is a min-heap by expiration. The order is total, so all replicas break ties
// alike.
type reservationQueue []*reservation

func (q reservationQueue) Len() int           { return len(q) }
func (q reservationQueue) Less(i, k int) bool { return compareReservations(q[i], q[k]) < 0 }
func (q reservationQueue) Swap(i, k int)      { q[i], q[k] = q[k], q[i]; q[i].at, q[k].at = i, k }
func (q *reservationQueue) Push(v any)        { h := v.(*reservation); h.at = len(*q); *q = append(*q, h) }
func (q *reservationQueue) Pop() any {
	last := len(*q) - 1
	h := (*q)[last]
	(*q)[last] = nil
	*q = (*q)[:last]
	return h
}

func compareReservations(a, b *reservation) int {
	return cmp.Or(cmp.Compare(a.until, b.until), cmp.Compare(a.name.Hi, b.name.Hi), cmp.Compare(a.name.Lo, b.name.Lo))
}
