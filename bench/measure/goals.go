package main

import "github.com/scrip-engine/scrip/bench"

// goal compares the median across rounds with a target.
type goal struct {
	Name  string  `json:"name"` // N1
	What  string  `json:"what"`
	Goal  float64 `json:"goal"`
	Most  bool    `json:"at_most,omitempty"` // the goal is an upper bound
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
	Unit  string  `json:"unit,omitempty"`
	// Missing is set if nothing was measured.
	Missing bool `json:"missing,omitempty"`
}

func newGoal(name, description string, want float64, most bool, unit string, values []float64) goal {
	s := bench.SpreadOf(values)
	return goal{Name: name, What: description, Goal: want, Most: most, Unit: unit, Value: s.Median, Low: s.Min, High: s.Max, Missing: len(values) == 0}
}

func (g *goal) reached() bool {
	if g.Most {
		return !g.Missing && g.Value <= g.Goal
	}
	return !g.Missing && g.Value >= g.Goal
}
