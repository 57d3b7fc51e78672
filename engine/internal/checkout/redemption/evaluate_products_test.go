package redemption_test

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// asked evaluates a request and hands it to ask.
func (w *world) asked(more string, ask func(*redemption.Redemption)) {
	w.Helper()
	r := w.Redemption.NewRedemption(&w.Call, bootstraptest.Request(w, "ANY", more))
	defer r.Release()
	w.OK(r.Begin(context.Background()))
	_, _, err := r.Decide(context.Background())
	w.OK(err)
	ask(r)
}

// Without this a discount on a collection is given for everything, for nothing, or for what is
// not in it.
func TestDiscountOfACollection(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ANY", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	shoe := w.Product(`{"source_id":"shoe","price":5000,"metadata":{"brand":"Northwind"}}`)
	red := w.SKU("shoe", `{"source_id":"shoe-red","price":6000,"metadata":{"color":"red"}}`)
	w.SKU("shoe", `{"source_id":"shoe-blue","metadata":{"color":"blue"}}`)
	w.Product(`{"source_id":"hat","price":900}`)
	whole, err := w.Collection(`{"name":"whole","type":"AUTO_UPDATE","filter":{"metadata.brand":{"conditions":{"$has_value":[]}}}}`)
	w.OK(err)
	if whole.Type != wire.CollectionAutoUpdate {
		t.Errorf("%+v", whole)
	}
	for name, body := range map[string]string{
		"shoes": `"products":[{"id":"shoe","object":"product"}]`,
		"red":   `"products":[{"id":"shoe-red","object":"sku"}]`,
		"dear":  `"type":"AUTO_UPDATE","filter":{"price":{"conditions":{"$more_than":[5500]}}}`,
		"brand": `"type":"AUTO_UPDATE","filter":{"metadata.brand":{"conditions":{"$is":["Northwind"]}},"metadata.color":{"conditions":{"$is_not":["blue"]}}}`,
	} {
		c, err := w.Collection(`{"name":"` + name + `",` + body + `}`)
		w.OK(err)
		w.Create(strings.ToUpper(name), `{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"products_collection","id":"`+
			c.ID+`"}]},"redemption":{"quantity":null}}`)
	}
	line := func(ref string) string {
		return `,"order":{"items":[{` + ref + `,"quantity":1,"price":1000},{"source_id":"hat","quantity":1,"price":1000}]}`
	}
	lines := map[string]string{
		"shoe": `"source_id":"shoe"`, "shoe id": `"product_id":"` + shoe.ID + `"`,
		"red": `"source_id":"shoe-red","related_object":"sku"`, "red id": `"sku_id":"` + red.ID + `"`,
		"blue": `"sku_id":"shoe-blue"`, "unknown": `"product_id":"coat"`,
	}
	for code, in := range map[string]string{
		"SHOES": "shoe, shoe id, red, red id, blue", "RED": "red, red id", "DEAR": "red, red id", "BRAND": "shoe, shoe id, red, red id",
	} {
		for name, ref := range lines {
			if want := strings.Contains(in+",", name+","); !want {
				w.Declined(code, line(ref), wire.KeyOrderRulesViolated)
			} else if v := w.Validate(code, line(ref)); !v.Valid || v.Order.TotalDiscountAmount != 100 {
				t.Errorf("%s of %s: %+v", code, name, v.Order)
			}
		}
	}
	for filter, want := range map[string]int{"": 3, `{"object":{"conditions":{"$is":["sku"]}}}`: 2, `{"price":{"conditions":{"$more_than":[5500]}}}`: 1} {
		for limit, pages := range map[int]int{1: want, 100: 1} {
			list, err := w.Campaigns.CollectionProducts(context.Background(), w.Call, "whole", queries.Page{Limit: limit, Filters: filter})
			w.OK(err)
			if list.Total != int64(want) || len(list.Data) != min(limit, want) || list.HasMore != (pages > 1) {
				t.Errorf("%d by %d with %s: %+v", want, limit, filter, list)
			}
		}
	}
	w.Create("SHOE", `{"discount":{"type":"AMOUNT","amount_off":100,"effect":"APPLY_TO_ITEMS","applicable_to":[{"id":"`+shoe.ID+`"}]},"redemption":{"quantity":null}}`)
	w.Redeem("SHOE", line(`"source_id":"shoe"`)) // by the other of its two names
	w.Redeem("SHOE", line(lines["blue"]))
	w.Declined("SHOE", line(lines["unknown"]), wire.KeyOrderRulesViolated)
	w.asked(strings.Replace(line(lines["red"]), `"price":1000`, `"amount":1000`, 1), func(r *redemption.Redemption) {
		in, known := r.Cart().InCollection("red", 0)
		if other, _ := r.Cart().InCollection("red", 1); !in || !known || other {
			t.Errorf("in the collection: %v, %v; the hat: %v", in, known, other)
		}
		metadata, price, priced := r.Cart().ProductOf(0)
		if string(metadata) != `{"brand":"Northwind","color":"red"}` || price != 6000 || !priced {
			t.Errorf("%s for %d", metadata, price)
		}
	})
	w.Create("GONE", `{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"products_collection","id":"none"}]}}`)
	w.Declined("GONE", line(`"source_id":"shoe"`), wire.KeyOrderRulesViolated)
}

