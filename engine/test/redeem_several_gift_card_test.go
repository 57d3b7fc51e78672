package test

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Two cards pay for one order beside a discount; the answer says which
// paid what, so that one alone can be given back; and the ledgers add up.
func TestCardsInAStack(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
		w.shop().Create("C1", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)
		w.shop().Create("C2", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
		r := w.redeemStack("TEN C1 C2", `,"order":{"amount":1000}`)
		if r.Order.TotalAmount != 0 || r.Redemptions[1].Gift.Amount != 300 || r.Redemptions[2].Gift.Amount != 600 {
			t.Fatalf("%s", r.AppendJSON(nil))
		}
		one, err := w.orders.Rollback(ctx, w.shop().Keyed("one"), r.Redemptions[1].ID, &wire.RollbackRequest{Amount: wire.Some[int64](100)})
		w.ok(err)
		if one.Gift.Amount != 100 {
			t.Errorf("%s", one.AppendJSON(nil))
		}
		w.ledger("C1", 100)
		w.ledger("C2", 400)
		_, err = w.orders.Rollbacks(ctx, w.shop().Keyed("all"), r.Parent.ID, &wire.RollbackRequest{Amount: wire.Some[int64](5)})
		w.wants(err, wire.KeyInvalidRollbackParams)
		all, err := w.orders.Rollbacks(ctx, w.shop().Keyed("all"), r.Parent.ID, &wire.RollbackRequest{})
		w.ok(err)
		if len(all.Rollbacks) != 3 {
			t.Errorf("%s", all.AppendJSON(nil))
		}
		w.ledger("C1", 300)
		w.ledger("C2", 1000)
		if uses := w.used("TEN"); uses != 0 {
			t.Errorf("uses %d", uses)
		}
		asked := stack(t, "C1 C2", `,"order":{"amount":1000}`)
		asked.Redeemables[0].Gift.Credits = wire.Some[int64](301)
		w.wants(w.Redeem(ctx, w.c, asked, new(wire.RedeemResponse)), wire.KeyGiftAmountExceeded)
	})
}

// Orders that share a card at one instant are each computed from what was really
// left on it.
func TestAStackUnderLoad(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	w.shop().Create("REST", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	var wg sync.WaitGroup
	for i := range 12 {
		wg.Go(func() {
			out := new(wire.RedeemResponse)
			err := w.Redeem(context.Background(), w.shop().Keyed(fmt.Sprint("g", i)),
				stack(t, "CARD REST", `,"order":{"amount":300},"options":{"application_mode":"PARTIAL"}`), out)
			if err != nil || out.Order.TotalAmount != 0 {
				t.Errorf("%v: %s", err, out.AppendJSON(nil))
			}
		})
	}
	wg.Wait()
	w.ledger("CARD", 0)
	w.ledger("REST", 100000-(12*300-1000))
}

// Without it somebody who only wanted to know would use up a code, reserve it, or be told
// something else than what then happens.
func TestADryRunHasNoEffect(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)
	const order = `,"order":{"items":[{"product_id":"p","amount":1000}]}`
	before := w.core.Shards[0].Log.Status().Applied
	dry, err := w.tryStack("k", "TEN CARD", order+`,"dry":true`)
	w.ok(err)
	one, err := w.shop().Try("k1", "CARD", order+`,"dry":true,"now":"2030-01-01T00:00:00Z"`)
	w.ok(err)
	if one.ID != "" || !one.Dry || one.Gift.Amount != 300 || dry.Parent.ID != "" || !dry.Redemptions[0].Dry {
		t.Errorf("%s\n%s", one.AppendJSON(nil), dry.AppendJSON(nil))
	}
	if v := w.shop().Validate("CARD", order+`,"dry":true,"session":{"type":"LOCK","key":"x"}`); !v.Valid || v.Session != nil {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	if after := w.core.Shards[0].Log.Status().Applied; after != before {
		t.Errorf("%d log entries came of it", after-before)
	}
	_, err = w.shop().Try("k", "TEN", order+`,"now":"2030-01-01T00:00:00Z"`)
	w.wants(err, wire.KeyInvalidPayload)
	real, err := w.tryStack("k", "TEN CARD", order)
	w.ok(err)
	if a, b := taken(dry.Order), taken(real.Order); a != b || dry.Redemptions[1].Gift.Amount != 300 {
		t.Errorf("dry run %s, done %s", a, b)
	}
}
