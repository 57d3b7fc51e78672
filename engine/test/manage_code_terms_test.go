package test

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a single code passes without the rule that it was made with, or keeps one that
// was taken away.
func TestCodesFollowTheirOwnRules(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		rule := w.rule(from50)
		const many = `{"redemption":{"quantity":null},"discount":{"type":"AMOUNT","amount_off":100},`
		v := w.shop().Create("OWN", many+`"validation_rules":["`+rule.ID+`"]}`)
		if v.ValidationAssignment.Total != 1 || !strings.Contains(string(v.ValidationAssignment.Data[0]), rule.ID) {
			t.Errorf("%s", v.AppendJSON(nil))
		}
		w.shop().Redeem("OWN", order50)
		w.shop().Declined("own", under50, wire.KeyOrderRulesViolated)
		w.shop().Declined(v.ID, under50, wire.KeyOrderRulesViolated)
		w.ruled("Shoes", "SHOES", w.rule(from90).ID)
		w.shop().Add("Shoes", "SHOES-B", `{"validation_rules":["`+w.rule(`{"1":{"name":"redemption.metadata","property":"till","conditions":{"$is":[7]}}}`).ID+`"]}`)
		w.shop().Redeem("SHOES", `,"order":{"amount":9000}`)
		w.shop().Declined("SHOES-B", `,"order":{"amount":9000}`, wire.KeyRedemptionRulesViolated)
		w.shop().Declined("SHOES-B", `,"metadata":{"till":7}`+order50, wire.KeyOrderRulesViolated)
		w.shop().Redeem("SHOES-B", `,"order":{"amount":9000},"metadata":{"till":7}`)

		late := w.inFlight("late", "OWN", order50)
		w.changeRule(rule.ID, from90)
		if reply := w.land(late); reply.Outcome != coupon.Stale {
			t.Errorf("redeemed by the old rule: %+v", reply)
		}
		w.shop().Declined("OWN", order50, wire.KeyOrderRulesViolated)

		w.wants(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule.ID), wire.KeyInvalidValidationRules)
		_, err := w.vouchers.UpdateVoucher(t.Context(), w.c, "OWN", bootstraptest.Decode[wire.VoucherUpdate](t, `{"validation_rules":[]}`))
		w.ok(err)
		w.shop().Redeem("OWN", under50)
		w.ok(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule.ID))
		_, err = w.vouchers.CreateVoucher(t.Context(), w.c, "NONE", bootstraptest.Decode[wire.VoucherCreate](t, many+`"validation_rules":["`+rule.ID+`"]}`))
		w.wants(err, wire.KeyNotFound)
	})
}

// Without this assignments of codes are not in the lists, or lie on the wrong page.
func TestRuleAssignmentsOfAllSorts(t *testing.T) {
	w := newWorld(t, 1)
	rule, other := w.rule(from50).ID, w.rule(from90).ID
	campaign := w.ruled("Shoes", "SHOES", rule)
	w.advance(1000)
	var ids []string
	for _, code := range []string{"A", "B", "C"} {
		v := w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
		a, err := w.campaigns.AssignValidationRule(t.Context(), w.c, rule, &wire.ValidationRuleAssign{RelatedObjectID: code})
		w.ok(err)
		if a.RelatedObjectID != v.ID || a.RelatedObjectType != wire.ObjectVoucher || a.RuleID != rule {
			t.Errorf("%+v", a)
		}
		ids = append(ids, v.ID)
		w.advance(1000)
	}
	w.shop().Declined("A", under50, wire.KeyOrderRulesViolated)
	_, err := w.campaigns.AssignValidationRule(t.Context(), w.c, other, &wire.ValidationRuleAssign{RelatedObjectID: "A"})
	w.wants(err, wire.KeyInvalidValidationRules)
	f := func(q AssignmentQuery, want ...string) *wire.List[wire.RuleAssignment] {
		t.Helper()
		list, err := w.campaigns.RuleAssignments(t.Context(), w.c, q)
		w.ok(err)
		var got []string
		for _, a := range list.Data {
			got = append(got, a.RelatedObjectID)
		}
		if strings.Join(got, " ") != strings.Join(want, " ") {
			t.Errorf("%+v: %v, want %v", q, got, want)
		}
		return list
	}
	f(AssignmentQuery{Rule: rule, Page: Page{Order: "created_at"}}, campaign.ID, ids[0], ids[1], ids[2])
	f(AssignmentQuery{Rule: other})
	f(AssignmentQuery{Related: ids[1]}, ids[1])
	first := f(AssignmentQuery{Page: Page{Limit: 3}}, ids[2], ids[1], ids[0])
	f(AssignmentQuery{Page: Page{Limit: 3, Cursor: first.NextCursor}}, campaign.ID)
	first = f(AssignmentQuery{Page: Page{Limit: 3, Order: "created_at"}}, campaign.ID, ids[0], ids[1])
	f(AssignmentQuery{Page: Page{Limit: 3, Order: "created_at", Cursor: first.NextCursor}}, ids[2])
	shown, err := w.campaigns.ValidationRule(t.Context(), w.c, rule)
	w.ok(err)
	if shown.AssignmentsCount != 4 {
		t.Errorf("%d assignments", shown.AssignmentsCount)
	}
	w.ok(w.campaigns.UnassignValidationRule(t.Context(), w.c, rule, first.Data[1].ID))
	w.shop().Redeem("A", under50)
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "B"))
	f(AssignmentQuery{Rule: rule}, ids[2], campaign.ID)

	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Shoes", bootstraptest.Decode[wire.CampaignUpdate](t, `{"validation_rules":["`+other+`"]}`))
	w.ok(err)
	w.shop().Declined("SHOES", order50, wire.KeyOrderRulesViolated)
	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Shoes", bootstraptest.Decode[wire.CampaignUpdate](t, `{"validation_rules":null}`))
	w.ok(err)
	w.shop().Redeem("SHOES", under50)
}

