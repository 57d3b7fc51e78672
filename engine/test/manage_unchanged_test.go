package test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// edited is an answer as a client would send it back, with other members.
func edited(t *testing.T, answer any, more string) string {
	t.Helper()
	text, err := json.Marshal(answer)
	if err != nil {
		t.Fatal(err)
	}
	var sent, other map[string]any
	if err := json.Unmarshal(text, &sent); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(more), &other); err != nil {
		t.Fatalf("%s: %v", more, err)
	}
	maps.Copy(sent, other)
	text, err = json.Marshal(sent)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func wantSame(t *testing.T, got, was any) {
	t.Helper()
	if a, b := jsonOf(t, got), jsonOf(t, was); a != b {
		t.Errorf("it was\n%s\nand is\n%s", b, a)
	}
}

// Without this a campaign cannot be read, changed in one field and sent back; or another
// discount, a switch or a name is answered with 200 and nothing happens.
func TestCampaignRoundTrip(t *testing.T) {
	w := newWorld(t, 1)
	for name, voucher := range map[string]string{
		"discount": `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":12.5,"amount_limit":500},"redemption":{"quantity":3,"per_customer":1},
			"code_config":{"pattern":"A-######"}}`,
		"unlimited": `{"type":"DISCOUNT_VOUCHER","discount":{"type":"UNIT","unit_off":1,"effect":"ADD_NEW_ITEMS","unit_type":"mug","product":{"id":"mug","price":100}},
			"redemption":{"quantity":null},"holder_only":true}`,
		"cards":  `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`,
		"points": `{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}`,
	} {
		kind := map[string]string{"cards": `,"campaign_type":"GIFT_VOUCHERS"`, "points": `,"campaign_type":"LOYALTY_PROGRAM"`}[name]
		made := w.shop().Campaign(fmt.Sprintf(`{"name":%q%s,"limits":[{"scope":"per_campaign","redemptions":9}],"voucher":%s}`, name, kind, voucher))
		put := func(more string) (*wire.Campaign, error) {
			t.Helper()
			return w.campaigns.UpdateCampaign(t.Context(), w.c, made.ID, bootstraptest.Decode[wire.CampaignUpdate](t, edited(t, made, more)))
		}
		got, err := put(`{"description":"other"}`)
		if err != nil || got.Description != "other" {
			t.Errorf("%s: %+v, %v", name, got, err)
			continue
		}
		got.Description, got.UpdatedAt = made.Description, made.UpdatedAt
		wantSame(t, got, made)
		for field, more := range map[string]string{
			"campaign_type": `{"campaign_type":"PROMOTION"}`, "active": `{"active":false}`,
		} {
			_, err := put(more)
			if w.wants(err, wire.KeyNotSupported); err.(*wire.Error).Field != field {
				t.Errorf("%s: %+v", field, err)
			}
		}
		if name == "cards" {
			_, err = put(`{"voucher":{"type":"DISCOUNT_VOUCHER"}}`)
			w.wants(err, wire.KeyNotSupported)
		}
		if name == "unlimited" {
			_, err = put(`{"voucher":{"holder_only":false}}`)
			w.wants(err, wire.KeyNotSupported)
		}
		if name == "discount" {
			_, err = put(`{"voucher":{"type":"DISCOUNT_VOUCHER","holder_only":false}}`)
			w.ok(err)
		}
	}
}

// Without this the same is true of codes; or a code that was sent back no longer follows
// its campaign, whose dates it had been shown with.
func TestVoucherRoundTrip(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().TenPercent("Dated", `,"category":"spring","start_date":"2020-01-01T00:00:00Z","expiration_date":"2099-01-01T00:00:00Z"`, `,"redemption":{"quantity":2}`)
	w.shop().Add("Dated", "OF-CAMPAIGN", `{}`)
	w.shop().Create("OWN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null,"per_customer":2},"category":"x"}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	w.shop().Create("POINTS", `{"type":"LOYALTY_CARD","loyalty_card":{"points":500}}`)
	w.shop().Redeem("CARD", `,"order":{"amount":100}`)
	for _, code := range []string{"OF-CAMPAIGN", "OWN", "CARD", "POINTS"} {
		was := w.shop().Voucher(code)
		put := func(more string) (*wire.Voucher, error) {
			t.Helper()
			return w.vouchers.UpdateVoucher(ctx, w.c, code, bootstraptest.Decode[wire.VoucherUpdate](t, edited(t, was, more)))
		}
		got, err := put(`{"additional_info":"other"}`)
		if err != nil || got.AdditionalInfo != "other" {
			t.Errorf("%s: %+v, %v", code, got, err)
			continue
		}
		got.AdditionalInfo, got.UpdatedAt = was.AdditionalInfo, was.UpdatedAt
		wantSame(t, got, was)
		for field, more := range map[string]string{
			"code": `{"code":"ANOTHER"}`, "type": `{"type":"PROMOTION"}`, "gift.amount": `{"gift":{"amount":9000}}`, "gift.currency": `{"gift":{"currency":"JPY"}}`,
			"loyalty_card.points": `{"loyalty_card":{"points":9000}}`,
		} {
			_, err := put(more)
			if w.wants(err, wire.KeyNotSupported); err.(*wire.Error).Field != field {
				t.Errorf("%s: %+v", field, err)
			}
		}
	}
	_, err := w.campaigns.UpdateCampaign(ctx, w.c, "Dated", bootstraptest.Decode[wire.CampaignUpdate](t, `{"category":"summer","expiration_date":"2098-01-01T00:00:00Z"}`))
	w.ok(err)
	if v := w.shop().Voucher("OF-CAMPAIGN"); v.Category != "summer" || v.ExpirationDate.String() != "2098-01-01T00:00:00.000Z" {
		t.Errorf("it no longer follows its campaign: %+v", v)
	}
}

// Without this a code whose holder was forgotten can be read and not sent back.
func TestVouchersOfErasedCustomersRoundTrip(t *testing.T) {
	w := newWorld(t, 1)
	ann, err := w.put("made", `{"source_id":"ann","name":"Ann"}`)
	w.ok(err)
	was := w.shop().Create("HERS", `{"discount":{"type":"AMOUNT","amount_off":100},"holder_id":"`+ann.ID+`"}`)
	w.ok(w.forget("gone", "ann"))
	got, err := w.vouchers.UpdateVoucher(t.Context(), w.c, "HERS", bootstraptest.Decode[wire.VoucherUpdate](t, edited(t, was, `{"code":"hers","additional_info":"other"}`)))
	if w.ok(err); got.AdditionalInfo != "other" || got.HolderID != ann.ID {
		t.Errorf("%+v", got)
	}
}
