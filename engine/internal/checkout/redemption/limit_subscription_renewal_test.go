package redemption_test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const billingMonth = 31 * 24 * time.Hour

func (s limitedSale) editCampaign(body string) {
	s.t.Helper()

	_, err := s.Campaigns.UpdateCampaign(s.t.Context(), s.Call, "sale", bootstraptest.Decode[wire.CampaignUpdate](s.t, body))
	s.OK(err)
}

func (s limitedSale) requireRules(conditions string) {
	s.t.Helper()

	rule, err := s.Campaigns.CreateValidationRule(s.t.Context(), s.Call, bootstraptest.Decode[wire.ValidationRuleCreate](s.t, `{"rules":{`+conditions+`}}`))
	s.OK(err)
	s.editCampaign(`{"validation_rules":["` + rule.ID + `"]}`)
}

func TestSignUpConditionsDoNotApplyToRenewals(t *testing.T) {
	const minimum = `,"2":{"name":"order.amount","conditions":{"$more_than":[1000]}}`

	for name, condition := range map[string]string{
		"first order": `"1":{"name":"customer.first_order","conditions":{"$is":[true]}}`,
		"spending":    `"1":{"name":"customer.orders.amount","conditions":{"$less_than":[500]}}`,
		"negated":     `"logic":"not 1 and 2","1":{"name":"customer.orders.count","conditions":{"$more_than":[0]}}`,
		"segment":     `"1":{"name":"customer.segment","conditions":{"$is":["new"]}}`,
	} {
		t.Run(name, func(t *testing.T) {
			s := newLimitedSale(t, halfOffOrder, threeMonths)
			_, err := s.Segment(`{"name":"new","type":"auto-update","filter":{"summary.orders.total_count":{"conditions":{"$less_than":[1]}}}}`)
			s.OK(err)
			s.requireRules(condition + minimum)
			s.PutOrder(`{"source_id":"earlier","status":"PAID","amount":2000,"customer":{"source_id":"regular"}}`)

			for range 3 {
				s.buy(saleCart("new", 1, 2000), 1000)
				s.OK(s.Customers.AwaitViews(t.Context()))

				_ = s.Declined("SALE", saleCart("new", 1, 500), wire.KeyOrderRulesViolated)
				_ = s.Declined("SALE", saleCart("regular", 1, 2000), wire.KeyCustomerRulesViolated)
				s.Advance(billingMonth)
			}

			_ = s.Declined("SALE", saleCart("new", 1, 2000), wire.KeyVoucherExpired)
		})
	}
}

func TestRenewalsMeetOtherCustomerConditions(t *testing.T) {
	for name, condition := range map[string]string{
		"metadata": `"1":{"name":"customer.metadata","property":"plan","conditions":{"$is":["student"]}}`,
		"segment":  `"1":{"name":"customer.segment","conditions":{"$is":["students"]}}`,
	} {
		t.Run(name, func(t *testing.T) {
			s := newLimitedSale(t, halfOffOrder, threeMonths)
			_, err := s.Segment(`{"name":"students","type":"auto-update","filter":{"metadata.plan":{"conditions":{"$is":["student"]}}}}`)
			s.OK(err)
			s.requireRules(condition)

			s.Customer(`{"source_id":"a","metadata":{"plan":"student"}}`)
			s.buy(saleCart("a", 1, 2000), 1000)

			s.Customer(`{"source_id":"a","metadata":{"plan":"standard"}}`)
			_ = s.Declined("SALE", saleCart("a", 1, 2000), wire.KeyCustomerRulesViolated)
		})
	}
}

func TestCustomerLimitAloneHasNoRenewals(t *testing.T) {
	s := newLimitedSale(t, halfOffOrder, `{"scope":"per_campaign","customers":5}`)
	s.requireRules(`"1":{"name":"customer.first_order","conditions":{"$is":[true]}}`)

	s.buy(saleCart("a", 1, 2000), 1000)
	_ = s.Declined("SALE", saleCart("a", 1, 2000), wire.KeyCustomerRulesViolated)
}

func TestJoinByEndsSignUpsOnly(t *testing.T) {
	s := newLimitedSale(t, halfOffOrder, threeMonths)
	deadline := wire.Time(s.Core.Clock.UnixMilli() + time.Hour.Milliseconds())
	s.editCampaign(`{"join_by":"` + deadline.String() + `"}`)

	dryRunAt := func(at wire.Time) string {
		return saleCart("late", 1, 2000) + `,"dry":true,"now":"` + at.String() + `"`
	}
	s.buy(dryRunAt(deadline-1), 1000)
	_ = s.Declined("SALE", dryRunAt(deadline), wire.KeyVoucherExpired)

	first := s.buy(saleCart("early", 1, 2000), 1000)
	canceled := s.buy(saleCart("canceled", 1, 2000), 1000)
	s.Advance(billingMonth)

	s.change(first, 2000, 2, 2000)
	s.buy(saleCart("early", 1, 2000), 1000)
	_ = s.Declined("SALE", saleCart("late", 1, 2000), wire.KeyVoucherExpired)
	_ = s.Declined("SALE", `,"order":{"amount":2000}`, wire.KeyMissingCustomer)

	s.rollBack(canceled)
	_ = s.Declined("SALE", saleCart("canceled", 1, 2000), wire.KeyVoucherExpired)
}
