package test

import (
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a paid order that is sent again by another program of the same shop is a conflict:
// one writes codes in capitals, another knows customers by id.
func TestAResentOrderIsKnownUnderOtherNames(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
		w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
		const order = `,"order":{"source_id":"%s","amount":3000}`
		named := func(number, customer string) string {
			return fmt.Sprintf(order, number) + `,"customer":` + customer
		}
		for _, key := range []string{"", "checkout"} {
			number := "o-" + key
			first, err := w.shop().Try(key, "CARD", named(number, `{"source_id":"ann"}`))
			w.ok(err)
			for _, code := range []string{"CARD", "card", " Card "} {
				for _, customer := range []string{`{"source_id":"ann"}`, `{"id":"` + string(first.CustomerID) + `"}`, `{"id":"cust_elsewhere","source_id":"ann","name":"Ann"}`} {
					again, err := w.shop().Try(key, code, named(number, customer))
					if err != nil || again.ID != first.ID {
						t.Errorf("key %q, %q by %s: %+v, %v", key, code, customer, again, err)
					}
				}
				for _, more := range []string{named(number, `{"source_id":"bob"}`), fmt.Sprintf(order, number)} {
					_, err = w.shop().Try(key, code, more)
					w.wants(err, wire.KeyIdempotencyKeyConflict)
				}
			}
		}
		if b := w.shop().Voucher("CARD").Gift.Balance.Value; b != 4000 {
			t.Errorf("the card has %d", b)
		}
	})
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	first, err := w.tryStack("", "OFF CARD", paidOrder("s-1", "PAID", 3000))
	w.ok(err)
	again, err := w.tryStack("", "off card", paidOrder("s-1", "FULFILLED", 3000))
	if err != nil || again.Parent.ID != first.Parent.ID {
		t.Errorf("a stack in small letters: %v", err)
	}
	w.ok(w.customers.DeleteCustomer(context.Background(), w.c, "ann"))
	again, err = w.tryStack("", "OFF CARD", paidOrder("s-1", "FULFILLED", 3000))
	if err != nil || again.Parent.ID != first.Parent.ID {
		t.Errorf("after the customer was forgotten: %v", err)
	}
}

// Without this an order that was paid with a key is known by its amount alone when it is sent
// again without one: another customer gets the first one's redemption, and one of its codes
// a record that nobody can read.
func TestAKeyedOrderIsKnownWithoutItsKey(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"A", "B", "C"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	}
	const order = `,"order":{"source_id":"o-1","amount":5000}`
	first, err := w.tryStack("k", "A B", order+`,"customer":{"source_id":"ann"}`)
	w.ok(err)
	again, err := w.tryStack("", "A B", order+`,"customer":{"source_id":"ann"}`)
	if err != nil || again.Parent.ID != first.Parent.ID {
		t.Errorf("the same without its key: %v", err)
	}
	for codes, customer := range map[string]string{"A": "ann", "B": "ann", "A C": "ann", "B A": "ann", "A B": "bob"} {
		_, err := w.tryStack("", codes, order+`,"customer":{"source_id":"`+customer+`"}`)
		if bootstraptest.KeyOf(err) != wire.KeyIdempotencyKeyConflict {
			t.Errorf("%s by %s: %v", codes, customer, err)
		}
	}
}

// Without this a checkout that sorts its codes anew before a retry pays twice.
func TestIdempotencyKeyIgnoresCodeOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	for _, order := range []string{`,"order":{"source_id":"o-1","amount":2100}`, `,"order":{"amount":2100}`} {
		_, err := w.tryStack("pay"+order, "OFF CARD", order)
		w.ok(err)
		_, err = w.tryStack("pay"+order, "CARD OFF", order)
		w.wants(err, wire.KeyIdempotencyKeyConflict)
	}
	if b := w.shop().Voucher("CARD").Gift.Balance.Value; b != 6000 {
		t.Errorf("the card has %d", b)
	}
}

