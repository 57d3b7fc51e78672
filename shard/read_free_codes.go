package shard

import (
	"encoding/binary"
	"slices"
	"sort"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// FreeCodes is a cursor over a campaign's unassigned codes in creation order. Codes behind it may
// become free again; see Shard.Reopened.
type FreeCodes struct {
	Campaign uint32
	// Shared includes used and reserved codes, for shared publications.
	Shared bool
	// Among filters by issue time; nil matches all.
	Among func(issued int64) bool
	// Special instead selects codes with an extra block, free or not.
	Special   bool
	issue, at uint32 // next position
}

// Span is the interval (After, Until] of issue times.
type Span struct {
	After int64 `json:"after"`
	Until int64 `json:"until"`
}

// Spans is a set of intervals.
type Spans []Span

// Has reports whether any span contains stamp.
func (s Spans) Has(stamp int64) bool {
	return slices.ContainsFunc(s, func(span Span) bool { return span.After < stamp && stamp <= span.Until })
}

// Lacks reports whether no span contains stamp.
func (s Spans) Lacks(stamp int64) bool { return !s.Has(stamp) }

// String returns a string that identifies the spans.
func (s Spans) String() (text string) {
	for _, span := range s {
		text += strconv.FormatInt(span.After, 10) + "-" + strconv.FormatInt(span.Until, 10) + " "
	}
	return text
}

// searchMax limits one Find to a few milliseconds.
const searchMax = 1 << 16

// Find appends candidates to dst, up to the given length. done means that the search has reached
// the newest code; it can resume later. Apply makes the final decision.
func (f *FreeCodes) Find(s *Shard, dst []CodePlace, limit int) (found []CodePlace, done bool) {
	s.meta.RLock()
	issues, order := s.issues, s.order // rows are immutable
	s.meta.RUnlock()
	for scanned := 0; f.issue < issues.n; scanned++ {
		if scanned == searchMax {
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
			if f.Special && s.hasOverrides(place) || !f.Special && s.IsFree(place, f.Shared) {
				dst = append(dst, place)
			}
			if len(dst) == limit {
				return dst, false
			}
		}
	}
	return dst, true
}

// look returns the location and issue of the code at the cursor.
func (f *FreeCodes) look(s *Shard, order *rows) (CodePlace, uint32) {
	place := s.placeAt(order, f.at)
	return place, s.issueOf(place)
}

func (s *Shard) placeAt(order *rows, i uint32) CodePlace {
	slot, ordinal := record.UnpackPlace(binary.LittleEndian.Uint32(order.at(s.common, i, orderRowBytes)))
	return CodePlace{Slot: slot, Ordinal: ordinal}
}

func (s *Shard) issueOf(p CodePlace) uint32 {
	stripe := s.rlock(p.Slot)
	defer stripe.mu.RUnlock()
	return s.codeRow(p.Slot, p.Ordinal).issue()
}

// firstOf finds the first code of this or a later issue. Codes are ordered by issue.
func (s *Shard) firstOf(issue uint32, order *rows, from uint32) uint32 {
	return from + uint32(sort.Search(int(order.n-from), func(i int) bool {
		return s.issueOf(s.placeAt(order, from+uint32(i))) >= issue
	}))
}

func (s *Shard) hasOverrides(p CodePlace) bool {
	stripe := s.rlock(p.Slot)
	defer stripe.mu.RUnlock()
	row := s.codeRow(p.Slot, p.Ordinal)
	return !row.has(flagDeleted) && s.extraOf(p.Slot, row) != nil
}

// IsFree reports whether a code can be published: active, without a holder and, unless shared,
// unused and unreserved.
func (s *Shard) IsFree(p CodePlace, shared bool) bool {
	stripe := s.rlock(p.Slot)
	defer stripe.mu.RUnlock()
	row := s.codeRow(p.Slot, p.Ordinal)
	if row.has(flagDisabled|flagDeleted|flagWithdrawn) || row.has(flagUsed) && !shared {
		return false
	}
	s.meta.RLock()
	reserved := s.reservations.units != 0 && s.reservations.uses[record.Pack(p)] > 0
	s.meta.RUnlock()
	if reserved && !shared {
		return false
	}
	extra := s.extraOf(p.Slot, row)
	return extra == nil || !extra.isHandedOut() && (shared || extra.i64(extraUsed) == 0) &&
		(extra.mask()&SpecUntil == 0 || s.time.Load() < extra.i64(extraUntil))
}

// isHandedOut reports whether a code has a holder, or is a card whose holder was erased. Such a card
// keeps SpecHolder with a zero ID.
func (b extraBlock) isHandedOut() bool {
	const cardWithHolder = SpecGift | SpecHolder

	return b.i64(extraHolder) != 0 || b.mask()&cardWithHolder == cardWithHolder
}

// Reopened returns the sequence of the last change that may have freed a code of the campaign.
// Older searches may have skipped that code.
func (s *Shard) Reopened(campaign uint32) uint64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if c := s.campaignOf(campaign); c != nil {
		return c.reopened
	}
	return 0
}

// reopen records that a code may be free again. The stripe must be held.
func (s *Shard) reopen(campaign uint32, rec *Record) {
	if c := s.campaignOf(campaign); c != nil {
		s.meta.Lock()
		c.reopened = rec.Seq
		s.meta.Unlock()
	}
}

// PublicationNamed returns the publication with a source hash, if its code still exists.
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
	_, exists := s.holderOf(p.code)
	return p.id, exists
}

// IssuedWithin returns the sequences of the records that issued codes in [from, to] for the
// selected campaigns. Campaign 0 means standalone.
func (s *Shard) IssuedWithin(of func(campaign uint32) bool, from, to int64) (seqs []uint64) {
	s.meta.RLock()
	issues := s.issues // rows are immutable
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
