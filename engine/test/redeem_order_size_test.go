package test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// usualLines are lines as shops send them: ids, quantity, price, a name and a few fields of
// metadata, about 380 bytes each.
func usualLines(rng *rand.Rand, n int) string {
	lines := make([]string, n)
	for i := range lines {
		lines[i] = fmt.Sprintf(`{"source_id":"line-%d","product_id":"prod_%016x","sku_id":"sku_%016x","quantity":%d,"price":%d,`+
			`"product":{"name":"Organic cotton shirt no. %d with long sleeves"},"metadata":{"color":%q,"size":"%d","category":"clothing/shirts",`+
			`"brand":"Northwind","weight_grams":%d,"warehouse":"ROT-%d","season":"summer"}}`,
			i, rng.Uint64(), rng.Uint64(), 1+rng.IntN(4), 100+rng.IntN(10_000), rng.IntN(5000),
			[]string{"red", "navy blue", "anthracite"}[rng.IntN(3)], 36+rng.IntN(12), rng.IntN(900), rng.IntN(9))
	}
	return strings.Join(lines, ",")
}

const lockedCart = `,"session":{"type":"LOCK","key":"lockedCart"}`

// linesSent is what an answer says of the lines that were sent, without what it computed.
func linesSent(t *testing.T, items any) (out []map[string]any) {
	t.Helper()
	b, err := json.Marshal(items)
	if err == nil {
		err = json.Unmarshal(b, &out)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range out {
		for name := range line { // order: deletions only
			if strings.Contains(name, "amount") || name == "object" {
				delete(line, name)
			}
		}
	}
	return out
}

// Without it an order of 23 usual lines shows its discount in the lockedCart and is refused at
// the checkout. 500 lines are redeemed in every way there is, and are read back as they were
// sent: after a start, and from the history.
//
//test:norace
func TestOrdersOfFiveHundredLines(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("EACH", `{"discount":{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS"},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":900000000},"redemption":{"quantity":null}}`)
	lines := usualLines(suite.Rand(t), coupon.OrderItemsMax)
	order := `,"order":{"items":[` + lines + `]}`
	want := linesSent(t, json.RawMessage("["+lines+"]"))

	var ids []string
	redeemed := func(r *wire.Redemption) {
		t.Helper()
		if r == nil || r.Order == nil || !reflect.DeepEqual(linesSent(t, r.Order.Items), want) {
			t.Fatalf("the answer has other lines than the request: %.300v", r)
		}
		ids = append(ids, r.ID)
	}
	for _, code := range []string{"TEN", "EACH", "CARD"} {
		if v := w.shop().Validate(code, order); !v.Valid {
			t.Fatalf("%s: %+v", code, v.Redeemables)
		}
		redeemed(w.shop().Redeem(code, order))
		held := order + lockedCart
		if v := w.shop().Validate(code, held); !v.Valid || v.Session == nil {
			t.Fatalf("%s with a session: %+v", code, v.Redeemables)
		}
		redeemed(w.shop().Redeem(code, held))
	}
	if v := w.validateStack("TEN EACH CARD", order); !v.Valid {
		t.Fatalf("%+v", v.Redeemables)
	}
	together := w.redeemStack("TEN EACH CARD", order)
	redeemed(together.Parent)
	for i := range together.Redemptions {
		redeemed(&together.Redemptions[i])
	}
	req, out := new(wire.BatchRequest), new(wire.BatchResponse)
	item := `{"redeemables":[{"object":"voucher","id":"TEN"}],"idempotency_key":"%d"` + order + `}`
	w.ok(req.Decode([]byte(`{"redemptions":[` + fmt.Sprintf(item, 1) + `,` + fmt.Sprintf(item, 2) + `]}`)))
	w.ok(w.redemption.RedeemBatch(ctx, w.c, req, out))
	for _, r := range out.Results {
		redeemed(r.Redemption)
	}

	read := func(when string) {
		t.Helper()
		for _, id := range ids {
			r, err := w.orders.Redemption(ctx, w.c, id)
			w.ok(err)
			if !reflect.DeepEqual(linesSent(t, r.Redemption.Order.Items), want) {
				t.Fatalf("%s %s has other lines", when, id)
			}
		}
	}
	read("at once")
	w.reopen()
	read("after a start")
	w.advance(day + 1)
	w.archiveAll()
	if w.archivedRecords() == 0 {
		t.Fatal("nothing was archived")
	}
	read("from the history")
}

// Without it whoever buys 500 lines cannot bring them back: what came back of each line was
// to fit into the same 8 KiB.
func TestFiveHundredLinesAreReturned(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.shop().Create("EACH", `{"discount":{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS"},"redemption":{"quantity":null}}`)
	r := w.shop().Redeem("EACH", `,"order":{"items":[`+usualLines(suite.Rand(t), coupon.OrderItemsMax)+`]}`)
	req := new(wire.ReturnRequest)
	for i := range int64(coupon.OrderItemsMax) {
		req.Items = append(req.Items, wire.ReturnItem{Line: wire.Some(i), Quantity: wire.Some[int64](1)})
	}
	first, err := w.orders.Return(ctx, w.shop().Keyed("one of each"), r.ID, req)
	w.ok(err)
	req = &wire.ReturnRequest{Policy: wire.PolicyRecompute}
	for _, it := range first.Items {
		if it.Left > 0 {
			req.Items = append(req.Items, wire.ReturnItem{Line: wire.Some(it.Line), Quantity: wire.Some(it.Left)})
		}
	}
	rest, err := w.orders.Return(ctx, w.shop().Keyed("the rest"), r.ID, req)
	w.ok(err)
	if got := first.Amount + rest.Amount; len(first.Items) != coupon.OrderItemsMax || got != r.Order.TotalAmount || rest.RefundableAmount != 0 {
		t.Errorf("%d lines and %d came back of %d", len(first.Items), got, r.Order.TotalAmount)
	}
	_, err = w.orders.Rollback(ctx, w.c, r.ID, &wire.RollbackRequest{})
	w.ok(err)
}

// Without it a validation would say yes where the redemption says that the order is too
// large. HTTP bounds the body before; a Go program may ask for anything.
func TestValidationRejectsTheSameSizes(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	order := func(n int) string {
		return `,"order":{"amount":1000},"metadata":{"a":"` + strings.Repeat("x", n) + `"}`
	}
	size := func(n int) int {
		req := bootstraptest.Request(t, "TEN", order(n))
		return len(req.Order.AppendJSON(nil)) + len(req.Metadata)
	}
	highest := coupon.KeptBytesMax - size(0)
	w.shop().Redeem("TEN", order(highest))
	ctx, over := context.Background(), bootstraptest.Request(t, "TEN", order(highest+1))
	_, redeemed := w.shop().TryAs(w.c, "TEN", order(highest+1))
	_, asPath := w.redemption.ValidateVoucher(ctx, w.c, "TEN", over)
	_, explained := w.redemption.Explain(ctx, w.c, over)
	over.Session = bootstraptest.Request(t, "TEN", lockedCart).Session
	for what, err := range map[string]error{"redemption": redeemed, "older validation": asPath, "explanation": explained, // order: each for itself
		"validation":            w.redemption.Validate(ctx, w.c, bootstraptest.Request(t, "TEN", order(highest+1)), new(wire.ValidationResponse)),
		"session":               w.redemption.Validate(ctx, w.c, over, new(wire.ValidationResponse)),
		"several":               w.redemption.Validate(ctx, w.c, stack(t, "TEN OTHER", order(highest+1)), new(wire.ValidationResponse)),
		"redemption of several": w.Redeem(ctx, w.c, stack(t, "TEN OTHER", order(highest+1)), new(wire.RedeemResponse)),
	} {
		if e, ok := err.(*wire.Error); !ok || e.Key != wire.KeyInvalidPayload || e.Field != "order" || !strings.Contains(e.Details, "the limit is 256") {
			t.Errorf("%s of one byte too much: %v", what, err)
		}
	}
}

// Without it an order within every limit would be too large for the log: 30 codes that each
// do something to every line, in the words that take most room. A dry run agrees.
func TestTheLargestOrderFitsIntoOneEntry(t *testing.T) {
	w, rng := newWorld(t, 1), suite.Rand(t)
	noise := func(n int) string {
		b := make([]byte, n)
		for i := range b {
			b[i] = byte(rng.Uint32())
		}
		return base64.StdEncoding.EncodeToString(b)[:n]
	}
	var codes []string
	for i := range coupon.RedeemablesMax {
		codes = append(codes, fmt.Sprint("U", i))
		discount := `{"type":"PERCENT","percent_off":` + fmt.Sprint(1+i%5) + `,"effect":"APPLY_TO_ITEMS"}`
		if i%3 == 0 {
			var units []string
			for range 4 {
				units = append(units, fmt.Sprintf(`{"unit_off":1,"unit_type":%q,"effect":"ADD_NEW_ITEMS","product":{"id":%q,"source_id":%q,"price":1}}`,
					noise(8), noise(200), noise(200)))
			}
			discount = `{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[` + strings.Join(units, ",") + `]}`
		}
		w.shop().Create(codes[i], `{"discount":`+discount+`,"redemption":{"quantity":null}}`)
	}
	var lines []string
	for range coupon.OrderItemsMax - 10*4 {
		lines = append(lines, fmt.Sprintf(`{"price":%d,"metadata":{"a":%q}}`, rng.Int64N(1<<43), noise(490)))
	}
	more := `,"order":{"items":[` + strings.Join(lines, ",") + `]}`
	o := w.inFlight("size", strings.Join(codes, " "), more)
	cmd, err := o.Command()
	w.ok(err)
	if subsystem := domain.CommandBytesMax - len(cmd); len(more) < coupon.KeptBytesMax*9/10 || subsystem < domain.CommandBytesMax/8 {
		t.Errorf("an order of %d bytes takes %d, which leaves %d", len(more), len(cmd), subsystem)
	}
	for _, dry := range []string{`,"dry":true`, ""} {
		_, err := w.tryStack("all"+dry, strings.Join(codes, " "), more+dry)
		w.ok(err)
	}
}

// Without it a batch of large orders, asked of the engine itself, is more than the queue of a
// shard takes, and is refused however often it is sent.
func TestABatchOfTheLargestOrders(t *testing.T) {
	w, rng := newWorld(t, 1), suite.Rand(t)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	b := make([]byte, 150<<10)
	for i := range b {
		b[i] = byte(rng.Uint32())
	}
	noise := `,"order":{"amount":1000,"metadata":{"a":"` + base64.StdEncoding.EncodeToString(b) + `"}}`
	req, out := new(wire.BatchRequest), new(wire.BatchResponse)
	for i := range 60 { // 12 MB, and the queue holds 8
		item := wire.BatchItem{RedeemRequest: *bootstraptest.Request(t, "TEN", noise)}
		item.IdempotencyKey = fmt.Sprint(i)
		req.Redemptions = append(req.Redemptions, item)
	}
	w.ok(w.redemption.RedeemBatch(context.Background(), w.c, req, out))
	for i, r := range out.Results {
		if r.Redemption == nil {
			t.Fatalf("item %d: %+v", i, r.Error)
		}
	}
}

// Records of one code alone with more lines than there was room for have no discount: what
// was paid is still refunded, and only a new computation is refused.
func TestReturnsOfOlderFullRecords(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("MANY", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	r := w.shop().Redeem("MANY", wardrobe)
	id, _ := w.core.Secret.ParseID(coupon.PrefixRedemption, r.ID)
	s, err := orderstate.SaleOf(w.core.Shards[0], id, w.c.Caller.Project)
	w.ok(err)
	s.Steps[0].Discount = nil
	f := func(policy string) (*shard.Reversal, error) {
		back := &orders.ItemReturn{Service: w.Engine.orders, Call: &w.c, Group: w.core.Shards[0], Sold: s, Req: goodsOf("shirt", 1, policy)}
		return back.Command(t.Context())
	}
	_, err = f(wire.PolicyRecompute)
	if w.wants(err, wire.KeyInvalidRollbackParams); err.(*wire.Error).Field != "policy" {
		t.Errorf("%+v", err)
	}
	q, err := f("")
	w.ok(err)
	if got, err := orderstate.DecodeReturn(&journal.Record{Details: q.Details}); err != nil || got.Policy != discount.Keep || got.Sum.Total() != 1800 {
		t.Errorf("%+v, %v", got, err)
	}
}
