package tables

import (
	"container/heap"
	"iter"
	"math"
	"slices"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/metermap"
)

// Reservations holds all reservations and their totals. It is shared state. Totals are rebuilt on restore.
type Reservations struct {
	locks *locks

	byName     map[coupon.Hash]*Reservation
	byCustomer map[coupon.ID][]*Reservation   // unordered
	byOrder    map[coupon.Hash][]*Reservation // multi-capture only, unordered
	queue      reservationQueue

	uses         map[uint32]int64 // by code location
	credits      map[uint32]int64 // by code location
	customerUses map[customerUse]int64
	meters       metermap.Counters     // and campaigns' own counters, see journal.CampaignMeter
	carried      map[coupon.Hash]int64 // overflow of meters beyond 63 bits

	units      int
	bytes      int64
	nextExpiry atomic.Int64
}

type customerUse struct {
	place    uint32
	customer coupon.ID
}

func (t *Reservations) open(locks *locks) {
	t.locks = locks

	t.byName = map[coupon.Hash]*Reservation{}
	t.byCustomer = map[coupon.ID][]*Reservation{}
	t.byOrder = map[coupon.Hash][]*Reservation{}

	t.uses, t.credits = map[uint32]int64{}, map[uint32]int64{}
	t.customerUses = map[customerUse]int64{}
	t.meters, t.carried = metermap.Counters{}, map[coupon.Hash]int64{}
}

// Len returns the number of reservations.
func (t *Reservations) Len() int { return len(t.queue) }

// Units returns the sum of Reservation.Units.
func (t *Reservations) Units() int { return t.units }

// Get returns the reservation of a session, or nil.
func (t *Reservations) Get(session coupon.Hash) *Reservation { return t.byName[session] }

// All yields the reservations. Their order differs between replicas.
func (t *Reservations) All() iter.Seq[*Reservation] { return slices.Values(t.queue) }

// OfCustomer is All for one customer ID.
func (t *Reservations) OfCustomer(id coupon.ID) iter.Seq[*Reservation] {
	return slices.Values(t.byCustomer[id])
}

// CountOfCustomer returns the number of reservations of one customer ID.
func (t *Reservations) CountOfCustomer(id coupon.ID) int { return len(t.byCustomer[id]) }

// OfOrder is All for the multi-capture reservations of an order.
func (t *Reservations) OfOrder(order coupon.Hash) iter.Seq[*Reservation] {
	return slices.Values(t.byOrder[order])
}

// Uses returns the reserved uses of a code.
func (t *Reservations) Uses(code journal.CodePlace) int64 { return t.uses[journal.Pack(code)] }

// Credits returns the reserved balance of a card.
func (t *Reservations) Credits(card journal.CodePlace) int64 { return t.credits[journal.Pack(card)] }

// CustomerUses returns the uses of a code that one customer ID has reserved under a per-customer limit.
func (t *Reservations) CustomerUses(code journal.CodePlace, id coupon.ID) int64 {
	return t.customerUses[customerUse{journal.Pack(code), id}]
}

// reservedSumMax caps reported totals. It exceeds every limit, yet adding usage cannot overflow.
const reservedSumMax = int64(1) << 62

// Meter returns the reserved amount of a meter or campaign counter.
func (t *Reservations) Meter(name coupon.Hash) int64 {
	if len(t.carried) > 0 && t.carried[name] != 0 {
		return reservedSumMax
	}

	return min(t.meters.Get(name), reservedSumMax)
}

// PrefetchMeter prepares for Meter.
func (t *Reservations) PrefetchMeter(name coupon.Hash) { t.meters.Prefetch(name) }

// Replace removes old and adds created, whose session must then be unused. Either may be nil.
func (t *Reservations) Replace(old, created *Reservation) {
	if old != nil {
		t.remove(old)
	}

	if created != nil {
		t.add(created)
	}
}