// Without this who brings half an order back pays for the other half as if its collection had
// never been: it is gone by then.
func TestReturnAfterTheCollectionIsGone(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.Product(`{"source_id":"shoe"}`)
	shoes, err := w.Collection(`{"name":"shoes","products":[{"id":"shoe","object":"product"}]}`)
	w.OK(err)
	w.Create("SHOES", `{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"products_collection","id":"shoes"}]}}`)
	r := w.Redeem("SHOES", `,"order":{"items":[{"source_id":"shoe","quantity":2,"price":1000},{"source_id":"hat","quantity":1,"price":500}]}`)
	w.OK(w.Campaigns.DeleteProductCollection(ctx, w.Call, shoes.ID))
	back, err := w.Orders.Return(ctx, w.Call, r.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0,"quantity":1}],"policy":"RECOMPUTE"}`))
	w.OK(err)
	if back.Amount != 900 {
		t.Errorf("%d came back of a shoe for 900", back.Amount)
	}
}

// Without this a rule for regular customers lets strangers pass, or refuses somebody who is
// known under two ids.
func TestSegments(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.Create("ANY", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
		ann := w.Customer(`{"source_id":"ann","email":"Ann@School.Example","birthdate":"1990-02-28","address":{"country":"PL"},"metadata":{"level":"Gold","visits":7}}`)
		w.Customer(`{"source_id":"bob"}`)
		for name, body := range map[string]string{
			"few":     `"customers":["` + ann.ID + `"]`,
			"gold":    `"type":"passive","filter":{"metadata.level":{"conditions":{"$in":["Gold","Silver"]}},"address.country":{"conditions":{"$is":"PL"}}}`,
			"either":  `"type":"auto-update","filter":{"junction":"or","metadata.visits":{"conditions":{"$more_than":[6]}},"source_id":{"conditions":{"$is":["bob"]}}}`,
			"buyers":  `"type":"auto-update","filter":{"summary.redemptions.total_redeemed":{"conditions":{"$more_than":[0]}}}`,
			"fresh":   `"type":"auto-update","filter":{"summary.orders.last_order_date":{"conditions":{"$less_than_ago":[60]}}}`,
			"old":     `"type":"auto-update","filter":{"created_at":{"conditions":{"$more_than_ago":[300]}}}`,
			"school":  `"type":"auto-update","filter":{"email":{"conditions":{"$ends_with":["@SCHOOL.example"]}}}`,
			"nowhere": `"type":"auto-update","filter":{"address.city":{"conditions":{"$is":["Ys"]}}}`,
		} {
			_, err := w.Segment(`{"name":"` + name + `",` + body + `}`)
			w.OK(err)
		}
		in := func(more, want string) {
			t.Helper()
			w.asked(more, func(r *redemption.Redemption) {
				got := ""
				for _, name := range []string{"few", "gold", "either", "buyers", "fresh", "old", "school", "nowhere", "none"} {
					switch in, known := r.InSegment(name); {
					case !known:
						got += name + "? "
					case in:
						got += name + " "
					}
				}
				if got != want {
					t.Errorf("%s: %q, want %q", more, got, want)
				}
			})
		}
		in("", "few? gold? either? buyers? fresh? old? school? nowhere? none? ")
		in(`,"customer":{"source_id":"ann"}`, "few gold either school none? ")
		in(`,"customer":{"source_id":"bob"}`, "either none? ")
		in(`,"customer":{"source_id":"eve","metadata":{"level":"Silver"},"address":{"country":"PL"}}`, "gold none? ")
		w.Redeem("ANY", `,"order":{"amount":100},"customer":{"source_id":"bob","metadata":{"level":"Gold"},"address":{"country":"PL"}}`)
		for i, g := range w.Core.Shards {
			w.OK(w.Domain.Views.WaitFor(context.Background(), i, g.State.LastSeq()))
		}
		in(`,"customer":{"source_id":"bob"}`, "gold either buyers fresh none? ")
		bobs, err := w.Customers.CustomerSegments(context.Background(), w.Call, "bob")
		w.OK(err)
		if len(bobs.Data) != 4 || bobs.Total != 4 {
			t.Errorf("%+v", bobs)
		}
		_, err = w.Customers.MergeCustomers(context.Background(), w.Call, "bob", &wire.CustomerMerge{From: "ann"})
		w.OK(err)
		in(`,"customer":{"source_id":"bob"}`, "few gold either buyers fresh school none? ")
	})
}
