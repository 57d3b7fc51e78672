package access

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/wire"
)

// visitor is a customer on her own page.
type visitor struct {
	*world
	ctx   context.Context
	token string
}

// linked returns a link for a customer.
func (w *world) linked(ref string) string {
	w.Helper()
	link, err := w.access.PortalLink(context.Background(), w.Call, ref, new(wire.PortalLinkCreate))
	w.OK(err)
	if link.Path != "/my/#"+link.Token {
		w.Errorf("%+v", link)
	}
	return link.Token
}

func (w *world) enters(ref string) *visitor {
	w.Helper()
	token, session, err := w.access.EnterPortal(context.Background(), core.Call{}, auth.Shopper{}, &wire.PortalEnter{Token: w.linked(ref)})
	w.OK(err)
	if !strings.HasPrefix(session.CustomerID, "cust_") || session.Name != ref {
		w.Errorf("%s has entered as %+v", ref, session)
	}
	return &visitor{w, context.Background(), token}
}

func (v *visitor) call() core.Call {
	v.Helper()
	caller, ok := v.access.PortalCaller([]byte(v.token))
	if !ok {
		v.Fatal("the token does not open")
	}
	return core.Call{Caller: caller}
}

func (v *visitor) wallet() *wire.Wallet {
	v.Helper()
	out, err := v.access.Wallet(v.ctx, v.call(), auth.Shopper{})
	v.OK(err)
	return out
}

func newPortal(t *testing.T) *world {
	w := newWorld(t, 1)
	for _, who := range []string{"ann", "bob"} {
		_, err := w.Customers.PutCustomer(w.Context(), w.Call, bootstraptest.Decode[wire.Customer](w, `{"source_id":"`+who+`","name":"`+who+`"}`))
		w.OK(err)
	}
	return w
}

// Without it one customer sees or takes what is another's, or a key of a page opens all.
func TestPortalShowsOnlyOwnData(t *testing.T) {
	w := newPortal(t)
	w.Create("HERS", `{"type":"GIFT_VOUCHER","gift":{"amount":1000},"holder_id":"ann"}`)
	w.Create("HIS", `{"type":"GIFT_VOUCHER","gift":{"amount":2000},"holder_id":"bob"}`)
	ann := w.enters("ann")
	if codes := ann.wallet().Codes; len(codes) != 1 || codes[0].Voucher.Code != "HERS" || codes[0].Refusal != nil || !strings.Contains(codes[0].QR, "<svg") || !strings.Contains(codes[0].Barcode, "<svg") {
		t.Errorf("her codes are %+v", codes)
	}
	_, err := w.access.PortalHistory(ann.ctx, ann.call(), auth.Shopper{}, w.Voucher("HERS").ID, queries.Page{})
	w.OK(err)
	for _, id := range []string{w.Voucher("HIS").ID, "HIS", "HERS", "v_none"} { // codes are not asked for
		_, err := w.access.PortalHistory(ann.ctx, ann.call(), auth.Shopper{}, id, queries.Page{})
		w.Wants(err, wire.KeyNotFound)
	}
	_, err = w.access.PublicCustomer(ann.ctx, ann.call(), auth.Shopper{}, &wire.Customer{SourceID: "bob", Name: "ann"})
	w.Wants(err, wire.KeyForbidden)
	_, err = w.Customers.Customer(ann.ctx, ann.call(), "bob") // not one of her methods
	w.Wants(err, wire.KeyForbidden)
	_, err = w.access.Wallet(ann.ctx, w.Call, auth.Shopper{})
	w.Wants(err, wire.KeyForbidden)
	all, err := w.access.PortalExport(ann.ctx, ann.call(), auth.Shopper{})
	w.OK(err)
	if all.Customer.SourceID != "ann" || len(all.Codes) != 1 {
		t.Errorf("%+v", all)
	}
}

// Without it a code is shown to who did not get one, or a campaign is given away that was not meant
// to be.
func TestACustomerClaims(t *testing.T) {
	w := newPortal(t)
	w.TenPercent("Spring", `,"type":"AUTO_UPDATE","claimable":true`, "")
	w.TenPercent("Staff", `,"type":"AUTO_UPDATE","join_once":true`, "")
	w.TenPercent("Last", `,"claimable":true`, "")
	w.Add("Last", "LAST-ONE", `{}`)
	ann, bob := w.enters("ann"), w.enters("bob")
	offered := map[string]string{}
	for _, o := range ann.wallet().Offers {
		offered[o.Name] = o.CampaignID
	}
	if len(offered) != 2 || offered["Spring"] == "" || offered["Last"] == "" {
		t.Errorf("offered are %v", offered)
	}
	claim := func(v *visitor, campaign string) (string, error) {
		p, err := w.access.Claim(v.ctx, v.call(), auth.Shopper{}, &wire.PortalClaim{CampaignID: campaign})
		if err != nil {
			return "", err
		}
		return p.Voucher.Code, nil
	}
	first, err := claim(ann, offered["Spring"])
	w.OK(err)
	if again, err := claim(ann, offered["Spring"]); err != nil || again != first {
		t.Errorf("a second tap gives %s after %s, %v", again, first, err)
	}
	if wallet := ann.wallet(); len(wallet.Offers) != 1 || len(wallet.Codes) != 1 || wallet.Codes[0].Voucher.Code != first {
		t.Errorf("%+v", wallet)
	}
	_, err = claim(ann, "Staff")
	w.Wants(err, wire.KeyNoVoucherSuitableForPublishing)
	_, err = claim(ann, offered["Last"])
	w.OK(err)
	_, err = claim(bob, offered["Last"])
	w.Wants(err, wire.KeyNoVoucherSuitableForPublishing)
}

