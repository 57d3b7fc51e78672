package access

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// publishes asks for a code of a campaign, and returns it, or all that a refusal says.
func (p *page) publishes(campaign string) string {
	p.Helper()
	out, err := p.access.PublicPublish(context.Background(), p.call, p.who, campaign, &wire.PublicationCreate{Channel: "page", SourceID: "taken"})
	if err != nil {
		return strings.ReplaceAll(fmt.Sprintf("%#v", err), fmt.Sprintf("%p", err), "")
	}
	if out.Voucher == nil || out.Channel != "page" || out.SourceID != "" {
		p.Errorf("published %+v", out)
	}
	return out.Voucher.Code
}

// Without this a page fetches gift cards, as many codes as it likes, or codes for somebody
// else; or it learns from a refusal what campaigns there are.
func TestPublicKeyAssignsOneCodePerJoinableCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Welcome", `,"type":"AUTO_UPDATE","join_once":true`, "")
	w.TenPercent("Staff", `,"type":"AUTO_UPDATE"`, "")
	w.TenPercent("Empty", `,"join_once":true`, "")
	w.TenPercent("Over", `,"type":"AUTO_UPDATE","join_once":true,"expiration_date":"2020-01-01T00:00:00Z"`, "")
	for _, who := range []string{"ann", "bob"} {
		_, err := w.Customers.PutCustomer(context.Background(), w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"`+who+`"}`))
		w.OK(err)
	}
	p := w.page(`"publish"`)
	ann := p.as("ann")
	owned := ann.publishes("Welcome")
	if again, his := ann.publishes("Welcome"), p.as("bob").publishes("Welcome"); again != owned || his == owned || strings.Contains(owned, " ") {
		t.Errorf("ann got %s and %s, bob %s", owned, again, his)
	}
	if v := w.Voucher(owned); v.HolderID == "" {
		t.Errorf("nobody holds %s", owned)
	}
	unknown := ann.publishes("None")
	for _, name := range []string{"Staff", "Empty", "Over"} {
		if got := ann.publishes(name); got != unknown || !strings.Contains(got, wire.KeyNoVoucherSuitableForPublishing) {
			t.Errorf("%s is told from an unknown campaign:\n%s\n%s", name, got, unknown)
		}
	}
	if got := p.publishes("Welcome"); !strings.Contains(got, wire.KeyUnauthorized) {
		t.Errorf("without a token: %s", got)
	}
	if got := w.page(`"redeem"`).as("ann").publishes("Welcome"); !strings.Contains(got, wire.KeyForbidden) {
		t.Errorf("where the project does not allow it: %s", got)
	}
}

// Without this a page reads somebody's codes by a name that anybody can guess, or finds campaigns
// that are not for it.
func TestPublicKeyListsOnlyPublicOffers(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Welcome", `,"type":"AUTO_UPDATE","join_once":true`, "")
	w.TenPercent("Staff", `,"type":"AUTO_UPDATE"`, "")
	w.Create("HERS", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"holder_id":"ann"}`)
	w.OK(w.Customers.AwaitViews(t.Context()))
	f := func(p *page, want string) {
		t.Helper()
		req := new(wire.QualificationRequest)
		w.OK(req.Decode([]byte(`{"customer":{"source_id":"ann"},"order":{"amount":1000}}`)))
		out, err := p.access.PublicQualify(context.Background(), p.call, p.who, req)
		w.OK(err)
		got := ""
		for _, item := range out.Redeemables.Data {
			got += item.CampaignName + item.Code + " "
		}
		if got != want {
			t.Errorf("offers %q, want %q", got, want)
		}
	}
	f(w.page(""), "")
	f(w.page(`"publish"`), "Welcome ")
	ann := w.page("").as("ann")
	f(ann, "HERS ")
	owned, err := ann.access.PublicVouchers(t.Context(), ann.call, ann.who, queries.VoucherQuery{Customer: "bob"})
	w.OK(err)
	if len(owned.Data) != 1 || owned.Data[0].Code != "HERS" {
		t.Errorf("ann holds %+v", owned.Data)
	}
	_, err = ann.access.PublicVouchers(t.Context(), ann.call, auth.Shopper{}, queries.VoucherQuery{Customer: "ann"})
	w.Wants(err, wire.KeyUnauthorized)
}

// Without this a page takes over a customer by the address of another, or writes into a profile
// without a proof.
func TestPublicKeyUpdatesOwnCustomer(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	_, err := w.Customers.PutCustomer(ctx, w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"ann","email":"ann@example.com","phone":"+49 151 2345678"}`))
	w.OK(err)
	_, err = w.Customers.PutCustomer(ctx, w.Call, bootstraptest.Decode[wire.Customer](t, `{"email":"guest@example.com"}`))
	w.OK(err)
	p := w.page(`"update_customer","track"`).as("ann")
	put := func(p *page, body string) (*wire.CustomerAnswer, error) {
		return p.access.PublicCustomer(ctx, p.call, p.who, bootstraptest.Decode[wire.Customer](t, body))
	}
	seen, err := put(p, `{"source_id":"ann","email":"Ann@Example.com","phone":"0049 151 2345678","name":"Ann","metadata":{"size":7}}`)
	w.OK(err)
	if seen.Name != "Ann" || seen.Email != "ann@example.com" || string(seen.Metadata) != `{"size":7}` {
		t.Errorf("%+v", seen)
	}
	for _, field := range []string{"source_id", "email", "phone", "id"} {
		_, err := put(p, `{"`+field+`":"guest@example.com"}`)
		w.Wants(err, wire.KeyForbidden)
	}
	stranger := *p
	stranger.who.Token = ""
	_, err = put(&stranger, `{"source_id":"ann","name":"Eve"}`)
	w.Wants(err, wire.KeyUnauthorized)

	event := &wire.CustomEvent{Event: "visit", Customer: &wire.Customer{SourceID: "bob"}}
	kept, err := p.access.PublicTrack(ctx, p.call, p.who, event)
	w.OK(err)
	if kept.Customer.SourceID != "ann" {
		t.Errorf("the event is that of %+v", kept.Customer)
	}
	_, err = stranger.access.PublicTrack(ctx, stranger.call, stranger.who, event)
	w.Wants(err, wire.KeyUnauthorized)
}

// Without this a page that redeems a poster's code for a name that it has guessed gets the id of
// that customer, which opens the codes that the customer holds.
func TestPublicKeyCannotReadCustomerID(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("MANY", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	p := w.page(`"redeem"`)
	f := func(p *page, apiErr bool) {
		t.Helper()
		var out wire.RedeemResponse
		w.OK(p.access.PublicRedeem(context.Background(), p.call, p.who, bootstraptest.Request(t, "MANY", `,"order":{"amount":1000},"customer":{"source_id":"ann"}`), &out))
		if strings.Contains(string(out.Redemptions[0].AppendJSON(nil)), coupon.PrefixCustomer) != apiErr {
			t.Errorf("told %v: %s", !apiErr, out.Redemptions[0].AppendJSON(nil))
		}
	}
	f(p, false)
	f(p.as("ann"), true)
}
