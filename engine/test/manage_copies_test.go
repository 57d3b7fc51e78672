package test

import (
	"runtime"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a client that reads once and saves twice is refused for its own first save.
func TestNoOpUpdateKeepsCopiesCurrent(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TWICE", `{"discount":{"type":"PERCENT","percent_off":12},"category":"x","metadata":{"a":1},"additional_info":"y"}`)
	_, err := w.update("TWICE", `{"category":"z"}`)
	w.ok(err)
	was := w.shop().Voucher("TWICE")
	got, err := w.update("TWICE", edited(t, was, `{}`))
	if w.ok(err); got.UpdatedAt != was.UpdatedAt {
		t.Errorf("changed at %s, and now at %s", was.UpdatedAt, got.UpdatedAt)
	}
	got, err = w.update("TWICE", edited(t, was, `{"redemption":{"quantity":7}}`))
	if w.ok(err); got.Redemption.Quantity != wire.Some[int64](7) {
		t.Error(jsonOf(t, got))
	}

	campaign := w.shop().Campaign(`{"name":"Twice","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":12}}}`)
	for _, more := range []string{`{}`, `{"voucher":{"redemption":{"quantity":7}}}`} {
		_, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Twice", bootstraptest.Decode[wire.CampaignUpdate](t, edited(t, campaign, more)))
		w.ok(err)
	}

	tier := w.promotion("Dec", "", off(100, ""))[0]
	w.advance(1000)
	for _, more := range []string{`{}`, `{"action":{"discount":{"type":"AMOUNT","amount_off":200}}}`} {
		_, err := w.campaigns.UpdatePromotionTier(t.Context(), w.c, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, edited(t, tier, more)))
		w.ok(err)
	}
}

// Without this a copy of a tier, a reward or a validation rule that is sent back undoes what
// somebody else changed since.
func TestStaleDocumentCopiesRevertNothing(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	tier, rule := w.promotion("Dec", "", off(100, ""))[0], w.rule(from50)
	for _, name := range []string{"Mugs", "Caps"} {
		w.shop().Campaign(`{"name":"` + name + `","type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":12}}}`)
	}
	reward, err := w.loyalty.CreateReward(ctx, w.c, bootstraptest.Decode[wire.RewardPut](t, `{"name":"r","parameters":{"campaign":{"id":"Mugs"}}}`))
	w.ok(err)
	w.advance(1000)
	_, err = w.campaigns.UpdatePromotionTier(ctx, w.c, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, `{"action":{"discount":{"amount_off":200}}}`))
	w.ok(err)
	for _, c := range []Call{w.c, w.shop().Keyed("tier")} {
		_, err = w.campaigns.UpdatePromotionTier(ctx, c, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, edited(t, tier, `{"banner":"x"}`)))
		w.wants(err, wire.KeyOutdatedCopy)
	}
	if now := w.tier(tier.ID); now.Action.Discount.AmountOff.Value != 200 || now.Banner != tier.Banner {
		t.Error(jsonOf(t, now))
	}
	_, err = w.campaigns.UpdatePromotionTier(ctx, w.c, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, edited(t, w.tier(tier.ID), `{"active":false}`)))
	w.ok(err)

	_, err = w.campaigns.UpdateValidationRule(ctx, w.c, rule.ID, bootstraptest.Decode[wire.ValidationRuleUpdate](t, `{"rules":`+strings.Replace(string(rule.Rules), "5000", "9000", 1)+`}`))
	w.ok(err)
	_, err = w.campaigns.UpdateValidationRule(ctx, w.c, rule.ID, bootstraptest.Decode[wire.ValidationRuleUpdate](t, edited(t, rule, `{"name":"x"}`)))
	w.wants(err, wire.KeyOutdatedCopy)

	_, err = w.loyalty.UpdateReward(ctx, w.c, reward.ID, bootstraptest.Decode[wire.RewardPut](t, `{"parameters":{"campaign":{"id":"Caps"}}}`))
	w.ok(err)
	_, err = w.loyalty.UpdateReward(ctx, w.c, reward.ID, bootstraptest.Decode[wire.RewardPut](t, edited(t, reward, `{"name":"x"}`)))
	w.wants(err, wire.KeyOutdatedCopy)
}

// Without this a promotion cannot be read, changed in one field and sent back; or a tier that is
// changed within it is answered with 200 and stays.
func TestPromotionRoundTrip(t *testing.T) {
	w := newWorld(t, 1)
	w.promotion("Dec", "", off(100, ""), off(200, ""))
	was, err := w.campaigns.Campaign(t.Context(), w.c, "Dec")
	w.ok(err)
	text := edited(t, was, `{"description":"other"}`)
	got, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Dec", bootstraptest.Decode[wire.CampaignUpdate](t, text))
	if w.ok(err); got.Description != "other" {
		t.Error(jsonOf(t, got))
	}
	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Dec", bootstraptest.Decode[wire.CampaignUpdate](t, strings.Replace(text, `"amount_off":200`, `"amount_off":300`, 1)))
	if w.wants(err, wire.KeyNotSupported); !strings.Contains(err.Error(), "PUT /v1/promotions/tiers/{id}") {
		t.Error(err)
	}
}

