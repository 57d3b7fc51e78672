package access

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

func (v *visitor) sees(code string) wire.WalletCode {
	v.Helper()
	for _, c := range v.wallet().Codes {
		if c.Voucher.Code == code {
			return c
		}
	}
	v.Fatal("she does not see " + code)
	return wire.WalletCode{}
}

// Without it her page shows as good what a till refuses, or has her come back on another day with a code that is used up.
func TestPortalShowsPersistentDeclines(t *testing.T) {
	w := newPortal(t)
	const owned, order = `{"holder_id":"ann"}`, `,"customer":{"source_id":"ann"},"order":{"amount":1000}`
	w.TenPercent("Budget", `,"limits":[{"scope":"per_campaign","discount_amount":100}]`, `,"redemption":{"quantity":5}`)
	w.Add("Budget", "SPENT", owned)
	w.Campaign(`{"name":"Rest","limits":[{"scope":"per_campaign","discount_amount":700}],"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":5}}}`)
	w.Add("Rest", "SHORT", owned)
	w.Campaign(`{"name":"Cards","limits":[{"scope":"per_code","period":"month","gift_amount":1000}],"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Add("Cards", "MONTH", owned)
	w.Campaign(`{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":50},"redemption":{"quantity":1}}}`)
	w.Add("Club", "POINTS", owned)
	today := int(w.Clock.Now().UTC().Weekday())
	w.TenPercent("Today", fmt.Sprintf(`,"validity_day_of_week":[%d]`, today), `,"redemption":{"quantity":1}`)
	w.Add("Today", "USED", owned)
	w.Add("Today", "FRESH", owned)
	f := func(code, want string) {
		t.Helper()
		got := ""
		if refusal := w.enters("ann").sees(code).Refusal; refusal != nil {
			got = refusal.Key
		}
		if got != want {
			t.Errorf("%s is refused with %q, want %q", code, got, want)
		}
	}
	for _, code := range []string{"SPENT", "SHORT", "MONTH", "POINTS", "USED"} {
		f(code, "")
	}
	for _, code := range []string{"SPENT", "SHORT", "MONTH", "USED"} {
		w.Redeem(code, order)
	}
	err := w.Redemption.Redeem(w.Context(), w.Keyed("points"), &wire.RedeemRequest{Customer: &wire.Customer{SourceID: "ann"},
		Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "POINTS", Reward: wire.RewardUse{Points: wire.Some[int64](5)}}}}, new(wire.RedeemResponse))
	w.OK(err)
	f("SPENT", wire.KeyBudgetExceeded)
	f("SHORT", wire.KeyBudgetExceeded)
	f("MONTH", wire.KeyBudgetExceeded)
	f("POINTS", wire.KeyQuantityExceeded)

	opens := w.Clock.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, 7)
	w.Advance(24 * time.Hour)
	f("USED", wire.KeyQuantityExceeded)
	f("FRESH", "voucher_not_active_now")
	if times := w.enters("ann").sees("FRESH").Times; times == nil || int64(times.OpensAt) != opens.UnixMilli() || times.Schedules[0].ValidityDayOfWeek[0] != int64(today) {
		t.Errorf("its times are %+v", times)
	}
}
