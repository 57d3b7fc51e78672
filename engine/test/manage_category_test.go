package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a client that knows categories by their ids makes codes without any, and the
// order of codes is that of nobody's hierarchy.
func TestCategoriesByID(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	category := func(name string, hierarchy int64) *wire.Category {
		out, err := w.campaigns.PutCategory(ctx, w.c, "", &wire.CategoryPut{Name: wire.Some(name), Hierarchy: wire.Some(hierarchy)})
		w.ok(err)
		return out
	}
	late, early := category("late", 9), category("early", 1)
	const ten = `"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`
	made := w.shop().Create("LATE", `{"category_id":"`+late.ID+`",`+ten)
	if made.Category != "late" || made.CategoryID != late.ID {
		t.Errorf("%+v", made)
	}
	_, err := w.vouchers.CreateVoucher(ctx, w.c, "X", bootstraptest.Decode[wire.VoucherCreate](t, `{"category_id":"cat_none",`+ten))
	w.wants(err, wire.KeyResourceNotFound)
	w.shop().Create("NONE", `{`+ten)
	sale := w.shop().TenPercent("Sale", `,"category_id":"`+early.ID+`"`, `,"redemption":{"quantity":null}`)
	w.shop().Add(sale.ID, "EARLY", `{}`)

	_, err = w.access.UpdateProject(ctx, w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":{"redeemables_sorting_rule":"CATEGORY_HIERARCHY"}}`))
	w.ok(err)
	sorted := func(want string) {
		t.Helper()
		got := ""
		for _, r := range w.redeemStack("NONE LATE EARLY", `,"order":{"amount":1000}`).Redemptions {
			got += r.Voucher.Code + " "
		}
		if got != want {
			t.Errorf("applied %swant %s", got, want)
		}
	}
	sorted("EARLY LATE NONE ")
	project, err := w.access.UpdateProject(ctx, w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":{"category_hierarchy":["`+late.ID+`"]}}`))
	w.ok(err)
	if got := project.StackingRules.CategoryHierarchy; len(got) != 1 || got[0] != "late" {
		t.Errorf("%v", got)
	}
	sorted("LATE EARLY NONE ")

	for ref, name := range map[string]string{early.ID: "a campaign has it", late.ID: "the rules of the project name it"} {
		_, err := w.campaigns.PutCategory(ctx, w.c, ref, &wire.CategoryPut{Name: wire.Some("new")})
		if bootstraptest.KeyOf(err) != wire.KeyInvalidPayload {
			t.Errorf("renamed although %s: %v", name, err)
		}
	}
	read := w.shop().Voucher("LATE")
	f := func(name, id wire.Opt[string], want string) {
		t.Helper()
		out, err := w.vouchers.UpdateVoucher(ctx, w.c, "LATE", &wire.VoucherUpdate{Category: name, CategoryID: id})
		w.ok(err)
		if out.Category != want {
			t.Errorf("%q, want %q", out.Category, want)
		}
	}
	absent := wire.Opt[string]{}
	f(wire.Some("own"), wire.Some(read.CategoryID), "own") // read, changed, sent back
	f(wire.Some("own"), wire.Cleared[string](), "own")     // a name without a category has no id
	f(absent, wire.Some(early.ID), "early")
	f(wire.Some("early"), wire.Some(late.ID), "late")
	f(absent, wire.Cleared[string](), "")
}

// Without this a tier has no category for a client that knows categories by their ids, and nobody can
// ask for the offers of one.
func TestCategoriesOfTiers(t *testing.T) {
	w := newWorld(t, 1)
	spring, err := w.campaigns.PutCategory(t.Context(), w.c, "", &wire.CategoryPut{Name: wire.Some("spring")})
	w.ok(err)
	tiers := w.promotion("Season", "", off(300, `,"category_id":"`+spring.ID+`"`), off(600, ""))
	if tiers[0].Category != "spring" || string(tiers[0].CategoryID) != spring.ID || tiers[1].CategoryID != "" {
		t.Errorf("%+v, %+v", tiers[0], tiers[1])
	}
	const order = `{"order":{"amount":10000},"options":{"filters":{`
	f := func(filter, want string) {
		t.Helper()
		if got := dealsOf(w.qualify(order + filter + `}}}`)); got != want {
			t.Errorf("%s: %s, want %s", filter, got, want)
		}
	}
	f(`"category_id":{"conditions":{"$is":["`+spring.ID+`"]}}`, "300 off 300")
	f(`"category":{"conditions":{"$is":["spring"]}}`, "300 off 300")
	out, err := w.campaigns.UpdatePromotionTier(t.Context(), w.c, tiers[0].ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, `{"category_id":null}`))
	if w.ok(err); out.Category != "" {
		t.Errorf("%+v", out)
	}
	f(`"category":{"conditions":{"$is":["spring"]}}`, "")
}
