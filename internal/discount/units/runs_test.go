package units

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// unitsOf splits runs into single units.
func unitsOf(rs Runs) (single Runs) {
	for _, run := range rs {
		for first := run.First; first < run.End(); first++ {
			single = append(single, run.between(first, first+1))
		}
	}

	return single
}

func TestUpdateAgreesWithSingleUnits(t *testing.T) {
	random := suite.Rand(t)

	var scratch Runs

	for range 200 {
		var runs Runs
		for line := range 1 + random.IntN(5) {
			runs = append(runs, Run{Span: Span{Line: line, Count: 1 + random.Int64N(4)}, Article: line, Price: 2})
		}

		want := unitsOf(runs)

		for range 5 {
			var updated Runs

			for _, run := range runs {
				if random.IntN(2) == 0 {
					first := run.First + random.Int64N(run.Count)
					run.Price = random.Int64N(3)
					updated = append(updated, run.between(first, first+1+random.Int64N(run.End()-first)))
				}
			}

			for _, unit := range unitsOf(updated) {
				want[slices.IndexFunc(want, func(r Run) bool { return r.Span == unit.Span })] = unit
			}

			runs = runs.Update(updated, &scratch)
			if got := unitsOf(runs); !slices.Equal(got, want) {
				t.Fatalf("units = %v, want %v", got, want)
			}

			for i := 1; i < len(runs); i++ {
				if Interchangeable(&runs[i-1], &runs[i]) {
					t.Fatalf("runs %v and %v were not merged", runs[i-1], runs[i])
				}
			}
		}
	}
}

func TestCountIn(t *testing.T) {
	runs := Runs{{Span: Span{0, 0, 5}}, {Span: Span{1, 0, 2}}, {Span: Span{1, 4, 3}}}

	for span, want := range map[Span]int64{{0, 1, 2}: 2, {1, 1, 4}: 2, {1, 2, 2}: 0, {1, 0, 9}: 5, {2, 0, 9}: 0} {
		if got := runs.CountIn(span); got != want {
			t.Errorf("CountIn(%v) = %d, want %d", span, got, want)
		}
	}
}
