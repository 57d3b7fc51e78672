package units

import (
	"iter"
	"slices"
)

// Runs is a list of disjoint runs. Methods that return runs keep their order and leave the receiver
// unchanged, unless they state otherwise.
type Runs []Run

// Count returns the number of units.
func (rs Runs) Count() (count int64) {
	for i := range rs {
		count += rs[i].Count
	}

	return count
}

// CountIn returns the number of units that are in a span.
func (rs Runs) CountIn(span Span) (count int64) {
	for i := range rs {
		if run := &rs[i]; run.Line == span.Line {
			count += max(min(run.End(), span.End())-max(run.First, span.First), 0)
		}
	}

	return count
}

// Cost returns the remaining price of all units.
func (rs Runs) Cost() (cost int64) {
	for i := range rs {
		cost += rs[i].Count * rs[i].Price
	}

	return cost
}

// Off returns the proposed discount on all units.
func (rs Runs) Off() (off int64) {
	for i := range rs {
		off += rs[i].Count * rs[i].Off
	}

	return off
}

// Set returns the positions of the units.
func (rs Runs) Set() Set { return SetOf(rs, nil) }

// SetOf returns the positions of the units of two lists, which may overlap.
func SetOf(a, b Runs) Set {
	if len(a)+len(b) == 0 {
		return nil
	}

	spans := make([]Span, 0, len(a)+len(b))

	for _, runs := range [...]Runs{a, b} {
		for i := range runs {
			spans = append(spans, runs[i].Span)
		}
	}

	return normalize(spans)
}

// Sort sorts the runs in place and returns them.
func (rs Runs) Sort(compare func(a, b Run) int) Runs {
	if len(rs) > 1 {
		slices.SortFunc(rs, compare)
	}

	return rs
}

// Where returns the runs that keep accepts.
func (rs Runs) Where(keep func(*Run) bool) Runs {
	const typicalMax = 32

	positions := make([]int, 0, typicalMax)
	for i := range rs {
		if keep(&rs[i]) {
			positions = append(positions, i)
		}
	}

	kept := make(Runs, len(positions))
	for i, position := range positions {
		kept[i] = rs[position]
	}

	return kept
}

// AppendWhere appends the runs that keep accepts to dst.
func (rs Runs) AppendWhere(dst Runs, keep func(*Run) bool) Runs {
	for i := range rs {
		if keep(&rs[i]) {
			dst = append(dst, rs[i])
		}
	}

	return dst
}

// First returns the first n units, or all if there are fewer.
func (rs Runs) First(n int64) (first Runs) {
	for _, run := range rs {
		if n <= 0 {
			break
		}

		run.Count = min(run.Count, n)
		n -= run.Count
		first = append(first, run)
	}

	return first
}

// MoveTo removes the first n units from the list and appends them to dst.
func (rs *Runs) MoveTo(dst Runs, n int64) Runs {
	for n > 0 && len(*rs) > 0 {
		head := &(*rs)[0]
		cut := head.First + min(head.Count, n)
		n -= cut - head.First

		dst = append(dst, head.between(head.First, cut))
		*head = head.between(cut, head.End())

		if head.Count == 0 {
			*rs = (*rs)[1:]
		}
	}

	return dst
}

// In returns the units that are in the set.
func (rs Runs) In(set Set) Runs { return rs.AppendIn(make(Runs, 0, min(len(rs), len(set))), set) }

// AppendIn appends the units that are in the set to dst.
func (rs Runs) AppendIn(dst Runs, set Set) Runs {
	for i := range rs {
		run := &rs[i]
		if !set.mayHaveLine(run.Line) {
			continue
		}

		for _, span := range set.overlapping(run.Span) {
			dst = append(dst, run.between(max(run.First, span.First), min(run.End(), span.End())))
		}
	}

	return dst
}

// NotIn returns the units that are not in the set. For an empty set, that is the receiver itself.
func (rs Runs) NotIn(set Set) Runs {
	if len(set) == 0 {
		return rs
	}

	return rs.AppendNotIn(make(Runs, 0, len(rs)), set)
}

