package access

import (
	"context"
	"fmt"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// page is a page in a shopper's browser.
type page struct {
	*world
	call core.Call
	who  auth.Shopper
}

func (w *world) page(allow string) *page {
	w.Helper()
	_, err := w.access.UpdateProject(context.Background(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](w,
		`{"public_keys":{"origins":["https://Shop.example/"],"allow":[`+allow+`]}}`))
	w.OK(err)
	k := w.key(`{"role":"CLIENT"}`)
	if _, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret)); ok {
		w.Fatal("a public key opens what is for servers")
	}
	caller, ok := w.access.AuthenticatePublic([]byte(k.AppID), []byte(k.Secret))
	if !ok {
		w.Fatal("the public key opens nothing")
	}
	return &page{world: w, call: core.Call{Caller: caller}}
}

// from is the page in a browser of another network.
func (p *page) from(addr string) *page {
	own := *p
	own.who.Network = netip.PrefixFrom(netip.MustParseAddr(addr), 32)
	return &own
}

// as is the page with a proof of who its customer is.
func (p *page) as(customer string) *page {
	p.Helper()
	token, err := p.access.CustomerToken(context.Background(), p.Call, customer, &wire.CustomerTokenCreate{})
	p.OK(err)
	own := *p
	own.who.Token = token.Token
	return &own
}

// asks returns all that a validation and a redemption say, with the code taken out.
func (p *page) asks(code, more string) (input string, key string) {
	p.Helper()
	ctx := context.Background()
	var out wire.ValidationResponse
	p.OK(p.access.PublicValidate(ctx, p.call, p.who, bootstraptest.Request(p, code, more), &out))
	older, err := p.access.PublicValidateVoucher(ctx, p.call, p.who, code, bootstraptest.Request(p, code, more))
	p.OK(err)
	var done wire.RedeemResponse
	err = p.access.PublicRedeem(ctx, p.call, p.who, bootstraptest.Request(p, code, more), &done)
	if out.Valid != older.Valid || out.Valid != (err == nil) {
		p.Errorf("%s: %s, then %s, then %v", code, out.AppendJSON(nil), older.AppendJSON(nil), err)
	}
	input = string(out.AppendJSON(nil)) + string(older.AppendJSON(nil)) + fmt.Sprintf("%#v", err)
	if err != nil {
		input = strings.ReplaceAll(input, fmt.Sprintf("%p", err), "")
	}
	return strings.ReplaceAll(input, code, "CODE"), bootstraptest.KeyOf(err)
}

// Without this anybody finds codes through a shop's page: an answer that differs in a field
// tells a code that is used up, or not yet valid, from one that never was.
func TestPublicKeyDeclinesAreUniform(t *testing.T) {
	w := newWorld(t, 1)
	p := w.page(`"redeem","reserve"`)
	w.Create("USED-UP", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}`)
	w.Redeem("USED-UP", "")
	w.Create("EXPIRED", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"expiration_date":"2020-01-01T00:00:00Z"}`)
	w.Create("NOT-YET", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"start_date":"2099-01-01T00:00:00Z"}`)
	w.Create("OFF-OFF", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"active":false}`)
	w.Create("ANNS-OWN", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"holder_id":"ann"}`)
	w.Create("EMPTY-1", `{"type":"GIFT_VOUCHER","gift":{"amount":0}}`)
	w.Create("NO-MORE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}`)
	w.OK(w.Vouchers.DeleteVoucher(context.Background(), w.Call, "NO-MORE"))
	const order = `,"order":{"amount":1000},"customer":{"source_id":"bob"}`
	unknown, _ := p.asks("UNKNOWN", order)
	for _, code := range []string{"USED-UP", "EXPIRED", "NOT-YET", "OFF-OFF", "ANNS-OWN", "EMPTY-1", "NO-MORE"} {
		if got, key := p.asks(code, order); got != unknown || key != wire.KeyNotApplicable {
			t.Errorf("%s is told from an unknown code:\n%s\n%s", code, got, unknown)
		}
	}
	for _, session := range []string{`,"session":{"type":"LOCK","key":"s"}`, `,"options":{"expand":["redeemable"]}`, `,"metadata":{"a":1}`} {
		unknown, _ := p.asks("UNKNOWN", order+session)
		if got, _ := p.asks("USED-UP", order+session); got != unknown {
			t.Errorf("with %s:\n%s\n%s", session, got, unknown)
		}
	}
	// A page claims to be ann's with a name that anybody can guess, or knows her id.
	if _, key := p.asks("ANNS-OWN", `,"order":{"amount":1000},"customer":{"source_id":"ann"}`); key != wire.KeyNotApplicable {
		t.Errorf("a claimed holder: %s", key)
	}
	ann, err := w.Customers.Customer(context.Background(), w.Call, "ann")
	w.OK(err)
	if _, key := p.asks("ANNS-OWN", `,"order":{"amount":1000},"customer":{"id":"`+ann.ID+`"}`); key != "" {
		t.Errorf("the holder's id: %s", key)
	}
}

