package test

import (
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a rule "once for each customer" gives two discounts to who is quick, or none
// again to who brought the goods back.
func TestRulesThatCount(t *testing.T) {
	w := newWorld(t, 1)
	ann, bob := `,"order":{"amount":1000},"customer":{"source_id":"ann"}`, `,"order":{"amount":1000},"customer":{"source_id":"bob"}`
	f := func(name, rule string, highest int, others bool) {
		t.Helper()
		id := w.rule(`{"1":{"name":` + rule + `,"error":{"message":"That was all"}},"2":{"name":"order.amount","conditions":{"$more_than_equal":[5000]}},"logic":"1 or 2"}`).ID
		w.ruled(name, name+"-A", id)
		w.shop().Add(name, name+"-B", `{}`)
		var last *wire.Redemption
		for range highest {
			last = w.shop().Redeem(name+"-A", ann)
		}
		e := w.shop().Declined(name+"-A", ann, wire.KeyRedemptionRulesViolated)
		if e.Details != "That was all" {
			t.Errorf("%s: %v", rule, e)
		}
		if others {
			w.shop().Redeem(name+"-B", bob)
		} else {
			w.shop().Declined(name+"-B", bob, wire.KeyRedemptionRulesViolated)
		}
		w.shop().Redeem(name+"-A", `,"order":{"amount":5000},"customer":{"source_id":"ann"}`) // by the other rule, and it counts
		_, err := w.orders.Rollback(t.Context(), w.c, last.ID, &wire.RollbackRequest{})
		w.ok(err)
		w.shop().Declined(name+"-A", ann, wire.KeyRedemptionRulesViolated)
	}
	f("CUSTOMER", `"campaign.redemptions.customers_count","conditions":{"$less_than_or_equal":[1]}`, 1, true)
	f("CODE", `"redemption.count","conditions":{"$less_than":[3]}`, 2, true)
	f("CODEDAY", `"redemption.count.daily","conditions":{"$less_than":[3]}`, 2, true)
	f("BOTH", `"redemption.count.per_customer.monthly","conditions":{"$less_than_equal":[2]}`, 2, true)
	f("ALL", `"campaign.redemptions.count","conditions":{"$less_than_equal":[2]}`, 2, false)
	f("KEY", `"redemption.count.per_api_key","conditions":{"$less_than_equal":[2]}`, 2, false)
	f("BUDGET", `"campaign.orders.amount_discounted","conditions":{"$less_than_equal":[299]}`, 2, false)
	f("ORDERS", `"campaign.orders.amount","conditions":{"$less_than_equal":[2999]}`, 2, false)
}

// Without this two who redeem at one instant both have the last use that a rule allows.
func TestRulesThatCountAtOneInstant(t *testing.T) {
	w := newWorld(t, 1)
	once := `{"1":{"name":"campaign.redemptions.customers_count","conditions":{"$less_than_or_equal":[1]}}}`
	w.ruled("Welcome", "WELCOME-A", w.rule(once).ID)
	w.shop().Add("Welcome", "WELCOME-B", `{}`)
	ann := `,"order":{"amount":1000},"customer":{"source_id":"ann"}`
	first, second := w.inFlight("a", "WELCOME-A", ann), w.inFlight("b", "WELCOME-B", ann)
	if reply := w.land(first); reply.Outcome != coupon.OK {
		t.Fatalf("%+v", reply)
	}
	reply := w.land(second)
	if done, err := second.Settle(context.Background(), &reply); done || reply.Outcome != coupon.QuantityExceeded {
		t.Fatalf("%+v, %v", reply, err)
	}
	_, err := second.Run(context.Background())
	w.wants(err, wire.KeyRedemptionRulesViolated)
	w.shop().Declined("WELCOME-A", `,"order":{"amount":1000}`, wire.KeyMissingCustomer)
}

// Without this a limit of the campaign and a rule that count the same count each use twice.
func TestRulesCountWithTheLimitsOfTheCampaign(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(`{"1":{"name":"campaign.redemptions.count.daily","conditions":{"$less_than_or_equal":[2]}}}`).ID
	w.limited("Both", `{"scope":"per_campaign","period":"day","redemptions":3}`, `,"validation_rules":["`+rule+`"]`)
	w.shop().Add("Both", "BOTH", `{}`)
	const order = `,"order":{"amount":1000}`
	w.shop().Redeem("BOTH", order)
	w.shop().Redeem("BOTH", order)
	w.shop().Declined("BOTH", order, wire.KeyRedemptionRulesViolated)
	w.changeRule(rule, from50)
	w.shop().Redeem("BOTH", order50)
	w.shop().Declined("BOTH", order50, wire.KeyQuantityExceeded)
}

// Without this a rule on the customer asks somebody else, or takes what is not known for met.
func TestRulesAboutCustomers(t *testing.T) {
	w := newWorld(t, 1)
	f := func(rule, customer, key string) {
		t.Helper()
		name := fmt.Sprint("C", w.keys.Add(1))
		w.ruled(name, name, w.rule(`{"1":`+rule+`}`).ID)
		more := `,"order":{"amount":1000}`
		if customer != "" {
			more += `,"customer":` + customer
		}
		if key == "" {
			w.shop().Redeem(name, more)
		} else {
			w.shop().Declined(name, more, key)
		}
	}
	const no = wire.KeyCustomerRulesViolated
	mail := `{"name":"customer.email","conditions":{"$ends_with":["@School.example"]}}`
	f(mail, `{"source_id":"ann","email":"Ann@school.example","birthdate":"2000-02-29","metadata":{"vip":true},"address":{"country":"DE"}}`, "")
	f(mail, `{"source_id":"ann"}`, "") // as it is stored
	f(mail, `{"source_id":"ann","email":"ann@home.example"}`, no)
	f(mail, ``, wire.KeyMissingCustomer)
	f(`{"name":"customer.metadata","property":"vip","conditions":{"$is":[true]}}`, `{"source_id":"ann"}`, "")
	f(`{"name":"customer.address.country","conditions":{"$in":["AT","DE"]}}`, `{"source_id":"ann"}`, "")
	f(`{"name":"customer.address.country","conditions":{"$in":["AT"]}}`, `{"source_id":"ann"}`, no)
	f(`{"name":"customer.age","conditions":{"$more_than_equal":[26]}}`, `{"source_id":"ann"}`, "")
	f(`{"name":"customer.age","conditions":{"$less_than":[26]}}`, `{"source_id":"ann"}`, no)
	f(`{"name":"customer.age","conditions":{"$less_than":[26]}}`, `{"source_id":"new"}`, no)
	f(`{"name":"customer.created_at","conditions":{"$more_than_ago":[30]}}`, `{"source_id":"ann"}`, no)
	f(`{"name":"customer.created_at","conditions":{"$today":[true]}}`, `{"source_id":"somebody new"}`, "")
	w.at(epoch + 31*24*hour)
	f(`{"name":"customer.created_at","conditions":{"$more_than_ago":[30]}}`, `{"source_id":"ann"}`, "")
}

// Without this a rule on the time is met until the next change of the code, or a redemption
// that comes late to the log passes by it (P9).
func TestRulesAboutTheTime(t *testing.T) {
	w := newWorld(t, 1)
	const order = `,"order":{"amount":1000}`
	w.ruled("Hour", "HOUR", w.rule(`{"1":{"name":"redemption.time","conditions":{"$is":[{"start_time":"08:00","expiration_time":"09:00"}]}}}`).ID)
	w.shop().Redeem("HOUR", order)
	w.at(epoch + hour - 1000)
	late := w.inFlight("late", "HOUR", order)
	w.at(epoch + hour)
	reply := w.land(late)
	if done, err := late.Settle(context.Background(), &reply); done || reply.Outcome != coupon.Reevaluate {
		t.Fatalf("%+v, %v", reply, err)
	}
	_, err := late.Run(context.Background())
	w.wants(err, wire.KeyRedemptionRulesViolated)
	w.at(epoch + hour - 1000)
	w.shop().Declined("HOUR", order, wire.KeyRedemptionRulesViolated) // what was refused by the time stays so
	w.at(epoch + 24*hour)
	w.shop().Redeem("HOUR", order)
}