// AppendNotIn appends the units that are not in the set to outside.
func (rs Runs) AppendNotIn(outside Runs, set Set) Runs {
	for i := range rs {
		run := &rs[i]
		next := run.First
		for _, span := range set.overlapping(run.Span) {
			if next < span.First {
				outside = append(outside, run.between(next, span.First))
			}
			next = span.End()
		}

		if next < run.End() {
			outside = append(outside, run.between(next, run.End()))
		}
	}

	return outside
}

// Groups yields the sublists of neighboring runs that belong together. They share the receiver's
// elements, but appending to one does not affect the next.
func (rs Runs) Groups(together func(a, b *Run) bool) iter.Seq[Runs] {
	return func(yield func(Runs) bool) {
		for start := 0; start < len(rs); {
			end := rs.groupEnd(start, together)
			if !yield(rs[start:end:end]) {
				return
			}
			start = end
		}
	}
}

func (rs Runs) groupEnd(start int, together func(a, b *Run) bool) int {
	end := start + 1
	for end < len(rs) && together(&rs[start], &rs[end]) {
		end++
	}

	return end
}

// Update replaces some of the units with updated, in place, and returns the list. Both must be in order
// of position, and each updated run must lie within one run of rs. Identical neighbors merge. The memory
// of scratch is reused.
func (rs Runs) Update(updated Runs, scratch *Runs) Runs {
	start := 0

	for len(updated) > 0 {
		line := updated[0].Line
		for rs[start].Line < line {
			start++
		}

		// Most lines are one run, which changes as a whole.
		if isWhole := rs.lineEnd(start) == start+1 && updated[0].Span == rs[start].Span && updated[0].Count > 0; !isWhole {
			return rs.rebuild(start, updated, scratch)
		}

		rs[start] = updated[0]
		updated = updated[updated.lineEnd(0):]
	}

	return rs
}

// rebuild is Update from the run at start. It moves the later runs once, however many lines split.
func (rs Runs) rebuild(start int, updated Runs, scratch *Runs) Runs {
	built, end := (*scratch)[:0], start

	for len(updated) > 0 {
		next := end
		for rs[next].Line < updated[0].Line {
			next++
		}

		built = append(built, rs[end:next]...)
		end = rs.lineEnd(next)

		changes := updated.lineEnd(0)
		built, updated = rs[next:end].appendUpdatedLine(built, updated[:changes]), updated[changes:]
	}

	*scratch = built

	return slices.Replace(rs, start, end, built...)
}

// lineEnd returns the index after the neighboring runs that are on the line of rs[start].
func (rs Runs) lineEnd(start int) int {
	end := start + 1
	for end < len(rs) && rs[end].Line == rs[start].Line {
		end++
	}

	return end
}

// appendUpdatedLine appends the runs of one line to dst, with some of their units replaced.
func (rs Runs) appendUpdatedLine(dst, updated Runs) Runs {
	for i := range rs {
		run := &rs[i]
		next := run.First

		for len(updated) > 0 && !run.Precedes(updated[0].Span) {
			dst = dst.appendMerged(run, next, updated[0].First)
			next = updated[0].End()
			dst = dst.appendMerged(&updated[0], updated[0].First, next)
			updated = updated[1:]
		}

		dst = dst.appendMerged(run, next, run.End())
	}

	return dst
}

// appendMerged appends the units of run from first up to end, which directly follow those of rs.
func (rs Runs) appendMerged(run *Run, first, end int64) Runs {
	if first == end {
		return rs
	}

	if last := len(rs) - 1; last >= 0 && rs[last].Line == run.Line && Interchangeable(&rs[last], run) {
		rs[last].Count += end - first
		return rs
	}

	rs = append(rs, *run)
	added := &rs[len(rs)-1]
	added.First, added.Count = first, end-first

	return rs
}
