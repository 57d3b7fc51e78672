package access

import (
	"context"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const goodPassword = "correct horse battery"

// crew is a world with people in it.
type crew struct {
	*world
	ctx  context.Context
	from auth.Visitor
}

func newCrew(t *testing.T, change ...func(*config)) *crew {
	return &crew{newWorld(t, 1, change...), context.Background(), auth.Visitor{Network: netip.MustParsePrefix("192.0.2.1/32"), Agent: "a browser"}}
}

// owner takes the first link, as whoever starts a server does.
func (c *crew) owner() *auth.Entry {
	c.Helper()
	token, err := c.access.FirstStaffLink(c.ctx)
	c.OK(err)
	in, err := c.access.UseStaffLink(c.ctx, core.Call{}, c.from, &wire.StaffLinkUse{Token: token, Email: " Olga@Shop.example", Name: "Olga", Password: goodPassword})
	c.OK(err)
	return in
}

// as is a call of somebody who has signed in.
func (c *crew) as(in *auth.Entry) core.Call {
	c.Helper()
	caller, ok := c.access.StaffCaller([]byte(in.Token))
	if !ok {
		c.Fatal("the session does not open")
	}
	return core.Call{Caller: caller}
}

func (c *crew) opens(in *auth.Entry) bool {
	_, ok := c.access.StaffCaller([]byte(in.Token))
	return ok
}

func (c *crew) signIn(email, password, code string) (*auth.Entry, error) {
	return c.access.SignIn(c.ctx, core.Call{}, c.from, &wire.StaffSignIn{Email: email, Password: password, Code: code})
}

// invited is a member with a password.
func (c *crew) invited(by *auth.Entry, email, role string) *auth.Entry {
	c.Helper()
	link, err := c.access.InviteStaff(c.ctx, c.as(by), &wire.StaffMemberCreate{Email: email, Role: role})
	c.OK(err)
	in, err := c.access.UseStaffLink(c.ctx, core.Call{}, c.from, &wire.StaffLinkUse{Token: link.Token, Password: goodPassword})
	c.OK(err)
	return in
}

// Without it nobody gets in after the first start, or anybody who reads an old log.
func TestTheFirstOwner(t *testing.T) {
	w := newCrew(t)
	token, err := w.access.FirstStaffLink(w.ctx)
	w.OK(err)
	look, err := w.access.UseStaffLink(w.ctx, core.Call{}, w.from, &wire.StaffLinkUse{Token: token})
	w.OK(err)
	if look.Token != "" || look.Session.Member.State != wire.StaffInvited {
		t.Errorf("a look has signed in: %+v", look)
	}
	in := w.owner() // with a newer link
	if me := in.Session.Member; me.Email != "olga@shop.example" || me.Role != "owner" || me.State != wire.StaffActive || in.Session.Rights["access"] != "change" {
		t.Errorf("%+v", in.Session)
	}
	_, err = w.access.UseStaffLink(w.ctx, core.Call{}, w.from, &wire.StaffLinkUse{Token: token, Email: "eve@shop.example", Password: goodPassword})
	w.Wants(err, wire.KeyUnauthorized)
	if again, err := w.access.FirstStaffLink(w.ctx); err != nil || again != "" {
		t.Errorf("another first owner: %q, %v", again, err)
	}
	w.reopen()
	if !w.opens(in) {
		t.Error("a restart has ended the session")
	}
	w.Clock.Advance(sessionTTL)
	if w.opens(in) {
		t.Error("the session lasts for ever")
	}
	_, err = w.signIn("OLGA@shop.example", goodPassword, "")
	w.OK(err)
}

// Without it somebody who has left the shop goes on with her session.
func TestDisabledMemberLosesAccess(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	mia := w.invited(owner, "mia@shop.example", "marketer")
	if _, err := w.access.InviteStaff(w.ctx, w.as(owner), &wire.StaffMemberCreate{Email: "MIA@shop.example", Role: "till"}); !core.IsKey(err, wire.KeyDuplicateFound) {
		t.Errorf("two members with one address: %v", err)
	}
	call := w.as(mia)
	w.TenPercent("spring", "", "")
	_, err := w.Campaigns.Campaign(w.ctx, call, "spring")
	w.OK(err)
	f := func(req *wire.StaffMemberUpdate) {
		t.Helper()
		_, err = w.access.UpdateStaff(w.ctx, w.as(owner), mia.Session.Member.ID, req)
		w.OK(err)
		if w.opens(mia) {
			t.Error("her session goes on")
		}
		_, err = w.Campaigns.Campaign(w.ctx, call, "spring") // it was admitted before
		w.Wants(err, wire.KeyUnauthorized)
	}
	f(&wire.StaffMemberUpdate{Role: wire.Some("support")})
	if mia, err = w.signIn("mia@shop.example", goodPassword, ""); err != nil || w.as(mia).Caller.Staff != staff.Support {
		t.Fatal(err)
	}
	f(&wire.StaffMemberUpdate{Disabled: wire.Some(true)})
	for password, apiErr := range map[string]bool{goodPassword: true, "a stranger's guess": false} {
		_, err = w.signIn("mia@shop.example", password, "")
		w.Wants(err, wire.KeyUnauthorized)
		if strings.Contains(err.Error(), "disabled") != apiErr {
			t.Errorf("with %q she hears: %v", password, err)
		}
	}
	w.OK(w.access.DeleteStaff(w.ctx, w.as(owner), mia.Session.Member.ID))
}

// Without it an admin could make herself an owner, or the shop could lose its last one.
func TestOwners(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	admin := w.invited(owner, "adam@shop.example", "admin")
	_, err := w.access.InviteStaff(w.ctx, w.as(admin), &wire.StaffMemberCreate{Email: "x@shop.example", Role: "owner"})
	w.Wants(err, wire.KeyForbidden)
	_, err = w.access.UpdateStaff(w.ctx, w.as(admin), admin.Session.Member.ID, &wire.StaffMemberUpdate{Role: wire.Some("owner")})
	w.Wants(err, wire.KeyForbidden)
	_, err = w.access.LinkStaff(w.ctx, w.as(admin), owner.Session.Member.ID)
	w.Wants(err, wire.KeyForbidden)
	_, err = w.access.UpdateStaff(w.ctx, w.as(owner), owner.Session.Member.ID, &wire.StaffMemberUpdate{Role: wire.Some("admin")})
	w.Wants(err, wire.KeyForbidden)
	w.Wants(w.access.DeleteStaff(w.ctx, w.as(owner), owner.Session.Member.ID), wire.KeyForbidden)
	_, err = w.access.UpdateStaff(w.ctx, w.as(owner), admin.Session.Member.ID, &wire.StaffMemberUpdate{Role: wire.Some("owner")})
	w.OK(err)
	w.OK(w.access.DeleteStaff(w.ctx, w.as(owner), owner.Session.Member.ID))
}

// Without it guesses go on for ever, or lock out the one whose password is guessed.
func TestPasswordBruteForce(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	wrong := func() error {
		_, err := w.signIn("olga@shop.example", "wrong horse battery", "")
		return err
	}
	for range wrongPasswordsMax {
		w.Wants(wrong(), wire.KeyUnauthorized)
	}
	w.Wants(wrong(), wire.KeyTooManyRequests)
	_, err := w.signIn("olga@shop.example", goodPassword, "")
	w.Wants(err, wire.KeyTooManyRequests)
	w.from.Device = owner.Device
	_, err = w.signIn("olga@shop.example", goodPassword, "")
	w.OK(err)
	w.from.Device = strings.Replace(owner.Device, ".", "x.", 1)
	_, err = w.signIn("olga@shop.example", goodPassword, "")
	w.Wants(err, wire.KeyTooManyRequests)
	w.Clock.Advance(attemptWindow)
	_, err = w.signIn("olga@shop.example", goodPassword, "")
	w.OK(err)
}

// Without it a code that somebody has read over a shoulder opens a second session.
func TestSecondFactor(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	_, err := w.access.BeginSecondFactor(w.ctx, w.as(owner), &wire.StaffFactorBegin{Password: "wrong"})
	w.Wants(err, wire.KeyInvalidPayload)
	f, err := w.access.BeginSecondFactor(w.ctx, w.as(owner), &wire.StaffFactorBegin{Password: goodPassword})
	w.OK(err)
	_, err = w.access.ConfirmSecondFactor(w.ctx, w.as(owner), &wire.StaffFactorConfirm{Secret: f.Secret, Code: "000000", Password: goodPassword})
	w.Wants(err, wire.KeyInvalidPayload)
	code := func() string { return staff.AuthenticatorCode(f.Secret, w.Clock.UnixMilli()) }
	codes, err := w.access.ConfirmSecondFactor(w.ctx, w.as(owner), &wire.StaffFactorConfirm{Secret: f.Secret, Code: code(), Password: goodPassword})
	w.OK(err)
	opens := func(code, key string) {
		t.Helper()
		_, err := w.signIn("olga@shop.example", goodPassword, code)
		if key == "" {
			w.OK(err)
			return
		}
		w.Wants(err, key)
	}
	opens("", wire.KeyUnauthorized)
	opens(code(), wire.KeyUnauthorized) // it has confirmed
	w.Clock.Advance(time.Minute)
	opens(code(), "")
	opens(code(), wire.KeyUnauthorized)
	opens(codes.Codes[0], "")
	opens(codes.Codes[0], wire.KeyUnauthorized)
	if f, err = w.access.BeginSecondFactor(w.ctx, w.as(owner), &wire.StaffFactorBegin{Password: goodPassword, Remove: true}); f != nil || err != nil {
		t.Fatal(f, err)
	}
	opens("", "")
}

// Without it a session that was forgotten at a till could not be ended from the office.
func TestSessionsOfAMember(t *testing.T) {
	w := newCrew(t)
	first := w.owner()
	second, err := w.signIn("olga@shop.example", goodPassword, "")
	w.OK(err)
	all, err := w.access.StaffSessions(w.ctx, w.as(second))
	w.OK(err)
	if len(all.Data) != 2 || !all.Data[0].Current || all.Data[1].Current || all.Data[1].Agent != "a browser" {
		t.Errorf("%+v", all.Data)
	}
	other := w.invited(first, "tim@shop.example", "till")
	w.Wants(w.access.EndStaffSession(w.ctx, w.as(other), all.Data[1].ID), wire.KeyNotFound)
	w.OK(w.access.EndStaffSession(w.ctx, w.as(second), all.Data[1].ID))
	if w.opens(first) || !w.opens(second) {
		t.Error("another session was ended")
	}
	first, err = w.signIn("olga@shop.example", goodPassword, "")
	w.OK(err)
	w.OK(w.access.ChangeStaffPassword(w.ctx, w.as(second), &wire.StaffPassword{Current: goodPassword, Password: "another good one"}))
	if w.opens(first) || !w.opens(second) {
		t.Error("a new password ends all other sessions")
	}
	w.OK(w.access.SignOut(w.ctx, w.as(second)))
	if w.opens(second) {
		t.Error("she is still signed in")
	}
}

// Without it a group of the provider takes the last owner's role, or lets in who was disabled.
func TestEnterStaff(t *testing.T) {
	w := newWorld(t, 1)
	enter := func(email string, role staff.Role) (*auth.Entry, error) {
		return w.access.EnterStaff(t.Context(), core.Call{}, auth.Visitor{}, &auth.Identity{Email: email, Name: "Somebody", Role: role})
	}
	f := func(email string, role staff.Role, want staff.Role) *auth.Entry {
		t.Helper()
		in, err := enter(email, role)
		w.OK(err)
		if caller, ok := w.access.StaffCaller([]byte(in.Token)); !ok || caller.Staff != want || in.Session.Member.State != wire.StaffActive {
			t.Errorf("%s as %s: %+v", email, role, in.Session.Member)
		}
		return in
	}
	f("olga@shop.example", staff.Owner, staff.Owner)
	f("Olga@Shop.example", staff.Support, staff.Owner) // nobody else is one
	first := f("mia@shop.example", staff.Admin, staff.Admin)
	f("mia@shop.example", staff.Till, staff.Till)
	if _, ok := w.access.StaffCaller([]byte(first.Token)); ok {
		t.Error("a session outlives its role")
	}
	_, err := w.access.UpdateStaff(t.Context(), w.Call, first.Session.Member.ID, &wire.StaffMemberUpdate{Disabled: wire.Some(true)})
	w.OK(err)
	_, err = enter("mia@shop.example", staff.Admin)
	w.Wants(err, wire.KeyForbidden)
	_, err = enter("no address", staff.Admin)
	w.Wants(err, wire.KeyInvalidPayload)
}

// Without it whoever gets the address of a former colleague gets what she may do.
func TestSSOAccountIsIdentifiedBySubject(t *testing.T) {
	w := newWorld(t, 1)
	f := func(issuer, subject, email string) (string, error) {
		in, err := w.access.EnterStaff(t.Context(), core.Call{}, auth.Visitor{}, &auth.Identity{Email: email, Role: staff.Admin, Issuer: issuer, Subject: subject})
		if err != nil {
			return "", err
		}
		return in.Session.Member.ID, nil
	}
	first, err := f("https://a.example", "1", "mia@shop.example")
	w.OK(err)
	renamed, err := f("https://a.example", "1", "mia.berg@shop.example")
	w.OK(err)
	if renamed != first {
		t.Error("with another address she is somebody else")
	}
	_, err = f("https://a.example", "2", "mia@shop.example")
	w.Wants(err, wire.KeyForbidden)
	moved, err := f("https://b.example", "1", "mia@shop.example") // the company has another provider
	w.OK(err)
	if moved != first {
		t.Error("with another provider she is somebody else")
	}
}

// Without it: the clock was a day ahead at one start, and until that day has passed the team is signed out with
// each request.
func TestTheTeamSignsInAfterAWrongClock(t *testing.T) {
	w := newWorld(t, 1)
	w.Clock.Set(time.UnixMilli(bootstraptest.Epoch + 26*time.Hour.Milliseconds()))
	w.reopen()
	w.Create("MADE-TOMORROW", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	w.Campaign(`{"name":"made tomorrow","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1}}}`)
	w.Clock.Set(time.UnixMilli(bootstraptest.Epoch + time.Minute.Milliseconds()))
	w.reopen()
	in, err := w.access.EnterStaff(t.Context(), core.Call{}, auth.Visitor{}, &auth.Identity{Email: "olga@shop.example", Role: staff.Owner})
	w.OK(err)
	if _, ok := w.access.StaffCaller([]byte(in.Token)); !ok {
		t.Error("she is signed out at once")
	}
}
