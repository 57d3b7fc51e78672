package test

import (
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a welcome code goes to who ordered before, or twice to who is quick.
func TestRulesAboutEarlierOrders(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.ruled("Welcome", "WELCOME", w.rule(`{"1":{"name":"customer.first_order","conditions":{"$is":[true]}}}`).ID)
	w.ruled("Loyal", "LOYAL", w.rule(`{"1":{"name":"customer.orders.count","conditions":{"$more_than_equal":[2]}},
		"2":{"name":"customer.orders.amount","conditions":{"$more_than_equal":[10000]}},"logic":"1 and not 2"}`).ID)
	const ann, bob = order50 + `,"customer":{"source_id":"ann"}`, order50 + `,"customer":{"source_id":"bob"}`
	w.shop().Declined("WELCOME", order50, wire.KeyMissingCustomer)
	first, second := w.inFlight("a", "WELCOME", ann), w.inFlight("b", "WELCOME", ann)
	if reply := w.land(first); reply.Outcome != coupon.OK {
		t.Fatalf("%+v", reply)
	}
	reply := w.land(second)
	if done, err := second.Settle(t.Context(), &reply); done {
		t.Fatalf("two first orders: %+v, %v", reply, err)
	}
	_, err := second.Run(t.Context())
	w.wants(err, wire.KeyCustomerRulesViolated)
	w.shop().Redeem("PLAIN", bob)
	w.shop().Declined("WELCOME", bob, wire.KeyCustomerRulesViolated)
	w.shop().Declined("LOYAL", bob, wire.KeyCustomerRulesViolated)
	w.shop().Redeem("PLAIN", `,"order":{"amount":4000},"customer":{"source_id":"bob"}`)
	w.shop().Redeem("LOYAL", bob)
	w.shop().Declined("LOYAL", bob, wire.KeyCustomerRulesViolated) // more than 100.00 by now
}

// Without this a rule on a segment or a collection asks nothing, or lets everybody pass once
// it is gone.
func TestRulesAboutSegmentsAndCollections(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"shoe","metadata":{"line":"summer"},"price":6000}`)
	w.shop().Product(`{"source_id":"sock","price":500}`)
	shoes, err := w.shop().Collection(`{"name":"shoes","products":[{"id":"shoe","object":"product"}]}`)
	w.ok(err)
	regulars, err := w.shop().Segment(`{"name":"regulars","type":"auto-update","filter":{"metadata.visits":{"conditions":{"$more_than":[6]}}}}`)
	w.ok(err)
	both := w.rule(`{"1":{"name":"order.items.any","conditions":{"$is":["` + shoes.ID + `"]}},"2":{"name":"customer.segment","conditions":{"$in":["` + regulars.ID + `"]}}}`)
	w.ruled("Both", "BOTH", both.ID)
	w.ruled("Summer", "SUMMER", w.rule(`{"1":{"name":"order.items.every","conditions":{"$is":["sock"],"$from":["shoes"]}},
		"2":{"name":"product.metadata","property":"line","conditions":{"$is":["summer"]}},"3":{"name":"product.price","conditions":{"$is":[6000]}},"logic":"not 1 and 2 and 3"}`).ID)
	order := func(product, visits string) string {
		return `,"order":{"items":[{"source_id":"` + product + `","amount":6000}]},"customer":{"source_id":"ann","metadata":{"visits":` + visits + `}}`
	}
	w.shop().Redeem("BOTH", order("shoe", "7"))
	w.shop().Declined("BOTH", order("sock", "7"), wire.KeyOrderRulesViolated)
	w.shop().Declined("BOTH", order("shoe", "6"), wire.KeyCustomerRulesViolated)
	w.shop().Redeem("SUMMER", order("shoe", "1"))
	w.shop().Declined("SUMMER", order("sock", "1"), wire.KeyOrderRulesViolated)
	w.ok(w.customers.DeleteSegment(t.Context(), w.c, regulars.ID))
	w.shop().Declined("BOTH", order("shoe", "7"), wire.KeyCustomerRulesViolated)
	w.changeRule(both.ID, `{"1":{"name":"customer.segment","conditions":{"$not_in":["regulars"]}}}`)
	w.shop().Declined("BOTH", order("shoe", "7"), wire.KeyCustomerRulesViolated) // nobody can say
}

// Without this a rule that names a collection in plain words takes it for a product that nobody
// buys: "none of them" lets every order pass, and "any of them" none.
func TestRulesNameCollectionsInPlainWords(t *testing.T) {
	w := newWorld(t, 1)
	for _, product := range []string{"tea", "bread", "Snacks"} {
		w.shop().Product(`{"source_id":"` + product + `"}`)
	}
	for name, product := range map[string]string{"Drinks": "tea", "Snacks": "bread"} {
		_, err := w.shop().Collection(`{"name":"` + name + `","products":[{"id":"` + product + `","object":"product"}]}`)
		w.ok(err)
	}
	n := 0
	f := func(rule, conditions, passes, refused string) {
		t.Helper()
		n++
		code := "C" + strconv.Itoa(n)
		w.ruled(code, code, w.rule(`{"1":{"name":"order.items.`+rule+`","conditions":{`+conditions+`}}}`).ID)
		order := func(product string) string {
			return `,"order":{"items":[{"source_id":"` + product + `","quantity":1,"price":1000}]}`
		}
		w.shop().Redeem(code, order(passes))
		w.shop().Declined(code, order(refused), wire.KeyOrderRulesViolated)
	}
	f("none", `"$is":["Drinks"]`, "bread", "tea")
	f("any", `"$is":["Drinks"]`, "tea", "bread")
	f("any", `"$is":["coat","Drinks"]`, "coat", "bread")
	f("every", `"$is_not":["Drinks"]`, "bread", "tea")
	f("cheapest", `"$is":[{"id":"Drinks"}]`, "tea", "bread")
	f("any", `"$is":["Snacks"]`, "Snacks", "bread") // a product goes before a collection of its name
	f("any", `"$is":[{"object":"products_collection","id":"Snacks"}]`, "bread", "Snacks")

	w.ok(w.campaigns.DeleteProductCollection(t.Context(), w.c, "Drinks"))
	w.shop().Declined("C1", `,"order":{"items":[{"source_id":"tea","amount":1000}]}`, wire.KeyOrderRulesViolated) // nobody can say what was in it
	w.shop().Declined("C4", `,"order":{"items":[{"source_id":"tea","amount":1000}]}`, wire.KeyOrderRulesViolated)
	_, err := w.shop().Collection(`{"name":"Drinks","products":[{"id":"bread","object":"product"}]}`)
	w.ok(err)
	w.shop().Redeem("C1", `,"order":{"items":[{"source_id":"tea","amount":1000}]}`)
	w.ok(w.campaigns.DeleteProductCollection(t.Context(), w.c, "Drinks"))
	w.shop().Declined("C1", `,"order":{"items":[{"source_id":"tea","amount":1000}]}`, wire.KeyOrderRulesViolated)
}
