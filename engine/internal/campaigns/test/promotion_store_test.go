package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestStorePromotions(t *testing.T) {
	w := newWorld(t, 1)
	promotion := func(name, fields string, amounts ...int) {
		var tiers []string
		for _, amount := range amounts {
			tiers = append(tiers, fmt.Sprintf(`{"name":"%s%d","action":{"discount":{"type":"AMOUNT","amount_off":%[2]d}}}`, name, amount))
		}
		w.Campaign(fmt.Sprintf(`{"name":%q,"campaign_type":"PROMOTION"%s,"promotion":{"tiers":[%s]}}`, name, fields, strings.Join(tiers, ",")))
	}
	promotion("online", "", 900)
	promotion("tiered", `,"in_store":true`, 300, 500)
	promotion("exclusive", `,"in_store":true,"exclusive":true`, 400)
	promotion("small", `,"in_store":true`, 100)
	w.TenPercent("combines", "", "")
	w.Add("combines", "COMBINES", `{}`)
	w.TenPercent("alone", `,"exclusive":true`, "")
	w.Add("alone", "ALONE", `{}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`)
	check := func(amount int, code, want string) {
		t.Helper()
		var req wire.RedeemRequest
		w.OK(req.DecodeSale(fmt.Appendf(nil, `{"order":{"amount":%d}}`, amount)))
		if code != "" {
			req.Redeemables = []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}}
		}
		out, err := w.Qualification.StorePromotions(t.Context(), w.Call, &req)
		w.OK(err)
		var names []string
		for _, p := range out.Promotions {
			names = append(names, p.Name)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("order of %d with %q: got %q, want %q", amount, code, got, want)
		}
	}
	for _, code := range []string{"", "COMBINES", "CARD", "UNKNOWN"} {
		check(10000, code, "tiered500 small100")
	}
	check(500, "CARD", "tiered500")
	check(10000, "ALONE", "")

	w.Wants(w.updateCampaignJSON("combines", `{"in_store":true}`), wire.KeyInvalidCampaignParams)
	w.OK(w.updateCampaignJSON("tiered", `{"in_store":null}`))
	check(10000, "", "exclusive400")
	check(1000, "COMBINES", "exclusive400")
	check(10000, "COMBINES", "small100")
	w.OK(w.updateCampaignJSON("online", `{"in_store":true}`))
	w.reopen()
	check(10000, "", "online900 small100")
}
