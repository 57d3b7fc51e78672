package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func lacksInWords(l *wire.Lacks) string {
	if l == nil {
		return "nothing"
	}
	consents := []string{map[bool]string{true: "not yet", false: "refused"}[l.NotYet]}
	for _, n := range l.Needs {
		one := n.Kind
		if n.Missing.Set {
			one += fmt.Sprint(" ", n.Missing.Value)
		}
		for _, g := range n.Of {
			one += " of " + g.Name
		}
		consents = append(consents, one)
	}
	return strings.Join(consents, "; ")
}

func (w *world) shoeShop() {
	w.shop().Product(`{"source_id":"boots","name":"Boots","price":4800}`)
	w.shop().Product(`{"source_id":"socks","name":"Socks","price":1000}`)
	for _, body := range []string{`{"name":"Shoes","products":[{"id":"boots"}]}`,
		`{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`} {
		_, err := w.shop().Collection(body)
		w.ok(err)
	}
}

const offShoes = `{"type":"PERCENT","percent_off":20,"applicable_to":[{"object":"products_collection","id":"Shoes"}]}`

// Without this a customer is sent to fetch more for a code that she will not get, or is refused one that needs a pair of socks.
func TestDeclineReportsShortfall(t *testing.T) {
	w := newWorld(t, 1)
	w.shoeShop()
	const (
		ten     = `{"type":"AMOUNT","amount_off":1000}`
		boots   = `,"order":{"items":[{"source_id":"boots"}]}`
		socks   = `,"order":{"items":[{"source_id":"socks"}]}`
		sum     = `,"order":{"amount":12900}`
		from60  = `"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[6000]}}`
		shoes60 = `"1":{"name":"order.items.any","conditions":{"$is":["Shoes"]},"rules":{"1":{"name":"order.items.aggregated_amount","conditions":{"$more_than":[5999]}}}}`
		inApp   = `"2":{"name":"redemption.metadata","property":"app","conditions":{"$is":[true]}}`
	)
	for i, c := range []struct{ discount, rules, rest, want string }{
		{ten, from60, boots, "not yet; amount 1200"},
		{ten, shoes60, boots, "not yet; amount 1200 of Shoes"},
		{ten, shoes60, socks, "not yet; amount 6000 of Shoes"},
		{ten, shoes60, sum, "not yet; amount of Shoes"},
		{offShoes, "", sum, "not yet; item of Shoes"},
		{offShoes, from60, socks, "not yet; item of Shoes; amount 5000"},
		{`{"type":"AMOUNT","amount_off":1000,"buy":{"quantity":3,"of":[{"source_id":"socks"}]}}`, "", socks, "not yet; quantity 2 of Socks"},
		{ten, `"1":{"name":"order.items.none","conditions":{"$is":["boots"]}}`, boots, "not yet; no_item of Boots"},
		{ten, from60 + `,"2":{"name":"customer.first_order","conditions":{"$is":[true]}}`, boots, "not yet; amount 1200; customer"},
		{ten, from60 + "," + inApp, boots, "refused; amount 1200; other"},
		{ten, from60 + "," + inApp + `,"logic":"1 or 2"`, boots, "not yet; amount 1200"},
		{ten, inApp, boots, "nothing"},
	} {
		code, terms := fmt.Sprint("C", i), ""
		if c.rules != "" {
			terms = `,"validation_rules":["` + w.rule("{"+c.rules+"}").ID + `"]`
		}
		w.shop().Create(code, `{"discount":`+c.discount+terms+`}`)
		explained, err := w.redemption.Explain(t.Context(), w.c, stack(t, code, c.rest))
		w.ok(err)
		validated := w.validateStack(code, c.rest).Redeemables[0].Result.Error
		if a, b := lacksInWords(explained.Lacks), lacksInWords(validated.Lacks); a != c.want || b != c.want {
			t.Errorf("%s %s on %s: explained %q, validated %q, want %q", c.discount, c.rules, c.rest, a, b, c.want)
		}
	}
	w.shop().Create("ONCE", `{"redemption":{"quantity":1},"discount":`+offShoes+`}`)
	w.shop().Redeem("ONCE", boots)
	if got := w.validateStack("ONCE", socks).Redeemables[0].Result.Error; got.Key != wire.KeyQuantityExceeded || got.Lacks != nil {
		t.Errorf("a code that is used up: %+v", got)
	}
	w.shop().Create("FIRST", `{"discount":`+offShoes+`,"validation_rules":["`+w.rule(`{"1":{"name":"customer.first_order","conditions":{"$is":[true]}}}`).ID+`"]}`)
	out, err := w.redemption.Explain(t.Context(), w.c, stack(t, "FIRST", boots))
	w.ok(err)
	if terms := out.Terms; terms.For[0].Name != "Shoes" || terms.Needs[0].Kind != wire.NeedFirstOrder || terms.ExpirationDate != 0 {
		t.Errorf("%+v", terms)
	}
	// A till is told what the code is for, and nothing of somebody whom it names.
	till := w.c
	till.Caller.Staff = staff.Till
	for identity, want := range map[string]string{"": wire.NeedFirstOrder, `,"customer":{"email":"ann@shop.example"}`: wire.NeedOther} {
		out, err := w.redemption.Explain(t.Context(), till, stack(t, "FIRST", boots+identity))
		w.ok(err)
		if got := out.Terms.Needs[0].Kind; got != want {
			t.Errorf("a till with %q is told %s, want %s", identity, got, want)
		}
	}
}

