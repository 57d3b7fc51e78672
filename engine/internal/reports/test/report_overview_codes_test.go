package test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

const isOncePerOrder = `,"redemption":{"quantity":1}`

// usesShown is what the overview says of the uses of a campaign.
func (w *world) usesShown(name string) string {
	w.Helper()
	got, _ := w.overview(queries.OverviewQuery{Search: name})
	a := got.Data[0].Uses
	switch {
	case a == nil:
		return "none"
	case a.UsedUp != (got.Data[0].Attention == wire.AttentionUsedUp) || a.UsedUp != (a.Used == a.Limit):
		w.Fatalf("%+v needs %q", a, got.Data[0].Attention)
	}
	return fmt.Sprint(a.Used, " of ", a.Limit)
}

func (w *world) setUses(code, quantity string) {
	w.Helper()
	_, err := w.Vouchers.UpdateVoucher(w.Context(), w.Call, code, bootstraptest.Decode[wire.VoucherUpdate](w, `{"redemption":{"quantity":`+quantity+`}}`))
	w.OK(err)
}

// Without it a sale seems capped, or over, while its codes go on giving.
func TestTotalUsesOfCodes(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		f := func(want string) {
			t.Helper()
			if got := w.usesShown("sale"); got != want {
				t.Errorf("%s, want %s", got, want)
			}
		}
		w.TenPercent("sale", "", isOncePerOrder)
		w.Add("sale", "A", `{}`)
		w.Add("sale", "B", `{}`)
		f("0 of 2")
		w.Add("sale", "MANY", `{"redemption":{"quantity":10}}`)
		first := w.Redeem("MANY", anOrder)
		w.Redeem("MANY", anOrder)
		w.Redeem("MANY", anOrder)
		f("3 of 12")
		w.setUses("MANY", "null")
		f("none")
		w.setUses("MANY", "1") // what it has had beyond that is not taken from the others
		f("3 of 5")
		_, err := w.Orders.Rollback(t.Context(), w.Call, first.ID, new(wire.RollbackRequest))
		w.OK(err)
		f("2 of 4")
		w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, "MANY"))
		f("2 of 4")
		w.Redeem("A", anOrder)
		w.Redeem("B", anOrder)
		f("4 of 4")
		_, err = w.Campaigns.UpdateCampaign(t.Context(), w.Call, "sale", bootstraptest.Decode[wire.CampaignUpdate](t, `{"voucher":{"redemption":{"quantity":2}}}`))
		w.OK(err)
		f("4 of 6")
		live, err := w.Reports.CampaignLive(t.Context(), w.Call, "sale")
		w.OK(err)
		if a := live.CodeUses; a == nil || *a != (wire.Allowance{Limit: 6, Used: 4}) || live.RefusedSince == 0 {
			t.Errorf("live: %+v", live)
		}

		w.Campaign(`{"name":"cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}` + isOncePerOrder + `}}`)
		w.Add("cards", "CARD", `{}`)
		w.TenPercent("grows", `,"type":"AUTO_UPDATE"`, isOncePerOrder)
		w.Add("grows", "G", `{}`)
		if got := w.usesShown("cards") + " " + w.usesShown("grows"); got != "none none" {
			t.Error(got)
		}
	})
}

// Without it a wall shows uses as free that no customer can have.
func TestExpiredOrDisabledCodesHaveNoUses(t *testing.T) {
	w := newWorld(t, 1)
	f := func(want string) {
		t.Helper()
		got, rows := w.overview(queries.OverviewQuery{})
		if a := got.Data[0].Uses; a != nil {
			rows += fmt.Sprintf(", %d of %d, %d closed", a.Used, a.Limit, a.CodesClosed)
		}
		if rows != "sale running"+want {
			t.Errorf("%s, want %s", rows, want)
		}
	}
	change := func(code, fields string) {
		t.Helper()
		_, err := w.Vouchers.UpdateVoucher(t.Context(), w.Call, code, bootstraptest.Decode[wire.VoucherUpdate](t, `{`+fields+`}`))
		w.OK(err)
	}
	w.TenPercent("sale", "", isOncePerOrder)
	w.Add("sale", "MANY", `{"redemption":{"quantity":10}`+w.dateIn("expiration_date", 2*aDay)+`}`)
	change("MANY", `"active":false`)
	f(" codes_off, 0 of 0, 1 closed")
	w.Add("sale", "ONE", `{}`)
	f(", 0 of 1, 1 closed")
	change("MANY", `"active":true`)
	change("ONE", `"active":false`) // as many are off as before
	w.Redeem("MANY", anOrder)
	f(", 1 of 10, 1 closed")
	w.Add("sale", "ANY", `{"active":true`+w.dateIn("expiration_date", aDay)+`}`)
	w.setUses("ANY", "null")
	f("")
	w.Advance(aDay + time.Second)
	f(", 1 of 10, 2 closed")
	w.Advance(aDay)
	f(" used_up, 1 of 1, 3 closed")
	change("MANY", w.dateIn("expiration_date", aDay)[1:])
	f(", 1 of 10, 2 closed")
}

