package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// asking is a redemption on its way to the log that rests on its customer's past.
func (w *world) asking(code, more string) *redemption.Redemption {
	w.t.Helper()
	ctx := context.Background()
	r := w.redemption.NewRedemption(&w.c, bootstraptest.Request(w.t, code, more))
	w.ok(r.Begin(ctx))
	r.Past()
	w.look(r)
	return r
}

func (w *world) look(r *redemption.Redemption) (done bool) {
	w.t.Helper()
	_, done, err := r.Decide(context.Background())
	w.ok(err)
	return done
}

// Without this two orders at one instant are both a customer's first, or whoever leaves the
// customer out is new for ever.
func TestCustomerHistory(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	const ann, order = `,"customer":{"source_id":"ann"}`, `,"order":{"amount":5000}`
	f := func(identity string, want discount.Past) {
		t.Helper()
		if got, ok := w.asking("PLAIN", order+identity).Past(); !ok || got != want {
			t.Errorf("%s: %+v %v, want %+v", identity, got, ok, want)
		}
	}
	f("", discount.Past{Nobody: true})
	f(`,"customer":{"name":"Ann"}`, discount.Past{Nobody: true})
	f(ann, discount.Past{})

	one, other := w.asking("PLAIN", ann+order), w.asking("PLAIN", ann+order)
	if reply := w.land(one); reply.Outcome != coupon.OK {
		t.Fatalf("%+v", reply)
	}
	if reply := w.land(other); reply.Outcome != coupon.Reevaluate {
		t.Fatalf("a second first order: %+v", reply)
	}
	w.look(other)
	if got, ok := other.Past(); !ok || got != (discount.Past{Orders: 1, Spent: 5000, Redemptions: 1}) {
		t.Errorf("looked again: %+v %v", got, ok)
	}
	if reply := w.land(other); reply.Outcome != coupon.OK {
		t.Fatalf("%+v", reply)
	}
	late := w.asking("PLAIN", ann+order)
	_, err := w.orders.Rollback(t.Context(), w.c, w.core.Secret.FormatID(coupon.PrefixRedemption, w.newestOfKind(journal.KindRedeem)), &wire.RollbackRequest{})
	w.ok(err)
	if reply := w.land(late); reply.Outcome != coupon.Reevaluate {
		t.Fatalf("rests on an order that was given back: %+v", reply)
	}
	f(ann, discount.Past{Orders: 1, Spent: 5000, Redemptions: 1})
	f(`,"customer":{"source_id":"bob"}`, discount.Past{})
}

func (w *world) newestOfKind(kind journal.Kind) coupon.ID {
	state := w.core.Shards[0].State
	var rec journal.Record
	for seq := state.LastSeq(); seq > 0; seq-- {
		if state.Record(seq, &rec) && rec.Kind == kind {
			return rec.ID
		}
	}
	w.t.Fatalf("no %v", kind)
	return coupon.ID{}
}
