package test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) rule(rules string) *wire.ValidationRule {
	w.t.Helper()
	out, err := w.campaigns.CreateValidationRule(context.Background(), w.c, bootstraptest.Decode[wire.ValidationRuleCreate](w.t, `{"name":"r","rules":`+rules+`}`))
	w.ok(err)
	return out
}

func (w *world) changeRule(id, rules string) {
	w.t.Helper()
	_, err := w.campaigns.UpdateValidationRule(context.Background(), w.c, id, bootstraptest.Decode[wire.ValidationRuleUpdate](w.t, `{"rules":`+rules+`}`))
	w.ok(err)
}

func (w *world) assign(key, rule, campaign string) (*wire.RuleAssignment, error) {
	return w.campaigns.AssignValidationRule(context.Background(), w.shop().Keyed(key), rule,
		&wire.ValidationRuleAssign{RelatedObjectType: wire.ObjectCampaign, RelatedObjectID: campaign})
}

// ruled opens a campaign that follows a rule, with one code that can be used again.
func (w *world) ruled(campaign, code, rule string) *wire.Campaign {
	w.t.Helper()
	out := w.shop().TenPercent(campaign, `,"validation_rules":["`+rule+`"]`, `,"redemption":{"quantity":null}`)
	w.shop().Add(out.ID, code, `{}`)
	return out
}

const (
	from50   = `{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]},"error":{"message":"From 50 euros on"}}}`
	from90   = `{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[9000]}}}`
	order50  = `,"order":{"amount":5000}`
	under50  = `,"order":{"amount":4999}`
	someWith = `,"options":{"application_mode":"PARTIAL"}`
)

// Without this "from 50 euros on" begins at another amount, or only in one of the ways to ask.
func TestCampaignsFollowTheirRules(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		rule := w.rule(from50)
		w.ruled("Shoes", "SHOES", rule.ID)
		w.shop().Redeem("SHOES", order50)
		if e := w.shop().Declined("SHOES", under50, wire.KeyOrderRulesViolated); e.Details != "From 50 euros on" {
			t.Error(e)
		}
		w.shop().Declined("SHOES", "", wire.KeyMissingOrder)
		w.shop().Declined("SHOES", `,"order":{"amount":9000,"currency":"JPY"}`, wire.KeyCurrencyMismatch)
		dry := bootstraptest.Request(t, "SHOES", under50)
		dry.Dry = true
		w.wants(w.Redeem(t.Context(), w.c, dry, new(wire.RedeemResponse)), wire.KeyOrderRulesViolated)

		e, err := w.redemption.Explain(t.Context(), w.c, bootstraptest.Request(t, "SHOES", under50))
		w.ok(err)
		text, err := json.Marshal(e.Checks)
		w.ok(err)
		want := `{"name":"rule 1: order.amount","key":"order_rules_violated","passed":false,"actual":"4999","wanted":"at least 5000",` +
			`"need":{"kind":"amount","least":5000,"actual":4999,"missing":1,"message":"From 50 euros on"}}`
		if e.Valid || e.Key != wire.KeyOrderRulesViolated || !strings.Contains(string(text), want) {
			t.Errorf("explained as %s", text)
		}

		tills := w.rule(`{"1":{"name":"redemption.metadata","property":"till","conditions":{"$is":[7]}}}`)
		_, err = w.assign("", tills.ID, "Shoes")
		w.ok(err)
		w.shop().Redeem("SHOES", order50+`,"metadata":{"till":7}`)
		w.shop().Declined("SHOES", order50, wire.KeyRedemptionRulesViolated)
	})
}

// Without this codes before and behind one that breaks a rule get nothing, or the free
// units of one code lift the order over the limit of the next.
func TestRulesOfSeveralCodes(t *testing.T) {
	w := newWorld(t, 1)
	w.ruled("Shoes", "SHOES", w.rule(from50).ID)
	w.shop().Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	out := w.redeemStack("SHOES PLAIN", under50+someWith)
	if len(out.Redemptions) != 1 || len(out.Inapplicable) != 1 || out.Inapplicable[0].ID != "SHOES" || out.Inapplicable[0].Result.Error.Details != "From 50 euros on" {
		t.Errorf("%+v", out)
	}
	_, err := w.tryStack("all", "PLAIN SHOES", under50)
	w.wants(err, wire.KeyOrderRulesViolated)
	if out := w.redeemStack("PLAIN SHOES", order50); len(out.Redemptions) != 2 { // the amount before discounts counts
		t.Errorf("%+v", out)
	}
}

// Without this a redemption that began after the answer to a change passes by the old rule
// (P7), be it one campaign's or that of many.
func TestChangedRulesAreFollowedAtOnce(t *testing.T) {
	suite.Parallel(t)
	f := func(name string, campaigns int, change func(w *world, rule string)) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			rule := w.rule(from50).ID
			for i := range campaigns {
				w.ruled("C"+string(rune('0'+i)), "CODE"+string(rune('0'+i)), rule)
			}
			for i := range campaigns {
				code := "CODE" + string(rune('0'+i))
				r := w.inFlight("late "+code, code, order50)
				defer func() {
					reply := w.land(r)
					if done, _ := r.Settle(context.Background(), &reply); done || reply.Outcome != coupon.Stale {
						t.Fatalf("%s: redeemed by the old rule: %+v", code, reply)
					}
					_, err := r.Run(context.Background())
					w.wants(err, wire.KeyOrderRulesViolated)
				}()
			}
			change(w, rule)
		})
	}
	f("one", 1, func(w *world, rule string) { w.changeRule(rule, from90) })
	f("shared", 3, func(w *world, rule string) { w.changeRule(rule, from90) })
	f("assigned", 1, func(w *world, _ string) {
		_, err := w.assign("", w.rule(from90).ID, "C0")
		w.ok(err)
	})
}

