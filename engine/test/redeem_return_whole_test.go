package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a shop refunds the goods of one order twice: once by the redemption of the discount code, and once by
// that of the gift card that another request has paid with.
func TestItemsAreReturnedOnceHoweverManyRequestsRedeemed(t *testing.T) {
	suite.Parallel(t)
	ctx := context.Background()
	for _, policy := range []string{wire.PolicyKeep, wire.PolicyRecompute} {
		for first := range 2 {
			t.Run(fmt.Sprint(policy, first), func(t *testing.T) {
				w := newWorld(t, 1)
				w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20}}`)
				w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500000}}`)
				order := `,"order":{"source_id":"o-1","items":[{"product_id":"sofa","price":600000},{"product_id":"chair","quantity":4,"price":100000}]}`
				ids := []string{w.shop().Redeem("FIFTH", order).ID, w.shop().Redeem("CARD", order).ID}
				w.has("CARD", 0)
				back := func(key string, at int, product string, units, want, card int64) {
					t.Helper()
					req := goodsOf(product, units, policy)
					req.Dry = true
					tried, err := w.orders.Return(ctx, w.shop().Keyed(key), ids[at], req)
					w.ok(err)
					req.Dry = false
					for _, replayed := range []bool{false, true} {
						out, err := w.orders.Return(ctx, w.shop().Keyed(key), ids[at], req)
						if w.ok(err); out.Amount != want || tried.Amount != want || out.Replayed != replayed || len(out.Redemptions) != 2 {
							t.Errorf("%s refunds %+v, want %d", key, out, want)
						}
						if read := bootstraptest.Decode[wire.Return](t, w.readReturn(out.ID)); read.Amount != want || read.RefundableAmount != out.RefundableAmount {
							t.Errorf("%s was %+v and is %+v", key, out, read)
						}
					}
					w.ledger("CARD", card)
				}
				// 3,000.00 of 10,000.00 were paid in money.
				if policy == wire.PolicyKeep {
					back("sofa", first, "sofa", 1, 180000, 300000)
				} else {
					back("sofa", first, "sofa", 1, 300000, 180000)
				}
				for at := range ids {
					_, err := w.orders.Return(ctx, w.shop().Keyed("again"), ids[at], goodsOf("sofa", 1, policy))
					w.wants(err, wire.KeyInvalidRollbackParams)
				}
				w.reopen()
				w.advance(2 * day)
				w.archiveAll()
				if policy == wire.PolicyKeep {
					back("chairs", 1-first, "chair", 4, 120000, 500000)
				} else {
					back("chairs", 1-first, "chair", 4, 0, 500000)
				}
				_, err := w.orders.Return(ctx, w.shop().Keyed("again"), ids[first], goodsOf("chair", 1, policy))
				w.wants(err, wire.KeyInvalidRollbackParams)
				shown, err := w.orders.Order(ctx, w.c, "o-1") // it asks for no money again
				if w.ok(err); shown.TotalAmount == 0 || shown.TotalAmount != shown.ReturnedAmount.Value {
					t.Errorf("after all came back: %s", jsonOf(t, shown))
				}
			})
		}
	}
}

func (w *world) readReturn(id string) string {
	w.t.Helper()
	entry, err := w.orders.Redemption(context.Background(), w.c, id)
	w.ok(err)
	return jsonOf(w.t, entry.Return)
}

// Orders of several requests, of codes, promotions of one discount, and cards, with rollbacks before and after: what
// is refunded is what was paid in money, and the cards get theirs, whichever redemption a return names.
func TestReturnsToSeveralRequestsAddUp(t *testing.T) {
	w, rng, ctx := newWorld(t, 1), suite.Rand(t), context.Background()
	w.shop().TenPercent("Sale", "", `,"redemption":{"quantity":null}`)
	w.shop().Add("Sale", "TEN", `{}`)
	w.shop().Create("OFF", `{"redemption":{"quantity":null},"discount":{"type":"AMOUNT","amount_off":700}}`)
	w.shop().Create("CHEAP", `{"redemption":{"quantity":null},"discount":{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":null}}`)
	for n := range 60 {
		cards := []string{fmt.Sprint("A", n), fmt.Sprint("B", n)}
		for _, card := range cards {
			w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":900}}`)
		}
		order := fmt.Sprintf(`,"order":{"source_id":"o-%d","items":[{"product_id":"cap","quantity":%d,"price":%d},{"product_id":"pen","price":%d}]}`,
			n, 1+rng.IntN(3), 400+rng.IntN(900), 100+rng.IntN(500))
		requests := []string{[]string{"TEN", "OFF", "CHEAP", "TEN OFF"}[rng.IntN(4)], cards[0], cards[1]}
		rng.Shuffle(len(requests), func(i, j int) { requests[i], requests[j] = requests[j], requests[i] })
		var ids []string
		for i, codes := range requests[:2+rng.IntN(2)] {
			out, err := w.tryStack(fmt.Sprint("r", n, i), codes, order)
			if err != nil {
				continue // nothing is left of the order
			}
			id := out.Redemptions[0].ID
			if out.Parent != nil {
				id = out.Parent.ID
			}
			if rng.IntN(5) == 0 { // the payment failed
				_, err := w.orders.Rollbacks(ctx, w.c, id, &wire.RollbackRequest{})
				w.ok(err)
				continue
			}
			ids = append(ids, id)
		}
		if len(ids) == 0 {
			continue
		}
		sold, err := w.orders.Order(ctx, w.c, fmt.Sprint("o-", n))
		w.ok(err)
		refunded, left := int64(0), []int64{sold.Items[0].Quantity.Value, 1}
		for step := 0; left[0]+left[1] > 0; step++ {
			line := rng.IntN(2)
			if left[line] == 0 {
				continue
			}
			left[line]--
			req := &wire.ReturnRequest{Policy: []string{wire.PolicyKeep, wire.PolicyRecompute}[rng.IntN(2)],
				Items: []wire.ReturnItem{{Line: wire.Some(int64(line))}}, Rest: left[0]+left[1] == 0}
			out, err := w.orders.Return(ctx, w.shop().Keyed(fmt.Sprint("back", n, step)), ids[rng.IntN(len(ids))], req)
			if err != nil {
				t.Fatalf("%v after %v of %s: %v", req, left, jsonOf(t, sold), err)
			}
			if refunded += out.Amount; out.Amount < 0 || refunded > sold.TotalAmount {
				t.Fatalf("%d are refunded of %d for %v: %s", refunded, sold.TotalAmount, requests, jsonOf(t, sold))
			}
		}
		if refunded != sold.TotalAmount {
			t.Errorf("all came back, and %d of %d are refunded for %v", refunded, sold.TotalAmount, requests)
		}
		for _, card := range cards {
			w.ledger(card, 900)
		}
		for _, id := range ids {
			_, err := w.orders.Return(ctx, w.c, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}})
			w.wants(err, wire.KeyInvalidRollbackParams)
			_, err = w.orders.Rollbacks(ctx, w.c, id, &wire.RollbackRequest{})
			w.ok(err)
		}
		for _, card := range cards {
			w.ledger(card, 900)
		}
	}
	if strings.Contains(fmt.Sprint(w.used("TEN"), w.used("OFF")), "-") {
		t.Error("more uses came back than were taken")
	}
}
