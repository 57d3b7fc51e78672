package shard

import (
	"encoding/binary"
	"slices"
)

// Points that end. A card says of some of its points when they end: they are its lots. The
// others stay. Lots lie at the end of the card's extra block, whose size has a bit for them, so a
// code without lots has nothing of all this:
//
//	… the past | lots, each until i64 and amount i64, in order of their ends | how many u16
//
// What ended by replicated time is in no balance that anybody sees. The block has it until its
// record is written (KindExpire): before the next change of the balance, or when the engine
// asks for it.
type lots []byte

const (
	lotBytes = 16
	// LotsMax bounds the ends that a card has at a time: one for each day of a year.
	LotsMax = 366
	// lotsBytesMax is what the lots of a card take at most in its block.
	lotsBytesMax = LotsMax*lotBytes + 2
	// hasLots marks the size of an extra block that has some.
	hasLots = uint32(1) << 31
	// endingBytes is what a card with lots takes in the list of its slot, see endings.
	endingBytes = 32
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

// sum is what all lots have together.
func (l lots) sum() (n int64) {
	for i := range l.len() {
		n += l.amount(i)
	}
	return n
}

// ended counts the lots that are over at a time, and what is in them.
func (l lots) ended(now int64) (n int, sum int64) {
	for ; n < l.len() && l.until(n) <= now; n++ {
		sum += l.amount(n)
	}
	return n, sum
}

// with returns the lots with more points in them.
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
		out = out.closer()
	}
	return out
}

// closer makes one lot of the two whose ends are closest. It ends with the later of them: no
// point ends early.
func (l lots) closer() lots {
	at := 0
	for i := 1; i < l.len()-1; i++ {
		if l.until(i+1)-l.until(i) < l.until(at+1)-l.until(at) {
			at = i
		}
	}
	l.setAmount(at+1, l.amount(at)+l.amount(at+1))
	return slices.Delete(l, at*lotBytes, (at+1)*lotBytes)
}

// take takes up to n points: those of one end first, then what ends first. What is missing is of
// those that stay. It returns the lots that are left, and what was taken.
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
	return rest.full(), taken
}

// full drops lots that are empty.
func (l lots) full() lots {
	out := l[:0]
	for i := range l.len() {
		if l.amount(i) > 0 {
			out = out.add(l.until(i), l.amount(i))
		}
	}
	return out
}

