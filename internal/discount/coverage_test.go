package discount

import "testing"

func TestCoverageOfAGiftStep(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		free   StepUnits
		amount int64
		want   Volume
	}{
		"freed":              {StepUnits{Free: 1}, 6000, Volume{1, 6000}},
		"added":              {StepUnits{Free: 1, Added: 1, Cost: 6000}, 6000, Volume{1, 6000}},
		"freed, with a rest": {StepUnits{Free: 1}, 6120, Volume{2, 12000}},
		"added, with a rest": {StepUnits{Free: 1, Added: 1, Cost: 6000}, 6120, Volume{2, 12000}},
	} {
		step := Step{Items: tc.amount, Lines: []int64{tc.amount}, Units: []StepUnits{tc.free}}

		if got := step.Coverage([]Volume{{3, 18000}}); got != tc.want {
			t.Errorf("%s: coverage = %v, want %v", name, got, tc.want)
		}
	}
}
