package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// outlet makes a second project, and returns a call with its first key.
func (w *world) outlet() (*wire.ManagedProject, core.Call) {
	w.Helper()
	p, err := w.access.CreateProject(w.Context(), w.Call, &wire.ManagedProjectPut{Name: "outlet", Currency: "EUR", CaseSensitiveCodes: wire.Some(true)})
	w.OK(err)
	caller, ok := w.access.Authenticate([]byte(p.ServerSideKey.AppID), []byte(p.ServerSideKey.AppToken))
	if !ok || caller.Project == w.Call.Caller.Project {
		w.Fatalf("the first key of a project opens %+v, %v", caller, ok)
	}
	return p, core.Call{Caller: caller}
}

// Without it a code of one project is redeemed in another, or a key of one reads what another has.
func TestProjectsShareNothing(t *testing.T) {
	w := newWorld(t, 1)
	p, other := w.outlet()
	if p.Currency != "EUR" || !p.CaseSensitiveCodes {
		t.Errorf("%+v", p)
	}
	voucher := func(c core.Call, percent string) {
		t.Helper()
		_, err := w.Vouchers.CreateVoucher(t.Context(), c, "SAME", bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":`+percent+`},"redemption":{"quantity":1}}`))
		w.OK(err)
	}
	voucher(w.Call, "10")
	_, err := w.Vouchers.Voucher(t.Context(), other, "SAME")
	w.Wants(err, wire.KeyNotFound)
	voucher(other, "20")
	for _, c := range []core.Call{w.Call, other} {
		var out wire.RedeemResponse
		w.OK(w.Redemption.Redeem(t.Context(), c, bootstraptest.Request(t, "SAME", `,"order":{"amount":1000}`), &out))
		if want := map[uint32]int64{w.Call.Caller.Project: 100, other.Caller.Project: 200}[c.Caller.Project]; out.Order.TotalDiscountAmount != want {
			t.Errorf("project %d: %d off, want %d", c.Caller.Project, out.Order.TotalDiscountAmount, want)
		}
	}
	list, err := w.access.Projects(t.Context(), other)
	w.OK(err)
	if len(list.Data) != 1 || list.Data[0].ID != p.ID {
		t.Errorf("a key of one project sees %+v", list.Data)
	}
	_, err = w.access.InviteStaff(t.Context(), other, &wire.StaffMemberCreate{Email: "eve@shop.example", Role: "admin"})
	w.Wants(err, wire.KeyForbidden)
	_, err = w.access.CreateProject(t.Context(), other, &wire.ManagedProjectPut{Name: "third"})
	w.Wants(err, wire.KeyForbidden)
	if _, ok := w.access.InProject(other.Caller, list.Data[0].ID); !ok {
		t.Error("a key does not work in its own project")
	}
	if _, ok := w.access.InProject(other.Caller, domain.DefaultProject); ok {
		t.Error("a key works in a project of others")
	}
}

// Without it clients of Voucherify that set projects up change the wrong one, or nothing.
func TestManagement(t *testing.T) {
	w := newWorld(t, 1)
	k := w.key(`{"role":"MANAGEMENT"}`)
	if w.opens(k, k.Secret) {
		t.Error("a management key passes for one of a project")
	}
	caller, ok := w.access.AuthenticateManagement([]byte(k.AppID), []byte(k.Secret))
	if !ok {
		t.Fatal("a management key opens nothing")
	}
	c := core.Call{Caller: caller}
	p, err := w.access.CreateProject(t.Context(), c, bootstraptest.Decode[wire.ManagedProjectPut](t, `{"name":"outlet","timezone":"Europe/Berlin","client_trusted_domains":["shop.example"],"client_redeem_enabled":true}`))
	w.OK(err)
	if c.Caller, ok = w.access.InProject(caller, p.ID); !ok || p.Timezone != "Europe/Berlin" || !p.ClientRedeemEnabled || p.ClientPublishEnabled || p.ClientTrustedDomains[0] != "https://shop.example" {
		t.Fatalf("%+v", p)
	}
	p, err = w.access.UpdateManagedProject(t.Context(), c, bootstraptest.Decode[wire.ManagedProjectPut](t, `{"name":"factory outlet","client_publish_enabled":true}`))
	w.OK(err)
	if p.Name != "factory outlet" || !p.ClientRedeemEnabled || !p.ClientPublishEnabled || p.Timezone != "Europe/Berlin" {
		t.Errorf("%+v", p)
	}
	for _, body := range []string{`{"currency":"JPY"}`, `{"case_sensitive_codes":true}`} {
		_, err = w.access.UpdateManagedProject(t.Context(), c, bootstraptest.Decode[wire.ManagedProjectPut](t, body))
		w.Wants(err, wire.KeyInvalidPayload)
	}
	_, err = w.access.UpdateManagedProject(t.Context(), w.Call, &wire.ManagedProjectPut{Name: "renamed"})
	w.Wants(err, wire.KeyInvalidPayload)
	_, err = w.access.CreateProject(t.Context(), c, &wire.ManagedProjectPut{Name: "factory outlet"})
	w.Wants(err, wire.KeyDuplicateFound)

	rules, err := w.access.UpdateManagedStacking(t.Context(), c, bootstraptest.Decode[wire.StackingRulesUpdate](t, `{"redeemables_limit":3}`))
	w.OK(err)
	first, err := w.access.ManagedStacking(t.Context(), w.Call)
	w.OK(err)
	if rules.RedeemablesLimit != 3 || first.RedeemablesLimit == 3 || first.ID == rules.ID {
		t.Errorf("%+v, and in the first project %+v", rules, first)
	}
	w.OK(w.access.InviteManagedUser(t.Context(), c, bootstraptest.Decode[wire.ManagedUserInvite](t, `{"email":"mia@shop.example","first_name":"Mia","last_name":"van M","projects":{"`+p.ID+`":"Support"}}`)))
	u, err := w.access.UpdateManagedUser(t.Context(), c, "mia@shop.example", &wire.ManagedUserPut{Role: "Marketer"})
	w.OK(err)
	if u.FirstName != "Mia" || u.LastName != "van M" || u.Projects[p.ID] != staff.Marketer.String() || u.IsOwner {
		t.Errorf("%+v", u)
	}
	for input, want := range map[string]staff.Role{"VIEWER": staff.Analyst, "USER": staff.Marketer, "MERCHANT": staff.Till} {
		u, err := w.access.UpdateManagedUser(t.Context(), c, "mia@shop.example", &wire.ManagedUserPut{Role: input})
		if w.OK(err); u.Projects[p.ID] != want.String() {
			t.Errorf("%s is %s here, want %s", input, u.Projects[p.ID], want)
		}
	}
}
