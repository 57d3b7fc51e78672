package test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it whoever types a code that is somebody else's reads the address, the name or the mark of that customer. Who
// may read customers is told by an explanation.
func TestDeclineDoesNotRevealOwner(t *testing.T) {
	w := newWorld(t, 1)
	const stranger = `,"order":{"amount":1000},"customer":{"source_id":"eve","email":"eve@home.example","phone":"+49 30 1","name":"Eve",
		"metadata":{"member":"other"}}`
	key := w.key(`{"name":"till","role":"CHECKOUT"}`)
	till, _ := w.access.Authenticate([]byte(key.AppID), []byte(key.Secret))
	f := func(condition string) {
		t.Helper()
		code := fmt.Sprint("C", w.keys.Add(1))
		w.ruled(code, code, w.rule(`{"1":{"name":`+condition+`}}`).ID)
		e := w.shop().Declined(code, stranger, wire.KeyCustomerRulesViolated)
		if e.Details != "This customer is not eligible" {
			t.Errorf("%s: %q", condition, e.Details)
		}
		for _, caller := range []Caller{w.c.Caller, till} {
			x, err := w.redemption.Explain(t.Context(), Call{Caller: caller}, bootstraptest.Request(t, code, stranger))
			w.ok(err)
			for _, check := range x.Checks {
				if hides := !strings.Contains(check.Wanted, "secret"); strings.HasPrefix(check.Name, "rule 1") && hides != (caller.Role == RoleCheckout) {
					t.Errorf("%s: %s is told %q", condition, caller.Role, check.Wanted)
				}
			}
		}
	}
	f(`"customer.email","conditions":{"$is":["secret@home.example"]}`)
	f(`"customer.email","conditions":{"$ends_with":["@secret.example"]}`)
	f(`"customer.phone","conditions":{"$is":["secret"]}`)
	f(`"customer.name","conditions":{"$in":["secret","other secret"]}`)
	f(`"customer.source_id","conditions":{"$is":["secret"]}`)
	f(`"customer.metadata","property":"member","conditions":{"$is":["secret"]}`)
	for name, filter := range map[string]string{"secret club": `{"$is":["secret"]}`, "secret others": `{"$is":["other"]}`} { // order: they are independent
		_, err := w.shop().Segment(`{"name":"` + name + `","type":"auto-update","filter":{"metadata.member":{"conditions":` + filter + `}}}`)
		w.ok(err)
	}
	f(`"customer.segment","conditions":{"$is":["secret club"]}`)
	f(`"customer.segment","conditions":{"$not_in":["secret others"]}`)
	if e := w.shop().Declined("C1", `,"order":{"amount":1000}`, wire.KeyMissingCustomer); e.Details != "customer.email is not known" {
		t.Errorf("%q", e.Details) // what the shop has to send
	}
}

// Without it a customer reads the id of an access key, and staff cannot tell what is wrong.
func TestDeclineReportsWrongSalesChannel(t *testing.T) {
	w := newWorld(t, 1)
	caller := func(name string) Call {
		key := w.key(`{"name":"` + name + `","role":"CHECKOUT"}`)
		identity, _ := w.access.Authenticate([]byte(key.AppID), []byte(key.Secret))
		return Call{Caller: identity}
	}
	web, till := caller("web"), caller("till")
	f := func(condition string) {
		t.Helper()
		code := fmt.Sprint("C", w.keys.Add(1))
		w.ruled(code, code, w.rule(`{"1":{"name":`+condition+`}}`).ID)
		var e *wire.Error
		err := w.Redeem(t.Context(), web, bootstraptest.Request(t, code, order50), new(wire.RedeemResponse))
		if !errors.As(err, &e) || e.Key != wire.KeyRedemptionRulesViolated || e.Details != "It is not valid for this sales channel" {
			t.Errorf("%s: %v", condition, err)
		}
		w.ok(w.Redeem(t.Context(), till, bootstraptest.Request(t, code, order50), new(wire.RedeemResponse)))
	}
	f(`"redemption.channel","conditions":{"$is_not":["web"]}`)
	f(`"redemption.channel","conditions":{"$is":["till"]}`)
	f(`"redemption.api_key","conditions":{"$is":["till"]}`)
}