// Without it what is over vanishes, and nobody knows why the till refuses it.
func TestPortalKeepsInactiveCodes(t *testing.T) {
	w := newPortal(t)
	w.Create("ENDED", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"holder_id":"ann","expiration_date":"2020-01-01T00:00:00Z"}`)
	w.Create("USED", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"holder_id":"ann","redemption":{"quantity":1}}`)
	w.Redeem("USED", `,"customer":{"source_id":"ann"},"order":{"amount":1000}`)
	reason := map[string]string{}
	for _, c := range w.enters("ann").wallet().Codes {
		if c.Refusal != nil {
			reason[c.Voucher.Code] = c.Refusal.Key
		}
	}
	if reason["ENDED"] != wire.KeyVoucherExpired || reason["USED"] != wire.KeyQuantityExceeded {
		t.Errorf("%v", reason)
	}
}

// Without it a link in somebody's history, or a phone that was lost, opens for ever.
func TestPortalTokenInvalidation(t *testing.T) {
	w := newPortal(t)
	link := w.linked("ann")
	enter := func(link string) error {
		_, _, err := w.access.EnterPortal(context.Background(), core.Call{}, auth.Shopper{}, &wire.PortalEnter{Token: link})
		return err
	}
	w.OK(enter(link))
	w.Wants(enter(link), wire.KeyUnauthorized) // it was used
	frame, late := w.linked("ann"), w.linked("ann")
	v := &visitor{w, context.Background(), frame}
	v.wallet() // a frame sends the link itself
	v.wallet()
	forged := []byte(frame)
	forged[len(forged)-30] ^= 1
	w.Wants(enter(string(forged)), wire.KeyUnauthorized)
	phone, laptop := w.enters("ann"), w.enters("ann")
	w.Wants(enter(phone.token), wire.KeyUnauthorized) // it is no link
	bob := w.enters("bob")
	w.reopen()
	call := phone.call()
	w.OK(w.access.LeavePortal(w.Context(), call, auth.Shopper{}, false))
	ended := func(v *visitor) {
		t.Helper()
		_, err := w.access.Wallet(v.ctx, v.call(), auth.Shopper{})
		w.Wants(err, wire.KeyUnauthorized)
		_, err = w.access.PublicCustomer(v.ctx, v.call(), auth.Shopper{}, new(wire.Customer))
		w.Wants(err, wire.KeyUnauthorized)
	}
	ended(phone)
	laptop.wallet()
	w.OK(w.access.LeavePortal(w.Context(), laptop.call(), auth.Shopper{}, true))
	ended(laptop)
	bob.wallet()
	w.Clock.Advance(portalLinkTTL)
	w.Wants(enter(late), wire.KeyUnauthorized)
	if _, ok := w.access.PortalCaller([]byte(frame)); ok {
		t.Error("a frame goes on when its link has ended")
	}
	ann := w.enters("ann")
	w.OK(w.access.DeletePortalCustomer(ann.ctx, ann.call(), auth.Shopper{}))
	ended(ann)
	w.Clock.Advance(portalSessionTTL - time.Hour)
	bob.wallet()
	w.Clock.Advance(time.Hour)
	if _, ok := w.access.PortalCaller([]byte(bob.token)); ok {
		t.Error("a session lasts for ever")
	}
}

