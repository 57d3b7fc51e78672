package wire

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Without this a code that ends, is limited or switched off under a name that others use never ends,
// has no limit and works at once.
func TestRestrictionAliasesAreRejected(t *testing.T) {
	for _, field := range []string{`"expires_at":"2030-01-01"`, `"expiry":"2030-01-01"`, `"valid_until":"2030-01-01"`, `"end_date":"2030-01-01"`,
		`"usage_limit":1`, `"max_redemptions":1`, `"redemption_limit":1`, `"minimum_amount":5000`, `"enabled":false`, `"is_active":false`,
		`"status":"disabled"`, `"validation_rules_assignments":{"data":[{"rule_id":"val_1"}]}`} {
		name := lastName(field)
		f := func(decode func([]byte) error, body, at string) {
			t.Helper()
			refused(t, decode, body, at, KeyNotSupported, "")
		}
		f(into[VoucherCreate], `{"code":"A",`+field+`}`, name)
		f(into[GenerateRequest], `{`+field+`}`, name)
		f(into[CampaignCreate], `{"name":"a",`+field+`}`, name)
		f(into[CampaignCreate], `{"name":"a","voucher":{`+field+`}}`, "voucher."+name)
		if name != "validation_rules_assignments" { // the engine compares it with what the campaign or the code has
			f(into[VoucherUpdate], `{`+field+`}`, name)
			f(into[CampaignUpdate], `{`+field+`}`, name)
		}
	}
	refused(t, into[VoucherCreate], `{"expires_at":"2030-01-01"}`, "expires_at", KeyNotSupported, "did you mean expiration_date?")
	refused(t, into[CampaignUpdate], `{"code":"A"}`, "code", KeyNotSupported, "did you mean to add a code to the campaign? Use POST /v1/campaigns/{id}/vouchers/{code}")
	refused(t, into[VoucherCreate], `{"usage_limit":1}`, "usage_limit", KeyNotSupported, "did you mean redemption.quantity?")
	refused(t, into[VoucherCreate], `{"minimum_amount":5000}`, "minimum_amount", KeyNotSupported, "create a validation rule")
}

// Without this a voucher or a campaign that was read cannot be sent back, or made again.
func TestEmptyRestrictionsAreAccepted(t *testing.T) {
	const asked = `"enabled":true,"is_active":null,"status":"active","expires_at":null,"usage_limit":null,"minimum_amount":0,
		"validation_rules_assignments":{"object":"list","data_ref":"data","data":[],"total":0},"object":"voucher","id":"v_1","publish":{"count":0},
		"assets":{"qr":{"id":"x"}},"created_at":"2026-01-01T00:00:00Z","updated_at":null,"is_referral_code":false,"channel":"web","campaign_name":"x",
		"category_id":null,"deleted":false,"name":"x"`
	for _, decode := range []func([]byte) error{into[VoucherCreate], into[VoucherUpdate], into[GenerateRequest], into[CampaignUpdate]} {
		if err := decode([]byte(`{` + asked + `}`)); err != nil {
			t.Error(err)
		}
	}
	if err := into[VoucherUpdate]([]byte(`{"redemption":{"quantity":5,"redeemed_quantity":3,"redeemed_amount":7,"locked_quantity":0,"object":"list",
		"url":"/v1/x","redemption_entries":[{"id":"r_1"}]},"gift":{"amount":5000,"balance":10,"effect":"APPEND_TO_ORDER","locked_balance":5}}`)); err != nil {
		t.Error(err)
	}
	if err := into[VoucherCreate]([]byte(`{"discount":{"type":"AMOUNT","amount_off":5,"description":"for regulars"},"email":"ann@example.com","owner":"marketing"}`)); err != nil {
		t.Error(err)
	}
	if err := into[CampaignUpdate]([]byte(`{"creation_status":"DONE","vouchers_generation_status":"DONE","vouchers_count":3,"protected":false,"readonly":false,
		"use_voucher_metadata_schema":false,"campaign_type":"GIFT_VOUCHERS","lucky_draw":null,"categories":[{"id":"c"}],"category_id":"cat_1"}`)); err != nil {
		t.Error(err)
	}
}