// Without it each request goes through millions of codes, or shows a sum that no longer holds.
func TestManyCodesAreCountedInBackground(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("sale", "", isOncePerOrder)
	for i := range reports.CountAtOnceMax + 1 {
		w.Add("sale", fmt.Sprint("C", i), `{}`)
	}
	f := func(want string) {
		t.Helper()
		if got := w.usesShown("sale"); got != want {
			t.Fatalf("%s, want %s", got, want)
		}
	}
	counted := func() {
		for w.usesShown("sale") == "none" {
			w.OK(t.Context().Err())
		}
	}
	f("none")
	counted()
	w.Redeem("C1", anOrder)
	f("1 of 2001")
	w.setUses("C2", "100")
	f("none")
	f("none") // the next count is not due
	w.Advance(time.Second)
	counted()
	f("1 of 2100")
}

// Without it everything "runs as planned" while a budget turns customers away, or still needs somebody after it was raised.
func TestDecliningLimitNeedsAttention(t *testing.T) {
	f := func(w *world, want string) {
		w.Helper()
		got, rows := w.overview(queries.OverviewQuery{})
		a := got.Data[0].Budget
		if a == nil {
			a = got.Data[0].Uses
		}
		if rows != want || a.Refuses != (got.Data[0].Attention == wire.AttentionLimitRefuses) {
			w.Errorf("%s with %+v, want %s", rows, a, want)
		}
	}
	const large = `,"order":{"amount":9000}`
	w := newWorld(t, 1)
	w.sale("sale", `,"limits":[{"scope":"per_campaign","discount_amount":500}]`)
	w.Redeem("sale", anOrder)
	f(w, "sale running")
	w.Declined("sale", large, wire.KeyBudgetExceeded)
	f(w, "sale running limit_refuses")
	for i, later := range []time.Duration{time.Millisecond, 2 * time.Minute} {
		w.Advance(time.Millisecond)
		_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "sale", bootstraptest.Decode[wire.CampaignUpdate](t, fmt.Sprintf(`{"limits":[{"scope":"per_campaign","discount_amount":%d}]}`, 600+i)))
		w.OK(err)
		f(w, "sale running")
		w.Advance(later)
		w.Declined("sale", large, wire.KeyBudgetExceeded)
		f(w, "sale running limit_refuses")
	}

	w = newWorld(t, 1)
	w.sale("daily", `,"limits":[{"scope":"per_campaign","redemptions":1,"period":"day"}]`)
	for range 2 {
		w.Redeem("daily", anOrder)
		f(w, "daily running")
		w.Declined("daily", anOrder, wire.KeyQuantityExceeded)
		f(w, "daily running limit_refuses")
		w.Advance(time.Millisecond)
		_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "daily", bootstraptest.Decode[wire.CampaignUpdate](t, fmt.Sprintf(`{"description":"%d"}`, w.Clock.UnixMilli())))
		w.OK(err)
		f(w, "daily running limit_refuses") // a change that leaves it used up has mended nothing
		w.Advance(aDay)
		f(w, "daily running")
	}
}

// Without it the refusal of one code reads as if its campaign had ended, or as if a rule kept a customer out.
func TestDeclineCauseInCode(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("sale", w.dateIn("expiration_date", 9*aDay))
	w.Add("sale", "OFF", `{"active":false}`)
	w.Add("sale", "LATE", `{"active":true`+w.dateIn("start_date", 5*aDay)+`}`)
	w.Add("sale", "OLD", `{"active":true`+w.dateIn("expiration_date", aDay)+`}`)
	w.Add("sale", "ANNS", `{"holder_id":"`+w.Customer(`{"source_id":"ann"}`).ID+`","holder_only":true}`)
	f := func(code, key, want string) {
		t.Helper()
		w.Declined(code, anOrder+`,"customer":{"source_id":"bob"}`, key)
		list, err := w.Reports.Refusals(t.Context(), w.Call, queries.RefusalQuery{Limit: 1})
		w.OK(err)
		if got := list.Data[0].Cause; got != want {
			t.Errorf("%s: %q, want %q", code, got, want)
		}
	}
	w.Advance(2 * aDay)
	f("OFF", wire.KeyVoucherDisabled, wire.CauseCodeOff)
	f("LATE", wire.KeyVoucherNotActive, wire.CauseCodeNotBegun)
	f("OLD", wire.KeyVoucherExpired, wire.CauseCodeEnded)
	f("ANNS", wire.KeyCustomerRulesViolated, wire.CauseOtherHolder)
	w.Advance(9 * aDay)
	f("sale", wire.KeyVoucherExpired, "")
}