// Without this a retry is refused by a rule that came after the success (P3), or a restart
// forgets what campaigns follow.
func TestRulesPersist(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50)
	campaign := w.ruled("Shoes", "SHOES", rule.ID)
	first, err := w.shop().Try("order-1", "SHOES", order50)
	w.ok(err)
	w.changeRule(rule.ID, from90)
	w.reopen()
	again, err := w.shop().Try("order-1", "SHOES", order50)
	w.ok(err)
	if again.ID != first.ID || !again.Replayed {
		t.Errorf("%+v, then %+v", first, again)
	}
	if e := w.shop().Declined("SHOES", order50, wire.KeyOrderRulesViolated); e.Details != "order.amount is 5000; expected: at least 9000" {
		t.Error(e)
	}
	w.wants(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule.ID), wire.KeyInvalidValidationRules)
	list, err := w.campaigns.ValidationRuleAssignments(t.Context(), w.c, rule.ID, Page{})
	w.ok(err)
	if list.Total != 1 || list.Data[0].RelatedObjectID != campaign.ID || list.Data[0].RuleID != rule.ID {
		t.Fatalf("%+v", list)
	}
	w.ok(w.campaigns.UnassignValidationRule(t.Context(), w.c, rule.ID, list.Data[0].ID))
	w.shop().Redeem("SHOES", under50)
	w.ok(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule.ID))
	_, err = w.campaigns.ValidationRule(t.Context(), w.c, rule.ID)
	w.wants(err, wire.KeyNotFound)
}

// Without this a retry says that nothing was done when it was, since what it names is gone
// by now (P3).
func TestRetriesAboutRules(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50).ID
	campaign := w.shop().TenPercent("Shoes", "", "")
	body := bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Other","validation_rules":["`+rule+`"],"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`)
	other, err := w.campaigns.CreateCampaign(t.Context(), w.shop().Keyed("other"), body)
	w.ok(err)
	first, err := w.assign("shoes", rule, "Shoes")
	w.ok(err)
	w.ok(w.campaigns.UnassignValidationRule(t.Context(), w.c, rule, first.ID))
	for _, id := range []string{campaign.ID, other.ID} {
		_, err = w.campaigns.DeleteCampaign(t.Context(), w.c, id)
		w.ok(err)
	}
	w.ok(w.campaigns.DeleteValidationRule(t.Context(), w.c, rule))
	again, err := w.assign("shoes", rule, "Shoes")
	w.ok(err)
	if *again != *first {
		t.Errorf("%+v, then %+v", first, again)
	}
	twice, err := w.campaigns.CreateCampaign(t.Context(), w.shop().Keyed("other"), body)
	w.ok(err)
	if twice.ID != other.ID {
		t.Errorf("%s, then %s", other.ID, twice.ID)
	}
	_, err = w.assign("new", rule, "Shoes")
	w.wants(err, wire.KeyNotFound)
}

// Without this a client that reads a campaign, changes a field and sends all of it back is
// shop().Refused, or one that leaves out a rule believes that it is gone.
func TestCampaignRoundTripsWithRules(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50).ID
	campaign := w.ruled("Shoes", "SHOES", rule)
	text, err := json.Marshal(campaign)
	w.ok(err)
	if !strings.Contains(string(text), `"rule_id":"`+rule+`"`) {
		t.Errorf("%s does not name its rule", text)
	}
	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Shoes", bootstraptest.Decode[wire.CampaignUpdate](t, string(text)))
	w.ok(err)
	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Shoes", bootstraptest.Decode[wire.CampaignUpdate](t, `{"validation_rules_assignments":{"object":"list","data":[],"total":0}}`))
	w.wants(err, wire.KeyNotSupported)
	w.shop().Declined("SHOES", under50, wire.KeyOrderRulesViolated)
	w.shop().TenPercent("Plain", "", "")
	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Plain", bootstraptest.Decode[wire.CampaignUpdate](t, `{"validation_rules_assignments":{"data":[{"rule_id":"`+rule+`"}]}}`))
	w.wants(err, wire.KeyNotSupported)
}

// Without this a list of rules by date has others, too, or not the one of that very instant.
func TestRulesByDate(t *testing.T) {
	w := newWorld(t, 1)
	w.rule(from50)
	w.advance(1000)
	second := w.rule(from50)
	w.advance(1000)
	w.rule(from50)
	list, err := w.campaigns.ValidationRules(t.Context(), w.c, Page{}.Between(second.CreatedAt, second.CreatedAt+1))
	if w.ok(err); len(list.Data) != 1 || list.Data[0].ID != second.ID {
		t.Errorf("%+v", list.Data)
	}
}
