package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const limitedVoucher = `"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`

// Without this a campaign that was made with a mistake has to be made again, with other codes;
// or its old redemptions are shown as if they had been made under the new terms.
func TestTermsOfCodesAreChanged(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		made := w.shop().TenPercent("Sale", "", `,"redemption":{"quantity":1}`)
		w.shop().Add("Sale", "ONE", `{}`)
		w.shop().Add("Sale", "OWN", `{"discount":{"type":"AMOUNT","amount_off":5},"redemption":{"quantity":9}}`)
		first := w.shop().Redeem("ONE", `,"order":{"amount":1000}`)
		edit := func(body, notices string) *wire.Campaign {
			t.Helper()
			out, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Sale", bootstraptest.Decode[wire.CampaignUpdate](t, body))
			if w.ok(err); strings.Join(out.Notices, " ") != notices {
				t.Errorf("%s: %q", body, out.Notices)
			}
			return out
		}
		edit(`{"voucher":{"discount":{"percent_off":20},"redemption":{"quantity":2}}}`, "")
		second := w.shop().Redeem("ONE", `,"order":{"amount":1000}`)
		if first.Order.TotalDiscountAmount != 100 || second.Order.TotalDiscountAmount != 200 {
			t.Errorf("%s, then %s", jsonOf(t, first.Order), jsonOf(t, second.Order))
		}
		if own := w.shop().Redeem("OWN", `,"order":{"amount":1000}`); own.Order.TotalDiscountAmount != 5 || w.shop().Voucher("OWN").Redemption.Quantity.Value != 9 {
			t.Errorf("a code with terms of its own: %s", jsonOf(t, own))
		}
		read, err := w.orders.Redemption(t.Context(), w.c, first.ID)
		w.ok(err)
		if then := read.Redemption.Voucher; jsonOf(t, then.Discount) != jsonOf(t, made.Voucher.Discount) || then.Redemption.Quantity.Value != 1 {
			t.Errorf("redeemed at first, and shown with %s", jsonOf(t, then))
		}
		edit(`{"voucher":{"redemption":{"quantity":1}}}`, "Codes that were redeemed once or more can no longer be redeemed.")
		w.shop().Declined("ONE", `,"order":{"amount":1000}`, wire.KeyQuantityExceeded)
		edit(`{"voucher":{"redemption":{"quantity":null,"per_customer":1}}}`, "Earlier uses of the codes do not count toward the new per-customer limit.")
		w.reopen()
		w.shop().Declined("ONE", `,"order":{"amount":1000}`, wire.KeyMissingCustomer)
		edit(`{"voucher":{"redemption":{"per_customer":null}}}`, "")
		w.shop().Redeem("ONE", `,"order":{"amount":1000}`)

		_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Sale", bootstraptest.Decode[wire.CampaignUpdate](t, edited(t, made, `{"description":"x"}`)))
		w.wants(err, wire.KeyOutdatedCopy)
		_, err = w.update("ONE", `{"created_at":"2020-01-01T00:00:00Z","redemption":{"quantity":1}}`) // read before the campaign changed
		w.wants(err, wire.KeyOutdatedCopy)
	})
}

// Without this a budget that is lowered below what was given ends a campaign in silence; or new
// cards begin with the old amount, or old ones with the new.
func TestOtherTermsOfCampaignsAreChanged(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"Limited",` + limitedVoucher + `}`)
	w.shop().Add("Limited", "A", `{}`)
	w.shop().Redeem("A", `,"order":{"amount":1000}`)
	out, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Limited", bootstraptest.Decode[wire.CampaignUpdate](t, `{"limits":[{"scope":"per_campaign","redemptions":1}]}`))
	if w.ok(err); len(out.Notices) != 1 || !strings.Contains(out.Notices[0], "limit of 1 redemptions is already reached") {
		t.Errorf("%q", out.Notices)
	}
	w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}}}`)
	w.shop().Add("Cards", "OLD", `{}`)
	_, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Cards", bootstraptest.Decode[wire.CampaignUpdate](t, `{"voucher":{"gift":{"amount":700}}}`))
	w.ok(err)
	w.shop().Add("Cards", "NEW", `{}`)
	if old, fresh := w.shop().Voucher("OLD").Gift, w.shop().Voucher("NEW").Gift; old.Amount.Value != 500 || fresh.Balance.Value != 700 {
		t.Errorf("old %s, new %s", jsonOf(t, old), jsonOf(t, fresh))
	}
	for body, key := range map[string]string{
		`{"voucher":{"discount":{"type":"AMOUNT","amount_off":1}}}`: wire.KeyInvalidCampaignParams,
		`{"voucher":{"gift":{"amount":700,"currency":"JPY"}}}`:      wire.KeyNotSupported,
		`{"voucher":{"redemption":{"quantity":0}}}`:                 wire.KeyInvalidCampaignParams,
		`{"voucher":{"redemption":{"redeemed_quantity":1}}}`:        wire.KeyNotSupported,
		`{"voucher":{"gift":{"effect":"APPLY_TO_ITEMS"}}}`:          wire.KeyNotSupported,
		`{"voucher":{"expiration_date":"2030-01-01"}}`:              wire.KeyNotSupported, // the campaign would go on
	} {
		_, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Cards", bootstraptest.Decode[wire.CampaignUpdate](t, body))
		w.wants(err, key)
	}
	out, err = w.campaigns.UpdateCampaign(t.Context(), w.c, "Cards", bootstraptest.Decode[wire.CampaignUpdate](t, `{"expiration_date":"2030-01-01","voucher":{"expiration_date":"2030-01-01"}}`))
	if w.ok(err); out.ExpirationDate == 0 {
		t.Error("a campaign that says its end twice has none")
	}
}
