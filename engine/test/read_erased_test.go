package test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without it the address and the phone number of an erased customer are read for ever, in the metadata of her orders,
// redemptions and events; or a return no longer knows that goods were in a sale.
func TestTextsAboutAnErasedCustomerAreGone(t *testing.T) {
	suite.Parallel(t)
	textsAreGone(t, newWorld(t, 1))
}

func textsAreGone(t *testing.T, w *world) {
	ctx := context.Background()
	_, err := w.campaigns.PutMetadataSchema(ctx, w.c, "", &wire.MetadataSchemaPut{RelatedObject: "order", Properties: wire.Raw(`{"color":{"type":"string","eq":["red","blue"],"optional":true}}`)})
	w.ok(err)
	const told = `{"deliver_to":"Main St 5","color":"red","sale":true,"floor":3}`
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	order := func(identity string) string {
		return fmt.Sprintf(`"customer":{"source_id":%q},"order":{"source_id":"o-%s","amount":5000,"metadata":%s,"items":[{"product_id":"p","amount":5000,"quantity":1,"metadata":%s}]},"metadata":%s`,
			identity, identity, told, told, told)
	}
	p := &past{world: w, codes: []string{"MANY"}}
	for _, identity := range []string{"ann", "bob"} {
		p.redemptions = append(p.redemptions, w.shop().Redeem("MANY", ","+order(identity)).ID)
		_, err = w.putOrder(fmt.Sprintf(`{"source_id":"s-%s","customer":{"source_id":%q},"amount":700,"metadata":%s}`, identity, identity, told))
		w.ok(err)
		_, err = w.events.TrackEvent(ctx, w.c, bootstraptest.Decode[wire.CustomEvent](t, fmt.Sprintf(`{"event":"called","customer":{"source_id":%q},"metadata":%s}`, identity, told)))
		w.ok(err)
	}
	p.give(p.redemptions[0], `{"metadata":`+told+`}`)
	all := func() string {
		t.Helper()
		orders, err := w.orders.Orders(ctx, w.c, OrderQuery{})
		w.ok(err)
		text, err := json.Marshal(orders)
		w.ok(err)
		return p.answers() + string(text) + w.export("redemption", `"parameters":{"fields":["id","metadata","order.metadata"]}`) + w.export("order", `"parameters":{"fields":["id","metadata"]}`)
	}
	const place, sale = "Main St 5", `"sale":true`
	before := all()
	w.ok(w.forget("", "ann"))
	after := all()
	// Bob's stay: as many as hers were, but for the rollback.
	if got, was := strings.Count(after, place), strings.Count(before, place); got == 0 || got > was/2 {
		t.Errorf("%q is read %d times, before %d times", place, got, was)
	}
	if got, was := strings.Count(after, sale), strings.Count(before, sale); got != was {
		t.Errorf("%s is read %d times, before %d times", sale, got, was)
	}
	w.ok(w.forget("", "bob"))
	if after = all(); strings.Contains(after, place) || !strings.Contains(after, `"color":"red"`) {
		t.Errorf("after both were erased:\n%s", after)
	}
	w.advance(day)
	w.archiveAll()
	if after = all(); strings.Contains(after, place) || !strings.Contains(after, sale) {
		t.Errorf("from the history:\n%s", after)
	}
	w.reopen()
	if strings.Contains(all(), place) {
		t.Error("it is back after a start")
	}
}

// Without it what a guest has said is lost when she turns out to be a customer, or read after she was erased.
func TestTextsOutliveAMerge(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	var redemptions []string
	for _, identity := range []string{`"email":"ann@a.example"`, `"phone":"+49 151 7654321"`, `"source_id":"ann"`} {
		r := w.shop().Redeem("MANY", `,"customer":{`+identity+`},"metadata":{"deliver_to":"Main St 5"}`)
		redemptions = append(redemptions, r.ID)
	}
	w.shop().Redeem("MANY", `,"customer":{"source_id":"ann","email":"ann@a.example"}`)
	_, err := w.merge("", "ann", redeemedBy(w, redemptions[1]))
	w.ok(err)
	_, err = w.put("", `{"source_id":"ann","name":"Ann"}`)
	w.ok(err)
	check := func(want string) {
		t.Helper()
		for i, id := range redemptions {
			r, err := w.orders.Redemption(ctx, w.c, id)
			w.ok(err)
			if got := string(r.Redemption.Metadata); got != want {
				t.Errorf("redemption %d has %s, want %s", i, got, want)
			}
		}
	}
	check(`{"deliver_to":"Main St 5"}`)
	w.ok(w.forget("", "ann"))
	check(`{}`)
}

func redeemedBy(w *world, redemption string) string {
	r, err := w.orders.Redemption(context.Background(), w.c, redemption)
	w.ok(err)
	return string(r.Redemption.CustomerID)
}

// Without it two requests that make the same customer known encrypt what they say with two keys, and one of these is lost.
func TestNewCustomerStrings(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	var going sync.WaitGroup
	for i := range 8 {
		going.Go(func() {
			r := w.shop().Redeem("MANY", `,"customer":{"source_id":"ann"},"metadata":{"deliver_to":"Main St 5"}`)
			if got, err := w.orders.Redemption(ctx, w.c, r.ID); err != nil || string(r.Metadata) != `{"deliver_to":"Main St 5"}` || string(got.Redemption.Metadata) != string(r.Metadata) {
				t.Errorf("%d: %v, %s", i, err, r.Metadata)
			}
		})
	}
	going.Wait()
	const item = `{"redeemables":[{"object":"voucher","id":"MANY"}],"customer":{"source_id":"bob"},"metadata":{"deliver_to":"Main St 6"}}`
	req, out := new(wire.BatchRequest), new(wire.BatchResponse)
	w.ok(req.Decode([]byte(`{"redemptions":[` + item + "," + item + "," + item + `]}`)))
	w.ok(w.redemption.RedeemBatch(ctx, w.c, req, out))
	for i, r := range out.Results {
		if r.Redemption == nil || string(r.Redemption.Metadata) != `{"deliver_to":"Main St 6"}` {
			t.Errorf("item %d of a batch: %+v", i, r)
		}
	}
}
