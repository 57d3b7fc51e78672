package test

import (
	"reflect"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const limitedVoucher = `"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`

// Without this a merchant would see other limits than those that were set, or lose
// them by editing something else.
func TestTermsOfCampaigns(t *testing.T) {
	w := newWorld(t, 1)
	const terms = `"limits":[{"scope":"per_customer_per_campaign","redemptions":2},
		{"scope":"per_identifier","identifier":"device","period":"day","redemptions":3},
		{"scope":"per_campaign","period":"month","discount_amount":500000}],"time_zone":"America/New_York","session_ttl_max":600`
	want := bootstraptest.Decode[wire.CampaignCreate](t, `{`+terms+`}`).CampaignTerms
	is := func(got *wire.Campaign, what string) {
		t.Helper()
		if !reflect.DeepEqual(got.CampaignTerms, want) {
			t.Errorf("%s: %+v\nwant %+v", what, got.CampaignTerms, want)
		}
	}
	edit := func(body string) *wire.Campaign {
		t.Helper()
		out, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "Limited", bootstraptest.Decode[wire.CampaignUpdate](t, body))
		w.OK(err)
		return out
	}
	is(w.Campaign(`{"name":"Limited",`+limitedVoucher+`,`+terms+`}`), "created")
	is(edit(`{"description":"d"}`), "edited elsewhere")
	w.reopen()
	got, err := w.Campaigns.Campaign(t.Context(), w.Call, "Limited")
	w.OK(err)
	is(got, "opened again")

	want.Limits, want.TimeZone = want.Limits[:1], ""
	want.Limits[0].Redemptions = wire.Some[int64](5)
	is(edit(`{"limits":[{"scope":"per_customer_per_campaign","redemptions":5}],"time_zone":null}`), "changed")
	want = wire.CampaignTerms{}
	is(edit(`{"limits":[],"session_ttl_max":null}`), "cleared")
	w.Add("Limited", "FREE", `{}`)
	w.Redeem("FREE", `,"order":{"amount":1000}`)
}

// A limit that counts nothing, or two that are one, would be found out when the money
// is gone.
func TestInvalidTermsAreRejected(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.Campaign(`{"name":"Plain",` + limitedVoucher + `}`)
		bad := func(terms, key, field string) {
			t.Helper()
			_, err := w.Campaigns.CreateCampaign(t.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"New",`+limitedVoucher+`,`+terms+`}`))
			_, again := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "Plain", bootstraptest.Decode[wire.CampaignUpdate](t, `{`+terms+`}`))
			for _, err := range []error{err, again} {
				if w.Wants(err, key); err.(*wire.Error).Field != field {
					t.Errorf("%s: field %q, want %q", terms, err.(*wire.Error).Field, field)
				}
			}
		}
		const params = wire.KeyInvalidCampaignParams
		limit := func(l, field string) {
			t.Helper()
			bad(`"limits":[{"scope":"per_code","redemptions":9},`+l+`]`, params, "limits[1]"+field)
		}
		limit(`{"redemptions":1}`, ".scope")
		limit(`{"scope":"per_code","period":"day"}`, "")
		limit(`{"scope":"per_code","period":"day","redemptions":0}`, ".redemptions")
		limit(`{"scope":"per_code","redemptions":1,"discount_amount":5}`, ".discount_amount")
		limit(`{"scope":"per_code","gift_amount":5}`, ".gift_amount")
		limit(`{"scope":"per_identifier","redemptions":1}`, ".identifier")
		limit(`{"scope":"per_code","identifier":"device","redemptions":1}`, ".identifier")
		limit(`{"scope":"per_code","redemptions":1}`, "")
		bad(`"limits":[`+strings.Repeat(`{"scope":"per_code","redemptions":1},`, 16)+`{}]`, params, "limits")
		bad(`"time_zone":"Europe/Berln"`, params, "time_zone")
		bad(`"session_ttl_max":0`, params, "session_ttl_max")
		bad(`"session_ttl_max":86401`, params, "session_ttl_max")

		across := `{"scope":"per_campaign","period":"day","redemptions":1}`
		w.Campaign(`{"name":"Counted",` + limitedVoucher + `,"limits":[` + across + `]}`)
		_, err := w.Campaigns.CreateCampaign(t.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](t,
			`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5}},"limits":[{"scope":"per_code","discount_amount":5}]}`))
		w.Wants(err, params)
		_, err = w.Campaigns.CreateCampaign(t.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](t,
			`{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":5}},"limits":[{"scope":"per_code","order_amount":5}]}`))
		w.Wants(err, params)
	})
}
