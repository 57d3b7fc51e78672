package staff

import (
	"strings"
	"testing"
)

// Without it a right could be lost in the table by a letter too few.
func TestPermissionTableIsComplete(t *testing.T) {
	for _, a := range Areas() {
		if len(rights[a]) != 2*int(Shop)-1 {
			t.Errorf("%s: %q has not a letter for each of %d roles", a, rights[a], Shop)
		}
		if !Owner.May(a, Read) || Owner.Right(a) < Admin.Right(a) {
			t.Errorf("%s: an owner may less than an admin", a)
		}
		if Role(0).May(a, Read) || Role(99).May(a, Read) {
			t.Errorf("%s: nobody may read", a)
		}
	}
	for _, r := range Roles() {
		if back, err := ParseRole(r.String()); err != nil || back != r {
			t.Errorf("%s is read as %s, %v", r, back, err)
		}
	}
	if _, err := ParseRole("none"); err == nil {
		t.Error("none is a role")
	}
}

// Without it a checkout could top up cards, or an auditor redeem.
func TestRoleRestrictions(t *testing.T) {
	f := func(r Role, a Area, want Right) {
		t.Helper()
		if got := r.Right(a); got != want {
			t.Errorf("%s in %s: %s, want %s", r, a, got, want)
		}
	}
	f(Till, Redeem, Change)
	f(Till, Balances, None)
	f(Till, Codes, None)
	f(Till, Exports, None)
	f(Auditor, Access, Read)
	f(Auditor, Redeem, None)
	f(Support, RollBack, Change)
	f(Support, Redeem, None)
	f(Finance, Liability, Read)
	f(Marketer, Customers, None)
	f(Analyst, Codes, None)
	f(Marketer, Codes, Change)
	f(Marketer, Balances, None)
}

func TestPasswords(t *testing.T) {
	hash := HashPassword("correct horse battery")
	if !VerifyPassword(hash, "correct horse battery") {
		t.Error("the right password is refused")
	}
	for _, wrong := range []string{"", "correct horse batterz", hash} {
		if VerifyPassword(hash, wrong) || VerifyPassword("", wrong) || VerifyPassword("$argon2id$", wrong) {
			t.Errorf("%q opens", wrong)
		}
	}
	refused := func(password string, personal ...string) {
		t.Helper()
		if CheckPassword(password, personal...) == nil {
			t.Errorf("%q is taken", password)
		}
	}
	refused("short")
	refused("aaaaaaaaaaaa")
	refused("Password12")
	refused("ann.miller1", "ann.miller")
	refused(strings.Repeat("long ", 100))
	if err := CheckPassword("correct horse battery", "ann"); err != nil {
		t.Error(err)
	}
}

// The codes of RFC 6238, appendix B, for its secret. They have eight digits there.
func TestAuthenticatorCodes(t *testing.T) {
	secret := base32Plain().EncodeToString([]byte("12345678901234567890"))
	f := func(seconds int64, code string) {
		t.Helper()
		step, ok := AuthenticatorStep(secret, code, seconds*1000, 0)
		if !ok || step != seconds/30 {
			t.Errorf("%s at %d: %d %v", code, seconds, step, ok)
		}
		if _, again := AuthenticatorStep(secret, code, seconds*1000, step); again {
			t.Errorf("%s opens twice", code)
		}
		if _, late := AuthenticatorStep(secret, code, (seconds+90)*1000, 0); late {
			t.Errorf("%s opens a minute later", code)
		}
	}
	f(59, "287 082")
	f(1111111109, "081804")
	f(1234567890, "005924")
	f(20000000000, "353130")
}

func TestNewAuthenticator(t *testing.T) {
	t.Parallel()

	secret, uri, err := NewAuthenticator("My shop", "ann@shop.example")
	if err != nil {
		t.Fatal(err)
	}

	want := "otpauth://totp/My%20shop:ann@shop.example?algorithm=SHA1&digits=6&issuer=My%20shop&period=30&secret=" + secret
	if uri != want || len(secret) != 32 {
		t.Errorf("URI = %s, want %s with a secret of 160 bits", uri, want)
	}

	const now = 1_800_000_000_000
	if _, ok := AuthenticatorStep(secret, AuthenticatorCode(secret, now), now, 0); !ok {
		t.Error("the current code of a new secret is rejected")
	}
}

func TestAuthenticatorRejectsEmptyKey(t *testing.T) {
	t.Parallel()

	const now = 1_800_000_000_000
	for _, secret := range []string{"", " ", "\n"} {
		if _, ok := AuthenticatorStep(secret, AuthenticatorCode("", now), now, 0); ok {
			t.Errorf("the secret %q accepts a code", secret)
		}
	}
}

func TestBackupCodes(t *testing.T) {
	shown, stored := NewBackupCodes()
	if len(shown) != BackupCodes || BackupCode(stored, strings.ToUpper(shown[3])) != 3 || BackupCode(stored, "aaaa-aaaa-aaaa-aaaa") != -1 {
		t.Errorf("%q", shown)
	}
}