// Without this a shop that has the order's number for its key is refused once the order is shipped.
func TestKeyedOrderAcceptsStatusChanges(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	first, err := w.shop().Try("k", "CARD", paidOrder("o-1", "PAID", 3000))
	w.ok(err)
	again, err := w.shop().Try("k", "CARD", paidOrder("o-1", "FULFILLED", 3000))
	if err != nil || again.ID != first.ID || !again.Replayed {
		t.Errorf("%+v, %v", again, err)
	}
	for _, more := range []string{paidOrder("o-1", "PAID", 3001), paidOrder("o-2", "PAID", 3000), `,"customer":{"source_id":"ann"},"order":{"amount":4000}`} {
		_, err = w.shop().Try("k", "CARD", more)
		w.wants(err, wire.KeyIdempotencyKeyConflict)
	}
}

// Without this a retry is a conflict because the project's setting, or the release, changed in between.
func TestAKeyOutlivesTheSettingOfItsProject(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	for i, sources := range [][2]string{{"header", core.SourceOrderSource}, {core.SourceOrderSource, "header"}} {
		key := fmt.Sprint("k", i)
		w.source(sources[0])
		first, err := w.shop().Try(key, "CARD", paidOrder(key, "PAID", 3000))
		w.ok(err)
		w.source(sources[1])
		again, err := w.shop().Try(key, "CARD", paidOrder(key, "PAID", 3000))
		if err != nil || again.ID != first.ID {
			t.Errorf("%v: %+v, %v", sources, again, err)
		}
		_, err = w.shop().Try(key, "CARD", paidOrder(key, "PAID", 3001))
		w.wants(err, wire.KeyIdempotencyKeyConflict)
	}
}

// source sets what a request without a key goes by.
func (w *world) source(name string) {
	w.t.Helper()
	reply, err := w.core.Change(context.Background(), catalog.Header{NotAfter: w.core.NotAfter()},
		&catalog.UpdateProject{Project: w.c.Caller.Project, IdempotencySource: catalog.Set(name)})
	w.ok(err)
	w.ok(w.core.RaiseFence(context.Background(), &w.c, reply.Fence))
}

// Without this the second customer gets the first one's answer, and goods for nothing, because
// the number of both orders is "undefined".
func TestOrdersWithoutANumberAreNotOne(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null,"per_customer":1}}`)
	for i, number := range []string{"undefined", "null", "0", " ", "[object Object]", "NaN"} {
		for range 2 {
			r, err := w.shop().Try("", "CARD", fmt.Sprintf(`,"order":{"source_id":%q,"amount":100}`, number))
			if err != nil || r.Replayed {
				t.Errorf("%q: %+v, %v", number, r, err)
			}
		}
		if b := w.shop().Voucher("CARD").Gift.Balance.Value; b != int64(10000-200*(i+1)) {
			t.Errorf("%q: the card has %d", number, b)
		}
		w.adds(number)
		for _, mail := range []string{"ann", "bob"} {
			_, err := w.shop().Try("", "ONCE", fmt.Sprintf(`,"order":{"amount":1000},"customer":{"source_id":%q,"email":"%s%d@example.com"}`, number, mail, i))
			if err != nil {
				t.Errorf("a guest %q, %s: %v", number, mail, err)
			}
		}
	}
}

// adds adds money twice under a name that is none.
func (w *world) adds(source string) {
	w.t.Helper()
	before := w.shop().Voucher("CARD").Gift.Balance.Value
	for _, amount := range []int64{50, 50, -100} {
		_, err := w.vouchers.ChangeBalance(context.Background(), w.c, "CARD", &wire.BalanceChange{Amount: wire.Some(amount), SourceID: source})
		w.ok(err)
	}
	if after := w.shop().Voucher("CARD").Gift.Balance.Value; after != before {
		w.t.Errorf("%q: %d became %d", source, before, after)
	}
}

// Without this a client that moved here and kept the ids of before is refused, though it names its
// customer by the source id, too.
func TestSourceIDsOverrideForeignIDs(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	known, err := w.shop().Try("", "MANY", `,"customer":{"source_id":"ann"}`)
	w.ok(err)
	again, err := w.shop().Try("", "MANY", `,"customer":{"id":"cust_Old17","source_id":"ann"}`)
	if err != nil || again.CustomerID != known.CustomerID {
		t.Errorf("%+v, %v", again, err)
	}
	_, err = w.shop().Try("", "MANY", `,"customer":{"id":"cust_Old17"}`)
	w.wants(err, wire.KeyResourceNotFound)
}
