package test

import (
	"context"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: a shop that sells in euros and forints reads sums of both, and an average that no order had.
func TestSumsAreOfOneCurrency(t *testing.T) {
	ctx := context.Background()
	w := newWorld(t, 1) // in USD
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{}`)
	w.shop().Create("HOME", `{"type":"GIFT_VOUCHER","gift":{"amount":9000}}`)
	w.shop().Create("EURO", `{"type":"GIFT_VOUCHER","gift":{"amount":9000,"currency":"EUR"}}`)
	ann := `"customer":{"source_id":"ann"}`
	w.shop().Redeem("A", `,`+ann+`,"order":{"source_id":"o-1","amount":1000}`)
	w.shop().Redeem("HOME", `,`+ann+`,"order":{"source_id":"o-2","amount":2000}`)
	w.shop().Redeem("HOME", `,`+ann+`,"gift":{"credits":50}`)
	back := w.shop().Redeem("EURO", `,`+ann+`,"order":{"source_id":"o-3","amount":700,"currency":"EUR"}`)
	w.shop().Redeem("EURO", `,`+ann+`,"order":{"source_id":"o-4","amount":300,"currency":"EUR"}`)
	w.shop().Redeem("EURO", `,`+ann+`,"gift":{"credits":40}`)
	f := func(gift int64, others []wire.CurrencyAmount, orders wire.CustomerOrders) {
		t.Helper()
		w.ok(w.customers.AwaitViews(ctx))
		found, err := w.customers.Customer(ctx, w.c, "ann")
		w.ok(err)
		s := found.Summary
		s.Orders.LastOrderDate = 0
		if s.Redemptions.Gift.RedeemedAmount != gift || !slices.Equal(wire.Elements(s.Redemptions.Gift.Others), others) || s.Orders != orders {
			t.Errorf("%+v, %+v", s.Redemptions.Gift, s.Orders)
		}
	}
	f(2050, []wire.CurrencyAmount{{Currency: "EUR", RedeemedAmount: 1040}},
		wire.CustomerOrders{TotalAmount: 3000, TotalCount: 4, AverageAmount: 1500, LastOrderAmount: 2000, Others: 2})
	_, err := w.orders.Rollback(ctx, w.c, back.ID, &wire.RollbackRequest{})
	w.ok(err)
	f(2050, []wire.CurrencyAmount{{Currency: "EUR", RedeemedAmount: 340}},
		wire.CustomerOrders{TotalAmount: 3000, TotalCount: 3, AverageAmount: 1500, LastOrderAmount: 2000, Others: 1})
	// The shop writes its orders down, and one of them changes.
	for _, amount := range []string{"300", "310"} {
		_, err := w.putOrder(`{"source_id":"o-4","amount":` + amount + `,"currency":"EUR","status":"PAID",` + ann + `}`)
		w.ok(err)
		f(2050, []wire.CurrencyAmount{{Currency: "EUR", RedeemedAmount: 340}},
			wire.CustomerOrders{TotalAmount: 3000, TotalCount: 3, AverageAmount: 1500, LastOrderAmount: 2000, Others: 1})
	}
}

// Without it: a campaign with cards in two currencies has paid a sum of both.
func TestACampaignSumsItsCardsByCurrency(t *testing.T) {
	ctx := context.Background()
	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000,"currency":"EUR"}}}`)
	w.shop().Add("cards", "E", `{}`)
	w.shop().Add("cards", "F", `{"gift":{"amount":1000,"currency":"CHF"}}`)
	w.shop().Redeem("E", `,"order":{"source_id":"o-1","amount":300,"currency":"EUR"}`)
	f := func(others []wire.CurrencyAmount) {
		t.Helper()
		w.ok(w.customers.AwaitViews(ctx))
		s, err := w.reports.CampaignSummary(ctx, w.c, "cards")
		w.ok(err)
		r, err := w.reports.CampaignReport(ctx, w.c, "cards", ReportQuery{})
		w.ok(err)
		if s.Redemptions.GiftAmount != 300 || !slices.Equal(wire.Elements(s.Redemptions.OtherGifts), others) || r.Total.GiftAmount != 300 || r.GiftCurrency != "EUR" || !slices.Equal(r.OtherGifts, others) {
			t.Errorf("%+v; %+v, %s, %+v", s.Redemptions, r.Total, r.GiftCurrency, r.OtherGifts)
		}
	}
	f(nil)
	w.shop().Redeem("F", `,"order":{"source_id":"o-2","amount":200,"currency":"CHF"}`)
	f([]wire.CurrencyAmount{{Currency: "CHF", RedeemedAmount: 200}})
}
