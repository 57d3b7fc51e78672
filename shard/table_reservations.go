package shard

import (
	"cmp"
	"container/heap"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// reservation is what one session has reserved, until a replicated time. It never changes: what is
// changed is another reservation under the same name, so that a snapshot may read it beside
// Apply.
type reservation struct {
	name     coupon.Hash
	until    int64
	customer coupon.ID
	paying   bool // see Order.Paying
	parts    []reservedPart
	at       int // place in the queue; Apply's alone
}

// reservedPart is one use of one code, with what it will cost.
type reservedPart struct {
	slot              uint16
	ordinal, campaign uint32
	byCustomer        bool // it is one of the customer's uses, which are limited
	applied, gift     int64
	order             int64 // what the whole order costs
	takes             []taken
}

func (p *reservedPart) place() uint32 { return packPlace(p.slot, p.ordinal) }

func (p *reservedPart) cost(m Measure) int64 {
	switch m {
	case MeasureDiscount:
		return p.applied
	case MeasureCredits:
		return p.gift
	case MeasureOrder, measureShared:
		return p.order
	}
	return 1
}

// units is what a reservation counts for in reservedUnitsMax.
func (h *reservation) units() int {
	n := len(h.parts)
	for i := range h.parts {
		n += len(h.parts[i].takes)
	}
	return n
}

// bytes is what a reservation counts for in the budget.
func (h *reservation) bytes() int { return reservationBytes + h.units()*reservedUnitBytes }

// reservations are all reservations and their sums. Guarded by meta, as campaigns are. Only
// the reservations themselves are in a snapshot; the sums are made again from them.
type reservations struct {
	byName map[coupon.Hash]*reservation
	queue  reservationQueue
	units  int

	uses     map[uint32]int64 // of a code, by its place
	credits  map[uint32]int64 // of a card, by its place
	byPerson map[personUse]int64
	meters   map[coupon.Hash]int64        // and campaigns' own counters, see campaignMeter and addMeter
	carried  map[coupon.Hash]int64        // what a sum of meters has beyond 63 bits
	sessions map[coupon.ID][]*reservation // open, by customer, in no order that means anything
}

type personUse struct {
	place  uint32
	person coupon.ID
}

func newReservations() reservations {
	return reservations{byName: map[coupon.Hash]*reservation{}, uses: map[uint32]int64{}, credits: map[uint32]int64{},
		byPerson: map[personUse]int64{}, meters: map[coupon.Hash]int64{}, carried: map[coupon.Hash]int64{}, sessions: map[coupon.ID][]*reservation{}}
}

// add makes h the reservation of its name. There is none of that name.
func (x *reservations) add(h *reservation) {
	x.byName[h.name] = h
	heap.Push(&x.queue, h)
	x.units += h.units()
	x.count(h, 1)
	if h.customer != (coupon.ID{}) {
		x.sessions[h.customer] = append(x.sessions[h.customer], h)
	}
}

func (x *reservations) remove(h *reservation) {
	delete(x.byName, h.name)
	heap.Remove(&x.queue, h.at)
	x.units -= h.units()
	x.count(h, -1)
	if left := slices.DeleteFunc(x.sessions[h.customer], func(other *reservation) bool { return other == h }); len(left) > 0 {
		x.sessions[h.customer] = left
	} else {
		delete(x.sessions, h.customer)
	}
}

// next is when the first reservation ends.
func (x *reservations) next() int64 {
	if len(x.queue) == 0 {
		return AlwaysUntil
	}
	return x.queue[0].until
}

// count adds a reservation to the sums, or takes it away.
func (x *reservations) count(h *reservation, sign int64) {
	for i := range h.parts {
		p := &h.parts[i]
		addTo(x.uses, p.place(), sign)
		addTo(x.credits, p.place(), sign*p.gift)
		if p.byCustomer {
			addTo(x.byPerson, personUse{p.place(), h.customer}, sign)
		}
		h.eachMeter(p, func(name coupon.Hash, amount int64) { x.addMeter(name, sign*amount) })
	}
}

// addMeter adds to what is reserved under a name. A thousand of the largest amounts are more
// than an int64 has: what they come to must be exact still when most of them are gone.
func (x *reservations) addMeter(name coupon.Hash, by int64) {
	sum := x.meters[name] + by
	if sum < 0 {
		carry := int64(1)
		if by < 0 {
			carry = -1
		}
		addTo(x.carried, name, carry)
		sum &= math.MaxInt64
	}
	addTo(x.meters, name, sum-x.meters[name])
}

// reservedSumMax stands for every sum from there on: above every limit, and with room to add
// what was used.
const reservedSumMax = int64(1) << 62

// meter is what is reserved under a name.
func (x *reservations) meter(name coupon.Hash) int64 {
	if len(x.carried) > 0 && x.carried[name] != 0 {
		return reservedSumMax
	}
	return min(x.meters[name], reservedSumMax)
}

// eachMeter calls f for every meter and every counter of the campaign that a part of
// the reservation counts on.
func (h *reservation) eachMeter(p *reservedPart, f func(name coupon.Hash, amount int64)) {
	if p.campaign != 0 {
		for m := MeasureUses; m <= MeasureCredits; m++ {
			f(campaignMeter(p.campaign, m), p.cost(m))
		}
	}
	for _, t := range p.takes {
		if t.measure != measureShared || h.isFirstOf(p, t) {
			f(t.meter, p.cost(t.measure))
		}
	}
}

// reserved is what the reservation has of a limit for one code; -1 for nothing, and for no reservation.
func (h *reservation) reserved(p *Part, t *Take, customer coupon.ID) int64 {
	if h == nil {
		return -1
	}
	for i := range h.parts {
		own, name := &h.parts[i], t.meterOf(p.Campaign, customer)
		if own.slot == p.Slot && own.ordinal == p.Ordinal && (slices.Contains(own.takes, taken{name, t.Measure}) ||
			t.Measure == MeasureOrder && slices.Contains(own.takes, taken{name, measureShared})) {
			return own.cost(t.Measure)
		}
	}
	return -1
}

// addTo keeps only sums that are not zero, so that a map is as large as what is reserved.
func addTo[K comparable](m map[K]int64, k K, by int64) {
	if v := m[k] + by; v != 0 {
		m[k] = v
	} else {
		delete(m, k)
	}
}

// without is the reservation less some of its parts; nil when none of them is in it, or nothing else is.
func (h *reservation) without(goes func(reservedPart) bool) (rest *reservation, found bool) {
	parts := slices.DeleteFunc(slices.Clone(h.parts), goes)
	if found = len(parts) < len(h.parts); !found || len(parts) == 0 {
		return nil, found
	}
	return &reservation{name: h.name, until: h.until, customer: h.customer, paying: h.paying, parts: parts}, true
}

// reservationQueue is a heap: the first reservation ends first. The order is total, so that the reservations
// of one instant go in the same order on every replica.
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
