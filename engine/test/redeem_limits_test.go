package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// limited opens a campaign with limits, whose codes have none of their own.
func (w *world) limited(name, limits, more string) string {
	w.t.Helper()
	return w.shop().Campaign(fmt.Sprintf(`{"name":%q,"limits":[%s]%s,"voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null},
		"discount":{"type":"AMOUNT","amount_off":100}}}`, name, limits, more)).ID
}

// Each limit says by its name what it counts, in the campaign and in the refusal;
// and the last unit is taken once.
func TestLimitsAreNamedByWhatTheyCount(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	ann, bob := `,"order":{"amount":1000},"customer":{"source_id":"ann"}`, `,"order":{"amount":1000},"customer":{"source_id":"bob"}`
	nobody := `,"order":{"amount":1000}`
	f := func(limit, more, other, key, scope, measure string) {
		t.Helper()
		name := fmt.Sprint("L", w.keys.Add(1))
		w.limited(name, limit, "")
		w.shop().Add(name, name+"-A", `{}`)
		w.shop().Add(name, name+"-B", `{}`)
		r := w.shop().Redeem(name+"-A", more)
		e := w.shop().Declined(name+"-A", more, key)
		words := map[string]string{"per_code": "1 of 1 redemptions used", "per_customer_per_code": "by this customer", "per_customer_per_campaign": "by this customer",
			"per_campaign": "by the whole campaign", "per_identifier": "for this device"}[scope]
		if e.LimitScope != scope || e.LimitMeasure != measure || !strings.Contains(e.Details, words) {
			t.Errorf("%s: %+v", limit, e)
		}
		if other != "" {
			w.shop().Redeem(name+"-"+other[:1], other[1:])
		} else {
			w.shop().Declined(name+"-B", bob, key)
		}
		_, err := w.orders.Rollback(ctx, w.c, r.ID, &wire.RollbackRequest{})
		w.ok(err)
		w.shop().Redeem(name+"-A", more) // given back
	}
	f(`{"scope":"per_code","redemptions":1}`, nobody, "B"+nobody, wire.KeyQuantityExceeded, "per_code", "")
	f(`{"scope":"per_customer_per_code","redemptions":1}`, ann, "B"+ann, wire.KeyQuantityExceeded, "per_customer_per_code", "")
	f(`{"scope":"per_customer_per_campaign","redemptions":1}`, ann, "B"+bob, wire.KeyQuantityExceeded, "per_customer_per_campaign", "")
	f(`{"scope":"per_campaign","redemptions":1}`, ann, "", wire.KeyQuantityExceeded, "per_campaign", "")
	f(`{"scope":"per_campaign","discount_amount":199}`, ann, "", wire.KeyBudgetExceeded, "per_campaign", "discount_amount")
	f(`{"scope":"per_campaign","period":"day","discount_amount":199}`, ann, "", wire.KeyBudgetExceeded, "per_campaign", "discount_amount")
	f(`{"scope":"per_campaign","order_amount":1999}`, ann, "", wire.KeyBudgetExceeded, "per_campaign", "order_amount")
	f(`{"scope":"per_customer_per_campaign","period":"month","order_amount":1000}`, ann, "B"+bob, wire.KeyBudgetExceeded, "per_customer_per_campaign", "order_amount")
	f(`{"scope":"per_identifier","identifier":"device","redemptions":1}`, nobody+`,"identifiers":{"device":"a"}`,
		"A"+nobody+`,"identifiers":{"device":"b"}`, wire.KeyQuantityExceeded, "per_identifier", "")

	w.limited("Needs", `{"scope":"per_identifier","identifier":"device","redemptions":1},{"scope":"per_customer_per_campaign","redemptions":1}`, "")
	w.shop().Add("Needs", "NEEDS", `{}`)
	w.shop().Declined("NEEDS", nobody+`,"identifiers":{"device":"a"}`, wire.KeyMissingCustomer)
	if e := w.shop().Declined("NEEDS", ann+`,"identifiers":{"phone":"a"}`, wire.KeyRedemptionRulesViolated); e.Field != "identifiers.device" {
		t.Errorf("%+v", e)
	}
}

