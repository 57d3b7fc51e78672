package plans

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestPlanResults(t *testing.T) {
	s := newTeaShop(t)
	week := s.apply(teaWeek)
	s.sell("first", "TEA MUG")
	edit := s.apply("id,value\nP-102,7.00\n")

	for job, want := range map[string][]int64{week: {100, 300, 0}, edit: {300}} {
		results, err := s.plans.PromotionPlanResults(t.Context(), s.Call, job)
		s.OK(err)

		var costs []int64
		for _, row := range results.Data {
			costs = append(costs, row.Currencies[0].CostAmount)
		}

		if !slices.Equal(costs, want) {
			t.Errorf("costs = %v, want %v", costs, want)
		}
	}

	_, err := s.plans.PromotionPlanResults(t.Context(), s.Call, "plan_unknown")
	s.Wants(err, wire.KeyNotFound)
}