func (t *Reservations) add(res *Reservation) {
	t.locks.holdShared()
	session := &res.session

	t.byName[session.Name] = res
	heap.Push(&t.queue, res)
	t.count(res, 1)

	if session.Customer != (coupon.ID{}) {
		t.byCustomer[session.Customer] = append(t.byCustomer[session.Customer], res)
	}

	if session.MultiCapture {
		t.byOrder[session.Order] = append(t.byOrder[session.Order], res)
	}
}

func (t *Reservations) remove(res *Reservation) {
	t.locks.holdShared()
	session := &res.session

	delete(t.byName, session.Name)
	heap.Remove(&t.queue, res.at)
	t.count(res, -1)
	unindex(t.byCustomer, session.Customer, res)

	if session.MultiCapture {
		unindex(t.byOrder, session.Order, res)
	}
}

func unindex[K comparable](index map[K][]*Reservation, key K, h *Reservation) {
	if left := slices.DeleteFunc(index[key], func(other *Reservation) bool { return other == h }); len(left) > 0 {
		index[key] = left
	} else {
		delete(index, key)
	}
}

// count adds a reservation to the totals (1), or subtracts it (-1).
func (t *Reservations) count(res *Reservation, sign int64) {
	t.units += int(sign) * res.Units()
	t.bytes += sign * res.bytes()

	for i := range res.parts {
		p := &res.parts[i]
		place := journal.Pack(p.Code)

		addTo(t.uses, place, sign)
		addTo(t.credits, place, sign*p.Gift)

		if p.ByCustomer {
			addTo(t.customerUses, customerUse{place, res.session.Customer}, sign)
		}
	}

	res.EachMeter(func(name coupon.Hash, amount int64) { t.addMeter(name, sign*amount) })
}

// addMeter adjusts a reserved total. A thousand maximal amounts overflow int64, so a carry keeps it
// exact.
func (t *Reservations) addMeter(name coupon.Hash, by int64) {
	if by == 0 {
		return
	}

	if t.meters.Add(name, by) >= 0 {
		return
	}

	carry := int64(1)
	if by < 0 {
		carry = -1
	}

	addTo(t.carried, name, carry)
	t.meters.Add(name, math.MinInt64) // clears the sign bit
}

// addTo adjusts m[k] and deletes it at zero.
func addTo[K comparable](m map[K]int64, k K, by int64) {
	if by == 0 {
		return
	}

	if sum := m[k] + by; sum != 0 {
		m[k] = sum
	} else {
		delete(m, k)
	}
}

// Expire removes the reservations that have expired at now, committing each. The cost is amortized
// over their creation and bounded by ReservedUnitsMax.
func (t *Reservations) Expire(now int64) {
	for len(t.queue) > 0 && t.queue[0].session.Until <= now {
		t.remove(t.queue[0])
		t.locks.releaseShared()
	}
}

// Shift moves every expiration by the given milliseconds, committing each.
func (t *Reservations) Shift(by int64) {
	for _, old := range slices.Clone(t.queue) {
		moved := *old
		moved.session.Until += by

		t.Replace(old, &moved)
		t.locks.releaseShared()
	}
}

// NextExpiry returns the earliest expiration after the last entry, or AlwaysUntil. It is safe for
// concurrent use.
func (t *Reservations) NextExpiry() int64 { return t.nextExpiry.Load() }

func (t *Reservations) publish() {
	next := AlwaysUntil
	if len(t.queue) > 0 {
		next = t.queue[0].session.Until
	}

	t.nextExpiry.Store(next)
}

// reservationQueue is a min-heap by expiration.
type reservationQueue []*Reservation

func (q reservationQueue) Len() int           { return len(q) }
func (q reservationQueue) Less(i, k int) bool { return CompareReservations(q[i], q[k]) < 0 }

func (q reservationQueue) Swap(i, k int) {
	q[i], q[k] = q[k], q[i]
	q[i].at, q[k].at = i, k
}

func (q *reservationQueue) Push(v any) {
	res := v.(*Reservation)
	res.at = len(*q)
	*q = append(*q, res)
}

func (q *reservationQueue) Pop() any {
	last := len(*q) - 1
	h := (*q)[last]
	(*q)[last] = nil
	*q = (*q)[:last]

	return h
}
