package discount

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// readCart reads a request as the engine gives it to rules.
func readCart(t testing.TB, text string) *RuleRequest {
	t.Helper()
	var w wire.RedeemRequest
	if err := w.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"}],` + strings.TrimPrefix(text, "{"))); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	noon := time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC).UnixMilli() // a Sunday
	q := &RuleRequest{Order: w.Order, Metadata: w.Metadata, Unpriced: coupon.MissingOrder, Now: noon}
	if w.Order == nil {
		return q
	}
	var o Order
	o.Amount, o.HasAmount = w.Order.Amount.Get()
	for _, it := range w.Order.Items {
		one := Item{ProductID: it.ProductID, SKUID: it.SKUID, SourceID: it.SourceID, Quantity: it.Quantity.Or(1)}
		one.Price, one.HasPrice = it.Price.Get()
		o.Items = append(o.Items, one)
	}
	var r Result
	q.Unpriced = o.price(&r)
	q.Items, q.Amount, q.InitialAmount, q.TotalAmount = o.Items, r.Amount, r.InitialAmount, r.TotalAmount-1000
	return q
}

func readRules(t testing.TB, text string) (*Rules, error) {
	t.Helper()
	var w struct {
		Rules wire.Raw `json:"rules"`
	}
	if err := wire.Decode([]byte(`{"rules":`+text+`}`), &w); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return ReadRules(w.Rules, Message{})
}

const shoes = `"order":{"amount":5000,"metadata":{"shop":"Ulm","tags":["a","b"],"size":1.50,"day":"2026-12-20","empty":""},
	"items":[{"product_id":"shoe","quantity":2,"price":1500,"metadata":{"color":"red"},"product":{"metadata":{"line":"summer"}}},{"sku_id":"hat-m","quantity":1,"price":2000}]},
	"metadata":{"till":"7"}}`

// Without this a rule lets an order pass that it is there to refuse, or refuses a good one.
func TestRules(t *testing.T) {
	f := func(rule string, want coupon.Outcome) {
		t.Helper()
		name, conditions, _ := strings.Cut(rule, " ")
		name, property, _ := strings.Cut(name, ":")
		r, err := readRules(t, fmt.Sprintf(`{"1":{"name":%q,"property":%q,"conditions":%s,"rules":{}},"logic":"1"}`, name, property, conditions))
		if err != nil {
			t.Errorf("%s: %v", rule, err)
			return
		}
		if got, details := r.Check(readCart(t, "{"+shoes)); got != want {
			t.Errorf("%s: %v (%s), want %v", rule, got, details, want)
		}
	}
	const yes, no = coupon.OK, coupon.OrderRules
	f(`order.amount {"$more_than":[4999]}`, yes)
	f(`order.amount {"$more_than":[5000]}`, no)
	f(`order.amount {"$greater_than":[5000]}`, no)
	f(`order.amount {"$more_than_equal":[5000]}`, yes)
	f(`order.amount {"$more_than_or_equal":[5000]}`, yes)
	f(`order.amount {"$greater_than_equal":[5000]}`, yes)
	f(`order.amount {"$greater_than_or_equal":[5001]}`, no)
	f(`order.amount {"$less_than":[5000]}`, no)
	f(`order.amount {"$less_than_equal":[5000]}`, yes)
	f(`order.amount {"$less_than_or_equal":[4999]}`, no)
	f(`order.amount {"$is":[1,5000]}`, yes)
	f(`order.amount {"$not_in":[1,5000]}`, no)
	f(`order.amount {"$more_than":[1000],"$less_than":[2000]}`, no)
	f(`order.initial_amount {"$in":[5000]}`, yes)
	f(`order.items.count {"$is":[3]}`, yes)
	f(`order.items.price_any {"$is":[2000]}`, yes)
	f(`order.items.price_each {"$more_than":[1500]}`, no)
	f(`order.items.price_each {"$more_than_equal":[1500]}`, yes)

	f(`order.items.any {"$is":["shoe"]}`, yes)
	f(`order.items.any {"$is":["sock"]}`, no)
	f(`order.items.any {"$is_not":["shoe","hat-m"]}`, no)
	f(`order.items.every {"$is":[{"id":"shoe","object":"product"}]}`, no)
	f(`order.items.every {"$is":[{"id":"shoe"},{"source_id":"hat-m","type":"sku"}]}`, yes)
	f(`order.items.none {"$is":["sock"]}`, yes)
	f(`order.items.none {"$is":["shoe"]}`, no)
	f(`product.id {"$is":[{"id":"shoe"}]}`, yes)
	f(`product.id {"$is_not":["shoe"]}`, no)
	f(`product.id {"$is_not":["hat-m"]}`, yes) // it is a SKU
	f(`sku.id {"$is":["hat-m"]}`, yes)

	f(`order.metadata:shop {"$is":["Bonn","Ulm"]}`, yes)
	f(`order.metadata:shop {"$is":["ulm"]}`, no)
	f(`order.metadata:shop {"$starts_with":["U"],"$ends_with":["m"]}`, yes)
	f(`order.metadata:shop {"$contains":["l"]}`, yes)
	f(`order.metadata:shop {"$not_contain":["l"]}`, no)
	f(`order.metadata:tags {"$is":["b"]}`, yes)
	f(`order.metadata:tags {"$contains":["c"]}`, no)
	f(`order.metadata:size {"$is":[1.5]}`, yes)
	f(`order.metadata:size {"$more_than":["1.49"]}`, yes)
	f(`order.metadata:day {"$after":["2026-12-19"],"$before":["2026-12-21T00:00:00Z"]}`, yes)
	f(`order.metadata:day {"$before":["2026-12-20"]}`, no)
	f(`order.metadata:empty {"$has_value":[]}`, no)
	f(`order.metadata:shop {"$has_value":[true]}`, yes)
	f(`order.metadata:nothing {"$is_unknown":[]}`, yes)
	f(`order.metadata:nothing {"$is_not":["Ulm"]}`, yes)
	f(`order.metadata:nothing {"$less_than":[5]}`, no)
	f(`redemption.metadata:till {"$is":[7]}`, yes)
	f(`redemption.metadata:till {"$is":["07"]}`, coupon.RedemptionRules)

	f(`order.items.cheapest {"$is":["shoe"]}`, yes)
	f(`order.items.cheapest {"$is":["hat-m"]}`, no)
	f(`order.items.most_expensive {"$is":["hat-m"]}`, yes)
	f(`order.items.metadata:color {"$is":["red"]}`, yes)
	f(`order.items.metadata_each:color {"$is":["red"]}`, no)
	f(`product.metadata:line {"$is":["summer"]}`, yes)
	f(`product.quantity {"$is":[2]}`, yes)
	f(`order.total_amount {"$is":[4000]}`, yes)

	f(`redemption.day_of_week {"$is":[0,6]}`, yes)
	f(`redemption.day_of_week {"$is_not":[0]}`, coupon.RedemptionRules)
	f(`redemption.date {"$is":["2026-12-20"]}`, yes)
	f(`redemption.date {"$after":["2026-12-20"]}`, coupon.RedemptionRules)
	f(`redemption.date {"$after":["2026-12-19"],"$before":["2026-12-21"]}`, yes)
	f(`redemption.date {"$before":["2026-12-20T12:00:00Z"]}`, coupon.RedemptionRules)
	f(`redemption.time {"$is":[{"start_time":"12:00","expiration_time":"13:00","days_of_week":[0]}]}`, yes)
	f(`redemption.time {"$is_not":[{"start_time":"12:00","expiration_time":"13:00"}]}`, coupon.RedemptionRules)
	f(`customer.email {"$has_value":[true]}`, coupon.MissingCustomer)
}

// Without this rules within a rule ask other items than those that it names.
func TestNestedRules(t *testing.T) {
	f := func(rule string, want coupon.Outcome) {
		t.Helper()
		r, err := readRules(t, `{"1":`+rule+`}`)
		if err != nil {
			t.Errorf("%s: %v", rule, err)
			return
		}
		if got, details := r.Check(readCart(t, "{"+shoes)); got != want {
			t.Errorf("%s: %v (%s), want %v", rule, got, details, want)
		}
	}
	const some = `{"name":"order.items.any","conditions":{"$is":["shoe"]},"rules":{"1":`
	f(some+`{"name":"order.items.aggregated_quantity","conditions":{"$more_than_equal":[2]}}}}`, coupon.OK)
	f(some+`{"name":"order.items.aggregated_quantity","conditions":{"$more_than_equal":[3]}}}}`, coupon.OrderRules)
	f(some+`{"name":"order.items.aggregated_amount","conditions":{"$is":[3000]}}}}`, coupon.OK)
	f(some+`{"name":"order.items.price","conditions":{"$is":[2000]}}}}`, coupon.OrderRules)
	f(some+`{"name":"order.items.quantity","conditions":{"$is":[2]}}}}`, coupon.OK)
	f(some+`{"name":"order.items.metadata","property":"color","conditions":{"$is":["red"]}}}}`, coupon.OK)
	f(some+`{"name":"order.items.price","conditions":{"$is":[9]}},"2":{"name":"order.items.quantity","conditions":{"$is":[2]}},"logic":"1 OR 2"}}`, coupon.OK)
	f(`{"name":"order.items.every","rules":{"1":{"name":"order.items.metadata","property":"color","conditions":{"$is":["red"]}}}}`, coupon.OrderRules)
	f(`{"name":"order.items.every","rules":{"1":{"name":"order.items.price","conditions":{"$less_than":[2001]}}}}`, coupon.OK)
}

// Without this a rule that cannot be answered lets everything pass, by "not" or by an order
// that does not say what is in it.
func TestIndeterminateRules(t *testing.T) {
	f := func(rule, request string, want coupon.Outcome) {
		t.Helper()
		for _, logic := range []string{"1", "not 1"} {
			r, err := readRules(t, `{"1":`+rule+`,"logic":"`+logic+`"}`)
			if err != nil {
				t.Fatal(err)
			}
			if got, details := r.Check(readCart(t, request)); got != want || details == "" {
				t.Errorf("%s of %s for %s: %v (%s), want %v", logic, rule, request, got, details, want)
			}
		}
	}
	const amount, none = `{"name":"order.amount","conditions":{"$more_than":[1]}}`, `{"name":"order.items.none","conditions":{"$is":["gift"]}}`
	f(amount, `{"metadata":{}}`, coupon.MissingOrder)
	f(amount, `{"order":{"items":[{"product_id":"gift"}]}}`, coupon.MissingAmount)
	f(none, `{"metadata":{}}`, coupon.MissingOrder)
	f(none, `{"order":{"amount":5}}`, coupon.OrderRules)
	f(`{"name":"order.items.price_any","conditions":{"$is":[5]}}`, `{"order":{"amount":5,"items":[{"product_id":"gift"}]}}`, coupon.OrderRules)
	f(`{"name":"order.metadata","property":"a","conditions":{"$is":[5]}}`, `{"metadata":{}}`, coupon.MissingOrder)
}

// Without this who is refused is told of a rule that is met.
func TestRulesNameWhatFails(t *testing.T) {
	rule := func(least int, message string) string {
		return fmt.Sprintf(`{"name":"order.amount","conditions":{"$more_than_equal":[%d]},"error":{"message":%q}}`, least, message)
	}
	f := func(logic string, want string) {
		t.Helper()
		r, err := readRules(t, `{"1":`+rule(1, "one")+`,"2":`+rule(9999, "two")+`,"3":`+rule(9998, "")+`,"logic":"`+logic+`"}`)
		if err != nil {
			t.Fatal(err)
		}
		if _, got := r.Check(readCart(t, "{"+shoes)); got != want {
			t.Errorf("%s: %q, want %q", logic, got, want)
		}
	}
	f("1 and 2 and 3", "two")
	f("1 AND (3 OR 2)", "order.amount is 5000; expected: at least 9998")
	f("not 1 or 2 and 3", "one")
	f("not (1 or 2) and 3", "one")
	f("1 or 2 and 3", "")
	f("not 3 and not 1 or 2 and 3", "one")
	r, err := readRules(t, `{"1":{"name":"order.amount","conditions":{"$less_than":[9998]}},"logic":"not 1"}`)
	if err != nil {
		t.Fatal(err)
	}
	if _, got := r.Check(readCart(t, "{"+shoes)); got != "order.amount is 5000; expected: not less than 9998" {
		t.Error(got)
	}
}

// Without this a rule is taken whose half is ignored, or refused without saying where.
func TestInvalidRules(t *testing.T) {
	f := func(text, key, want string) {
		t.Helper()
		_, err := readRules(t, text)
		bad, ok := err.(*wire.FieldError)
		if !ok || bad.Key != key || !strings.Contains(bad.Error(), want) {
			t.Errorf("%s: %v, want %s with %q", text, err, key, want)
		}
	}
	const no, later = wire.KeyInvalidValidationRules, wire.KeyNotSupported
	const good = `{"name":"order.amount","conditions":{"$is":[5]}}`
	f(`{}`, no, "rules must have a rule")
	f(`{"1":{"name":"customer.segment","conditions":{"$more_than":["seg_1"]}}}`, no, "is not supported for segments")
	f(`{"1":{"name":"order.items.price","conditions":{"$is":[5]}}}`, later, "order.items.price")
	f(`{"1":{"name":"order.amount"}}`, no, "rules.1.conditions must have an operator")
	f(`{"1":{"name":"order.amount","conditions":{"$near":[5]}}}`, later, "rules.1.conditions.$near")
	f(`{"1":{"name":"order.amount","conditions":{"$is":[50.5]}}}`, no, "whole numbers")
	f(`{"1":{"name":"order.amount","conditions":{"$is":[]}}}`, no, "must have a value")
	f(`{"1":{"name":"order.amount","conditions":{"$more_than":[1,2]}}}`, no, "one value")
	f(`{"1":{"name":"order.amount","conditions":{"$contains":[1]}}}`, no, "numbers")
	f(`{"1":{"name":"order.amount","limit":3,"conditions":{"$is":[5]}}}`, no, "limit")
	f(`{"1":{"name":"order.metadata","conditions":{"$is":[5]}}}`, no, "rules.1.property")
	f(`{"1":{"name":"order.items.any","conditions":{"$is":[{"source_id":"c","object":"products_collection"}]}}}`, no, "a collection by its id")
	f(`{"1":{"name":"order.items.none","conditions":{"$is":["c"]},"rules":{"1":`+good+`}}}`, no, "rules.1.rules")
	f(`{"1":`+good+`,"2":`+good+`,"logic":"1"}`, no, `does not refer to rule "2"`)
	f(`{"1":`+good+`,"logic":"1 and"}`, no, "ends where")
	f(`{"1":`+good+`,"logic":"1 1"}`, no, "where \"and\", \"or\"")
	f(`{"1":`+good+`,"logic":"(1"}`, no, "not closed")
	f(`{"1":`+good+`,"logic":"1 or 7"}`, no, `refers to rule "7"`)
	f(`{"1":{"name":"order.amount","conditions":{"$is":5}}}`, no, "must be a list of values")
	f(`{"1":{"name":"order.ammount","conditions":{"$is":[5]}}}`, later, "did you mean order.amount?")
	f(`{"1":{"name":"order.amount","conditions":{"$gte":[5]}}}`, later, "did you mean $more_than_or_equal?")
	f(`{"1":{"name":"redemption.count","conditions":{"$more_than":[5]}}}`, no, "$less_than_or_equal")
	f(`{"1":{"name":"redemption.count","conditions":{"$less_than":[1]}}}`, no, "can never be met")
	f(`{"1":{"name":"redemption.count","conditions":{"$less_than":[5]}},"2":`+good+`,"logic":"2 or not (2 and 1)"}`, no, "rules.logic cannot negate")
	f(`{"1":{"name":"redemption.time","conditions":{"$is":[{"start_time":"5","expiration_time":"6:00"}]}}}`, no, "time of day")
	f(`{"1":{"name":"redemption.date","conditions":{"$is":["24.12.2030"]}}}`, no, "rules.1.conditions.$is")
	f(`{"1":{"name":"order.items.any","conditions":{"$is":[17]}}}`, no, "it is of the type number")
	f(`{"1":`+good+`,"logic":"`+strings.Repeat("(", 40)+`1"}`, no, "too deep")
	many := map[string]json.RawMessage{}
	for i := range RuleConditionsMax + 1 {
		many[fmt.Sprint(i)] = json.RawMessage(good)
	}
	text, _ := json.Marshal(many)
	f(string(text), no, "exceeds the limit")
	f(`{"1":{"name":"order.amount","conditions":{"$is":[`+strings.Repeat("1,", RuleValuesMax)+`1]}}}`, no, "too many values")
}

// Without this a customer is told in another language than her own.
func TestMessagesByLanguage(t *testing.T) {
	m := Message{Text: "No", In: map[string]string{"de": "Nein", "pt-BR": "Não", "pt": "Nao"}}
	f := func(want string, languages ...string) {
		t.Helper()
		if got := m.For(languages); got != want {
			t.Errorf("%v: %s, want %s", languages, got, want)
		}
	}
	f("No")
	f("No", "fr")
	f("Nein", "fr", "DE-at", "pt")
	f("Não", "pt-br")
	f("Nao", "pt-PT")
	m.Text = ""
	f("Nein", "fr")
}