// Without this one code that is refused tells something through the others of the same cart.
func TestPublicKeysWithSeveralCodes(t *testing.T) {
	w := newWorld(t, 1)
	p := w.page(`"redeem"`)
	const off = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`
	w.Create("GOOD-1", off)
	w.Create("OFF-OFF", strings.Replace(off, `}}`, `},"active":false}`, 1))
	ask := func(mode, second string) string {
		t.Helper()
		_, err := w.access.UpdateProject(context.Background(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":{"redeemables_application_mode":"`+mode+`"}}`))
		w.OK(err)
		body := fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"GOOD-1"},{"object":"voucher","id":%q}],"order":{"amount":1000},"customer":{"source_id":"bob"}}`, second)
		var out wire.ValidationResponse
		w.OK(p.access.PublicValidate(context.Background(), p.call, p.who, bootstraptest.Decode[wire.RedeemRequest](t, body), &out))
		var done wire.RedeemResponse
		err = p.access.PublicRedeem(context.Background(), p.call, p.who, bootstraptest.Decode[wire.RedeemRequest](t, body), &done)
		if mode == "ALL" {
			w.Wants(err, wire.KeyNotApplicable)
		} else if w.OK(err); len(done.Redemptions) != 1 || len(done.Inapplicable) != 1 || done.Inapplicable[0].Result.Error.Key != wire.KeyNotApplicable {
			t.Errorf("redeemed %s", done.AppendJSON(nil))
		}
		if out.Valid != (mode == "PARTIAL") {
			t.Errorf("%s: %s", mode, out.AppendJSON(nil))
		}
		return strings.ReplaceAll(string(out.AppendJSON(nil)), second, "CODE")
	}
	for _, mode := range []string{"ALL", "PARTIAL"} {
		if unknown, off := ask(mode, "UNKNOWN"), ask(mode, "OFF-OFF"); unknown != off {
			t.Errorf("%s:\n%s\n%s", mode, unknown, off)
		}
	}
}

// Without this a shopper never learns that her own card is empty, or that yesterday was the
// last day of the code on the poster.
func TestEntitledCallerSeesDeclineReason(t *testing.T) {
	w := newWorld(t, 1)
	p := w.page(`"redeem"`)
	const order = `,"order":{"amount":1000},"customer":{"source_id":"somebody"}`
	w.Create("HERS", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"holder_id":"ann","active":false}`)
	w.TenPercent("Poster", `,"public_codes":true,"expiration_date":"2020-01-01T00:00:00Z"`, "")
	w.Add("Poster", "POSTER", `{}`)
	f := func(p *page, code, want string) {
		t.Helper()
		if _, key := p.asks(code, order); key != want {
			t.Errorf("%s: %s, want %s", code, key, want)
		}
	}
	_, err := w.Customers.PutCustomer(context.Background(), w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"bob"}`))
	w.OK(err)
	f(p, "HERS", wire.KeyNotApplicable)
	f(p.as("bob"), "HERS", wire.KeyNotApplicable)
	f(p.as("ann"), "HERS", wire.KeyVoucherDisabled)
	f(p, "POSTER", wire.KeyVoucherExpired)
	f(p.as("ann"), "NONE", wire.KeyNotApplicable)

	ann := p.as("ann")
	refuse := func(token string) {
		t.Helper()
		own := *ann
		own.who.Token = token
		err := own.access.PublicValidate(context.Background(), own.call, own.who, bootstraptest.Request(t, "HERS", order), new(wire.ValidationResponse))
		w.Wants(err, wire.KeyUnauthorized)
	}
	refuse("sct_x")
	forged := []byte(ann.who.Token)
	if at := len(forged) - 4; forged[at] == 'A' { // the last one has bits that mean nothing
		forged[at] = 'B'
	} else {
		forged[at] = 'A'
	}
	refuse(string(forged))
	w.Advance(customerTokenSeconds * 1000 * time.Millisecond)
	refuse(ann.who.Token)
}

// Without this a page's key, which everybody can read, uses codes up in a shop that redeems on
// its server, or one program uses up all that there is.
func TestPublicKeyWriteAccess(t *testing.T) {
	w := newWorld(t, 1)
	const order, session = `,"order":{"amount":1000},"customer":{"source_id":"bob"}`, `,"session":{"type":"LOCK"}`
	w.Create("MANY", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	ctx := context.Background()
	validate := func(p *page, more string) error {
		return p.access.PublicValidate(ctx, p.call, p.who, bootstraptest.Request(t, "MANY", more), new(wire.ValidationResponse))
	}
	redeem := func(p *page, more string) error {
		return p.access.PublicRedeem(ctx, p.call, p.who, bootstraptest.Request(t, "MANY", more), new(wire.RedeemResponse))
	}
	p := w.page("")
	w.OK(validate(p, ""))
	w.Wants(validate(p, order+session), wire.KeyForbidden)
	w.Wants(redeem(p, order), wire.KeyForbidden)
	w.Wants(w.access.PublicRedeem(ctx, w.Call, auth.Shopper{}, bootstraptest.Request(t, "MANY", order), new(wire.RedeemResponse)), wire.KeyForbidden)
	p = w.page(`"reserve"`)
	w.OK(validate(p, order+session))
	w.Wants(redeem(p, order), wire.KeyForbidden)
	p = w.page(`"redeem"`)
	w.Wants(redeem(p, ""), wire.KeyMissingCustomer)
	w.Wants(redeem(p, order+`,"dry":true`), wire.KeyForbidden)
	for i := range customerActsMax - 1 { // one has reserved
		if err := redeem(p, order); err != nil {
			t.Fatalf("redemption %d: %v", i, err)
		}
	}
	w.Wants(redeem(p, order), wire.KeyTooManyRequests)
	w.OK(redeem(p, `,"order":{"amount":1000},"customer":{"source_id":"eve"}`))
	w.Clock.Advance(publicActionWindow)
	w.OK(redeem(p, order))
	home := p.from("192.0.2.1")
	call := home.call
	core.CallerState(&call.Caller).Shopper = &core.CheckedShopper{Network: home.who.Network}
	for i := range networkActsMax {
		w.OK(w.access.publicActs.admit(&call, coupon.Hash{Lo: uint64(i) + 1}, w.Clock.UnixMilli()))
	}
	w.Wants(redeem(home, order), wire.KeyTooManyRequests)
	w.OK(redeem(p.from("192.0.2.2"), order))
}

// Without this somebody who mistyped a code hears that it cannot be applied and tries it again;
// or learns from the hint which codes there are.
func TestTyposAreReported(t *testing.T) {
	w := newWorld(t, 1)
	p := w.page("")
	made := w.TenPercent("Checked", "", `,"code_config":{"pattern":"CHK-####","charset":"0123456789","check_character":true}`)
	right := w.Add(made.ID, "", `{}`).Code
	last := right[len(right)-1]
	wrong := right[:len(right)-1] + string('0'+(last-'0'+1)%10)
	w.Create(wrong[:5]+string('0'+(wrong[5]-'0'+1)%10)+wrong[6:], `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"active":false}`)
	ask := func(code string) (server, public string) {
		t.Helper()
		out, err := p.access.PublicValidateVoucher(context.Background(), p.call, p.who, code, bootstraptest.Request(t, code, ""))
		w.OK(err)
		if out.Valid {
			return "", ""
		}
		return w.Validate(code, "").Redeemables[0].Result.Error.Details, out.Error.Details
	}
	if server, public := ask(right); server != "" || public != "" {
		t.Errorf("a right code: %s, %s", server, public)
	}
	const typingError = "The code contains a typo: its check character does not match"
	if server, public := ask(wrong); server != typingError || public != typingError {
		t.Errorf("a typing error: %s, %s", server, public)
	}
	if _, public := ask("CHK-XX"); public != "" {
		t.Errorf("another code: %s", public)
	}
	seen, err := w.Campaigns.Campaign(context.Background(), w.Call, made.ID)
	w.OK(err)
	if !strings.Contains(seen.CodesWarning, "one in 1000 guesses") {
		t.Errorf("one code of a thousand: %q", seen.CodesWarning)
	}
}
