package test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) qualify(body string) *wire.Qualification {
	w.t.Helper()
	req := new(wire.QualificationRequest)
	w.ok(req.Decode([]byte(body)))
	out, err := w.qualification.Qualify(w.t.Context(), w.c, req)
	w.ok(err)
	return out
}

// dealsOf are the offers with what each takes off.
func dealsOf(q *wire.Qualification) string {
	var names []string
	for _, one := range q.Redeemables.Data {
		name := one.Name
		if one.Object == wire.ObjectVoucher {
			name = one.ID
		}
		names = append(names, fmt.Sprintf("%s %d", name, one.Order.TotalAppliedDiscountAmount))
	}
	return strings.Join(names, ", ")
}

// Without this the best deal is not the first, a customer is shown what somebody else holds, or an
// offer whose budget is gone.
func TestQualificationFindsTheBestDeal(t *testing.T) {
	w := newWorld(t, 1)
	tiers := w.promotion("Autumn", `,"limits":[{"scope":"per_campaign","discount_amount":1000}]`, off(300, ""), off(600, ""))
	stack, err := w.campaigns.CreatePromotionStack(t.Context(), w.c, "Autumn", &wire.PromotionStackCreate{Name: "both",
		Tiers: &wire.StackTiers{IDs: []string{tiers[0].ID, tiers[1].ID}}})
	w.ok(err)
	w.shop().TenPercent("Ten", "", "")
	w.shop().TenPercent("Empty", "", "")
	w.shop().Add("Ten", "FOR-ANN", `{}`)
	w.shop().Add("Ten", "FOR-ANYBODY", `{}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	ann := w.shop().Redeem("CARD", `,"gift":{"credits":100},"customer":{"source_id":"ann"},"order":{"amount":10000}`).CustomerID
	_, err = w.vouchers.UpdateVoucher(t.Context(), w.c, "FOR-ANN", bootstraptest.Decode[wire.VoucherUpdate](t, fmt.Sprintf(`{"holder_id":%q}`, ann)))
	w.ok(err)
	w.ok(w.customers.AwaitViews(t.Context()))
	const forAnn = `{"order":{"amount":10000},"customer":{"source_id":"ann"}`
	f := func(body, want string) {
		t.Helper()
		if got := dealsOf(w.qualify(body + `}`)); got != want {
			t.Errorf("%s\n got %s\nwant %s", body, got, want)
		}
	}
	f(`{"order":{"amount":10000}`, "Ten 1000, both 900, 600 off 600, 300 off 300")
	f(forAnn, "FOR-ANN 1000, Ten 1000, both 900, 600 off 600, 300 off 300")
	f(forAnn+`,"scenario":"CUSTOMER_WALLET"`, "FOR-ANN 1000")
	f(forAnn+`,"scenario":"PROMOTION_STACKS"`, "both 900")
	f(forAnn+`,"options":{"sorting_rule":"LEAST_DEAL","limit":2}`, "300 off 300, 600 off 600")
	f(forAnn+`,"options":{"limit":100,"filters":{"resource_type":{"conditions":{"$is":["promotion_tier"]}}}}`, "600 off 600, 300 off 300")
	f(forAnn+`,"options":{"filters":{"code":{"conditions":{"$is":["FOR-ANN"]}}}}`, "FOR-ANN 1000")

	var all []string
	cursor := ""
	for range 10 {
		page := w.qualify(forAnn + fmt.Sprintf(`,"options":{"limit":2,"starting_after":%q}}`, cursor))
		all = append(all, dealsOf(page))
		if cursor = page.Redeemables.MoreStartingAfter; !page.Redeemables.HasMore {
			break
		}
	}
	if got := strings.Join(all, " | "); got != "FOR-ANN 1000, Ten 1000 | both 900, 600 off 600 | 300 off 300" {
		t.Errorf("by pages: %s", got)
	}

	_, err = w.together("1", order100, tiers[1].ID) // 400 are left
	w.ok(err)
	f(forAnn, "FOR-ANN 1000, Ten 1000, 300 off 300")
	w.shop().Redeem("FOR-ANN", order100+`,"customer":{"source_id":"ann"}`)
	f(forAnn, "Ten 1000, 300 off 300")
	if stack.CampaignID == "" {
		t.Error("a stack without a campaign")
	}
}

// Without it: a customer who uses an offer between two pages never sees those after it, or some twice.
func TestPaginationAfterExhaustedOffer(t *testing.T) {
	w := newWorld(t, 1)
	for i := range 6 {
		w.shop().Create(fmt.Sprint("OFF-", i), fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":%d},"redemption":{"quantity":1}}`, 100+i))
	}
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	ann := w.shop().Redeem("CARD", `,"gift":{"credits":100},"customer":{"source_id":"ann"},"order":{"amount":10000}`).CustomerID
	for i := range 6 {
		_, err := w.vouchers.UpdateVoucher(t.Context(), w.c, fmt.Sprint("OFF-", i), bootstraptest.Decode[wire.VoucherUpdate](t, fmt.Sprintf(`{"holder_id":%q}`, ann)))
		w.ok(err)
	}
	w.ok(w.customers.AwaitViews(t.Context()))
	ask := func(limit int, more string) (codes []string, next string, err error) {
		var req wire.QualificationRequest
		w.ok(req.Decode(fmt.Appendf(nil, `{"order":{"amount":10000},"customer":{"source_id":"ann"},"scenario":"CUSTOMER_WALLET","options":{"limit":%d%s}}`, limit, more)))
		page, err := w.qualification.Qualify(t.Context(), w.c, &req)
		if err != nil {
			return nil, "", err
		}
		for i := range page.Redeemables.Data {
			codes = append(codes, page.Redeemables.Data[i].Code)
		}
		return codes, page.Redeemables.MoreStartingAfter, nil
	}
	for _, rule := range []string{wire.SortBestDeal, wire.SortLeastDeal, wire.SortNewest} {
		by := fmt.Sprintf(`,"sorting_rule":%q`, rule)
		all, _, err := ask(50, by)
		w.ok(err)
		page, cursor, err := ask(2, by)
		w.ok(err)
		w.shop().Redeem(page[1], order100+`,"customer":{"source_id":"ann"}`)
		next, _, err := ask(50, by+fmt.Sprintf(`,"starting_after":%q`, cursor))
		if rule != wire.SortNewest {
			w.wants(err, wire.KeyInvalidPayload)
			continue
		}
		if w.ok(err); !slices.Equal(next, all[2:]) {
			t.Errorf("of %s, behind the second: %s", all, next)
		}
	}
	left, _, err := ask(50, `,"filters":{"voucher_type":{"conditions":{"$is":["DISCOUNT_VOUCHER"]}}}`)
	if w.ok(err); len(left) != 3 {
		t.Errorf("codes without a campaign, by their type: %s", left)
	}
}

