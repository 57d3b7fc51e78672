package shard

import (
	"encoding/binary"
	"slices"
	"sort"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
)

// FreeCodes is a search for codes of a campaign that nobody has, in order of creation. Where
// it stands, all before is taken for good, but for codes that were given back: see Reopened.
type FreeCodes struct {
	Campaign uint32
	// Shared: codes that stay everybody's, used or not.
	Shared bool
	// Among says which codes are looked at, by the time of their issue; nil is all.
	Among func(issued int64) bool
	// Special looks for other codes: those that have something of their own, free or not.
	Special   bool
	issue, at uint32 // the next to look at
}

// Span is a time in which codes were issued: after one stamp of the log, and up to another.
type Span struct {
	After int64 `json:"after"`
	Until int64 `json:"until"`
}

// Spans are several of them.
type Spans []Span

// Has reports a stamp in one of the spans.
func (s Spans) Has(stamp int64) bool {
	return slices.ContainsFunc(s, func(one Span) bool { return one.After < stamp && stamp <= one.Until })
}

// Lacks reports a stamp in none of them.
func (s Spans) Lacks(stamp int64) bool { return !s.Has(stamp) }

// String tells spans from others.
func (s Spans) String() (text string) {
	for _, one := range s {
		text += strconv.FormatInt(one.After, 10) + "-" + strconv.FormatInt(one.Until, 10) + " "
	}
	return text
}

// searchMax bounds the codes and the commands that one call looks at: some milliseconds.
const searchMax = 1 << 16

// Find appends up to most places to dst. done says that there are no more codes so far; the
// search may go on when there are. What it finds is a guess: Apply decides.
func (f *FreeCodes) Find(s *Shard, dst []CodePlace, most int) (found []CodePlace, done bool) {
	s.meta.RLock()
	issues, order := s.issues, s.order // whose rows never change
	s.meta.RUnlock()
	for looked := 0; f.issue < issues.n; looked++ {
		if looked == searchMax {
			return dst, false
		}
		if row := issueRow(issues.at(s.common, f.issue, issueRowBytes)); row.campaign() != f.Campaign || f.Among != nil && !f.Among(row.stamp()) {
			f.issue++
			continue
		}
		if f.at == order.n {
			break
		}
		place, issue := f.look(s, &order)
		switch {
		case issue < f.issue:
			f.at = s.firstOf(f.issue, &order, f.at)
		case issue > f.issue:
			f.issue++
		default:
			f.at++
			if f.Special && s.isSpecial(place) || !f.Special && s.IsFree(place, f.Shared) {
				dst = append(dst, place)
			}
			if len(dst) == most {
				return dst, false
			}
		}
	}
	return dst, true
}

// look reads the place where the search stands, and which command issued the code there.
func (f *FreeCodes) look(s *Shard, order *rows) (CodePlace, uint32) {
	place := s.placeAt(order, f.at)
	return place, s.issueOf(place)
}

func (s *Shard) placeAt(order *rows, i uint32) CodePlace {
	slot, ordinal := unpackPlace(binary.LittleEndian.Uint32(order.at(s.common, i, orderRowBytes)))
	return CodePlace{slot, ordinal}
}

func (s *Shard) issueOf(p CodePlace) uint32 {
	stripe := s.rlock(p.Slot)
	defer stripe.mu.RUnlock()
	return s.codeRow(p.Slot, p.Ordinal).issue()
}

// firstOf finds the first code that a command issued, or one after it: commands and codes
// are in one order.
func (s *Shard) firstOf(issue uint32, order *rows, from uint32) uint32 {
	return from + uint32(sort.Search(int(order.n-from), func(i int) bool {
		return s.issueOf(s.placeAt(order, from+uint32(i))) >= issue
	}))
}

// isSpecial reports a code that may differ from what its campaign says.
func (s *Shard) isSpecial(p CodePlace) bool {
	stripe := s.rlock(p.Slot)
	defer stripe.mu.RUnlock()
	row := s.codeRow(p.Slot, p.Ordinal)
	return !row.has(flagDead) && s.extraOf(p.Slot, row) != nil
}

// IsFree reports a code that can become a customer's: active, nobody's, and untouched unless it
// is to stay everybody's.
func (s *Shard) IsFree(p CodePlace, shared bool) bool {
	stripe := s.rlock(p.Slot)
	defer stripe.mu.RUnlock()
	row := s.codeRow(p.Slot, p.Ordinal)
	if row.has(flagOff|flagDead|flagWithdrawn) || row.has(flagUsed) && !shared {
		return false
	}
	s.meta.RLock()
	reserved := s.reservations.units != 0 && s.reservations.uses[p.pack()] > 0
	s.meta.RUnlock()
	if reserved && !shared {
		return false
	}
	extra := s.extraOf(p.Slot, row)
	return extra == nil || extra.i64(extraHolder) == 0 && (shared || extra.i64(extraUsed) == 0) &&
		(extra.mask()&SpecUntil == 0 || s.time.Load() < extra.i64(extraUntil))
}

// Reopened is the journal sequence of the newest change by which a code of the campaign may
// have become free that was not. A search from before it may have passed that code.
func (s *Shard) Reopened(campaign uint32) uint64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if c := s.campaignOf(campaign); c != nil {
		return c.reopened
	}
	return 0
}

// reopen notes that a code may be free again. The stripe is held.
func (s *Shard) reopen(campaign uint32, rec *Record) {
	if c := s.campaignOf(campaign); c != nil {
		s.meta.Lock()
		c.reopened = rec.Seq
		s.meta.Unlock()
	}
}

// PublicationNamed reads the publication that a caller's name leads to, if its code is still
// there.
func (s *Shard) PublicationNamed(name coupon.Hash) (id coupon.ID, ok bool) {
	stripe := s.rlock(name.Slot())
	p, ok := s.publication(name)
	stripe.mu.RUnlock()
	if !ok {
		return coupon.ID{}, false
	}
	stripe = s.rlock(p.code.Slot)
	defer stripe.mu.RUnlock()
	s.meta.RLock()
	defer s.meta.RUnlock()
	_, there := s.holderOf(p.code)
	return p.id, there
}

// IssuedWithin returns the records that issued codes of some campaigns, 0 for none, from one moment
// to another.
func (s *Shard) IssuedWithin(of func(campaign uint32) bool, from, to int64) (seqs []uint64) {
	s.meta.RLock()
	issues := s.issues // whose rows never change
	s.meta.RUnlock()
	at := func(i int) issueRow { return issueRow(issues.at(s.common, uint32(i), issueRowBytes)) }
	n := int(issues.n)
	for i := sort.Search(n, func(i int) bool { return at(i).stamp() >= from }); i < n && at(i).stamp() <= to; i++ {
		if of(at(i).campaign()) {
			seqs = append(seqs, at(i).seq())
		}
	}
	return seqs
}
