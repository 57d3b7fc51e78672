package test

import (
	"reflect"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a rule that was set would not be shown, or one that nobody named would
// change with another.
func TestSettingsOfProjects(t *testing.T) {
	w := newWorld(t, 1)
	want, err := w.access.Project(t.Context(), w.c)
	w.ok(err)
	rules := wire.DefaultStackingRules()
	rules.GiftCards, rules.ConflictRule = wire.CardsLast, wire.ConflictBestDeal
	if want.TimeZone != "UTC" || want.SessionsPerCustomer != 10 || want.Evaluation != wire.Evaluation3 || !reflect.DeepEqual(want.StackingRules, rules) {
		t.Fatalf("by default %+v", want)
	}
	set := func(body string) {
		t.Helper()
		got, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, body))
		w.ok(err)
		want.UpdatedAt = got.UpdatedAt
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v\nwant %+v", body, got, want)
		}
	}
	want.TimeZone, want.SessionsPerCustomer = "Asia/Tokyo", 3
	set(`{"time_zone":"Asia/Tokyo","sessions_per_customer":3}`)
	r := &want.StackingRules
	r.ExclusiveCategories, r.ApplicationMode, r.SortingRule = []string{"sale"}, wire.ModePartial, wire.SortCategory
	r.CategoryHierarchy = []string{"sale", "cards"}
	set(`{"stacking_rules":{"exclusive_categories":["sale"],"redeemables_application_mode":"PARTIAL",
		"redeemables_sorting_rule":"CATEGORY_HIERARCHY","category_hierarchy":["sale","cards"]}}`)
	r.JointCategories, r.ApplicationMode = []string{"cards"}, wire.ModeAll
	r.RedeemablesLimit, r.ApplicableLimit, r.ApplicablePerCategory = 5, 5, 2
	set(`{"stacking_rules":{"joint_categories":["cards"],"redeemables_application_mode":null,
		"redeemables_limit":5,"applicable_redeemables_limit":9,"applicable_redeemables_per_category_limit":2}}`)
	want.StackingRules, want.TimeZone, want.SessionsPerCustomer = rules, "UTC", 10
	set(`{"stacking_rules":null,"time_zone":null,"sessions_per_customer":null}`)
}

func TestMeaninglessSettingsAreRejected(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":{"exclusive_categories":["sale"]}}`))
	w.ok(err)
	bad := func(body, field string) {
		t.Helper()
		_, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, body))
		if w.wants(err, wire.KeyInvalidPayload); err.(*wire.Error).Field != field {
			t.Errorf("%s: field %q, want %q", body, err.(*wire.Error).Field, field)
		}
	}
	bad(`{"time_zone":"Berlin"}`, "time_zone")
	bad(`{"sessions_per_customer":0}`, "sessions_per_customer")
	bad(`{"sessions_per_customer":1001}`, "sessions_per_customer")
	bad(`{"stacking_rules":{"redeemables_limit":31}}`, "stacking_rules.redeemables_limit")
	bad(`{"stacking_rules":{"applicable_exclusive_redeemables_limit":0}}`, "stacking_rules.applicable_exclusive_redeemables_limit")
	bad(`{"stacking_rules":{"joint_categories":["a","sale"]}}`, "stacking_rules.joint_categories")
	bad(`{"stacking_rules":{"category_hierarchy":["a","b","a"]}}`, "stacking_rules.category_hierarchy")
	bad(`{"stacking_rules":{"exclusive_categories":[""]}}`, "stacking_rules.exclusive_categories")
}

// A limit above the one that it is a part of would promise what the other takes back.
func TestStackingLimitsStayWithinEachOther(t *testing.T) {
	f := func(consents catalog.StackingRules, want [5]int64) {
		t.Helper()
		r := domain.StackingRules(&catalog.Project{Stacking: consents})
		got := [5]int64{r.RedeemablesLimit, r.ApplicableLimit, r.ApplicablePerCategory, r.ApplicableExclusive, r.ApplicableExclusivePerCategory}
		if got != want {
			t.Errorf("%+v: %v, want %v", consents, got, want)
		}
	}
	f(catalog.StackingRules{}, [5]int64{30, 30, 30, 1, 1})
	f(catalog.StackingRules{Redeemables: 3}, [5]int64{3, 3, 3, 1, 1})
	f(catalog.StackingRules{Applicable: 4, PerCategory: 9, Exclusive: 9, ExclusivePerCategory: 2}, [5]int64{30, 4, 4, 4, 2})
	f(catalog.StackingRules{Exclusive: 1, ExclusivePerCategory: 5}, [5]int64{30, 30, 30, 1, 1})
}