// A day ends at midnight where the campaign is, and what is given back
// returns to the day on which it was taken.
func TestUsageIsRestoredToItsPeriod(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		midnight := time.Date(2027, 1, 16, 0, 0, 0, 0, time.FixedZone("", 9*3600)).UnixMilli()
		w.at(midnight - 1)
		w.limited("Daily", `{"scope":"per_code","period":"day","redemptions":2}`, `,"time_zone":"Asia/Tokyo"`)
		w.shop().Add("Daily", "DAY", `{}`)
		const order = `,"order":{"amount":1000}`
		yesterday := w.shop().Redeem("DAY", order)
		w.shop().Redeem("DAY", order)
		if e := w.shop().Declined("DAY", order, wire.KeyQuantityExceeded); e.LimitPeriod != "day" {
			t.Errorf("%+v", e)
		}
		w.at(midnight)
		w.shop().Redeem("DAY", order)
		w.shop().Redeem("DAY", order)
		_, err := w.orders.Rollback(ctx, w.c, yesterday.ID, &wire.RollbackRequest{})
		w.ok(err)
		w.shop().Declined("DAY", order, wire.KeyQuantityExceeded)
	})
}

// Without it the budget of a month is given twice in the month in which somebody notices
// that the campaign counts by the wrong clocks.
func TestLimitsKeepCountingAfterTimeZoneChange(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	const order = `,"order":{"amount":1000},"customer":{"source_id":"ann"}`
	w.at(time.Date(2027, 1, 15, 12, 0, 0, 0, time.UTC).UnixMilli())
	for _, period := range []string{"day", "week", "month"} {
		w.limited(period, fmt.Sprintf(`{"scope":"per_campaign","period":%q,"discount_amount":200},
			{"scope":"per_customer_per_campaign","period":%q,"redemptions":1}`, period, period), "")
		w.shop().Add(period, period, `{}`)
		sold := w.shop().Redeem(period, order)
		for _, zone := range []string{"Asia/Tokyo", "America/New_York"} {
			_, err := w.campaigns.UpdateCampaign(ctx, w.c, period, bootstraptest.Decode[wire.CampaignUpdate](t, fmt.Sprintf(`{"time_zone":%q}`, zone)))
			w.ok(err)
			w.shop().Declined(period, order, wire.KeyQuantityExceeded)
			s, err := w.reports.CampaignSummary(ctx, w.c, period)
			w.ok(err)
			if s.Limits[0].Used != 100 {
				t.Errorf("%s in %s: %+v", period, zone, s.Limits)
			}
		}
		_, err := w.orders.Rollback(ctx, w.c, sold.ID, &wire.RollbackRequest{})
		w.ok(err)
		w.shop().Redeem(period, order)
	}
	_, err := w.campaigns.UpdateCampaign(ctx, w.c, "month", bootstraptest.Decode[wire.CampaignUpdate](t, `{"time_zone":null}`))
	w.ok(err)
	_, err = w.access.UpdateProject(ctx, w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"time_zone":"Europe/Berlin"}`))
	w.ok(err)
	w.shop().Declined("month", order, wire.KeyQuantityExceeded)
}

// A campaign's limit, its budget and a customer's are taken in one step by many
// at once, of different codes: no unit is lost and none is sold twice.
func TestCampaignLimitsUnderLoad(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Sale", `{"scope":"per_campaign","redemptions":25},{"scope":"per_customer_per_campaign","redemptions":7},
		{"scope":"per_campaign","period":"month","discount_amount":2000}`, "")
	for i := range 4 {
		w.shop().Add("Sale", fmt.Sprint("S", i), `{}`)
	}
	sold := make([]int, 6)
	var wg sync.WaitGroup
	for c := range sold {
		wg.Go(func() {
			for i := range 10 {
				codes := []string{"S0 S1", "S2", "S3 S2"}[(c+i)%3]
				out := new(wire.RedeemResponse)
				err := w.Redeem(context.Background(), w.shop().Keyed(fmt.Sprint(c, "-", i)),
					stack(t, codes, fmt.Sprintf(`,"order":{"amount":1000},"customer":{"source_id":"c%d"}`, c)), out)
				switch bootstraptest.KeyOf(err) {
				case "":
					sold[c] += len(out.Redemptions)
				case wire.KeyQuantityExceeded, wire.KeyBudgetExceeded:
				default:
					t.Errorf("%v", err)
				}
			}
		})
	}
	wg.Wait()
	sum := 0
	for c, n := range sold {
		if sum += n; n > 7 {
			t.Errorf("customer %d: %d uses", c, n)
		}
	}
	w.ok(w.domain.Views.WaitFor(context.Background(), 0, w.core.Shards[0].State.LastSeq()))
	s, err := w.reports.CampaignSummary(context.Background(), w.c, "Sale")
	w.ok(err)
	if sum != 20 || s.Redemptions.DiscountAmount != 2000 || s.Limits[0].Used != 20 || s.Limits[1].Used != 2000 {
		t.Errorf("%d uses, %+v, %+v", sum, s.Redemptions, s.Limits)
	}
}
