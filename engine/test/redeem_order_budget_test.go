package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this an order with two codes of a campaign is taken for two orders, one in yen is added
// up with dollars, and one without an amount costs nothing.
func TestBudgetOverOrders(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Sale", `{"scope":"per_campaign","order_amount":10000}`, "")
	w.shop().Add("Sale", "ONE", `{}`)
	w.shop().Add("Sale", "TWO", `{}`)
	used := func(want, locked int64) {
		t.Helper()
		s, err := w.reports.CampaignSummary(t.Context(), w.c, "Sale")
		if w.ok(err); s.Limits[0].Used != want || s.Limits[0].Locked != locked || s.Limits[0].OrderAmount.Value != 10000 {
			t.Errorf("want %d and %d: %+v", want, locked, s.Limits)
		}
	}
	w.shop().Redeem("ONE", `,"order":{"amount":2000}`)
	both, err := w.tryStack("both", "ONE TWO", `,"order":{"amount":6000}`)
	w.ok(err)
	used(8000, 0)
	if e := w.shop().Declined("TWO", `,"order":{"amount":2001}`, wire.KeyBudgetExceeded); e.LimitMeasure != wire.MeasureOrderAmount {
		t.Errorf("%+v", e)
	}
	w.shop().Declined("TWO", ``, wire.KeyMissingOrder)
	w.shop().Declined("TWO", `,"order":{"amount":5,"currency":"JPY"}`, wire.KeyCurrencyMismatch)
	w.shop().Validate("TWO", `,"order":{"amount":1500},"session":{"type":"LOCK","key":"cart"}`)
	used(8000, 1500)
	w.shop().Declined("ONE", `,"order":{"amount":501}`, wire.KeyLockedBySession)
	w.shop().Redeem("TWO", `,"order":{"amount":1500},"session":{"type":"LOCK","key":"cart"}`)
	_, err = w.orders.Rollbacks(t.Context(), w.c, both.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	used(3500, 0)

	// A rule asks for the same, and another one may do instead.
	rule := w.rule(`{"1":{"name":"campaign.orders.amount.daily","conditions":{"$less_than_or_equal":[1000]}},
		"2":{"name":"order.metadata","property":"friend","conditions":{"$is":[true]}},"logic":"1 or 2"}`).ID
	w.ruled("Ruled", "RULED", rule)
	w.shop().Declined("RULED", ``, wire.KeyMissingOrder)
	w.shop().Declined("RULED", `,"order":{"amount":1001}`, wire.KeyRedemptionRulesViolated)
	w.shop().Redeem("RULED", `,"order":{"amount":1001,"metadata":{"friend":true}}`)
	w.shop().Declined("RULED", `,"order":{"amount":1}`, wire.KeyRedemptionRulesViolated)
}

// Without this a customer gives one of two codes back, and the budget is told that there was no order: the next one
// overspends it.
func TestBudgetOverOrdersOneCodeRolledBack(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Sale", `{"scope":"per_campaign","order_amount":10000}`, "")
	w.limited("Monthly", `{"scope":"per_customer_per_campaign","period":"month","order_amount":10000}`, "")
	customer := `,"customer":{"source_id":"ann"}`
	for _, campaign := range []string{"Sale", "Monthly"} {
		for first := range 2 {
			codes := []string{fmt.Sprint(campaign, first, "A"), fmt.Sprint(campaign, first, "B")}
			w.shop().Add(campaign, codes[0], `{}`)
			w.shop().Add(campaign, codes[1], `{}`)
			both, err := w.tryStack(codes[0], strings.Join(codes, " "), `,"order":{"amount":7000}`+customer)
			w.ok(err)
			w.rollBack(both.Redemptions[first].ID)
			w.shop().Declined(codes[first], `,"order":{"amount":3001}`+customer, wire.KeyBudgetExceeded)
			w.reopen()
			w.shop().Declined(codes[first], `,"order":{"amount":3001}`+customer, wire.KeyBudgetExceeded)
			w.rollBack(both.Redemptions[1-first].ID)
			w.rollBack(w.shop().Redeem(codes[first], `,"order":{"amount":10000}`+customer).ID)
		}
	}
}

// Without this many who order at one moment get more out of the budget than it has.
func TestBudgetOverOrdersUnderLoad(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Sale", `{"scope":"per_campaign","period":"month","order_amount":20000}`, "")
	for i := range 3 {
		w.shop().Add("Sale", fmt.Sprint("S", i), `{}`)
	}
	var wg sync.WaitGroup
	for c := range 6 {
		wg.Go(func() {
			for i := range 6 {
				codes := []string{"S0 S1", "S2", "S1 S2"}[(c+i)%3]
				err := w.Redeem(context.Background(), w.shop().Keyed(fmt.Sprint(c, "-", i)), stack(t, codes, `,"order":{"amount":1000}`), new(wire.RedeemResponse))
				if key := bootstraptest.KeyOf(err); key != "" && key != wire.KeyBudgetExceeded {
					t.Errorf("%v", err)
				}
			}
		})
	}
	wg.Wait()
	s, err := w.reports.CampaignSummary(context.Background(), w.c, "Sale")
	if w.ok(err); s.Limits[0].Used != 20000 {
		t.Errorf("%+v", s.Limits)
	}
}
