package test

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a checkout that redeems a changed cart under its old key learns that it may not, and nothing by which its
// people could find out what was redeemed. And a page in a browser must not learn who has bought something.
func TestConflictIdentifiesOriginalRequest(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"open","public_codes":true,"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}}`)
	for _, code := range []string{"ONE", "TWO", "OWN"} {
		w.shop().Add("open", code, `{}`)
	}
	details := func(err error) string {
		t.Helper()
		w.wants(err, wire.KeyIdempotencyKeyConflict)
		var e *wire.Error
		errors.As(err, &e)
		return e.Details
	}
	f := func(what string, err error, redemption, path string) {
		t.Helper()
		consents := details(err)
		for _, part := range []string{redemption + " of the order o-1.", "POST /v1/redemptions/" + redemption + path, "new key"} {
			if !strings.HasSuffix(consents, part) && !strings.Contains(consents, part) {
				t.Errorf("%s: %q lacks %q", what, consents, part)
			}
		}
	}
	one, err := w.shop().Try("k", "ONE", paidOrder("o-1", "PAID", 3000))
	w.ok(err)
	_, err = w.shop().Try("k", "ONE", paidOrder("o-1", "PAID", 3500))
	f("another cart under the same key", err, one.ID, "/rollback")
	_, err = w.shop().Try("", "ONE", paidOrder("o-1", "PAID", 3500))
	f("another cart of the same order", err, one.ID, "/rollback")
	_, err = w.shop().Try("k-2", "ONE", paidOrder("o-1", "PAID", 3500))
	f("another cart of the same order under a new key", err, one.ID, "/rollback")
	w.archiveAll()
	_, err = w.shop().Try("", "ONE", paidOrder("o-1", "PAID", 3500))
	f("a week later", err, one.ID, "/rollback")
	both, err := w.tryStack("s", "TWO OWN", paidOrder("o-1", "PAID", 3000))
	w.ok(err)
	_, err = w.tryStack("s", "TWO OWN", paidOrder("o-1", "PAID", 3500))
	f("several codes", err, both.Parent.ID, "/rollbacks")

	narrow := w.shop().Keyed("k-3")
	narrow.Caller.Role, narrow.Caller.Limits = RoleCheckout, staff.KeyLimits(staff.Checkout, []string{"redeem"})
	_, err = w.shop().TryAs(narrow, "ONE", paidOrder("o-1", "PAID", 3500))
	if consents := details(err); consents != "" {
		t.Errorf("a key that may neither read redemptions nor roll them back is told %q", consents)
	}
	_, err = w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"public_keys":{"origins":["https://shop.example"],"allow":["redeem"]}}`))
	w.ok(err)
	k := w.key(`{"role":"CLIENT"}`)
	page := Call{Key: "page"}
	page.Caller, _ = w.access.AuthenticatePublic([]byte(k.AppID), []byte(k.Secret))
	buys := func(amount string) error {
		return w.access.PublicRedeem(t.Context(), page, Shopper{}, bootstraptest.Request(t, "OWN", `,"order":{"amount":`+amount+`,"source_id":"o-9"},"customer":{"source_id":"bob"}`), new(wire.RedeemResponse))
	}
	w.ok(buys("1000"))
	if consents := details(buys("2000")); consents != "" {
		t.Errorf("a page is told %q", consents)
	}
}