// Without this a card that is sent back with another balance is answered with 200 and keeps its
// own; or one that was used since it was read is refused.
func TestABalanceIsNotSetByACopy(t *testing.T) {
	w := newWorld(t, 1)
	was := w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	w.shop().Redeem("CARD", `,"order":{"amount":100}`)
	_, err := w.update("CARD", edited(t, was, `{"additional_info":"x"}`))
	w.ok(err)
	_, err = w.update("CARD", strings.Replace(edited(t, was, `{}`), `"balance":500`, `"balance":9000`, 1))
	if w.wants(err, wire.KeyNotSupported); err.(*wire.Error).Field != "gift.balance" {
		t.Error(err)
	}
}

// Without this who lists the codes that are switched on gets those that are off, too.
func TestCodesAreListedByEnabledState(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ON", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"active":false}`)
	for active, want := range map[string]string{"true": "ON", "false": "OFF"} {
		q := VoucherQuery{Page: Page{}.Match("active", active)}
		list, err := w.vouchers.Vouchers(t.Context(), w.c, q)
		for ; err == nil && len(list.Data) == 0; list, err = w.vouchers.Vouchers(t.Context(), w.c, q) {
			runtime.Gosched() // lists follow the changes
		}
		if w.ok(err); len(list.Data) != 1 || list.Data[0].Code != want {
			t.Errorf("active=%s: %s", active, jsonOf(t, list))
		}
	}
}

// Without this a shop that reads everything from one server and writes it to another loses its customers, its
// promotions and the codes of its campaigns: the ids are those of the first server.
func TestResponsesCanBeSentToAnotherServer(t *testing.T) {
	from, to := newWorld(t, 1), newWorld(t, 1)
	ctx := t.Context()
	from.shop().TenPercent("Sale", "", "")
	from.shop().Add("Sale", "SALE-1", `{}`)
	from.promotion("Dec", "", off(100, ""), off(200, ""))
	for _, name := range []string{"Sale", "Dec"} {
		m, err := from.campaigns.Campaign(ctx, from.c, name)
		from.ok(err)
		to.shop().Campaign(edited(t, m, `{}`))
	}
	code, err := to.vouchers.CreateVoucher(ctx, to.c, "", bootstraptest.Decode[wire.VoucherCreate](t, edited(t, from.shop().Voucher("SALE-1"), `{}`)))
	if to.ok(err); code.Code != "SALE-1" || code.Campaign != "Sale" {
		t.Error(jsonOf(t, code))
	}
	for _, body := range []string{`{"source_id":"ann","name":"Ann"}`, `{"email":"bert@example.com"}`, `{"phone":"+49 151 5550000"}`, `{"name":"Carl"}`} {
		was, err := from.customers.PutCustomer(ctx, from.c, bootstraptest.Decode[wire.Customer](t, body))
		from.ok(err)
		for _, w := range []*world{from, to, to} {
			now, err := w.customers.PutCustomer(ctx, w.c, bootstraptest.Decode[wire.Customer](t, edited(t, was, `{}`)))
			if w.ok(err); now.SourceID != was.SourceID || now.Email != was.Email || now.Phone != was.Phone || now.Name != was.Name || (w == from) != (now.ID == was.ID) {
				t.Errorf("%s became %s", jsonOf(t, was), jsonOf(t, now))
			}
		}
	}
	_, err = to.customers.PutCustomer(ctx, to.c, &wire.Customer{ID: "cust_elsewhere"})
	to.wants(err, wire.KeyResourceNotFound)
}

// Without this a code with a rule of its own can be read, and not be sent back.
func TestCodeRoundTripsWithRule(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50).ID
	plain := w.shop().Create("RULED", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	was := w.shop().Create("OTHER", `{"discount":{"type":"AMOUNT","amount_off":100},"validation_rules":["`+rule+`"]}`)
	now, err := w.update("OTHER", edited(t, was, `{"redemption":{"quantity":7}}`))
	if w.ok(err); now.ValidationAssignment.Total != 1 || now.Redemption.Quantity.Value != 7 {
		t.Error(jsonOf(t, now))
	}
	_, err = w.update("RULED", `{"validation_rules_assignments":{"data":[{"rule_id":"`+rule+`"}]}}`)
	if w.wants(err, wire.KeyNotSupported); !strings.Contains(err.Error(), "validation_rules") {
		t.Error(err)
	}
	_, err = w.update("RULED", `{"validation_rules":["`+rule+`"]}`)
	w.ok(err)
	now, err = w.update("RULED", edited(t, plain, `{"metadata":{"a":1}}`))
	if w.ok(err); now.ValidationAssignment.Total != 1 {
		t.Errorf("a copy from before took the rule away: %s", jsonOf(t, now))
	}
	now, err = w.update("RULED", edited(t, now, `{"validation_rules":[]}`))
	if w.ok(err); now.ValidationAssignment.Total != 0 {
		t.Error(jsonOf(t, now))
	}
}