// Without this a till that knows only "shoes for 100.00" gets no discount on them, or one on the rest, too.
func TestLineMatchesCollection(t *testing.T) {
	w := newWorld(t, 1)
	w.shoeShop()
	const cart = `,"order":{"items":[{"source_id":"scrip:collection:Shoes","quantity":1,"price":10000},{"source_id":"scrip:other","quantity":1,"price":2900}]}`
	w.shop().Create("REST", `{"discount":`+strings.Replace(offShoes, "Shoes", "Not on sale", 1)+`}`)
	if w.validateStack("REST", cart).Valid {
		t.Error("a filter has taken lines that say what they are of")
	}
	w.shop().Create("SHOES", `{"discount":`+offShoes+`,"validation_rules":["`+w.rule(`{"1":{"name":"order.items.any","conditions":{"$is":["Shoes"]}}}`).ID+`"]}`)
	done := w.shop().Redeem("SHOES", cart)
	if done.Order.TotalAmount != 10900 {
		t.Fatalf("%d are left to pay, want 10900", done.Order.TotalAmount)
	}
	back, err := w.Return(t.Context(), w.c, done.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"source_id":"scrip:collection:Shoes","quantity":1}]}`))
	w.ok(err)
	if back.Amount != 8000 {
		t.Errorf("%+v, want 8000 back", back)
	}
}

// Without this the check of a campaign for shoes says five times that it takes nothing off.
func TestSampleCartsHaveWhatACampaignIsFor(t *testing.T) {
	w := newWorld(t, 1)
	w.shoeShop()
	w.shop().Campaign(`{"name":"Winter","voucher":{"type":"DISCOUNT_VOUCHER","discount":` + offShoes + `}}`)
	out, err := w.reports.Preflight(t.Context(), w.c, "Winter", &wire.PreflightRequest{})
	w.ok(err)
	first, last := out.Carts[0], out.Carts[len(out.Carts)-1]
	if first.Lines[0].Name != "Socks" || lacksInWords(first.Lacks) != "not yet; item of Shoes" || last.DiscountAmount != 960 {
		t.Errorf("%+v", out.Carts)
	}
}

// Without this a marketer cannot tell whether a lower least order would help, and reads of a fresh code that it was used.
func TestADeclineKeepsItsCause(t *testing.T) {
	w := newWorld(t, 1)
	w.shoeShop()
	from60 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[6000]}}}`).ID
	w.shop().Campaign(`{"name":"Sale","validation_rules":["` + from60 + `"],"limits":[{"scope":"per_customer_per_campaign","redemptions":1}],
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + offShoes + `,"redemption":{"quantity":1}}}`)
	w.shop().Add("Sale", "USED", `{}`)
	w.shop().Add("Sale", "FRESH", `{}`)
	buys := func(identity, what string, n int) string {
		return fmt.Sprintf(`,"customer":{"source_id":%q},"order":{"items":[{"source_id":%q,"quantity":%d}]}`, identity, what, n)
	}
	w.shop().Redeem("USED", buys("ann", "boots", 2))
	f := func(code, rest, key, want string) {
		t.Helper()
		w.shop().Declined(code, rest, key)
		list, err := w.reports.Refusals(t.Context(), w.c, RefusalQuery{Limit: 1})
		w.ok(err)
		counts, err := w.reports.RefusalCounts(t.Context(), w.c, RefusalCountQuery{Key: key, ByCause: true})
		w.ok(err)
		if list.Data[0].Cause != want || !slices.ContainsFunc(counts.Data, func(c wire.RefusalCount) bool { return c.Cause == want && c.Count == 1 }) {
			t.Errorf("%q and %+v, want %s", list.Data[0].Cause, counts.Data, want)
		}
	}
	f("FRESH", buys("bob", "boots", 1), wire.KeyOrderRulesViolated, wire.CauseLeastAmount)
	f("FRESH", buys("bob", "socks", 7), wire.KeyOrderRulesViolated, wire.CauseGoodsMissing)
	f("FRESH", buys("ann", "boots", 2), wire.KeyQuantityExceeded, wire.ScopePerCustomerPerCampaign)
	f("USED", buys("bob", "boots", 2), wire.KeyQuantityExceeded, wire.ScopePerCode)
	first := w.rule(`{"1":{"name":"customer.first_order","conditions":{"$is":[true]}}}`).ID
	w.shop().Campaign(`{"name":"Hello","validation_rules":["` + first + `"],"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + offShoes + `}}`)
	w.shop().Add("Hello", "HELLO", `{}`)
	f("HELLO", buys("ann", "boots", 1), wire.KeyCustomerRulesViolated, wire.CauseFirstOrder)
}