// Without it the customers of a shop without accounts cannot enter, or whoever guesses six digits can.
func TestPortalSignInByEmail(t *testing.T) {
	w := newCrew(t, func(c *config) { c.ShowMails = true })
	ctx := t.Context()
	send := func() *wire.PortalTicket {
		t.Helper()
		ticket, err := w.access.SendPortalCode(ctx, core.Call{}, auth.Shopper{}, &wire.PortalCodeSend{Email: " Cleo@customer.example"})
		w.OK(err)
		return ticket
	}
	sent := func() string {
		t.Helper()
		list, err := w.access.Mails(ctx, w.Call)
		w.OK(err)
		code := regexp.MustCompile(`\b\d{6}\b`).FindString(list.Data[0].Text)
		if code == "" {
			t.Fatalf("no code in %+v", list.Data[0])
		}
		return code
	}
	enter := func(ticket *wire.PortalTicket, code string) (*wire.PortalSession, error) {
		_, session, err := w.access.EnterPortal(ctx, core.Call{}, auth.Shopper{}, &wire.PortalEnter{Ticket: ticket.Ticket, Code: code})
		return session, err
	}
	ticket := send()
	code := sent()
	in, err := enter(ticket, code[:3]+" "+code[3:])
	w.OK(err)
	if in.Email != "cleo@customer.example" {
		t.Errorf("%+v", in)
	}
	_, err = enter(ticket, code)
	w.Wants(err, wire.KeyUnauthorized) // it opens once
	other := send()
	for range wrongPasswordsMax {
		_, err = enter(other, "x")
		w.Wants(err, wire.KeyUnauthorized)
	}
	_, err = enter(other, sent())
	w.Wants(err, wire.KeyTooManyRequests)
	w.Clock.Advance(attemptWindow)
	_, err = enter(other, sent())
	w.Wants(err, wire.KeyUnauthorized) // its time is over
	last := send()
	again, err := enter(last, sent())
	w.OK(err)
	if again.CustomerID != in.CustomerID {
		t.Errorf("one address is two customers: %s, %s", in.CustomerID, again.CustomerID)
	}

	// The customers of another shop enter there, and are not known here.
	own := w.Call
	w.Call = w.Project("second", core.RoleAdmin)
	ticket, err = w.access.SendPortalCode(ctx, core.Call{}, auth.Shopper{}, &wire.PortalCodeSend{Email: "cleo@customer.example", Project: "second"})
	w.OK(err)
	there, err := enter(ticket, sent())
	w.OK(err)
	if there.Shop != "second" || there.ProjectID == in.ProjectID || there.CustomerID == in.CustomerID {
		t.Errorf("%+v, and %+v", in, there)
	}
	if _, err := w.Customers.Customer(ctx, own, there.CustomerID); !core.IsKey(err, wire.KeyNotFound) {
		t.Errorf("a customer of another shop: %v", err)
	}
	_, err = w.access.SendPortalCode(ctx, core.Call{}, auth.Shopper{}, &wire.PortalCodeSend{Email: "cleo@customer.example", Project: "nowhere"})
	w.Wants(err, wire.KeyNotFound)
}

// Without it she takes a code to a branch that refuses it, does not know what "Shoes" are, or where her money went.
func TestPortalShowsLocationAndPurpose(t *testing.T) {
	w := newPortal(t)
	harbour, err := w.Campaigns.PutBranch(w.Context(), w.Call, "", &wire.BranchPut{Name: "Harbour"})
	w.OK(err)
	w.Product(`{"source_id":"boots","name":"Boots"}`)
	shoes, err := w.Collection(`{"name":"Shoes","products":[{"id":"boots"}]}`)
	w.OK(err)
	w.Campaign(`{"name":"Opening","branch_ids":["` + harbour.ID + `"],"voucher":{"type":"DISCOUNT_VOUCHER",
		"discount":{"type":"PERCENT","percent_off":10,"applicable_to":[{"object":"products_collection","id":"` + shoes.ID + `"}]}}}`)
	w.Add("Opening", "OPENING", `{"holder_id":"ann"}`)
	ann := w.enters("ann")
	terms := ann.wallet().Codes[0].Terms
	if got := fmt.Sprint(terms.Branches, terms.Collections); got != "[Harbour] [{Shoes [Boots] 0}]" {
		t.Errorf("the terms say %s", got)
	}

	card := w.Create("HERS", `{"type":"GIFT_VOUCHER","gift":{"amount":1000},"holder_id":"ann"}`)
	there := w.Call
	there.Branch = harbour.ID
	paid, err := w.TryAs(there, "HERS", `,"customer":{"source_id":"ann"},"order":{"source_id":"B-17","amount":300}`)
	w.OK(err)
	_, err = w.Orders.Rollback(w.Context(), w.Call, paid.ID, new(wire.RollbackRequest))
	w.OK(err)
	w.Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500}}`)
	both := `{"redeemables":[{"object":"voucher","id":"FIVE"},{"object":"voucher","id":"HERS"}],"customer":{"source_id":"ann"},"order":{"source_id":"B-18","amount":700}}`
	w.OK(w.Redemption.Redeem(w.Context(), w.Call, bootstraptest.Decode[wire.RedeemRequest](w, both), new(wire.RedeemResponse)))
	list, err := w.access.PortalHistory(ann.ctx, ann.call(), auth.Shopper{}, card.ID, queries.Page{})
	w.OK(err)
	got := ""
	for _, item := range list.Data {
		if d := item.Details; d.Order != nil {
			got += fmt.Sprintf("%d %s %s;", d.Balance.Amount, d.Order.SourceID, d.Branch)
		}
	}
	if want := "-200 B-18 ;300 B-17 ;-300 B-17 Harbour;"; got != want {
		t.Errorf("her statement is %q, want %q", got, want)
	}
	if session, err := w.access.PortalSession(ann.ctx, ann.call(), auth.Shopper{}); err != nil || session.Shop == domain.DefaultProject {
		t.Errorf("the shop is %+v, %v", session, err)
	}
}
