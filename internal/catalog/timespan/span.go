package timespan

import (
	"cmp"
	"math"
	"slices"
)

// Never is the end of a span that has none.
const Never = math.MaxInt64

// Span is an interval in Unix milliseconds, without its end.
type Span struct{ Start, End int64 }

// From returns what remains at now of an offer's dates, in which 0 means unbounded.
func From(now, start, end int64) Span { return Span{max(start, now), cmp.Or(end, Never)} }

// IsEmpty reports whether s contains no instant.
func (s Span) IsEmpty() bool { return s.Start >= s.End }

// Overlaps reports whether the spans share an instant.
func (s Span) Overlaps(other Span) bool { return max(s.Start, other.Start) < min(s.End, other.End) }

// Trim removes the parts of s that others cover at either end. It cannot remove a part in the middle.
func (s Span) Trim(others []Span) Span {
	for _, o := range slices.SortedFunc(slices.Values(others), func(a, b Span) int { return cmp.Compare(a.Start, b.Start) }) {
		if o.Start <= s.Start {
			s.Start = max(s.Start, o.End)
		}
	}

	for _, o := range slices.SortedFunc(slices.Values(others), func(a, b Span) int { return cmp.Compare(b.End, a.End) }) {
		if o.End >= s.End {
			s.End = min(s.End, o.Start)
		}
	}

	return s
}
