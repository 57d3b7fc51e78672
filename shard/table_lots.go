package shard

import (
	"encoding/binary"
	"slices"
)

// lots lists a card's expiring points; the rest of its balance never expires. Lots end the extra
// block and are flagged by hasLots:
//
//	{until i64, amount i64} in order of expiration | count u16
//
// Views exclude expired points immediately. The block retains them until their KindExpire record is
// written, before the next balance change or on the engine's request.
type lots []byte

const (
	lotBytes = 16
	// LotsMax bounds a card's distinct expiration times: one per day of a year.
	LotsMax      = 366
	lotsBytesMax = LotsMax*lotBytes + 2
	hasLots      = uint32(1) << 31
	// expiryEntryBytes is the budget cost of a card's entry in the expiry schedule.
	expiryEntryBytes = 32
)

func (l lots) until(i int) int64  { return int64(binary.LittleEndian.Uint64(l[i*lotBytes:])) }
func (l lots) amount(i int) int64 { return int64(binary.LittleEndian.Uint64(l[i*lotBytes+8:])) }
func (l lots) len() int           { return len(l) / lotBytes }

func (l lots) add(until, amount int64) lots {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(l, uint64(until)), uint64(amount))
}

func (l lots) setAmount(i int, v int64) {
	binary.LittleEndian.PutUint64(l[i*lotBytes+8:], uint64(v))
}

func (l lots) sum() (n int64) {
	for i := range l.len() {
		n += l.amount(i)
	}
	return n
}

// expired returns the number and total of the lots expired at now.
func (l lots) expired(now int64) (n int, sum int64) {
	for ; n < l.len() && l.until(n) <= now; n++ {
		sum += l.amount(n)
	}
	return n, sum
}

// with returns a copy of l with the points added.
func (l lots) with(until, amount int64) lots {
	at := 0
	for at < l.len() && l.until(at) < until {
		at++
	}
	out := slices.Clone(l)
	if at < l.len() && l.until(at) == until {
		out.setAmount(at, l.amount(at)+amount)
		return out
	}
	out = slices.Insert(out, at*lotBytes, lots(nil).add(until, amount)...)
	if out.len() > LotsMax {
		out = out.mergeClosest()
	}
	return out
}

// mergeClosest merges the two closest lots into the later one, so that no point expires early.
func (l lots) mergeClosest() lots {
	at := 0
	for i := 1; i < l.len()-1; i++ {
		if l.until(i+1)-l.until(i) < l.until(at+1)-l.until(at) {
			at = i
		}
	}
	l.setAmount(at+1, l.amount(at)+l.amount(at+1))
	return slices.Delete(l, at*lotBytes, (at+1)*lotBytes)
}

// take removes up to n points: those expiring at first, then the earliest. Any shortfall comes from
// non-expiring points.
func (l lots) take(n, first int64) (rest, taken lots) {
	rest = slices.Clone(l)
	of := func(i int) {
		if some := min(n, rest.amount(i)); some > 0 {
			taken = taken.with(rest.until(i), some)
			rest.setAmount(i, rest.amount(i)-some)
			n -= some
		}
	}
	for i := range rest.len() {
		if first != 0 && rest.until(i) == first {
			of(i)
		}
	}
	for i := range rest.len() {
		of(i)
	}
	return rest.dropEmpty(), taken
}

// dropEmpty drops lots that are empty.
func (l lots) dropEmpty() lots {
	out := l[:0]
	for i := range l.len() {
		if l.amount(i) > 0 {
			out = out.add(l.until(i), l.amount(i))
		}
	}
	return out
}

// refunded returns the lots restored by refunding n more of total points, after done. The
// latest-expiring points return first, as if the redemption had been smaller.
func (l lots) refunded(total, done, n int64) (out lots) {
	skip := func(amount int64) int64 {
		some := min(done, amount)
		done -= some
		back := min(n, amount-some)
		n -= back
		return back
	}
	skip(max(total-l.sum(), 0))
	for i := l.len() - 1; i >= 0; i-- {
		if some := skip(l.amount(i)); some > 0 {
			out = out.with(l.until(i), some)
		}
	}
	return out
}

// valid validates lots from a snapshot against the card's balance.
func (l lots) valid(balance int64) bool {
	for i := range l.len() {
		if l.amount(i) <= 0 || l.amount(i) > balance || l.until(i) <= 0 || i > 0 && l.until(i-1) >= l.until(i) {
			return false
		}
		balance -= l.amount(i)
	}
	return l.len() > 0 && l.len() <= LotsMax
}

func (b extraBlock) lots() lots {
	if binary.LittleEndian.Uint32(b)&hasLots == 0 || len(b) < extraFixedBytes+2 {
		return nil
	}
	end := len(b) - 2
	begin := max(end-int(binary.LittleEndian.Uint16(b[end:]))*lotBytes, extraFixedBytes)
	return lots(b[begin:end:end])
}

func (l lots) size() int {
	if len(l) == 0 {
		return 0
	}
	return len(l) + 2
}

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
			v.lots = v.lots.with(e.Until, remaining)
		}
	}
	n, ended := v.lots.expired(now)
	v.Balance += v.Ended - ended
	v.Issued += v.Ended - ended
	if v.Ended = ended; n > 0 {
		v.Updated = max(v.Updated, v.lots.until(n-1)) // expiration counts as an update
	}
}