// Without it: an answer says that it is of a moment at which the customer had a code that it lacks.
func TestQualificationUsesRequestedTime(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	ann := w.shop().Redeem("CARD", `,"gift":{"credits":100},"customer":{"source_id":"ann"},"order":{"amount":10000}`).CustomerID
	for i := range 40 {
		w.advance(1000)
		made := w.shop().Create(fmt.Sprint("HELD-", i), fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":5},"holder_id":%q}`, ann))
		q := w.qualify(`{"order":{"amount":10000},"customer":{"source_id":"ann"},"scenario":"CUSTOMER_WALLET"}`)
		if q.Redeemables.Total != int64(i+1) && q.AsOf >= made.CreatedAt {
			t.Fatalf("%d codes as of %v, when there were %d", q.Redeemables.Total, q.AsOf, i+1)
		}
	}
}

// Without this a shop tells a customer to add more than is needed, or too little, or that money
// would help where it does not.
func TestQualificationReportsWhatIsMissing(t *testing.T) {
	w := newWorld(t, 1)
	over50 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than":[5000]}}}`)
	inUlm := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than":[4000]}},"2":{"name":"order.metadata","property":"shop","conditions":{"$is":["Ulm"]}},"logic":"1 and 2"}`)
	members := w.rule(`{"1":{"name":"customer.metadata","property":"club","conditions":{"$is":[true]}}}`)
	w.promotion("Over 50", `,"validation_rules":["`+over50.ID+`"]`, off(500, ""))
	w.promotion("In Ulm", `,"validation_rules":["`+inUlm.ID+`"]`, off(400, ""))
	w.promotion("Club", `,"validation_rules":["`+members.ID+`"]`, off(300, ""))
	q := w.qualify(`{"order":{"amount":3800},"customer":{"source_id":"ann"}}`)
	if len(q.Redeemables.Data) != 0 || len(q.Near) != 1 || q.Near[0].MissingAmount != 1201 || q.Near[0].Message != "12.01 more" || q.Near[0].Discount.AmountOff.Value != 500 {
		t.Errorf("near: %+v", q.Near)
	}
	q = w.qualify(`{"order":{"amount":5001},"customer":{"source_id":"ann"}}`)
	if dealsOf(q) != "500 off 500" || len(q.Near) != 0 {
		t.Errorf("with enough: %s %+v", dealsOf(q), q.Near)
	}
	f := func(body, want string) {
		t.Helper()
		if got := dealsOf(w.qualify(body)); got != want {
			t.Errorf("%s\n got %s\nwant %s", body, got, want)
		}
	}
	f(`{"scenario":"AUDIENCE_ONLY","order":{"amount":1000}}`, "500 off 500, 400 off 400")
	f(`{"scenario":"AUDIENCE_ONLY","order":{"amount":1000},"customer":{"source_id":"bob","metadata":{"club":true}}}`, "500 off 500, 400 off 400, 300 off 300")
	f(`{"order":{"amount":100000,"metadata":{"shop":"Ulm"}}}`, "500 off 500, 400 off 400")
}

// Without this a product's page shows offers for other products, or for the whole order.
func TestQualificationForProducts(t *testing.T) {
	w := newWorld(t, 1)
	shoes := `{"name":"shoes","action":{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","id":"shoe"}]}}}`
	onHats := w.rule(`{"1":{"name":"order.items.any","conditions":{"$is":["hat"]}}}`)
	w.promotion("Shoes", "", shoes, off(300, ""))
	w.promotion("Hats", `,"validation_rules":["`+onHats.ID+`"]`, off(200, ""))
	f := func(scenario, product, want string) {
		t.Helper()
		got := dealsOf(w.qualify(`{"scenario":"` + scenario + `","order":{"items":[{"product_id":"` + product + `","quantity":1,"price":5000}]}}`))
		if got != want {
			t.Errorf("%s of %s: got %s, want %s", scenario, product, got, want)
		}
	}
	f("PRODUCTS", "shoe", "shoes 500")
	f("PRODUCTS", "hat", "200 off 200")
	f("PRODUCTS_DISCOUNT", "shoe", "shoes 500")
	f("PRODUCTS_DISCOUNT_BY_CUSTOMER", "hat", "")
}

// Without this a shop shows an offer of which the customer cannot get a code any more.
func TestQualificationOmitsUnavailableOffers(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().TenPercent("Pool", "", "")
		w.shop().TenPercent("Endless", `,"type":"AUTO_UPDATE"`, "")
		offers := func() int {
			return len(w.qualify(`{"scenario":"CAMPAIGNS","order":{"amount":10000},"customer":{"source_id":"ann"}}`).Redeemables.Data)
		}
		f := func(after string, want int) {
			t.Helper()
			if got := offers(); got != want {
				t.Errorf("%s: %d campaigns, want %d", after, got, want)
			}
		}
		f("without a code", 1)
		last := ""
		for i := 0; i < 100 && offers() == 1; i++ { // until one is on the customer's shard
			last = w.shop().Add("Pool", fmt.Sprint("POOL-", i), `{}`).Code
		}
		for _, on := range []bool{false, true} {
			_, err := w.vouchers.SetVoucherEnabled(t.Context(), w.c, last, on)
			w.ok(err)
			f(fmt.Sprint("switched to ", on), map[bool]int{false: 1, true: 2}[on])
		}
		if got := w.publish(`{"customer":{"source_id":"ann"},"campaign":"Pool"}`).Voucher.Code; got != last {
			t.Errorf("published %s, want %s", got, last)
		}
		f("published", 1)
	})
}

