package shard

import (
	"slices"
	"sort"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/tables"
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
	log := s.creationLog()

	issueOf := func(i uint32) uint32 {
		place := log.Place(i)
		defer s.tables.ViewSlot(place.Slot).Close()

		return s.tables.Codes.At(place.Slot, place.Ordinal).Issue()
	}

	for scanned := 0; f.issue < log.Issues(); scanned++ {
		if scanned == searchMax {
			return dst, false
		}

		if !f.includes(log.Issue(f.issue)) {
			f.issue++
			continue
		}

		if f.at == log.Codes() {
			break
		}

		switch issue := issueOf(f.at); {
		case issue < f.issue: // codes are ordered by issue
			f.at += uint32(sort.Search(int(log.Codes()-f.at), func(i int) bool { return issueOf(f.at+uint32(i)) >= f.issue }))
		case issue > f.issue:
			f.issue++
		default:
			if place := log.Place(f.at); f.selects(s, place) {
				dst = append(dst, place)
			}

			f.at++

			if len(dst) == limit {
				return dst, false
			}
		}
	}

	return dst, true
}

func (f *FreeCodes) includes(issue tables.Issue) bool {
	return issue.Campaign == f.Campaign && (f.Among == nil || f.Among(issue.Stamp))
}

func (f *FreeCodes) selects(s *Shard, place CodePlace) bool {
	if !f.Special {
		return s.IsFree(place, f.Shared)
	}

	defer s.tables.ViewSlot(place.Slot).Close()
	code := s.tables.Codes.At(place.Slot, place.Ordinal)

	return !code.IsDeleted() && code.HasExtra()
}

// IsFree reports whether a code can be published: active, without a holder and, unless shared,
// unused and unreserved.
func (s *Shard) IsFree(p CodePlace, shared bool) bool {
	defer s.tables.View(p.Slot).Close()

	code := s.tables.Codes.At(p.Slot, p.Ordinal)
	isInUse := code.IsUsed() || s.tables.Reservations.Uses(p) > 0

	return code.IsUnassigned() && (shared || !isInUse)
}

// Reopened returns the sequence of the last change that may have freed a code of the campaign.
// Older searches may have skipped that code.
func (s *Shard) Reopened(campaign uint32) uint64 {
	defer s.tables.ViewShared().Close()
	return s.tables.Campaigns.Reopened(campaign)
}

// PublicationNamed returns the publication with a source hash, if its code still exists.
func (s *Shard) PublicationNamed(name coupon.Hash) (id coupon.ID, ok bool) {
	view := s.tables.ViewSlot(name.Slot())
	publication, ok := s.tables.Meters.Publication(name)
	view.Close()

	if !ok {
		return coupon.ID{}, false
	}

	defer s.tables.View(publication.Code.Slot).Close()
	_, exists := holderOf(&s.tables.Codes, publication.Code)

	return publication.ID, exists
}
