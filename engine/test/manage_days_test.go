package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a code that is valid until a day ends when that day begins, in another time zone
// than the shop's.
func TestDateOnlyExpiryCoversWholeDay(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	f := func(what string, got wire.Time, want string) {
		t.Helper()
		if got.String() != want {
			t.Errorf("%s: %s, want %s", what, got, want)
		}
	}
	const day, end = `"start_date":"2199-10-01","expiration_date":"2199-10-31"`, "2199-10-31T23:00:00.000Z"
	campaign, err := w.campaigns.CreateCampaign(ctx, w.c, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"october","time_zone":"Europe/Berlin",`+day+`,"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`))
	w.ok(err)
	f("start of a campaign", campaign.StartDate, "2199-09-30T22:00:00.000Z")
	f("end of a campaign", campaign.ExpirationDate, end)
	campaign, err = w.campaigns.UpdateCampaign(ctx, w.c, "october", bootstraptest.Decode[wire.CampaignUpdate](t, `{"expiration_date":"2199-11-30"}`))
	w.ok(err)
	f("changed end of a campaign", campaign.ExpirationDate, "2199-11-30T23:00:00.000Z")
	w.shop().Add("october", "DAY-1", `{`+day+`}`)
	f("end of its code", w.shop().Voucher("DAY-1").ExpirationDate, end)
	code, err := w.vouchers.UpdateVoucher(ctx, w.c, "DAY-1", bootstraptest.Decode[wire.VoucherUpdate](t, `{"expiration_date":"2199-11-01"}`))
	w.ok(err)
	f("changed end of its code", code.ExpirationDate, "2199-11-01T23:00:00.000Z")
	w.imported("october", FormatJSON, `[{"code":"DAY-2",`+day+`}]`)
	f("end of an imported code", w.shop().Voucher("DAY-2").ExpirationDate, end)
	const friday = `"start_date":"2199-11-29","expiration_date":"2199-11-29"`
	tier := `{"name":"Friday","action":{"discount":{"type":"PERCENT","percent_off":30}},` + friday + `}`
	promotion, err := w.campaigns.CreateCampaign(ctx, w.c, bootstraptest.Decode[wire.CampaignCreate](t,
		`{"name":"friday","campaign_type":"PROMOTION","time_zone":"Europe/Berlin","promotion":{"tiers":[`+tier+`]}}`))
	w.ok(err)
	f("end of a tier that its campaign came with", promotion.Promotion.Tiers[0].ExpirationDate, "2199-11-29T23:00:00.000Z")
	alone, err := w.campaigns.CreatePromotionTier(ctx, w.c, "friday", bootstraptest.Decode[wire.PromotionTierCreate](t, tier))
	w.ok(err)
	f("end of a tier that came later", alone.ExpirationDate, "2199-11-29T23:00:00.000Z")
	f("a day as it is sent", bootstraptest.Decode[wire.VoucherCreate](t, `{`+day+`}`).ExpirationDate, "2199-10-31")

	_, err = w.core.Change(ctx, catalog.Header{NotAfter: w.core.NotAfter()}, &catalog.CreateProject{Name: "early", Currency: "EUR", CodeVersion: 1, IdempotencySource: core.SourceOrderSource})
	w.ok(err)
	early, _ := w.core.Catalog.View().ProjectByRef("early")
	c := Call{Caller: Caller{Project: early.Ordinal, Role: RoleAdmin}}
	code, err = w.vouchers.CreateVoucher(ctx, c, "DAY-3", bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},`+day+`}`))
	w.ok(err)
	f("in a project of an earlier release", code.ExpirationDate, "2199-10-31T00:00:00.000Z")
}
