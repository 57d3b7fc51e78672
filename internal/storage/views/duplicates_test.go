package views

import (
	"bytes"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// regulars is a world in which three customers of project 1 share two unlimited codes.
type regulars struct{ *world }

func newRegulars(w *world) regulars {
	w.customers, w.codes = nil, nil

	for len(w.customers) < 3 {
		known := slices.Clone(w.customers)
		w.customer()

		if added := w.customers[len(known):]; len(added) > 0 && (w.projectOf[added[0]] != 1 || slices.Contains(known, added[0])) {
			w.customers = known
		}
	}

	for range 2 {
		q := &shard.Create{Rules: testRules, Project: 1, Code: w.newCode(tables.Spec{Mask: tables.SpecLimit, Limit: tables.Unlimited})}
		reply := w.apply(0, shard.AppendCreate(w.header(journal.KindCreate, q.Code.Hash.Slot()), q))
		w.learn(0, Place{reply.Slot, reply.Ordinal})
	}

	return regulars{w}
}

// request redeems a code for the first customer.
func (r regulars) request(order string, amount int64) {
	code := r.codes[0].place
	q := &shard.Redeem{Ordinal: code.Ordinal, Project: 1, Order: amount, Currency: 840, Customer: r.customers[0],
		Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte(order))}

	if reply := r.apply(0, shard.AppendRedeem(r.header(journal.KindRedeem, code.Slot), q)); reply.Outcome != coupon.OK {
		r.t.Fatalf("redemption = %v", reply.Outcome)
	}
}

func (r regulars) shop(steps int) {
	actions := []func(){r.redeem, r.redeem, r.redeem, r.order, r.order, r.order, r.rollback, r.rollback, r.takeBack, r.takeBack, r.sale}

	for range steps {
		actions[r.c.Intn(len(actions))]()
	}
}

func (r regulars) wantTotals(v *Views, orders, amount int64) {
	r.t.Helper()
	catchUp(r.t, v, r.world)

	got, err := v.CustomerPast(1, []byte("next"), r.customers[0])
	if err != nil || got.Orders != orders || got.Order != amount {
		r.t.Errorf("totals = %d orders of %d, %v, want %d of %d", got.Orders, got.Order, err, orders, amount)
	}
}

// checkDuplicates compares the stored duplicates with a scan of the customer's requests.
func checkDuplicates(t *testing.T, v *Views, ids []coupon.ID) {
	t.Helper()

	for _, except := range []string{"", "order-1"} {
		stored, scanned := Counts{Orders: 2}, Counts{Orders: 2}

		must(t, v.read(func(sn *snapshot) error { return sn.removeDuplicates(&stored, 1, []byte(except), ids) }))
		must(t, v.read(func(sn *snapshot) error { return sn.dedupeOrders(&scanned, 1, []byte(except), ids) }))

		if stored != scanned {
			t.Fatalf("duplicates of %v except %q = %d orders of %d, want %d of %d",
				ids, except, 2-stored.Orders, -stored.Order, 2-scanned.Orders, -scanned.Order)
		}
	}
}

func TestStoredDuplicatesMatchAScan(t *testing.T) {
	c := seeded(t)

	for range 8 {
		r, fs := newRegulars(newWorld(t, 1, c)), vfs.NewMem()
		t.Cleanup(r.close)

		for range 3 {
			v := open(t, fs, r.world)
			t.Cleanup(func() { closeViews(t, v) })

			for range 20 {
				r.shop(3)
				catchUp(t, v, r.world)

				for merged := range r.customers {
					checkDuplicates(t, v, r.customers[:merged+1])
				}
			}
			closeViews(t, v)
		}

		if !bytes.Equal(content(t, fs), rebuilt(t, r.world)) {
			t.Fatal("the store differs from a rebuilt one")
		}
	}
}

// readCounter counts the records that are read from a journal.
type readCounter struct {
	Source
	reads atomic.Int64
}

func (c *readCounter) Record(seq uint64, rec *journal.Record) bool {
	c.reads.Add(1)

	return c.Source.Record(seq, rec)
}

func TestTotalsOfALongHistoryAreExactAndReadNoRecord(t *testing.T) {
	const orders = 1200

	r := newRegulars(newWorld(t, 1, seeded(t)))
	defer r.close()

	for i := range orders {
		r.request(fmt.Sprint("weekly-", i), 10000)
		r.request(fmt.Sprint("weekly-", i), 4000)
	}

	journal := &readCounter{Source: r.shards[0]}
	v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{journal}})
	must(t, err)
	defer closeViews(t, v)

	catchUp(t, v, r.world)
	journal.reads.Store(0)

	r.wantTotals(v, orders, orders*10000)
	if n := journal.reads.Load(); n != 0 {
		t.Errorf("records read = %d, want 0", n)
	}
}

func TestRequestsOfOneOrderAreBounded(t *testing.T) {
	r := newRegulars(newWorld(t, 1, seeded(t)))
	defer r.close()

	v := open(t, vfs.NewMem(), r.world)
	defer closeViews(t, v)

	for range orderExactMax {
		r.request("tab", 100)
	}
	r.wantTotals(v, 1, 100)

	r.request("tab", 100)
	r.wantTotals(v, 2, 200)
}

func TestOrderIsForeignOnlyIfAllItsRequestsAre(t *testing.T) {
	home, abroad := customerRequest{orderRequest: orderRequest{amount: 500}}, customerRequest{orderRequest: orderRequest{foreign: 1}}

	for _, requests := range [][]customerRequest{{home, abroad}, {abroad, abroad}} {
		var order repeatedOrder
		must(t, order.decode((&repeatedOrder{stored: true, requests: requests}).appendTo(nil)))

		if got, want := order.duplicatesOf(coupon.ID{}), (duplicates{orders: 1, foreign: 1}); got != want {
			t.Errorf("duplicates of %v = %v, want %v", requests, got, want)
		}
	}
}

// v1.5.0 continues with the store, but maintains neither the duplicates nor the stamp.
func TestTotalsSurviveAReturnToV150(t *testing.T) {
	u := upgradeTest{newWorld(t, 1, seeded(t)), vfs.NewMem()}
	t.Cleanup(u.close)

	r := newRegulars(u.world)
	r.request("a", 10000)
	r.request("a", 4000)

	v := u.open(u.fs, nil)
	r.wantTotals(v, 1, 10000)
	closeViews(t, v)

	r.request("b", 500)
	r.request("b", 700)

	u.edit(func(db *pebble.DB) {
		var mark watermark
		must(t, get(db, watermarkKey(0), &mark))

		p := newProjector(0, u.shards[0], db, mark, 1)
		p.restrictTo(layout{index: indexOfLists, reports: reportsVersion})
		projectSome(t, p, 2)

		stamp := indexStamp{version: indexVersion, seq: mark.seq}
		must(t, db.Set(indexStampKey(0), stamp.appendTo(nil), nil))
	})

	v, release := u.openHeld()
	r.wantTotals(v, 2, 10700)

	release()
	must(t, v.awaitUpgrade(t.Context()))
	r.wantTotals(v, 2, 10700)
	u.finish(v, u.fs)
}
