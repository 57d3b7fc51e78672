package plans

import (
	"cmp"
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
)

// period is an interval in Unix milliseconds. An end of 0 means never.
type period struct{ start, end int64 }

// boundary is a time at which the contender with an index may start or end.
type boundary struct {
	at        int64
	contender int
}

// periodsOf splits the future wherever a contender starts or ends. It yields each period in which some
// run, with those contenders in their given order. The slice is reused for the next period.
func periodsOf(contenders []*qualification.Contender, now int64) iter.Seq2[period, []*qualification.Contender] {
	return func(yield func(period, []*qualification.Contender) bool) {
		var running runningSet

		boundaries := boundariesOf(contenders, now)

		for i, b := range boundaries {
			running.update(b, contenders[b.contender])

			p := period{start: b.at}
			if i+1 < len(boundaries) {
				p.end = boundaries[i+1].at
			}

			isEmpty := p.start == p.end || len(running.contenders) == 0
			if !isEmpty && !yield(p, running.contenders) {
				return
			}
		}
	}
}

// boundariesOf sorts by time. At one time, ascending indexes let a set that starts together be appended.
func boundariesOf(contenders []*qualification.Contender, now int64) []boundary {
	boundaries := make([]boundary, 0, 2*len(contenders))

	for i, c := range contenders {
		boundaries = append(boundaries, boundary{max(c.Start, now), i})
		if c.End > now {
			boundaries = append(boundaries, boundary{c.End, i})
		}
	}

	slices.SortFunc(boundaries, func(a, b boundary) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.contender, b.contender))
	})

	return boundaries
}

// runningSet holds contenders in the order of their indexes. Its slices are parallel.
type runningSet struct {
	indexes    []int
	contenders []*qualification.Contender
}

// update adds or removes the contender of a boundary.
func (s *runningSet) update(b boundary, c *qualification.Contender) {
	i, ran := slices.BinarySearch(s.indexes, b.contender)

	switch runs := c.RunsAt(b.at); {
	case runs && !ran:
		s.indexes = slices.Insert(s.indexes, i, b.contender)
		s.contenders = slices.Insert(s.contenders, i, c)
	case ran && !runs:
		s.indexes = slices.Delete(s.indexes, i, i+1)
		s.contenders = slices.Delete(s.contenders, i, i+1)
	}
}