// Without this a shop that shows how much is missing for an offer does not find the rule that says it.
func TestQualificationNamesTheRulesOfOffers(t *testing.T) {
	w := newWorld(t, 1)
	const rules = `{"1":{"name":"order.amount","conditions":{"$more_than":[1]}}}`
	all, own := w.rule(rules).ID, w.rule(rules).ID
	w.promotion("Autumn", `,"validation_rules":["`+all+`"]`, off(300, `,"validation_rules":["`+own+`"]`))
	w.ruled("Shoes", "SHOES", all)
	_, err := w.vouchers.UpdateVoucher(t.Context(), w.c, "SHOES", bootstraptest.Decode[wire.VoucherUpdate](t, `{"validation_rules":["`+own+`"]}`))
	w.ok(err)
	w.publish(`{"customer":{"source_id":"ann"},"voucher":"SHOES"}`)
	w.ok(w.customers.AwaitViews(t.Context()))
	offers := w.qualify(`{"order":{"amount":10000},"customer":{"source_id":"ann"}}`).Redeemables.Data
	if len(offers) != 2 {
		t.Errorf("%d offers, want the code and the tier", len(offers))
	}
	for _, one := range offers {
		var got []string
		for _, text := range one.Assignments.Data {
			var a wire.RuleAssignment
			w.ok(json.Unmarshal(text, &a))
			got = append(got, strings.NewReplacer(all, "all", own, "own").Replace(a.RuleID))
		}
		if strings.Join(got, " ") != "own all" {
			t.Errorf("%s follows %v, want its own rule and the campaign's", one.Object, got)
		}
	}
}
