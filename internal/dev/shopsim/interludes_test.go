package shopsim

import (
	"slices"
	"testing"
)

// The seeds and their length are those of `make sim`.
func TestFixedSeedsHaveEveryInterlude(t *testing.T) {
	t.Parallel()

	var kinds []Kind
	for seed := uint64(1); seed <= 16; seed++ {
		for _, step := range Generate(seed, 160).Traffic {
			for _, extra := range step.Extras {
				kinds = append(kinds, extra.Kind)
			}
		}
	}

	for _, kind := range slices.Concat([]Kind{kindResend}, catalogKinds, interludeKinds) {
		if !slices.Contains(kinds, kind) {
			t.Errorf("no interlude has the operation %q", kind)
		}
	}
}
