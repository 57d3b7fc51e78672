package test

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a campaign or a tier that is refused is there in part, and one more for each
// retry.
func TestARejectedPromotionLeavesNothing(t *testing.T) {
	w := newWorld(t, 1)
	unknown := off(200, `,"validation_rules":["val_nope"]`)
	two := off(200, `,"validation_rules":["a","b"]`)
	f := func(tier, key, field string) {
		t.Helper()
		for _, c := range []Call{w.c, w.shop().Keyed("k"), w.shop().Keyed("k")} {
			_, err := w.campaigns.CreateCampaign(t.Context(), c, bootstraptest.Decode[wire.CampaignCreate](t,
				`{"name":"Half","campaign_type":"PROMOTION","promotion":{"tiers":[`+off(100, "")+`,`+tier+`,`+off(300, "")+`]}}`))
			w.wants(err, key)
			if e := err.(*wire.Error); e.Field != "promotion.tiers[1]."+field || key != wire.KeyResourceNotFound && !strings.HasPrefix(e.Details, e.Field+" has") {
				t.Errorf("field %s, %s", e.Field, e.Details) // many clients show details alone
			}
			_, err = w.campaigns.Campaign(t.Context(), w.c, "Half")
			w.wants(err, wire.KeyNotFound)
		}
	}
	f(unknown, wire.KeyResourceNotFound, "validation_rules[0]")
	f(two, wire.KeyInvalidVoucher, "validation_rules")

	id := w.promotion("Whole", "", off(100, ""))[0].ID
	for _, c := range []Call{w.c, w.shop().Keyed("t"), w.shop().Keyed("t")} {
		_, err := w.campaigns.CreatePromotionTier(t.Context(), c, "Whole", bootstraptest.Decode[wire.PromotionTierCreate](t, unknown))
		w.wants(err, wire.KeyResourceNotFound)
	}
	tiers, err := w.campaigns.CampaignTiers(t.Context(), w.c, "Whole")
	w.ok(err)
	if len(tiers.Data) != 1 {
		t.Errorf("%d tiers, want 1", len(tiers.Data))
	}
	rule := w.rule(from50).ID
	_, err = w.campaigns.UpdatePromotionTier(t.Context(), w.c, id, bootstraptest.Decode[wire.PromotionTierUpdate](t, `{"name":"","validation_rules":["`+rule+`"]}`))
	w.wants(err, wire.KeyInvalidPayload)
	if n := w.tier(id).ValidationAssignment.Total; n != 0 {
		t.Errorf("a refused change left %d rules", n)
	}
}

// Without this a retry is refused for a rule that went after the tier was made.
func TestATierIsFoundAgainWithoutItsRule(t *testing.T) {
	w := newWorld(t, 1)
	w.promotion("Autumn", "")
	rule := w.rule(from50).ID
	body := bootstraptest.Decode[wire.PromotionTierCreate](t, off(100, `,"validation_rules":["`+rule+`"]`))
	made, err := w.campaigns.CreatePromotionTier(t.Context(), w.shop().Keyed("t"), "Autumn", body)
	w.ok(err)
	_, err = w.campaigns.UpdatePromotionTier(t.Context(), w.c, made.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, `{"validation_rules":[]}`))
	w.ok(err)
	w.ok(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule))
	again, err := w.campaigns.CreatePromotionTier(t.Context(), w.shop().Keyed("t"), "Autumn", body)
	w.ok(err)
	if again.ID != made.ID {
		t.Errorf("%s, want %s", again.ID, made.ID)
	}
}

// Without this a refused code leaves the customer who was to hold it.
func TestRejectedCodeCreatesNoOwner(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.vouchers.CreateVoucher(t.Context(), w.c, "X", bootstraptest.Decode[wire.VoucherCreate](t,
		`{"discount":{"type":"AMOUNT","amount_off":100},"holder_id":"ann","validation_rules":["val_nope"]}`))
	w.wants(err, wire.KeyNotFound)
	_, err = w.customers.Customer(t.Context(), w.c, "ann")
	w.wants(err, wire.KeyNotFound)
}

