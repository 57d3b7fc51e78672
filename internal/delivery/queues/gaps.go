package queues

import "fmt"

// gaps collects the ranges that a stream removed before its source read them.
type gaps struct{ ranges []string }

// addGap records a gap if the stream continues at actual instead of expected.
func (g *gaps) addGap(unit string, expected, actual int64) {
	if actual > expected {
		g.ranges = append(g.ranges, fmt.Sprintf("%s %d to %d", unit, expected, actual-1))
	}
}

// TakeGaps describes the gaps found since the last call. Every connection uses the same text for
// the same gap.
func (g *gaps) TakeGaps() []string {
	ranges := g.ranges
	g.ranges = nil
	return ranges
}
