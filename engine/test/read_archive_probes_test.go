package test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

const twoUnits = `"items":[{"product_id":"x","quantity":2,"price":900}]`

// oldOrders is a shop with two orders in the first segment of its archive.
type oldOrders struct {
	*world
	returned, kept *wire.RedeemResponse
	single         *wire.Redemption
}

func newOldOrders(t *testing.T) *oldOrders {
	o := &oldOrders{world: newWorld(t, 1)}

	_, err := o.access.UpdateProject(t.Context(), o.c, &wire.ProjectUpdate{IdempotencySource: core.SourceOrder})
	o.ok(err)

	for _, code := range []string{"A", "B"} {
		o.shop().Create(code, tenPercentManyTimes)
	}

	o.returned = o.redeemStack("A B", `,"order":{"source_id":"returned",`+twoUnits+`}`)
	o.kept = o.redeemStack("A B", `,"order":{"source_id":"kept",`+twoUnits+`}`)
	o.single = o.checkOut("single")
	o.archiveDays(1)

	return o
}

func (o *oldOrders) checkOut(order string) *wire.Redemption {
	return o.shop().Redeem("A", fmt.Sprintf(`,"order":{"source_id":%q,"amount":1000}`, order))
}

// archiveDays adds a segment for each day.
func (o *oldOrders) archiveDays(days int) {
	for range days {
		o.shop().Redeem("B", tenDollars)
		o.advance(day)
		o.archiveAll()
	}
}

func (o *oldOrders) returnOneUnit() {
	request := bootstraptest.Decode[wire.ReturnRequest](o.t, `{"items":[{"line":0,"quantity":1}]}`)
	_, err := o.Return(o.t.Context(), o.shop().Keyed(fmt.Sprint("return-", o.keys.Add(1))), o.returned.Parent.ID, request)
	o.ok(err)
}

// read returns the responses about both orders.
func (o *oldOrders) read() string {
	var responses []any
	add := func(response any, err error) {
		o.ok(err)
		responses = append(responses, response)
	}

	for _, sale := range []*wire.RedeemResponse{o.returned, o.kept} {
		add(o.orders.Order(o.t.Context(), o.c, sale.Order.ID))
		add(o.orders.Redemption(o.t.Context(), o.c, sale.Parent.ID))
	}

	text, err := json.Marshal(responses)
	o.ok(err)

	return string(text)
}

// probesOf counts the segments that an action probes, once the views are current.
func (o *oldOrders) probesOf(action func()) uint64 {
	o.ok(o.customers.AwaitViews(o.t.Context()))

	archive := o.core.Shards[0].History
	before := archive.Stats().Probes
	action()

	return archive.Stats().Probes - before
}

func TestOrderLookupsDoNotProbeEverySegment(t *testing.T) {
	o := newOldOrders(t)
	o.returnOneUnit()
	want := o.read()

	lookups := map[string]func(){
		"read": func() {
			if got := o.read(); got != want {
				t.Errorf("responses = %s, want %s", got, want)
			}
		},
		"repeated checkout": func() {
			if got := o.checkOut("single"); got.ID != o.single.ID {
				t.Errorf("redemption = %s, want %s", got.ID, o.single.ID)
			}
		},
		"new checkout": func() { o.checkOut(fmt.Sprint("new-", o.keys.Add(1))) },
	}

	for _, days := range []int{4, 36} {
		o.archiveDays(days)

		for name, lookup := range lookups {
			if probes := o.probesOf(lookup); probes != 0 {
				t.Errorf("%s: %d probes in %d segments, want 0", name, probes, o.core.Shards[0].History.Stats().Segments)
			}
		}
	}
}

func TestOrderLookupsCoverWhatTheViewsLack(t *testing.T) {
	for name, breakViews := range map[string]func(*bootstraptest.World) (resume func()){
		"lagging":    (*bootstraptest.World).FreezeViews,
		"rebuilding": (*bootstraptest.World).DiscardViews,
	} {
		t.Run(name, func(t *testing.T) {
			o := newOldOrders(t)
			g := o.core.Shards[0]

			resume := breakViews(o.shop())

			// Only the search of the archive gets the broken views. Other reads would wait for them.
			broken, working := o.domain.Views, o.domain.Follow.Load()
			o.domain.Views = working

			rolledBack := o.shop().Redeem("B", tenDollars)
			_, err := o.Rollback(t.Context(), o.c, rolledBack.ID, new(wire.RollbackRequest))
			o.ok(err)
			late := o.checkOut("late")
			o.archiveDays(3)

			o.domain.Follow.Store(broken)
			before := g.History.Stats().Probes

			got, err := o.orders.Redemption(t.Context(), o.c, rolledBack.ID)
			o.ok(err)
			if status := got.Redemption.Status; status != wire.StatusRolledBack {
				t.Errorf("status = %s, want %s", status, wire.StatusRolledBack)
			}

			for order, want := range map[string]string{"single": o.single.ID, "late": late.ID} {
				if got := o.checkOut(order); got.ID != want {
					t.Errorf("order %s: redemption = %s, want %s", order, got.ID, want)
				}
			}

			if g.History.Stats().Probes == before {
				t.Error("the archive was not searched")
			}

			o.domain.Follow.Store(working)
			o.node.WakeReaders(0)
			resume()
		})
	}
}