// back is what of the points of a redemption, which took these lots and others that stay, comes
// back with the next n after done. What ends last comes first: as if the redemption had taken
// less.
func (l lots) back(total, done, n int64) (out lots) {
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

// sound reports whether lots from a snapshot are those of a card with a balance.
func (l lots) sound(balance int64) bool {
	for i := range l.len() {
		if l.amount(i) <= 0 || l.amount(i) > balance || l.until(i) <= 0 || i > 0 && l.until(i-1) >= l.until(i) {
			return false
		}
		balance -= l.amount(i)
	}
	return l.len() > 0 && l.len() <= LotsMax
}

// lots returns those of the block.
func (b extraBlock) lots() lots {
	if binary.LittleEndian.Uint32(b)&hasLots == 0 || len(b) < extraFixedBytes+2 {
		return nil
	}
	end := len(b) - 2
	begin := max(end-int(binary.LittleEndian.Uint16(b[end:]))*lotBytes, extraFixedBytes)
	return lots(b[begin:end:end])
}

// lotsSize is what these lots take in a block.
func (l lots) size() int {
	if len(l) == 0 {
		return 0
	}
	return len(l) + 2
}

// leaveOut adds pending points that have come to the balance that a view shows, and takes off what
// has ended.
func (v *CodeView) leaveOut(now int64) {
	for e, rest, ok := v.pending.first(); ok && e.From <= now; e, rest, ok = rest.first() {
		v.pending = rest
		repaid := min(e.Amount, v.Debt)
		kept := e.Amount - repaid
		v.Debt -= repaid
		v.Balance, v.Issued, v.Come = v.Balance+kept, v.Issued+kept, v.Come+e.Amount
		v.Updated = max(v.Updated, e.From)
		if e.Until != 0 && kept > 0 {
			v.lots = v.lots.with(e.Until, kept)
		}
	}
	n, ended := v.lots.ended(now)
	v.Balance += v.Ended - ended
	v.Issued += v.Ended - ended
	if v.Ended = ended; n > 0 {
		v.Updated = max(v.Updated, v.lots.until(n-1)) // it is another card since
	}
}

// EachEnd calls f with every end that points of the card have, in order, and how many have it.
func (v *CodeView) EachEnd(f func(until, points int64)) {
	left := v.Ended
	for i := range v.lots.len() {
		if left > 0 { // the first lots have ended
			left -= v.lots.amount(i)
			continue
		}
		f(v.lots.until(i), v.lots.amount(i))
	}
}

// setLots gives a card other lots. The stripe is held.
func (s *Shard) setLots(slot uint16, ordinal uint32, row codeRow, all lots) {
	s.setEnds(slot, ordinal, row, all, s.extraOf(slot, row).pendings())
}

// setEnds gives a card other lots and pending points.
func (s *Shard) setEnds(slot uint16, ordinal uint32, row codeRow, all lots, waiting pendings) {
	extra := s.ownExtra(slot, ordinal, row)
	was, waited := extra.lots(), extra.pendings()
	s.noteEnding(slot, ordinal, nextOf(was, waited), nextOf(all, waiting))
	if len(was) == len(all) && len(waited) == len(waiting) {
		copy(was, all)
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

// nextOf is when the balance of a card changes by itself; 0: never.
func nextOf(l lots, waiting pendings) (next int64) {
	if l.len() > 0 {
		next = l.until(0)
	}
	if e, _, ok := waiting.first(); ok && (next == 0 || e.From < next) {
		next = e.From
	}
	return next
}

// endings are the cards of a slot that have lots or pending points, with when the first of them end or come. They follow from
// the cards, and tell the engine which records to ask for: Apply decides nothing by them.
type endings struct {
	first map[uint32]int64
	next  int64 // no card has an earlier end
}

// noteEnding follows a change of nextOf a card. The stripe is held.
func (s *Shard) noteEnding(slot uint16, ordinal uint32, was, is int64) {
	e := &s.slots[slot].endings
	switch {
	case is == 0 && was == 0:
		return
	case is == 0:
		delete(e.first, ordinal)
		s.grow(-endingBytes)
		return
	case was == 0:
		s.grow(endingBytes)
	}
	if e.first == nil {
		e.first, e.next = map[uint32]int64{}, AlwaysUntil
	}
	e.first[ordinal] = is
	e.next = min(e.next, is)
	s.endsBy(e.next)
}

// endsBy lowers nextEnd.
func (s *Shard) endsBy(until int64) {
	for old := s.nextEnd.Load(); until < old && !s.nextEnd.CompareAndSwap(old, until); {
		old = s.nextEnd.Load()
	}
}

// NextEnd is a replicated time before which no points end that have not got their record.
func (s *Shard) NextEnd() int64 { return s.nextEnd.Load() }

// EndedCards appends cards whose points ended by a time and have not got their record: up to most
// of them.
func (s *Shard) EndedCards(dst []CodePlace, now int64, most int) []CodePlace {
	s.nextEnd.Store(AlwaysUntil)
	for slot := range s.slots {
		p := s.lock(uint16(slot))
		e := &s.slots[slot].endings
		if e.first != nil && e.next <= now && len(dst) < most {
			e.next = AlwaysUntil
			for ordinal, until := range e.first { // order: each gets a command of its own
				e.next = min(e.next, until)
				if until <= now && len(dst) < most {
					dst = append(dst, CodePlace{uint16(slot), ordinal})
				}
			}
		}
		if e.first != nil {
			s.endsBy(e.next)
		}
		p.mu.Unlock()
	}
	return dst
}

// and returns the lots with others in them.
func (l lots) and(more lots) lots {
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
		for ordinal := range s.slots[slot].endings.first { // order: sorted below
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
