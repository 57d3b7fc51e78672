package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a code for 20 dollars takes goods for 65 euros off an order that the shop has written down in euros, since the
// checkout leaves the currency out, and a card in dollars pays them one to one.
func TestARequestHasTheCurrencyOfItsOrder(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) { // its project is in USD
		w.shop().Create("TWENTY", `{"discount":{"type":"AMOUNT","amount_off":2000},"redemption":{"quantity":null}}`)
		w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
		w.shop().Create("DOLLARS", `{"type":"GIFT_VOUCHER","gift":{"amount":500000}}`)
		w.shop().Create("EUROS", `{"type":"GIFT_VOUCHER","gift":{"amount":500000,"currency":"EUR"}}`)
		known := w.shop().PutOrder(`{"source_id":"1","currency":"EUR","amount":6500}`)
		unnumbered := w.shop().PutOrder(`{"currency":"EUR","amount":6500}`)
		for _, order := range []string{`"source_id":"1"`, `"id":"` + known.ID + `"`, `"id":"` + unnumbered.ID + `"`} {
			order = `,"order":{` + order + `,"amount":6500}`
			for _, code := range []string{"TWENTY", "DOLLARS"} {
				if e := w.shop().Declined(code, order, wire.KeyCurrencyMismatch); !strings.Contains(e.Details, "EUR") || !strings.Contains(e.Details, "USD") {
					t.Errorf("%s: %+v", code, e)
				}
				out, err := w.redemption.Explain(t.Context(), w.c, bootstraptest.Request(t, code, order))
				if w.ok(err); out.Key != wire.KeyCurrencyMismatch {
					t.Errorf("%s is explained as %q", code, out.Key)
				}
			}
			items, batch := new(wire.BatchRequest), new(wire.BatchResponse)
			w.ok(items.Decode([]byte(`{"redemptions":[{"idempotency_key":"b","redeemables":[{"object":"voucher","id":"TWENTY"}]` + order + `}]}`)))
			w.ok(w.redemption.RedeemBatch(t.Context(), w.c, items, batch))
			if e := batch.Results[0].Error; e == nil || e.Key != wire.KeyCurrencyMismatch {
				t.Errorf("a batch: %+v", batch.Results[0])
			}
			ask := new(wire.QualificationRequest)
			w.ok(ask.Decode([]byte(`{` + order[1:] + `}`)))
			q, err := w.qualification.Qualify(t.Context(), w.c, ask)
			if w.ok(err); q.Order.Currency != "EUR" {
				t.Errorf("qualified in %q", q.Order.Currency)
			}
		}
		if r := w.shop().Redeem("TEN", `,"order":{"source_id":"1","amount":6500}`); r.Order.Currency != "EUR" || r.Order.TotalAmount != 5850 {
			t.Errorf("ten per cent: %+v", r.Order)
		}
		if r := w.shop().Redeem("EUROS", `,"order":{"source_id":"1","amount":6500}`); r.Order.Currency != "EUR" || r.Gift.Amount != 5850 {
			t.Errorf("a card in euros paid %+v of %+v", r.Gift, r.Order)
		}
		if r := w.shop().Redeem("DOLLARS", `,"order":{"source_id":"2","amount":6500}`); r.Order.Currency != "USD" {
			t.Errorf("an order that nobody knows is in %s", r.Order.Currency)
		}
		// What one request has said, the next one need not say again.
		w.shop().Redeem("TEN", `,"order":{"source_id":"3","amount":6500,"currency":"EUR"}`)
		w.shop().Declined("DOLLARS", `,"order":{"source_id":"3","amount":6500}`, wire.KeyCurrencyMismatch)
	})
}

// Without this 15.00 euros that are left to pay become 15 dollars by one request, and the euros of the card are given back as
// dollars.
func TestARedeemedOrderKeepsItsCurrency(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("EUROS", `{"type":"GIFT_VOUCHER","gift":{"amount":50000,"currency":"EUR"}}`)
	change := func(number, body string) (*wire.OrderCalculated, error) {
		t.Helper()
		req := new(wire.OrderPut)
		w.ok(req.Decode([]byte(body)))
		return w.orders.UpdateOrder(t.Context(), w.c, number, req)
	}
	for i, written := range []string{"", `"currency":"EUR",`, `"status":"CREATED",`} { // by a redemption, in euros, without a word
		number := fmt.Sprint("o-", i)
		in := func(currency string) string {
			return fmt.Sprintf(`,"order":{"source_id":%q,"amount":6500,"currency":%q}`, number, currency)
		}
		if written != "" {
			w.shop().PutOrder(`{` + written + `"source_id":"` + number + `","amount":6500}`)
		}
		paid := w.shop().Redeem("EUROS", in("EUR"))
		_, err := change(number, `{"currency":"USD"}`)
		w.wants(err, wire.KeyCurrencyMismatch)
		if e := w.shop().Declined("TEN", in("USD"), wire.KeyCurrencyMismatch); !strings.Contains(e.Details, "currency cannot change") {
			t.Errorf("%+v", e)
		}
		o, err := change(number, `{"status":"PAID"}`)
		if w.ok(err); o.Currency != "EUR" {
			t.Errorf("the order is in %s", o.Currency)
		}
		_, err = change(number, `{"currency":"EUR","amount":6500}`)
		w.ok(err)
		w.rollBack(paid.ID)
		o, err = change(number, `{"currency":"USD"}`)
		if w.ok(err); o.Currency != "USD" {
			t.Errorf("nothing is redeemed any more, and it is in %s", o.Currency)
		}
		w.shop().Redeem("TEN", in("USD"))
	}
}

// Without this a budget of 10,000 dollars adds 900 euros to them, whatever those are worth.
func TestABudgetOfCardsHasOneCurrency(t *testing.T) {
	w := newWorld(t, 1)
	f := func(campaign, currency, own, other string) {
		t.Helper()
		w.shop().Campaign(`{"name":"` + campaign + `","campaign_type":"GIFT_VOUCHERS","limits":[{"scope":"per_campaign","gift_amount":100000}],
			"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":50000` + currency + `}}}`)
		w.shop().Add(campaign, campaign+"-OWN", `{}`)
		w.shop().Add(campaign, campaign+"-OTHER", `{"gift":{"amount":90000,"currency":"`+other+`"}}`)
		w.shop().Redeem(campaign+"-OWN", `,"order":{"amount":30000,"currency":"`+own+`"}`)
		if e := w.shop().Declined(campaign+"-OTHER", `,"order":{"amount":60000,"currency":"`+other+`"}`, wire.KeyCurrencyMismatch); !strings.Contains(e.Details, own) || !strings.Contains(e.Details, other) {
			t.Errorf("%+v", e)
		}
		s, err := w.reports.CampaignSummary(t.Context(), w.c, campaign)
		if w.ok(err); s.Limits[0].Used != 30000 {
			t.Errorf("%+v", s.Limits)
		}
	}
	f("Home", "", "USD", "EUR")
	f("Abroad", `,"currency":"EUR"`, "EUR", "USD")

	w.shop().Campaign(`{"name":"Rule","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":50000}},"validation_rules":["` +
		w.rule(`{"1":{"name":"redemption.gift.amount","conditions":{"$less_than_or_equal":[100000]}}}`).ID + `"]}`)
	w.shop().Add("Rule", "RULED", `{"gift":{"amount":90000,"currency":"EUR"}}`)
	w.shop().Declined("RULED", `,"order":{"amount":60000,"currency":"EUR"}`, wire.KeyCurrencyMismatch)
}