// PointsUntil returns the points that expire at the given time. They remain after that time until a
// record of the expiration is written.
func (v *CodeView) PointsUntil(until int64) (points int64) {
	for i := range v.lots.len() {
		if v.lots.until(i) == until {
			points += v.lots.amount(i)
		}
	}

	return points
}

// EachEnd calls f for each unexpired lot, in order of expiration.
func (v *CodeView) EachEnd(f func(until, points int64)) {
	left := v.Ended
	for i := range v.lots.len() {
		if left > 0 { // skip expired lots
			left -= v.lots.amount(i)
			continue
		}
		f(v.lots.until(i), v.lots.amount(i))
	}
}

// setLots replaces a card's lots. The stripe must be held.
func (s *Shard) setLots(slot uint16, ordinal uint32, row codeRow, all lots) {
	s.setLotsAndPending(slot, ordinal, row, all, s.extraOf(slot, row).pendings())
}

func (s *Shard) setLotsAndPending(slot uint16, ordinal uint32, row codeRow, all lots, waiting pendings) {
	extra := s.mutableExtra(slot, ordinal, row)
	previous, waited := extra.lots(), extra.pendings()
	s.scheduleExpiry(slot, ordinal, nextDueTime(previous, waited), nextDueTime(all, waiting))
	if len(previous) == len(all) && len(waited) == len(waiting) {
		copy(previous, all)
		copy(waited, waiting)
		return
	}
	var sp Spec
	extra.spec(&sp)
	sp.lots, sp.pending = all, waiting
	updated := extra.i64(extraUpdated)
	s.replaceExtra(slot, ordinal, row, &sp)
	s.extraOf(slot, row).put(extraUpdated, updated)
}

// nextDueTime returns the next expiration or activation time, or 0.
func nextDueTime(l lots, waiting pendings) (next int64) {
	if l.len() > 0 {
		next = l.until(0)
	}
	if e, _, ok := waiting.first(); ok && (next == 0 || e.From < next) {
		next = e.From
	}
	return next
}

// expirySchedule maps a slot's cards to their next expiration or activation. It is derived state for the
// engine's scheduling; Apply does not depend on it.
type expirySchedule struct {
	first map[uint32]int64
	next  int64 // lower bound over all cards
}

// scheduleExpiry updates the schedule when a card's nextDueTime changes. The stripe must be held.
func (s *Shard) scheduleExpiry(slot uint16, ordinal uint32, previous, is int64) {
	e := &s.slots[slot].expiries
	switch {
	case is == 0 && previous == 0:
		return
	case is == 0:
		delete(e.first, ordinal)
		s.grow(-expiryEntryBytes)
		return
	case previous == 0:
		s.grow(expiryEntryBytes)
	}
	if e.first == nil {
		e.first, e.next = map[uint32]int64{}, AlwaysUntil
	}
	e.first[ordinal] = is
	e.next = min(e.next, is)
	s.lowerNextDue(e.next)
}

// lowerNextDue lowers nextPointsDue.
func (s *Shard) lowerNextDue(until int64) {
	for old := s.nextPointsDue.Load(); until < old && !s.nextPointsDue.CompareAndSwap(old, until); {
		old = s.nextPointsDue.Load()
	}
}

// NextEnd returns a lower bound on the replicated time of the next unrecorded points expiration.
func (s *Shard) NextEnd() int64 { return s.nextPointsDue.Load() }

// EndedCards appends cards with unrecorded expirations as of now, up to the given length.
func (s *Shard) EndedCards(dst []CodePlace, now int64, limit int) []CodePlace {
	s.nextPointsDue.Store(AlwaysUntil)
	for slot := range s.slots {
		p := s.lock(uint16(slot))
		e := &s.slots[slot].expiries
		if e.first != nil && e.next <= now && len(dst) < limit {
			e.next = AlwaysUntil
			for ordinal, until := range e.first { // order: each gets a command of its own
				e.next = min(e.next, until)
				if until <= now && len(dst) < limit {
					dst = append(dst, CodePlace{uint16(slot), ordinal})
				}
			}
		}
		if e.first != nil {
			s.lowerNextDue(e.next)
		}
		p.mu.Unlock()
	}
	return dst
}

func (l lots) merge(more lots) lots {
	for i := range more.len() {
		l = l.with(more.until(i), more.amount(i))
	}
	return l
}

// PendingCards lists the cards of a campaign that have pending points, in the order of their slots.
func (s *Shard) PendingCards(campaign uint32) (all []CodePlace) {
	for slot := range s.slots {
		p := s.rlock(uint16(slot))
		s.meta.RLock()
		for ordinal := range s.slots[slot].expiries.first { // order: sorted below
			row := s.codeRow(uint16(slot), ordinal)
			if s.issueAt(row.issue()).campaign() == campaign && s.extraOf(uint16(slot), row).pendings() != nil {
				all = append(all, CodePlace{uint16(slot), ordinal})
			}
		}
		s.meta.RUnlock()
		p.mu.RUnlock()
	}
	slices.SortFunc(all, func(a, b CodePlace) int { return int(a.pack()) - int(b.pack()) })
	return all
}
