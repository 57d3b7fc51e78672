package catalog

import "testing"

func TestLimitMeasuresAreVersioned(t *testing.T) {
	t.Parallel()
	for measure, want := range map[string]uint32{"redemptions": firstVersion, "units": Format4, "customers": Format4, "duration_in_months": Format4} {
		limits := []Limit{{Measure: measure}}
		tier := &PutDocument{Kind: DocumentTier, Body: []byte(`{"limits":[{"measure":"` + measure + `"}]}`)}
		for _, b := range []Body{&CreateCampaign{Limits: limits}, &UpdateCampaign{Limits: Set(limits)}, tier} {
			if got := Since(b); got != want {
				t.Errorf("%T with %s needs version %d, want %d", b, measure, got, want)
			}
		}
	}
}
