package loyalty

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// waiting returns what is to come to Ann's card in a program, after every order was settled.
func (w *world) waiting(card string, want ...int64) []wire.PendingPoints {
	w.Helper()
	w.settlePending()
	of := func(member string) []wire.PendingPoints {
		list, err := w.loyalty.PendingPoints(w.Context(), w.Call, "club", member, queries.Page{})
		w.OK(err)
		return list.Data
	}
	got := of(card)
	if all := of(""); len(got) != len(want) || len(all) != len(got) {
		w.Fatalf("%+v are pending, and of the program %+v; want %v", got, all, want)
	}
	for i := range want {
		if got[i].Points != want[i] {
			w.Fatalf("%+v are pending, want %v", got, want)
		}
	}
	return got
}

func (w *world) settlePending() {
	w.Helper()
	for range 2 {
		var run earningsRun
		w.OK(w.Customers.AwaitViews(w.Context()))
		w.OK(w.loyalty.settleOrders(w.Context(), &run))
	}
	w.OK(w.Customers.AwaitViews(w.Context()))
}

// Without it points of an order that was sent back are spent before it is, come twice, or stay when
// the order is gone.
func TestPointsArePending(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := t.Context()
		card := w.club(`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}},
			"pending_points":{"period_type":"DAY","period_value":14},"expiration_rules":{"period_type":"MONTH","period_value":1}}]`)
		for _, o := range []string{"o-1", "o-2", "o-3", "o-4", "o-5"} {
			w.Advance(time.Millisecond) // they come in the order of their orders
			w.sell(o, `,"status":"PAID","amount":5000`)
		}
		all := w.waiting(card, 50, 50, 50, 50, 50)
		w.points(0)
		if p := w.Voucher(card).LoyaltyCard.PendingPoints; p.Value != 250 || string(all[0].Details.Order.SourceID) != "o-1" {
			t.Errorf("%+v: %+v", p, all[0])
		}
		w.sell("o-1", `,"amount":2500`) // half of it came back
		w.sell("o-2", `,"status":"CANCELED"`)
		w.waiting(card, 25, 50, 50, 50)
		_, err := w.Try("early", card, `,"customer":{"source_id":"ann"},"reward":{"points":1}`)
		w.Wants(err, wire.KeyPointsExceeded)

		now, err := w.loyalty.ActivatePendingPoints(ctx, w.Keyed("now"), "", card, all[2].ID)
		w.OK(err)
		again, err := w.loyalty.ActivatePendingPoints(ctx, w.Keyed("now"), "", card, all[2].ID)
		w.OK(err)
		if now.Points != 50 || now.Balance != 50 || !again.Replayed || again.Balance != 50 {
			t.Errorf("%+v, %+v", now, again)
		}
		_, err = w.loyalty.ActivatePendingPoints(ctx, w.Call, "", card, all[2].ID)
		w.Wants(err, wire.KeyNotFound)
		less, err := w.loyalty.ChangePendingPoints(ctx, w.Call, "club", card, all[3].ID, wire.Some[int64](-20), false)
		w.OK(err)
		if less.Points != -20 || less.Total != 30 {
			t.Errorf("%+v", less)
		}
		_, err = w.loyalty.ChangePendingPoints(ctx, w.Call, "club", card, all[3].ID, wire.Some[int64](-31), false)
		w.Wants(err, wire.KeyInvalidAddBalanceParams)
		_, err = w.loyalty.ChangePendingPoints(ctx, w.Call, "club", card, all[4].ID, wire.Opt[int64]{}, true)
		w.OK(err)
		w.waiting(card, 25, 30)
		w.points(50)

		w.stop(int64(all[3].ComesAt)) // nothing else happens
		if got := w.Voucher(card).LoyaltyCard; got.Balance.Value != 105 || got.PendingPoints.Set {
			t.Errorf("they have come: %+v", got)
		}
		for _, g := range w.Core.Shards {
			w.OK(w.loyalty.recordExpiredPoints(ctx, g))
		}
		w.waiting(card)
		w.Ledger(card, 105)
		w.points(105)
		w.sell("o-3", `,"status":"CANCELED"`)
		w.sell("o-4", `,"status":"CANCELED"`)
		w.points(25)
		w.sell("o-4", `,"status":"PAID"`) // it waits again
		w.waiting(card, 50)
		w.reopen()
		w.waiting(card, 50)
		w.Ledger(card, 25)
	})
}

// Without it a rule for weekends gives points all week.
func TestOrdersEarnWhenTheRuleIsOpen(t *testing.T) {
	w := newWorld(t, 1)
	w.club(`[{"loyalty":{"type":"FIXED","points":10},"validity_day_of_week":[0,6]}]`)
	rules, err := w.loyalty.EarningRules(t.Context(), w.Call, "club", queries.Page{})
	w.OK(err)
	day := time.UnixMilli(w.Clock.UnixMilli()).UTC()
	for want := int64(0); want < 40; day = day.AddDate(0, 0, 1) { // two weekends
		w.Advance(day.Sub(w.Clock.Now()))
		w.sell("o-"+day.Format(time.DateOnly), `,"status":"PAID","amount":100`)
		if day.Weekday() == time.Saturday || day.Weekday() == time.Sunday {
			want += 10
		}
		w.points(want)
	}
	changed, err := w.loyalty.UpdateEarningRule(t.Context(), w.Call, "club", rules.Data[0].ID, bootstraptest.Decode[wire.EarningRuleUpdate](t, `{"validity_day_of_week":null,"validity_hours":{"daily":[{"start_time":"09:00","expiration_time":"17:00"}]}}`))
	w.OK(err)
	if len(changed.ValidityDayOfWeek) != 0 || len(changed.ValidityHours.Daily) != 1 {
		t.Errorf("%+v", changed.Schedule)
	}
}