// Without this who names an unknown rule or category is told that the campaign is missing.
func TestAnUpdateNamesWhatIsMissing(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Welcome", "", "")
	f := func(campaign, body, want string) {
		t.Helper()
		_, err := w.campaigns.UpdateCampaign(t.Context(), w.shop().Keyed(body), campaign, bootstraptest.Decode[wire.CampaignUpdate](t, body))
		if err == nil || !strings.Contains(err.Error(), "Cannot find "+want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	f("Welcome", `{"validation_rules":["val_nope"]}`, "validation rule with id val_nope")
	f("Welcome", `{"category_id":"cat_nope"}`, "category with id cat_nope")
	f("Nowhere", `{"description":"x"}`, "campaign with id Nowhere")
}

// Without this a tier whose rule is deleted while it is made can never be redeemed, and stays.
func TestTierCreationFailsIfRuleIsDeletedMeanwhile(t *testing.T) {
	w := newWorld(t, 1)
	id := w.promotion("Autumn", "", off(100, `,"active":false`))[0].ID
	d, ok := w.core.Catalog.View().DocumentByRef(w.c.Caller.Project, catalog.DocumentTier, id)
	if !ok {
		t.Fatal("no tier")
	}
	_, err := w.campaigns.AssignTierRule(t.Context(), &w.c, d, "val_gone", true)
	w.wants(err, wire.KeyResourceNotFound)
	_, err = w.redemption.PromotionTier(t.Context(), w.c, id)
	w.wants(err, wire.KeyNotFound)
}

// Without this a change of a code that is refused leaves a customer behind.
func TestRejectedOwnerIsNotCreated(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("MINE", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	_, err := w.vouchers.UpdateVoucher(t.Context(), w.c, "MINE", bootstraptest.Decode[wire.VoucherUpdate](t, `{"additional_info":"changed"}`))
	w.ok(err)
	f := func(body, key string) {
		t.Helper()
		_, err := w.vouchers.UpdateVoucher(t.Context(), w.c, "MINE", bootstraptest.Decode[wire.VoucherUpdate](t, `{"holder_id":"nobody yet",`+body+`}`))
		if _, missing := w.customers.Customer(t.Context(), w.c, "nobody yet"); key != "" {
			w.wants(err, key)
			w.wants(missing, wire.KeyNotFound)
		} else {
			w.ok(err)
			w.ok(missing)
		}
	}
	f(`"validation_rules":["val_none"]`, wire.KeyNotFound)
	f(`"validation_rules":["a","b"]`, wire.KeyInvalidVoucher)
	f(`"start_date":"2030-01-01","expiration_date":"2029-01-01"`, wire.KeyInvalidVoucher)
	f(`"redemption":{"quantity":0}`, wire.KeyInvalidVoucher)
	f(`"updated_at":"2001-01-01T00:00:00Z"`, wire.KeyOutdatedCopy)
	f(`"active":true`, "")
}

func TestRetryEnablesATierThatWasLeftDisabled(t *testing.T) {
	w := newWorld(t, 1)
	w.promotion("Autumn", "")

	body := bootstraptest.Decode[wire.PromotionTierCreate](t, off(100, `,"validation_rules":["`+w.rule(from50).ID+`"]`))
	create := func() *wire.PromotionTier {
		tier, err := w.campaigns.CreatePromotionTier(t.Context(), w.shop().Keyed("t"), "Autumn", body)
		w.ok(err)

		return tier
	}

	// While the clock stands still, this is the state of an attempt that ended before its last step.
	tier, err := w.campaigns.SetPromotionTierEnabled(t.Context(), w.c, create().ID, false)
	w.ok(err)

	if !create().Active {
		t.Error("the retry succeeded, but the tier is disabled")
	}

	w.shop().Advance(time.Second)
	_, err = w.campaigns.SetPromotionTierEnabled(t.Context(), w.c, tier.ID, false)
	w.ok(err)

	if create().Active {
		t.Error("a late retry enabled a tier that had been disabled")
	}
}
