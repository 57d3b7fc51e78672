package test

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func shopOrderFor(number string, amount int64) string {
	return fmt.Sprintf(`,"order":{"source_id":%q,"amount":%d}`, number, amount)
}

// keySource changes the setting of the project, as one that was made by an older release has it.
func (w *world) keySource(source string) {
	w.t.Helper()
	reply, err := w.core.Change(w.t.Context(), catalog.Header{NotAfter: w.core.NotAfter()},
		&catalog.UpdateProject{Project: w.c.Caller.Project, IdempotencySource: catalog.Set(source)})
	w.ok(err)
	w.ok(w.core.RaiseFence(w.t.Context(), &w.c, reply.Fence))
}

// tryPart asks a card for a part of what the order costs.
func (w *world) tryPart(key, card string, credits int64, more string) (*wire.Redemption, error) {
	w.t.Helper()
	var req wire.RedeemRequest
	w.ok(req.Decode([]byte(fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":%q,"gift":{"credits":%d}}]%s}`, card, credits, more))))
	var out wire.RedeemResponse
	if err := w.Redeem(w.t.Context(), w.shop().Keyed(key), &req, &out); err != nil {
		return nil, err
	}
	return &out.Redemptions[0], nil
}

// has fails unless the card has this balance.
func (w *world) has(code string, want int64) {
	w.t.Helper()
	if b := w.shop().Voucher(code).Gift.Balance.Value; b != want {
		w.t.Fatalf("%s has %d, want %d", code, b, want)
	}
}

// Without it a shop whose payment fails, and which redeems the card again under a new key, takes the
// order's amount twice; or the card pays what a code has taken off already.
func TestCardPaysOncePerOrderWithAnyKey(t *testing.T) {
	suite.Parallel(t)
	for _, source := range []string{"header", "tracking_id", core.SourceOrderSource, core.SourceOrder} {
		t.Run(source, func(t *testing.T) {
			w := newWorld(t, 1)
			w.keySource(source)
			w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
			for _, card := range []string{"A", "B", "C", "D"} {
				w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":20000}}`)
			}
			w.shop().Create("FIFTY", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
			first, second := map[string]string{}, 0
			pay := func(code, more string, want int64) {
				t.Helper()
				second++
				r, err := w.shop().Try(fmt.Sprint("key-", second), code, more)
				w.ok(err)
				if r.Amount.Value != want || first[code] != "" && r.ID != first[code] {
					t.Fatalf("%s pays %d by %s, want %d by %s", code, r.Amount.Value, r.ID, want, first[code])
				}
				if first[code] == "" {
					first[code] = r.ID
				}
			}
			check := func(when string) {
				t.Helper()
				t.Log(when)
				pay("A", shopOrderFor("o-1", 5000), 5000)
				w.has("A", 15000)
				pay("FIFTY", shopOrderFor("o-2", 5000), 5000) // it is empty
				pay("B", shopOrderFor("o-3", 10000), 9000)    // behind the code of another request
				w.has("B", 11000)
				_, err := w.shop().Try("", "A", shopOrderFor("o-1", 6000)) // another amount
				w.wants(err, wire.KeyIdempotencyKeyConflict)
			}
			_, err := w.shop().Try("code", "TEN", shopOrderFor("o-3", 10000))
			w.ok(err)
			check("at once")
			check("again")
			w.reopen()
			check("after a restart")
			w.advance(2 * day)
			w.archiveAll()
			check("from the history")
			w.reopen()
			check("from the history, after a restart")

			// Two cards share an order; and one pays the rest, where the shop asks for that.
			for _, card := range []string{"C", "D"} {
				_, err := w.tryPart("half", card, 5000, shopOrderFor("o-4", 10000))
				w.ok(err)
				w.has(card, 15000)
			}

			w.rollBack(first["A"]) // then it is another payment
			delete(first, "A")
			pay("A", shopOrderFor("o-1", 4000), 4000)
			w.has("A", 16000)
		})
	}
}

// Without it a card that pays by steps pays the first of them only.
func TestCardPaysInStepsUpToRemainder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	step := func(key string, credits, left int64) {
		t.Helper()
		_, err := w.tryPart(key, "CARD", credits, shopOrderFor("o-1", 5000))
		w.ok(err)
		w.has("CARD", left)
	}
	step("a", 1000, 4000)
	step("a", 1000, 4000)
	step("b", 1000, 3000) // 20.00 are paid
	step("c", 2500, 500)
	step("d", 1000, 500) // 5.00 are left of the order
	step("e", 500, 0)
	step("f", 500, 0)
}

// Without it two requests at one instant both find that nothing was paid.
func TestCardsPayOnceUnderConcurrency(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000000}}`)
	w.shop().Create("TEN", `{"discount":{"type":"AMOUNT","amount_off":1000},"redemption":{"quantity":null}}`)
	for order := range 10 {
		var asking sync.WaitGroup
		for key := range 8 {
			for _, code := range []string{"CARD", "TEN"} {
				asking.Go(func() {
					_, err := w.shop().Try(fmt.Sprint(code, order, key), code, shopOrderFor(fmt.Sprint("o-", order), 5000))
					if err != nil && (code == "CARD" || bootstraptest.KeyOf(err) != wire.KeyNoEffect) { // the card was first, and has paid all
						t.Error(err)
					}
				})
			}
		}
		asking.Wait()
	}
	if used, paid := w.used("TEN"), 1000000-w.shop().Voucher("CARD").Gift.Balance.Value; used > 10 || paid != 50000-1000*used || w.used("CARD") != 10 {
		t.Errorf("the code was used %d times, the card %d times for %d", used, w.used("CARD"), paid)
	}
}

// Without it a code takes its discount off an order twice, where the payment fails and the shop asks
// again under a new key.
func TestCodeIsRedeemedOncePerOrderWithAnyKey(t *testing.T) {
	w := newWorld(t, 1)
	if p, err := w.access.Project(t.Context(), w.c); err != nil || p.IdempotencySource != core.SourceOrder {
		t.Fatalf("a new project: %+v, %v", p, err)
	}
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.shop().Add(w.shop().TenPercent("ten", "", "").ID, "ONCE", `{}`)
	r := suite.Rand(t)
	for _, code := range []string{"MANY", "ONCE"} {
		first, err := w.shop().Try("k-1", code, paidOrder("o-1", "PAID", 3000))
		w.ok(err)
		for i := range 12 {
			again, err := w.shop().Try(fmt.Sprint("again-", i), code, paidOrder("o-1", "FULFILLED", 3000))
			if err != nil || again.ID != first.ID || w.used(code) != 1 {
				t.Fatalf("%s, %d: %+v, %v", code, i, again, err)
			}
			_, err = w.shop().Try(fmt.Sprint("other-", i), code, paidOrder("o-1", "PAID", 3001))
			w.wants(err, wire.KeyIdempotencyKeyConflict)
			switch r.IntN(3) {
			case 0:
				w.reopen()
			case 1:
				w.advance(day + 1)
				w.archiveAll()
			}
		}
		w.rollBack(first.ID)
		next, err := w.shop().Try("k-2", code, paidOrder("o-1", "PAID", 3000))
		if err != nil || next.ID == first.ID {
			t.Errorf("%s after a rollback: %+v, %v", code, next, err)
		}
	}
	// A key still belongs to its request, whatever the order.
	_, err := w.shop().Try("k-3", "MANY", paidOrder("o-2", "PAID", 3000))
	w.ok(err)
	_, err = w.shop().Try("k-3", "MANY", paidOrder("o-3", "PAID", 3000))
	w.wants(err, wire.KeyIdempotencyKeyConflict)
}

// Without it a node that has not heard of a payment yet has the card pay again.
func TestCardsPayOnceAcrossNodes(t *testing.T) {
	c := newCluster(t, 3)
	w := c.leader()
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000000}}`)
	for order := range 10 {
		for i, at := range c.nodes {
			if _, err := at.shop().Try(fmt.Sprint("k", order, i), "CARD", shopOrderFor(fmt.Sprint("o-", order), 5000)); err != nil {
				t.Fatal(err)
			}
		}
	}
	w.has("CARD", 950000)
}

