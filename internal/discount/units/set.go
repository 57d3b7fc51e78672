package units

import (
	"cmp"
	"slices"
	"sort"
)

// Span is a range of the units of one order line.
type Span struct {
	Line  int
	First int64 // number of the first unit
	Count int64
}

// End returns the number that follows the span's last unit.
func (s Span) End() int64 { return s.First + s.Count }

// Precedes reports whether all units of s come before those of other.
func (s Span) Precedes(other Span) bool {
	return s.Line < other.Line || s.Line == other.Line && s.End() <= other.First
}

func comparePositions(a, b Span) int {
	if a.Line != b.Line {
		return cmp.Compare(a.Line, b.Line)
	}

	return cmp.Compare(a.First, b.First)
}

// Set is a list of disjoint spans in order of position.
type Set []Span

// Union returns the units that are in any of the lists, which may be unordered and overlap.
func Union(lists ...[]Span) Set { return normalize(slices.Concat(lists...)) }

// normalize sorts and merges spans in place.
func normalize(spans []Span) Set {
	slices.SortFunc(spans, comparePositions)

	merged := spans[:0]
	for _, span := range spans {
		last := len(merged) - 1

		switch {
		case span.Count == 0:
		case last >= 0 && merged[last].Line == span.Line && span.First <= merged[last].End():
			merged[last].Count = max(merged[last].End(), span.End()) - merged[last].First
		default:
			merged = append(merged, span)
		}
	}

	return merged
}

// overlapping returns the spans of the set that share a unit with span.
func (s Set) overlapping(span Span) Set {
	start := sort.Search(len(s), func(i int) bool { return !s[i].Precedes(span) })

	end := start
	for end < len(s) && !span.Precedes(s[end]) {
		end++
	}

	return s[start:end]
}

// mayHaveLine reports whether a line lies between the first and the last of the set.
func (s Set) mayHaveLine(line int) bool {
	return len(s) > 0 && s[0].Line <= line && line <= s[len(s)-1].Line
}
