package test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

const inOpenCart = `,"session":{"type":"LOCK","key":"cart","ttl":1,"ttl_unit":"HOURS"}`

// Without it a customer hears that somebody else has her code, though nobody has touched it.
func TestReservedLimitDiffersFromReservedCode(t *testing.T) {
	f := func(limit, cause, sentence string) {
		t.Helper()
		w := newWorld(t, 1)
		w.sale("sale", `,"limits":[`+limit+`]`)
		w.Add("sale", "FREE", `{}`)
		w.Validate("sale", anOrder+ofAnn+`,"session":{"type":"LOCK","key":"cart","paying":true}`)
		w.Call.Languages = "en"
		code := "FREE"
		if cause == wire.ScopePerCode {
			code = "sale"
		}
		requested := w.Declined(code, anOrder+ofAnn, wire.KeyLockedBySession).ShopperMessage
		list, err := w.Reports.Refusals(t.Context(), w.Call, queries.RefusalQuery{Limit: 1})
		if w.OK(err); list.Data[0].Cause != cause || requested != sentence {
			t.Errorf("%q for the cause %q", requested, list.Data[0].Cause)
		}
	}
	const reserved = "This offer is currently reserved by other shoppers. Please try again in a few minutes."
	f(`{"scope":"per_campaign","discount_amount":150}`, wire.ScopePerCampaign, reserved)
	f(`{"scope":"per_campaign","redemptions":1}`, wire.ScopePerCampaign, reserved)
	f(`{"scope":"per_customer_per_campaign","redemptions":1}`, wire.ScopePerCustomerPerCampaign,
		"You have another checkout in progress. Please complete it or try again later.")
	f(`{"scope":"per_code","redemptions":1}`, wire.ScopePerCode, "This code is being used in another checkout. Please try again in a few minutes.")
}

// Without it a sale that turns everybody away looks like a quiet one.
func TestBlockingReservationsNeedAttention(t *testing.T) {
	var w *world
	open := func(limit string) {
		w = newWorld(t, 1)
		w.sale("sale", `,"limits":[{"scope":"per_campaign",`+limit+`}]`)
		w.Validate("sale", anOrder+inOpenCart)
	}
	f := func(want string, allReserved bool) {
		t.Helper()
		got, rows := w.overview(queries.OverviewQuery{})
		a := got.Data[0].Budget
		if a == nil {
			a = got.Data[0].Uses
		}
		if rows != want || a.UsedUp || a.AllReserved != allReserved || a.Refuses != (got.Data[0].Attention != "") {
			t.Errorf("%s with %+v, want %s", rows, a, want)
		}
	}
	for _, limit := range []string{`"discount_amount":100`, `"redemptions":1`} {
		open(limit)
		f("sale running limit_refuses", true)
		w.Advance(2 * time.Hour)
		f("sale running", false)
	}
	for _, limit := range []string{`"discount_amount":150`, `"redemptions":1,"period":"month"`} {
		open(limit)
		allReserved := limit != `"discount_amount":150` // a smaller order fits
		f("sale running", allReserved)
		w.Declined("sale", anOrder, wire.KeyLockedBySession)
		f("sale running limit_refuses", allReserved)
		w.Advance(20 * time.Minute)
		w.Validate("sale", anOrder+inOpenCart) // that refusal says nothing of a cart of now
		f("sale running", allReserved)
	}
}

// Without it the refusals of a pause read as if somebody had switched codes off.
func TestDeclineCausePausedCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("sale", `,"active":false`)
	w.Declined("sale", anOrder, wire.KeyVoucherDisabled)
	list, err := w.Reports.Refusals(t.Context(), w.Call, queries.RefusalQuery{Limit: 1})
	if w.OK(err); list.Data[0].Cause != wire.CausePaused {
		t.Errorf("the cause is %q", list.Data[0].Cause)
	}
}