// Without this a code with hours of its own is open with its campaign, or one that has none does
// not show when its campaign is.
func TestCodesHaveWindowsOfTheirOwn(t *testing.T) {
	w := newWorld(t, 1)
	const order = `,"order":{"amount":1000}`
	campaign := w.shop().TenPercent("Friday", `,"validity_day_of_week":[5]`, `,"redemption":{"quantity":null}`).ID // epoch is one
	if v := w.shop().Add(campaign, "ALL", `{}`); len(v.ValidityDayOfWeek) != 1 {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	w.shop().Add(campaign, "LATE", `{"validity_hours":{"daily":[{"start_time":"09:00","expiration_time":"10:00"}]}}`)
	w.shop().Redeem("ALL", order)
	f := func(opens int64) {
		t.Helper()
		if e := w.shop().Declined("LATE", order, wire.KeyVoucherNotActiveNow); e.Details != "It is active again at "+instant(opens) {
			t.Error(e)
		}
	}
	f(epoch + hour)
	w.at(epoch + hour)
	w.shop().Redeem("LATE", order)
	w.at(epoch + 2*hour)
	f(epoch + hour + 7*24*hour) // the first hour that is on a Friday, too
	v, err := w.vouchers.UpdateVoucher(t.Context(), w.c, "LATE", bootstraptest.Decode[wire.VoucherUpdate](t, `{"validity_hours":null}`))
	w.ok(err)
	if v.ValidityHours != nil || len(v.ValidityDayOfWeek) != 1 {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	w.shop().Redeem("LATE", order)
}

// Without this a campaign that is tried out gives discounts to customers.
func TestDraftsAreForDryRuns(t *testing.T) {
	w := newWorld(t, 1)
	const order = `,"order":{"amount":1000}`
	draft := w.shop().TenPercent("Soon", `,"draft":true`, "")
	w.shop().Add(draft.ID, "SOON", `{}`)
	if draft.CreationStatus != wire.GenerationDraft || draft.Active {
		t.Errorf("%+v", draft)
	}
	e := w.shop().Declined("SOON", order, wire.KeyVoucherDisabled)
	if !strings.Contains(e.Details, "draft") || w.shop().Validate("SOON", order).Valid {
		t.Errorf("%+v", e)
	}
	dry := bootstraptest.Request(t, "SOON", order)
	dry.Dry = true
	w.ok(w.Redeem(t.Context(), w.c, dry, new(wire.RedeemResponse)))
	_, err := w.campaigns.SetCampaignEnabled(t.Context(), w.c, "Soon", true)
	w.ok(err)
	w.shop().Redeem("SOON", order)
}

// Without this the rule that a file names for a code is metadata, and lets everybody pass.
func TestImportedCodesFollowTheirRules(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50).ID
	w.shop().TenPercent("File", "", "")
	consents := w.imported("File", FormatCSV, "Code,Validation Rules Id\nIMP-1,"+rule+"\nIMP-2,\nIMP-3,val_none\n")
	if !strings.HasPrefix(consents, "2 created") || !strings.Contains(consents, "IMP-3") {
		t.Error(consents)
	}
	w.shop().Declined("IMP-1", under50, wire.KeyOrderRulesViolated)
	w.shop().Redeem("IMP-1", order50)
	w.shop().Redeem("IMP-2", under50)
	w.shop().Declined("IMP-3", order50, wire.KeyNotFound)
}

// Without this a promotion tier goes to everybody although it was made for some.
func TestTiersFollowTheirOwnRules(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50).ID
	tiers := w.promotion("Cart", "", off(100, `,"validation_rules":["`+rule+`"]`), off(200, ""))
	own := tiers[0]
	if own.ValidationAssignment.Total != 1 || !own.Active {
		t.Errorf("%+v", own)
	}
	_, err := w.together("a", under50, own.ID)
	w.wants(err, wire.KeyOrderRulesViolated)
	_, err = w.together("b", order50, own.ID)
	w.ok(err)
	if list, err := w.campaigns.RuleAssignments(t.Context(), w.c, AssignmentQuery{Rule: rule}); err != nil || list.Total != 1 || list.Data[0].RelatedObjectType != wire.ObjectPromotionTier || list.Data[0].RelatedObjectID != own.ID {
		t.Errorf("%+v, %v", list, err)
	}
	_, err = w.campaigns.AssignValidationRule(t.Context(), w.c, rule, &wire.ValidationRuleAssign{RelatedObjectType: wire.ObjectPromotionTier, RelatedObjectID: tiers[1].ID})
	w.ok(err)
	_, err = w.together("c", under50, tiers[1].ID)
	w.wants(err, wire.KeyOrderRulesViolated)
	_, err = w.campaigns.UpdatePromotionTier(t.Context(), w.c, own.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, `{"validation_rules":[]}`))
	w.ok(err)
	_, err = w.together("d", under50, own.ID)
	w.ok(err)
	w.ok(w.campaigns.DeletePromotionTier(t.Context(), w.c, tiers[1].ID))
	w.ok(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule))
}