// Without it a till asks for money that the first request has paid: the answer to the second one says what
// the order costs behind its own codes alone.
func TestResponseReportsRemainingOrderAmount(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("TEN", `{"discount":{"type":"AMOUNT","amount_off":1000},"redemption":{"quantity":null}}`)
	for card, amount := range map[string]int{"A": 500000, "B": 300000, "C": 500000} { // order: they are independent
		w.shop().Create(card, fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d}}`, amount))
	}
	f := func(number, codes string, consents, amount, off, applied, left int64) {
		t.Helper()
		req := wire.RedeemRequest{Order: &wire.Order{SourceID: number, Amount: wire.Some(consents)}}
		for _, code := range strings.Fields(codes) {
			req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: code})
		}
		for _, hints := range []string{"dry", "redeemed", "again", "minimal"} {
			c, out := w.shop().Keyed(number+codes), new(wire.RedeemResponse)
			req.Dry, c.Minimal = hints == "dry", hints == "minimal"
			w.ok(w.Redeem(t.Context(), c, &req, out))
			if o := out.Order; o.Amount != amount || o.TotalDiscountAmount != off || o.TotalAppliedDiscountAmount != applied || o.TotalAmount != left {
				t.Errorf("%s on %s, %s: %+v", codes, number, hints, o)
			}
		}
		shown, err := w.orders.Order(t.Context(), w.c, number)
		w.ok(err)
		if shown.TotalAmount != left {
			t.Errorf("%s shows %d to pay, the answer %d", number, shown.TotalAmount, left)
		}
	}
	f("o-1", "FIFTH", 1000000, 1000000, 200000, 200000, 800000)
	f("o-1", "A", 1000000, 1000000, 700000, 500000, 300000)
	f("o-1", "B", 1000000, 1000000, 1000000, 300000, 0)
	f("o-2", "FIFTH", 10000, 10000, 2000, 2000, 8000)
	f("o-2", "TEN C", 10000, 10000, 10000, 8000, 0)
	f("o-3", "FIFTH", 10000, 10000, 2000, 2000, 8000)
	f("o-3", "C", 8000, 10000, 10000, 8000, 0) // the shop says what the first has left
}

// Without it a second card pays what the first has paid already.
func TestTwoCardsPayNoMoreThanAnOrderCosts(t *testing.T) {
	w := newWorld(t, 1)
	for _, card := range []string{"A", "B", "C"} {
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":7000}}`)
	}
	_, err := w.shop().Try("a", "A", shopOrderFor("o-1", 10000))
	w.ok(err)
	r, err := w.shop().Try("b", "B", shopOrderFor("o-1", 10000))
	if w.ok(err); r.Amount.Value != 3000 || r.Order.TotalAmount != 0 {
		t.Errorf("the second card pays %d, and %d is left", r.Amount.Value, r.Order.TotalAmount)
	}
	_, err = w.shop().Try("c", "C", shopOrderFor("o-1", 10000))
	w.wants(err, wire.KeyNoEffect)
	w.has("C", 7000)
}