// Without this an offer without a code has no limit and no end, although its maker said so.
func TestOfferFieldsAreNotIgnored(t *testing.T) {
	f := func(into func([]byte) error, body, field string) {
		t.Helper()
		err := into([]byte(body))
		if (field == "") != (err == nil) || err != nil && !strings.Contains(err.Error(), field) {
			t.Errorf("%s: %v, want one about %q", body, err, field)
		}
	}
	tier := func(b []byte) error { return Decode(b, new(PromotionTierCreate)) }
	rule := func(b []byte) error { return Decode(b, new(EarningRuleCreate)) }
	const action = `{"name":"T","action":{"discount":{"type":"PERCENT","percent_off":5}}`
	f(tier, action+`}`, "")
	f(tier, action+`,"usage_limit":5}`, "usage_limit")
	f(tier, action+`,"expires_at":"2027-01-01"}`, "expires_at")
	f(tier, action+`,"colour":"red","metadata":{"expires_at":"x"}}`, "")
	f(tier, `{"name":"T","discount":{"type":"PERCENT","percent_off":5}}`, "discount must be inside action")
	change := func(b []byte) error { return Decode(b, new(PromotionTierUpdate)) }
	f(change, `{"discount":{"type":"PERCENT","percent_off":5}}`, "discount must be inside action")
	f(change, `{"expires_at":"2027-01-01"}`, "expires_at")
	f(change, `{"summary":{},"campaign":{"expiration_date":"2027-01-01"},"campaign_id":"camp_1","object":"promotion_tier"}`, "")
	f(rule, `{"loyalty":{"type":"FIXED","points":5},"validation_rules":["val_1"]}`, "validation_rules")
	f(rule, `{"loyalty":{"type":"FIXED","points":5},"expires_at":"2020-01-01"}`, "expires_at")
}

// Without this whoever writes a column's name in JSON is told to write the same once more.
func TestNonexistentFieldIsNotSuggested(t *testing.T) {
	for _, row := range vocabulary.Codes {
		for _, value := range []string{`"x"`, `{"a":1}`, `5`, `true`} {
			body := []byte(`{"` + row.Name + `":` + value + `}`)
			for _, err := range []error{Decode(body, new(VoucherCreate)), Decode(body, new(VoucherUpdate)), Decode(body, new(CampaignCreate))} {
				if err != nil && strings.Contains(err.Error(), "did you mean "+row.Name+"?") {
					t.Error(err)
				}
			}
		}
	}
}

// Without this a shop that forbids more than half off is told that it is so, and every code takes what it takes.
func TestUnknownProjectSettingsAreRejected(t *testing.T) {
	f := func(body, at, want string) {
		t.Helper()
		refused(t, into[ProjectUpdate], body, at, KeyNotSupported, want)
	}
	f(`{"stacking_rules":{"total_discount_percent_limit":50}}`, "stacking_rules.total_discount_percent_limit", "valid fields: redeemables_limit, ")
	f(`{"stacking_rules":{"applicable_redeemables_category_limits":{"a":1}}}`, "stacking_rules.applicable_redeemables_category_limits", "is not a setting")
	f(`{"round_to":5}`, "round_to", "valid fields: email_identity, ")
	f(`{"public_keys":{"captcha":true}}`, "public_keys.captcha", "is not a setting")
	shown, err := json.Marshal(&Project{ID: "proj_1", Name: "Shop", Currency: "EUR", EmailIdentity: "address", IdempotencySource: "order", TimeZone: "UTC",
		StackingRules: DefaultStackingRules(), CreatedAt: 1, UpdatedAt: 2, Object: "project"})
	if err != nil {
		t.Fatal(err)
	}
	if err := into[ProjectUpdate](shown); err != nil {
		t.Errorf("what was read cannot be sent back: %v", err)
	}
}
