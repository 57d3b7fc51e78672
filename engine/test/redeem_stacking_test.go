package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// verdicts writes what a validation says of each code: OK, or why not.
func verdicts(v *wire.ValidationResponse) string {
	var out []string
	for i := range v.Redeemables {
		r := &v.Redeemables[i]
		word := r.ID
		if r.Status != wire.Applicable {
			word += ":" + r.Result.Details.Key
		}
		out = append(out, word)
	}
	return strings.Join(out, " ")
}

// What is left out is named, with its reason, and the others are computed as if
// it had not been asked for; and a retry says the same when it would be decided otherwise.
func TestSkippedWithReason(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("GONE", `{"discount":{"type":"AMOUNT","amount_off":500}}`)
	w.shop().Redeem("GONE", `,"order":{"amount":1000}`)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":2}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)
	const partial = `,"order":{"amount":1000,"items":[{"product_id":"p","amount":1000}]},"options":{"application_mode":"PARTIAL"}`
	if v := w.validateStack("GONE NONE TEN CARD", partial); !v.Valid || verdicts(v) != "TEN CARD" ||
		len(v.Inapplicable) != 2 || v.Inapplicable[0].Result.Error.Key != wire.KeyQuantityExceeded || v.Inapplicable[1].ID != "NONE" || v.Order.TotalAmount != 600 {
		t.Errorf("validated %s: %s", verdicts(v), v.AppendJSON(nil))
	}
	if v := w.validateStack("TEN GONE CARD", `,"order":{"amount":1000}`); v.Valid || verdicts(v) != "TEN GONE:quantity_exceeded CARD" {
		t.Errorf("all or none: %s", verdicts(v))
	}
	first, err := w.tryStack("k", "GONE NONE TEN CARD", partial)
	w.ok(err)
	if len(first.Redemptions) != 2 || len(first.Inapplicable) != 2 || first.Inapplicable[0].Result.Error.Key != wire.KeyQuantityExceeded || first.Order.TotalAmount != 600 {
		t.Fatalf("redeemed: %s", first.AppendJSON(nil))
	}
	w.shop().Create("NONE", `{"discount":{"type":"AMOUNT","amount_off":500}}`)
	_, err = w.vouchers.SetVoucherEnabled(ctx, w.c, "TEN", false)
	w.ok(err)
	again, err := w.tryStack("k", "GONE NONE TEN CARD", partial)
	w.ok(err)
	if again.Parent.ID != first.Parent.ID || len(again.Inapplicable) != 2 || again.Inapplicable[1].Result.Error.Key != wire.KeyNotFound {
		t.Errorf("the retry: %s", again.AppendJSON(nil))
	}
	alone, err := w.tryStack("alone", "NONE TEN", partial)
	w.ok(err)
	if alone.Parent == nil || len(alone.Redemptions) != 1 || len(alone.Inapplicable) != 1 || alone.Order.TotalAmount != 500 {
		t.Errorf("one of two: %s", alone.AppendJSON(nil))
	}
	_, err = w.tryStack("none", "GONE TEN", partial)
	w.wants(err, wire.KeyQuantityExceeded)
}

// The order in which discounts are applied is the request's, and each is computed
// from what the one before it left, a year later too.
func TestOrderOfApplication(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	for codes, want := range map[string]string{"TEN OFF": "1000-0=900 100 1000-0=800 100", "OFF TEN": "1000-0=900 100 1000-0=810 90"} {
		r := w.redeemStack(codes, `,"order":{"items":[{"product_id":"p","amount":1000}]}`)
		got := taken(r.Redemptions[0].Order) + " " + taken(r.Redemptions[1].Order)
		if got != want {
			t.Errorf("%s: %s, want %s", codes, got, want)
		}
		for i := range r.Redemptions {
			one := &r.Redemptions[i]
			later, err := w.orders.Redemption(context.Background(), w.c, one.ID)
			w.ok(err)
			if a, b := string(later.Redemption.AppendJSON(nil)), string(one.AppendJSON(nil)); a != b {
				t.Errorf("later %s\nfirst %s", a, b)
			}
		}
	}
}

// A stack of one is a redemption like any other, whatever way it went.
func TestAStackOfOneIsARedemption(t *testing.T) {
	w := newWorld(t, 1)
	for i, c := range []struct{ voucher, more string }{
		{`{"discount":{"type":"PERCENT","percent_off":10}}`, basket},
		{`{"discount":{"type":"AMOUNT","amount_off":40,"effect":"APPLY_TO_ITEMS"}}`, basket},
		{`{"discount":{"type":"UNIT","unit_off":1,"unit_type":"pen","effect":"ADD_NEW_ITEMS","product":{"id":"pen","price":5}}}`, basket},
		{`{"type":"GIFT_VOUCHER","gift":{"amount":100}}`, basket},
		{`{"discount":{"type":"AMOUNT","amount_off":40}}`, ``},
	} {
		same := func(hints string, r *wire.Redemption) string {
			ids := []string{r.ID, r.Voucher.ID, r.Voucher.Code, r.RelatedObjectID}
			if r.Order != nil {
				ids = append(ids, r.Order.ID)
			}
			text := string(r.AppendJSON(nil))
			for _, id := range ids {
				text = strings.ReplaceAll(text, id, "ID")
			}
			return text
		}
		a, b := fmt.Sprint("A", i), fmt.Sprint("B", i)
		w.shop().Create(a, c.voucher)
		w.shop().Create(b, c.voucher)
		one := same("", w.shop().Redeem(a, c.more))
		if other := same("", w.shop().Redeem(b, c.more+`,"session":{"type":"LOCK","key":"x"}`)); one != other {
			t.Errorf("%s\nalone    %s\nas order %s", c.voucher, one, other)
		}
	}
}

