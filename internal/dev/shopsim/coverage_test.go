package shopsim

import (
	"regexp"
	"testing"
)

func TestOnlySuccessCoversAPair(t *testing.T) {
	t.Parallel()

	faults := []string{"kill"}
	coverage := NewCoverage(faults)
	op := Operation{Kind: kindValidate, Features: []Feature{featureCards, featureTax}}

	check := func(wantListed bool) {
		t.Helper()

		for _, partner := range []string{"tax", "kill", "validate"} {
			listed := regexp.MustCompile(`gift card with:.* ` + partner).MatchString(coverage.String())
			if listed != wantListed {
				t.Errorf("gift card with %s: listed as uncovered = %t, want %t", partner, listed, wantListed)
			}
		}
	}

	coverage.Count(op, mustParse(t, `{"valid":false}`), faults)
	check(true)

	coverage.Count(op, mustParse(t, `{"valid":true}`), faults)
	check(false)
}
