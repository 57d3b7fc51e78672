package test

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const hour = int64(3_600_000)

// Without it a happy hour is open all day, or its first and last seconds are the next
// day's: epoch is nine in the morning of a Friday in Berlin.
func TestCampaignsAreOpenByTheirSchedule(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		id := w.shop().TenPercent("Happy", `,"time_zone":"Europe/Berlin",
			"validity_hours":{"daily":[{"start_time":"10:00","expiration_time":"11:00","days_of_week":[5]}]}`, `,"redemption":{"quantity":null}`).ID
		w.shop().Add(id, "HAPPY", `{}`)
		const order = `,"order":{"amount":1000}`
		if e := w.shop().Declined("HAPPY", order, wire.KeyVoucherNotActiveNow); e.Details != "It is active again at "+instant(epoch+hour) {
			t.Error(e.Details)
		}
		w.shop().Declined("HAPPY", "", wire.KeyVoucherNotActiveNow) // before it is missed that there is no order (P6)
		w.at(epoch + hour)
		w.shop().Redeem("HAPPY", order)
		w.at(epoch + 2*hour - 1000)
		w.shop().Redeem("HAPPY", order)
		if !w.shop().Validate("HAPPY", order).Valid {
			t.Error("no validation in the last second")
		}
		w.at(epoch + 2*hour)
		v := w.shop().Validate("HAPPY", order)
		if v.Valid || v.Redeemables[0].Result.Error.Key != wire.KeyVoucherNotActiveNow {
			t.Errorf("validated when it is over: %s", v.AppendJSON(nil))
		}
		w.at(epoch + 2*hour - 1000) // the clock is set back: what was called closed stays closed
		w.shop().Declined("HAPPY", order, wire.KeyVoucherNotActiveNow)
		w.at(epoch + hour + 7*24*hour)
		w.shop().Redeem("HAPPY", order)
	})
}

// A redemption that was evaluated in the last second of an hour and comes to the log after
// it is refused (P9).
func TestScheduleIsEnforcedAtApply(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Add(w.shop().TenPercent("Hour", `,"validity_timeframe":{"interval":"P1D","duration":"PT1H"},"start_date":"`+instant(epoch)+`"`, "").ID, "HOUR", `{}`)
	w.at(epoch + hour - 1000)
	r := w.inFlight("late", "HOUR", `,"order":{"amount":1000}`)
	w.at(epoch + hour)
	reply := w.land(r)
	if done, err := r.Settle(context.Background(), &reply); done || reply.Outcome != coupon.Reevaluate {
		t.Fatalf("%+v, %v", reply, err)
	}
	_, err := r.Run(context.Background())
	w.wants(err, wire.KeyVoucherNotActiveNow)
}

// Without this an edit of one part of a schedule opens the others, or a restart does.
func TestCampaignSchedulesPersist(t *testing.T) {
	w := newWorld(t, 1)
	shown := func(what string, c *wire.Campaign, want string) {
		t.Helper()
		got, err := json.Marshal(&c.Schedule)
		if w.ok(err); string(got) != want {
			t.Errorf("%s: %s\nwant %s", what, got, want)
		}
	}
	edit := func(body string) (*wire.Campaign, error) {
		return w.campaigns.UpdateCampaign(t.Context(), w.c, "Days", bootstraptest.Decode[wire.CampaignUpdate](t, body))
	}
	const hours = `"validity_hours":{"daily":[{"start_time":"08:00","expiration_time":"20:00"}]}`
	made := w.shop().TenPercent("Days", `,"validity_day_of_week":[1,2],`+hours, "")
	shown("made", made, `{"validity_day_of_week":[1,2],`+hours+`}`)
	out, err := edit(`{"validity_day_of_week":[5],"description":"d"}`)
	w.ok(err)
	shown("edited", out, `{"validity_day_of_week":[5],`+hours+`}`)
	_, err = edit(`{"validity_day_of_week":[9]}`)
	w.wants(err, wire.KeyInvalidCampaignParams)
	w.reopen()
	out, err = w.campaigns.Campaign(t.Context(), w.c, "Days")
	w.ok(err)
	shown("opened again", out, `{"validity_day_of_week":[5],`+hours+`}`)
	out, err = edit(`{"validity_day_of_week":null,"validity_hours":null}`)
	w.ok(err)
	shown("cleared", out, `{}`)
	if _, err := w.campaigns.CreateCampaign(t.Context(), w.c, bootstraptest.Decode[wire.CampaignCreate](t,
		`{"name":"Never","validity_timeframe":{"interval":"P1D","duration":"P2D"},`+limitedVoucher+`}`)); bootstraptest.KeyOf(err) != wire.KeyInvalidCampaignParams {
		t.Errorf("a day that lasts two: %v", err)
	}
}
