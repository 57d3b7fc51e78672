package test

import (
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func lock(key string, seconds int) string {
	return fmt.Sprintf(`,"order":{"amount":1000},"session":{"type":"LOCK","key":%q,"ttl":%d,"ttl_unit":"SECONDS"}`, key, seconds)
}

// What is reserved counts, for everybody but its own order; another one is
// told that it is held, not that it is gone; and a checkout that nobody comes back to
// gives it free by itself, to the millisecond.
func TestSessionsCountAgainstTheLimit(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Create("LAST", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
		v := w.shop().Validate("LAST", lock("cart-1", 60))
		if !v.Valid || v.Session == nil || v.Session.Key != "cart-1" || v.Session.TTL != 60 || int64(v.Session.ExpiresAt) != epoch+60_000 {
			t.Fatalf("reserved: %s", v.AppendJSON(nil))
		}
		e := w.shop().Declined("LAST", `,"order":{"amount":1000}`, wire.KeyLockedBySession)
		if e.Code != 423 {
			t.Errorf("%+v", e)
		}
		w.shop().Declined("LAST", lock("cart-2", 60), wire.KeyLockedBySession)
		if got := w.shop().Voucher("LAST").Redemption; got.LockedQuantity.Value != 1 || got.RedeemedQuantity != 0 {
			t.Errorf("used %d, locked %d", got.RedeemedQuantity, got.LockedQuantity.Value)
		}
		// The order's own reservation does not stand in its way.
		if v := w.shop().Validate("LAST", lock("cart-1", 90)); !v.Valid || int64(v.Session.ExpiresAt) != epoch+90_000 {
			t.Errorf("validated again: %s", v.AppendJSON(nil))
		}
		w.at(epoch + 89_999)
		w.shop().Declined("LAST", `,"order":{"amount":1000}`, wire.KeyLockedBySession)
		w.at(epoch + 90_000)
		r := w.shop().Redeem("LAST", lock("cart-2", 60)) // a session that never was
		_, err := w.orders.Rollback(ctx, w.c, r.ID, &wire.RollbackRequest{})
		w.ok(err)

		w.shop().Validate("LAST", lock("cart-3", 60))
		w.shop().Redeem("LAST", lock("cart-3", 60))
		w.shop().Declined("LAST", `,"order":{"amount":1000}`, wire.KeyQuantityExceeded)
		if got := w.shop().Voucher("LAST").Redemption; got.LockedQuantity.Value != 0 || got.RedeemedQuantity != 1 {
			t.Errorf("after it was redeemed: used %d, locked %d", got.RedeemedQuantity, got.LockedQuantity.Value)
		}
	})
}

// Without it: who lets a session go, or asks for one without a name or for too long, would
// hold codes back for ever.
func TestSessionsExpire(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("ONE", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	v := w.validateStack("ONE CARD", `,"order":{"amount":1000},"session":{"type":"LOCK"}`)
	if !v.Valid || v.Session.Key == "" || int64(v.Session.ExpiresAt) != epoch+15*60_000 {
		t.Fatalf("without a name: %s", v.AppendJSON(nil))
	}
	if card := w.shop().Voucher("CARD").Gift; card.Balance.Value != 500 || card.LockedBalance.Value != 500 {
		t.Errorf("the card: %+v", card)
	}
	w.shop().Declined("CARD", `,"order":{"amount":1}`, wire.KeyLockedBySession)
	w.ok(w.redemption.ReleaseSession(ctx, w.c, "CARD", v.Session.Key))
	w.ok(w.redemption.ReleaseSession(ctx, w.c, "CARD", v.Session.Key))
	w.shop().Redeem("CARD", `,"order":{"amount":1}`)
	w.shop().Declined("ONE", `,"order":{"amount":1}`, wire.KeyLockedBySession) // released is one code
	w.ok(w.redemption.ReleaseSession(ctx, w.c, "ONE", v.Session.Key))
	w.shop().Redeem("ONE", `,"order":{"amount":1}`)
	w.wants(w.redemption.ReleaseSession(ctx, w.c, "NONE", "x"), wire.KeyNotFound)
}

func TestReservationOfACustomersLastUseNamesTheirLimit(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":100,"per_customer":1}}`)

	const ann = `,"customer":{"source_id":"ann"}`

	if v := w.shop().Validate("ONCE", lock("first", 60)+ann); !v.Valid {
		t.Fatalf("the first cart: %s", v.AppendJSON(nil))
	}

	e := w.shop().Declined("ONCE", `,"order":{"amount":1000}`+ann, wire.KeyLockedBySession)
	if e.LimitScope != wire.ScopePerCustomerPerCode {
		t.Errorf("limit_scope = %q, want %s", e.LimitScope, wire.ScopePerCustomerPerCode)
	}
}

// Without it: one customer could hold back every code of a sale.
func TestSessionsOfOneCustomerAreBounded(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	identity := `,"customer":{"source_id":"ann"}`
	for i := range 10 {
		if v := w.shop().Validate("MANY", lock(fmt.Sprint("s", i), 60)+identity); !v.Valid {
			t.Fatalf("session %d: %s", i, v.AppendJSON(nil))
		}
	}
	v := w.shop().Validate("MANY", lock("one more", 60)+identity)
	if e := v.Redeemables[0].Result.Error; v.Valid || v.Session != nil || e.Key != wire.KeyLockedBySession || e.LimitScope != wire.ScopeSessionsPerCustomer {
		t.Errorf("one more: %s", v.AppendJSON(nil))
	}
	if v := w.shop().Validate("MANY", lock("s3", 60)+identity); !v.Valid {
		t.Errorf("one that she has: %s", v.AppendJSON(nil))
	}
	w.shop().Redeem("MANY", lock("one more", 60)+identity) // redeeming opens none
	if v := w.shop().Validate("MANY", lock("one more", 60)); !v.Valid {
		t.Errorf("somebody else: %s", v.AppendJSON(nil))
	}
}

// Without it the key of a dashboard, which may only read, takes every code out of the
// shop's hands for a day, and writes and merges its customers.
func TestReadOnlyCallerCannotReserve(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LAST", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	viewer := w.c
	viewer.Caller.Role = RoleViewer
	f := func(more, key string) {
		t.Helper()
		var out wire.ValidationResponse
		w.wants(w.redemption.Validate(context.Background(), viewer, bootstraptest.Request(t, "LAST", more), &out), key)
		_, err := w.redemption.ValidateVoucher(context.Background(), viewer, "LAST", bootstraptest.Request(t, "LAST", more))
		w.wants(err, key)
	}
	f(lock("x", 600)+`,"customer":{"source_id":"ann","email":"ann@example.com"}`, wire.KeyForbidden)
	f(lock("x", 600)+`,"now":"2030-01-01T00:00:00Z"`, "")
	f(`,"order":{"amount":1000}`, "")
	w.shop().Redeem("LAST", `,"order":{"amount":1000}`)
}
