package test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const someOf = `,"order":{"amount":1000},"options":{"application_mode":"PARTIAL"}`

// inFlight is a request that has looked and has nothing but the log before it.
func (w *world) inFlight(key, codes, more string) *redemption.Redemption {
	w.t.Helper()
	return w.inFlightWith(key, stack(w.t, codes, more))
}

func (w *world) inFlightWith(key string, req *wire.RedeemRequest) *redemption.Redemption {
	w.t.Helper()
	ctx, codes := context.Background(), req.Redeemables[0].ID
	c := w.shop().Keyed(key)
	r := w.redemption.NewRedemption(&c, req)
	w.ok(r.Begin(ctx))
	if w.look(r) {
		w.t.Fatalf("%s was decided without the log", codes)
	}
	return r
}

func (w *world) land(r *redemption.Redemption) shard.Reply {
	w.t.Helper()
	reply, err := r.Propose(context.Background())
	w.ok(err)
	return reply
}

// Without this the retry of an order redeems a second time when a code that the order
// names first comes into being while the first attempt is under way (P3).
func TestRetriesOfOrdersBesideANewCode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("OLD", `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("OTHER", `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	f := func(codes, created string) {
		t.Helper()
		before := w.used("OLD")
		first := w.inFlight(codes, codes, someOf)
		w.shop().Create(created, `{"discount":{"type":"AMOUNT","amount_off":10}}`)
		retry := w.inFlight(codes, codes, someOf)
		a, b := w.land(first), w.land(retry)
		if a.Outcome != coupon.OK || b.Outcome != coupon.OK || !b.Replayed || a.ID != b.ID || w.used("OLD") != before+1 {
			t.Errorf("%s: %+v, then %+v, %d uses", codes, a, b, w.used("OLD")-before)
		}
	}
	f("NEW1 OLD", "NEW1")
	f("NEW2 OLD OTHER", "NEW2")
	f("NEW3 NEW4 OLD", "NEW4")
	f("OLD NEW5 OTHER", "NEW5")
}

// What an order names first may be gone, and another code have its name before the key is
// forgotten: its retry is a retry still.
func TestRetriesOfOrdersWhoseFirstCodeIsCreatedAgain(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("GONE", `{"discount":{"type":"AMOUNT","amount_off":10}}`)
	w.shop().Create("OLD", `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	w.ok(w.vouchers.DeleteVoucher(context.Background(), w.c, "GONE"))
	w.advance(time.Hour.Milliseconds())
	first, err := w.tryStack("k", "GONE OLD", someOf)
	w.ok(err)
	w.advance(23 * time.Hour.Milliseconds())
	w.shop().Create("GONE", `{"discount":{"type":"AMOUNT","amount_off":10}}`)
	retry, err := w.tryStack("k", "GONE OLD", someOf)
	w.ok(err)
	if !retry.Parent.Replayed || retry.Parent.ID != first.Parent.ID || w.used("OLD") != 1 {
		t.Errorf("the retry: %s", retry.AppendJSON(nil))
	}
	w.advance(time.Hour.Milliseconds())
	if later, err := w.tryStack("k", "GONE OLD", someOf); err != nil || later.Parent.Replayed {
		t.Errorf("after a day: %v, %s", err, later.AppendJSON(nil))
	}
}

// One key is one request, whichever of them comes first: else who changes a cart and sends
// it again uses a code twice.
func TestAKeyIsForOneOrder(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"A", "B", "C"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	}
	conflict := func(key, first, then string) {
		t.Helper()
		_, err := w.tryStack(key, first, someOf)
		w.ok(err)
		w.reopen()
		_, err = w.tryStack(key, then, someOf)
		w.wants(err, wire.KeyIdempotencyKeyConflict)
	}
	conflict("1", "A B", "A")
	conflict("2", "A", "A B")
	conflict("3", "A B", "A C")
	conflict("4", "NONE A", "NONE B")
	conflict("6", "A B", "B A")
	one, other := w.inFlight("5", "A B", someOf), w.inFlight("5", "A C", someOf)
	if a, b := w.land(one), w.land(other); a.Outcome != coupon.OK || b.Outcome != coupon.KeyConflict {
		t.Errorf("at once: %+v, %+v", a, b)
	}
}

// An order that was cancelled is placed again under the same number, and only then: also
// when the code that it names first does not exist.
func TestCancelledOrdersArePlacedAgain(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	reply, err := w.core.Change(ctx, catalog.Header{NotAfter: w.core.NotAfter()},
		&catalog.UpdateProject{Project: w.c.Caller.Project, IdempotencySource: catalog.Set(core.SourceOrderSource)})
	w.ok(err)
	w.ok(w.core.RaiseFence(ctx, &w.c, reply.Fence))
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	}
	for i, codes := range []string{"NONE A B", "A B"} {
		order := fmt.Sprintf(`,"order":{"amount":1000,"source_id":"o-%d"},"options":{"application_mode":"PARTIAL"}`, i)
		place := func(before *wire.RedeemResponse) *wire.RedeemResponse {
			t.Helper()
			out, err := w.tryStack("", codes, order)
			w.ok(err)
			if same := before != nil && before.Parent.ID == out.Parent.ID; same != out.Parent.Replayed || before != nil && !same {
				t.Fatalf("%s: placed %s", codes, out.AppendJSON(nil))
			}
			return out
		}
		first := place(nil)
		place(first)
		_, err := w.orders.Rollback(ctx, w.c, first.Redemptions[0].ID, &wire.RollbackRequest{})
		w.ok(err)
		_, err = w.tryStack("", codes, order)
		w.wants(err, wire.KeyAlreadyRolledBack) // a part of it stands
		_, err = w.orders.Rollback(ctx, w.c, first.Parent.ID, &wire.RollbackRequest{})
		w.ok(err)
		w.reopen()
		second := place(nil)
		w.reopen()
		place(second)
	}
}

// A code whose text is the id of a voucher would be redeemed by the retry of who has
// redeemed the voucher by its id.
func TestNoCodeIsTheIDOfAVoucher(t *testing.T) {
	w := newWorld(t, 1)
	id := w.shop().Create("REAL", `{"discount":{"type":"AMOUNT","amount_off":1}}`).ID
	first, err := w.shop().Try("k", id, basket)
	w.ok(err)
	for _, text := range []string{id, " " + strings.ToUpper(id)} {
		_, err = w.vouchers.CreateVoucher(context.Background(), w.c, text, bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"AMOUNT","amount_off":1}}`))
		w.wants(err, wire.KeyInvalidCode)
		_, err = w.bulk.Jobs.Spec(t.Context(), w.c.Caller.Project, nil, bootstraptest.Decode[wire.VoucherImport](t, `{"code":"`+text+`","discount":{"type":"AMOUNT","amount_off":1}}`))
		w.wants(err, wire.KeyInvalidCode)
	}
	if again, err := w.shop().Try("k", id, basket); err != nil || again.ID != first.ID {
		t.Errorf("the retry: %v, %v", again, err)
	}
}
