package plans

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestUndoInTurn(t *testing.T) {
	s := newTeaShop(t)
	first := s.apply(teaWeek + "LATER,,percent_off,50,,TEA,,2027-01-16,\n")
	original := s.export()

	s.Advance(time.Minute)
	second := s.apply("id,name,value,products,budget,active\nP-101,Big week,40,TEA,50,yes\nP-102,,6,MUG,,no\n")
	s.wantTotal("TEA MINT MUG", 1600)

	s.Advance(time.Minute)
	s.wantCounts(s.undo(second), wire.PlanCounts{Changed: 2})

	if restored := s.export(); restored != original || s.plans.UndoneAt(s.job(second)) == 0 {
		t.Errorf("export after undo = %s, want %s", restored, original)
	}

	s.wantCounts(s.undo(first), wire.PlanCounts{Ended: 4})
	s.wantTotal("TEA MUG", 1400)

	s.Advance(24 * time.Hour)
	s.wantTotal("TEA MUG", 1400)

	s.apply(teaWeek)
	s.wantTotal("TEA MUG", 1000)
}

func TestUndoSkipsLaterEdits(t *testing.T) {
	s := newTeaShop(t)
	job := s.apply(teaWeek)
	s.apply("id,value\nP-102,7\n")

	_, err := s.Campaigns.DeleteCampaign(t.Context(), s.Call, "Three for 10 (P-103)")
	s.OK(err)

	undone := s.undo(job)
	s.wantCounts(undone, wire.PlanCounts{Ended: 1})
	s.wantTotal("TEA MUG", 1200)
	s.OK(s.plans.runJob(t.Context(), s.job(undone.AsyncActionID)))

	want := []catalog.Failure{{Code: "P-102", Reason: wire.KeyOutdatedCopy}, {Code: "P-103", Reason: wire.KeyOutdatedCopy}}
	if got := s.job(undone.AsyncActionID).Failures; !slices.Equal(got, want) {
		t.Errorf("failures = %v, want %v", got, want)
	}
}

func TestBulkChanges(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek + "LATER,Next week,percent_off,50,,TEA,,2027-02-01,\n")
	original := s.export()

	for _, tc := range []struct {
		req    wire.PromotionsChange
		counts wire.PlanCounts
		total  int64
	}{
		{wire.PromotionsChange{Action: "end", Search: "week"}, wire.PlanCounts{Ended: 2}, 1100},
		{wire.PromotionsChange{Action: "disable", IDs: []string{"P-102", "P-102"}}, wire.PlanCounts{Changed: 1}, 1300},
		{wire.PromotionsChange{Action: "end", All: true}, wire.PlanCounts{Ended: 4}, 1400},
	} {
		plan, err := s.plans.PreviewPromotionsChange(t.Context(), s.Call, &tc.req)
		s.OK(err)
		s.wantCounts(plan, tc.counts)

		s.Advance(time.Minute)
		tc.req.Selection = plan.Selection

		accepted, err := s.plans.ChangePromotions(t.Context(), s.Call, &tc.req)
		s.OK(err)
		s.wantTotal("TEA MUG", tc.total)

		s.Advance(time.Minute)
		s.undo(accepted.AsyncActionID)

		if restored := s.export(); restored != original {
			t.Errorf("export after undoing %+v = %s, want %s", tc.req, restored, original)
		}
	}

	_, err := s.plans.ChangePromotions(t.Context(), s.Call, &wire.PromotionsChange{Action: "end", Filters: wire.Raw("{}")})
	s.Wants(err, wire.KeyInvalidPayload)
}

func TestOnlyRecentPlansAreKept(t *testing.T) {
	s := newTeaShop(t)
	jobs := []string{s.apply(teaWeek)}

	for i := range storedPlansMax + 1 {
		jobs = append(jobs, s.apply(fmt.Sprintf("id,value\nP-101,%d\n", 30+i)))
	}

	if s.plans.CanUndo(s.job(jobs[0])) || !s.plans.CanUndo(s.job(jobs[2])) {
		t.Errorf("want only the last %d plans to be kept", storedPlansMax)
	}
}