// Without this the JavaScript SDK, which names what follows a rule in its own way, can assign none.
func TestRulesAreAssignedByTheNameOfTheObject(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50).ID
	v := w.shop().Create("OWN", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	tier := w.promotion("Cart", "", off(100, ""))[0]
	campaign := w.shop().TenPercent("Shoes", "", "")
	assign := func(body string) (*wire.RuleAssignment, error) {
		return w.campaigns.AssignValidationRule(t.Context(), w.c, rule, bootstraptest.Decode[wire.ValidationRuleAssign](t, body))
	}
	f := func(body, object, id string) {
		t.Helper()
		a, err := assign(body)
		w.ok(err)
		if a.RelatedObjectType != object || a.RelatedObjectID != id {
			t.Errorf("%s: %+v", body, a)
		}
	}
	f(`{"voucher":"OWN"}`, wire.ObjectVoucher, v.ID)
	f(`{"campaign":"Shoes"}`, wire.ObjectCampaign, campaign.ID)
	f(`{"promotion_tier":"`+tier.ID+`"}`, wire.ObjectPromotionTier, tier.ID)
	f(`{"promotion_tier":"`+tier.ID+`","related_object_type":"promotion_tier"}`, wire.ObjectPromotionTier, tier.ID)
	w.shop().Declined("OWN", under50, wire.KeyOrderRulesViolated)

	bad := func(body, field string) {
		t.Helper()
		_, err := assign(body)
		if e, ok := errors.AsType[*wire.Error](err); !ok || e.Key != wire.KeyInvalidPayload || e.Field != field {
			t.Errorf("%s: %v, want %s", body, err, field)
		}
	}
	bad(`{}`, "related_object_id")
	bad(`{"related_object_type":"campaign"}`, "related_object_id")
	bad(`{"voucher":"OWN","campaign":"Shoes"}`, "campaign")
	bad(`{"voucher":"OWN","related_object_type":"campaign"}`, "voucher")
	bad(`{"voucher":"OWN","related_object_id":"A"}`, "voucher")
}
