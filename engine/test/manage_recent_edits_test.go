package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a program that reads an object once and saves it twice is refused for its own first
// save; or a copy that somebody else read before undoes that save, whoever's key it has.
func TestACopyIsSavedAgain(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	till := w.key(`{"name":"till"}`)
	const percent = `"discount":{"type":"PERCENT","percent_off":%d}`
	f := func(name string, read any, put func(c Call, more string) (any, error), first, second, other, foreign string) {
		t.Helper()
		save := func(c Call, more, key string) {
			t.Helper()
			w.advance(1000)
			if _, err := put(c, edited(t, read, more)); bootstraptest.KeyOf(err) != key {
				t.Errorf("%s: %s: got %v, want %q", name, more, err, key)
			}
		}
		save(w.c, first, "")
		save(w.c, second, "")
		save(w.c, other, wire.KeyOutdatedCopy) // has the first field as it was
		somebody := w.c
		somebody.Caller, _ = w.access.Authenticate([]byte(till.AppID), []byte(till.Secret))
		save(somebody, second, "") // says what is so
		save(somebody, foreign, wire.KeyOutdatedCopy)
	}
	code := w.shop().Create("TWICE", `{`+fmt.Sprintf(percent, 2)+`,"redemption":{"quantity":5}}`)
	f("voucher", code, func(c Call, body string) (any, error) {
		return w.vouchers.UpdateVoucher(ctx, c, "TWICE", bootstraptest.Decode[wire.VoucherUpdate](t, body))
	}, `{`+fmt.Sprintf(percent, 20)+`}`, `{`+fmt.Sprintf(percent, 20)+`,"redemption":{"quantity":9},"expiration_date":"2040-01-01T00:00:00Z"}`, `{"redemption":{"quantity":10}}`, `{`+fmt.Sprintf(percent, 44)+`}`)

	campaign := w.shop().Campaign(`{"name":"Twice","voucher":{"type":"DISCOUNT_VOUCHER",` + fmt.Sprintf(percent, 2) + `,"redemption":{"quantity":5}}}`)
	f("campaign", campaign, func(c Call, body string) (any, error) {
		return w.campaigns.UpdateCampaign(ctx, c, "Twice", bootstraptest.Decode[wire.CampaignUpdate](t, body))
	}, `{"voucher":{`+fmt.Sprintf(percent, 20)+`}}`, `{"voucher":{`+fmt.Sprintf(percent, 20)+`,"redemption":{"quantity":9}}}`, `{"expiration_date":"2040-01-01T00:00:00Z"}`,
		`{"voucher":{`+fmt.Sprintf(percent, 44)+`}}`)

	tier := w.promotion("Dec", "", off(100, ""))[0]
	f("tier", tier, func(c Call, body string) (any, error) {
		return w.campaigns.UpdatePromotionTier(ctx, c, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, body))
	}, `{"action":{`+fmt.Sprintf(percent, 20)+`}}`, `{"action":{`+fmt.Sprintf(percent, 20)+`},"hierarchy":7}`, `{"hierarchy":8}`, `{"action":{`+fmt.Sprintf(percent, 44)+`}}`)

	for _, name := range []string{"Mugs", "Caps", "Hats"} {
		w.shop().Campaign(`{"name":"` + name + `","type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER",` + fmt.Sprintf(percent, 2) + `}}`)
	}
	reward, err := w.loyalty.CreateReward(ctx, w.c, bootstraptest.Decode[wire.RewardPut](t, `{"name":"r","parameters":{"campaign":{"id":"Mugs"}}}`))
	w.ok(err)
	f("reward", reward, func(c Call, body string) (any, error) {
		return w.loyalty.UpdateReward(ctx, c, reward.ID, bootstraptest.Decode[wire.RewardPut](t, body))
	}, `{"parameters":{"campaign":{"id":"Caps"}}}`, `{"name":"s","parameters":{"campaign":{"id":"Caps"}}}`, `{"name":"other"}`, `{"parameters":{"campaign":{"id":"Hats"}}}`)
}