// Without it a merchant's rule about what goes together would hold for some orders, or a
// code that cannot be used would keep others out.
func TestStackingRulesFilterAndSort(t *testing.T) {
	w := newWorld(t, 1)
	for code, category := range map[string]string{"SALE": "sale", "SALE2": "sale", "CLUB": "club", "SHIP": "shipping", "MISC": ""} {
		w.shop().Create(code, fmt.Sprintf(`{"category":%q,"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`, category))
	}
	f := func(rules, codes, want string) {
		t.Helper()
		_, err := w.access.UpdateProject(context.Background(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":null}`))
		w.ok(err)
		_, err = w.access.UpdateProject(context.Background(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":`+rules+`}`))
		w.ok(err)
		v := w.validateStack(codes, anOrder)
		if got := verdicts(v); got != want || !v.Valid {
			t.Errorf("%s\n%s\n got %s\nwant %s", rules, codes, got, want)
		}
		applied := len(v.Redeemables) - len(v.Skipped)
		if r := w.redeemStack(codes, anOrder); len(r.Redemptions) != applied || len(r.Skipped) != len(v.Skipped) || r.Order.TotalAmount != int64(1000-10*applied) {
			t.Errorf("%s: redeemed %s", rules, r.AppendJSON(nil))
		}
	}
	f(`{}`, "MISC SALE CLUB", "MISC SALE CLUB")
	f(`{"redeemables_sorting_rule":"CATEGORY_HIERARCHY","category_hierarchy":["club","sale"]}`, "MISC SALE CLUB SALE2", "CLUB SALE SALE2 MISC")
	f(`{"exclusive_categories":["sale"]}`, "MISC SALE SALE2", "MISC:exclusion_rules_not_met SALE SALE2:applicable_exclusive_redeemables_limit_exceeded")
	f(`{"exclusive_categories":["sale"],"joint_categories":["shipping"]}`, "SHIP SALE CLUB", "SHIP SALE CLUB:exclusion_rules_not_met")
	f(`{"exclusive_categories":["sale","club"],"applicable_exclusive_redeemables_limit":2}`, "SALE SALE2 CLUB",
		"SALE SALE2:applicable_exclusive_redeemables_per_category_limit_exceeded CLUB")
	f(`{"applicable_redeemables_limit":2}`, "MISC SALE CLUB", "MISC SALE CLUB:applicable_redeemables_limit_exceeded")
	f(`{"applicable_redeemables_per_category_limit":1}`, "SALE SALE2 CLUB", "SALE SALE2:applicable_redeemables_per_category_limit_exceeded CLUB")

	_, err := w.access.UpdateProject(context.Background(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t,
		`{"stacking_rules":{"redeemables_limit":2,"exclusive_categories":["sale"],"redeemables_application_mode":"PARTIAL"}}`))
	w.ok(err)
	_, err = w.tryStack("many", "MISC CLUB SHIP", anOrder)
	w.wants(err, wire.KeyInvalidPayload)
	_, err = w.tryStack("twice", "MISC misc", anOrder)
	w.wants(err, wire.KeyInvalidPayload)
	_, err = w.vouchers.SetVoucherEnabled(context.Background(), w.c, "SALE", false)
	w.ok(err)
	if v := w.validateStack("MISC SALE", anOrder); verdicts(v) != "MISC" || v.Inapplicable[0].Result.Error.Key != wire.KeyVoucherDisabled {
		t.Errorf("a code that is refused excludes another: %s", v.AppendJSON(nil))
	}
}

// Without it a retry would use a code again that was redeemed while another one of the
// order did not exist yet.
func TestRetryReplaysWithoutFirstCode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LATE-A", `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":5}}`)
	const partial = `,"order":{"amount":1000},"options":{"application_mode":"PARTIAL"}`
	first, err := w.tryStack("k", "LATE-X LATE-A", partial)
	w.ok(err)
	w.shop().Create("LATE-X", `{"discount":{"type":"AMOUNT","amount_off":10}}`)
	again, err := w.tryStack("k", "LATE-X LATE-A", partial)
	w.ok(err)
	if used := w.shop().Voucher("LATE-A").Redemption.RedeemedQuantity; used != 1 || again.Redemptions[0].ID != first.Redemptions[0].ID {
		t.Errorf("used %d times; %s, then %s", used, first.AppendJSON(nil), again.AppendJSON(nil))
	}
}
