package events

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// warehouse keeps tables in memory, and fails as a database does.
type warehouse struct {
	queue
	mu          sync.Mutex // guards the fields below
	flaky       *rand.Rand
	place       string
	campaigns   map[string]queues.Campaign
	codes       map[string]queues.Code
	customers   map[string]queues.Customer
	orders      map[string]queues.Order
	redemptions map[string]queues.Redemption
	ledger      map[string]queues.Entry
}

// connection is one to a warehouse, with the place that it began at.
type connection struct {
	*warehouse
	from string
}

func (w *warehouse) OpenTables(context.Context, *queues.Settings, string) (queues.Tables, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return &connection{w, w.place}, nil
}

func (c *connection) Place() string { return c.from }

func (c *connection) Put(_ context.Context, b *queues.Batch) ([]queues.RefusedRow, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.from != c.place {
		return nil, queues.ErrMoved
	}
	lost := errors.New("connection lost")
	if c.flaky.IntN(10) == 0 {
		return nil, lost
	}
	if b.Anew || c.codes == nil {
		c.campaigns, c.codes, c.customers = map[string]queues.Campaign{}, map[string]queues.Code{}, map[string]queues.Customer{}
		c.orders, c.redemptions, c.ledger = map[string]queues.Order{}, map[string]queues.Redemption{}, map[string]queues.Entry{}
	}
	put(c.campaigns, b.Campaigns, func(r queues.Campaign) string { return r.ID })
	put(c.codes, b.Codes, func(r queues.Code) string { return r.ID })
	put(c.customers, b.Customers, func(r queues.Customer) string { return r.ID })
	put(c.orders, b.Orders, func(r queues.Order) string { return r.ID })
	put(c.redemptions, b.Redemptions, func(r queues.Redemption) string { return r.ID })
	put(c.ledger, b.Ledger, func(r queues.Entry) string { return r.ID })
	for _, id := range b.Erased {
		delete(c.customers, id)
		maps.DeleteFunc(c.customers, func(_ string, r queues.Customer) bool { return r.MergedInto == id })
	}
	c.place, c.from = b.Place, b.Place
	if c.flaky.IntN(10) == 0 { // the answer is lost, and nobody knows
		return nil, lost
	}
	return nil, nil
}

func put[T any](table map[string]T, rows []T, id func(T) string) {
	for _, row := range rows {
		table[id(row)] = row
	}
}

// differs compares the tables with the lists of the API, and says what is not the same.
func (w *warehouse) differs(of *world) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	ctx, page := of.Context(), queries.Page{Limit: 100}
	codes, err := of.Vouchers.Vouchers(ctx, of.Call, queries.VoucherQuery{Page: page})
	of.OK(err)
	ledger := map[string]int64{}
	for _, entry := range w.ledger {
		ledger[entry.CodeID] += entry.Amount
	}
	for _, v := range codes.Data {
		row := w.codes[v.ID]
		if row.Code != v.Code || row.Uses != v.Redemption.RedeemedQuantity || row.Active != v.Active || row.CustomerID != v.HolderID || row.CampaignID != v.CampaignID {
			return fmt.Sprintf("%s is %+v", v.Code, row)
		}
		if v.Gift != nil && (row.Balance == nil || *row.Balance != v.Gift.Balance.Value || ledger[v.ID] != v.Gift.Balance.Value || row.Currency != v.Gift.Currency) {
			return fmt.Sprintf("%s has %d, and here %+v with a ledger of %d", v.Code, v.Gift.Balance.Value, row, ledger[v.ID])
		}
	}
	orders, err := of.Orders.Orders(ctx, of.Call, queries.OrderQuery{Page: page})
	of.OK(err)
	for _, o := range orders.Data {
		row := w.orders[o.ID]
		if row.SourceID != o.SourceID || row.TotalAmount != o.TotalAmount || row.Amount != o.Amount || row.DiscountAmount != o.TotalDiscountAmount ||
			row.ReturnedAmount != o.ReturnedAmount.Or(0) || row.Status != o.Status || row.CustomerID != string(o.CustomerID) {
			return fmt.Sprintf("the order %+v is %+v", o, row)
		}
	}
	if len(orders.Data) != len(w.orders) {
		return fmt.Sprintf("%d orders of %d", len(w.orders), len(orders.Data))
	}
	stands := map[string]int64{}
	for _, r := range w.redemptions {
		stands["discount"] += r.DiscountAmount
		stands["gift"] += r.GiftAmount
		if r.GiftAmount > 0 {
			stands["gift"] -= r.GivenBack
		} else {
			stands["discount"] -= r.GivenBack
		}
		if w.orders[r.OrderID].ID == "" {
			return fmt.Sprintf("%+v has no order", r)
		}
	}
	left := int64(0)
	for _, o := range orders.Data {
		left += o.TotalDiscountAmount
	}
	if left != stands["discount"]+stands["gift"] {
		return fmt.Sprintf("orders have %d off, and redemptions %v", left, stands)
	}
	people, err := of.Customers.Customers(ctx, of.Call, queries.CustomerQuery{Page: page})
	of.OK(err)
	living := 0
	for _, row := range w.customers {
		if row.MergedInto == "" {
			living++
		}
	}
	for _, p := range people.Data {
		if w.customers[p.ID].SourceID != p.SourceID || w.customers[p.ID].Name != p.Name {
			return fmt.Sprintf("%+v is %+v", p, w.customers[p.ID])
		}
	}
	if living != len(people.Data) {
		return fmt.Sprintf("%d customers of %d", living, len(people.Data))
	}
	return ""
}

// Without it a report in SQL says something else than Scrip: after a lost answer, a change of the leader, an order that was
// changed or came back, and for a database that is new.
func TestTablesReflectCurrentState(t *testing.T) {
	rng := suite.Rand(t)
	db := &warehouse{flaky: rand.New(rand.NewPCG(rng.Uint64(), 1))}
	w := &world{World: bootstraptest.New(t, 1), queues: db}
	w.begin(nil)
	_, err := w.events.CreateSink(t.Context(), w.Call, &wire.SinkPut{Address: "postgres://db.internal/warehouse?sslmode=disable"})
	w.OK(err)
	same := func(what string) {
		t.Helper()
		says := ""
		defer func() {
			if t.Failed() {
				t.Log(says)
			}
		}()
		await.Until(t, what, func() bool {
			w.Advance(sinkBackoffMax)
			says = db.differs(w)
			return says == ""
		})
	}
	w.TenPercent("Spring", "", `,"redemption":{"quantity":null}`)
	w.Add("Spring", "TEN", `{}`)
	w.Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":700},"redemption":{"quantity":null}}`)
	var reds []string
	for i := range 20 {
		card := fmt.Sprint("CARD", i)
		w.Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		customer := fmt.Sprintf(`,"customer":{"source_id":"c%d","name":"N %d"},"order":{"source_id":"o%d","items":[{"product_id":"a","quantity":3,"price":1000}]}`, i%5, i%5, i)
		reds = append(reds, w.Redeem([]string{"TEN", "OFF", card}[rng.IntN(3)], customer).ID)
		if i == 10 {
			same("half of it")
			w.reopen(nil)
		}
	}
	for i, id := range reds {
		switch i % 4 {
		case 0:
			_, err = w.Orders.Rollback(t.Context(), w.Call, id, &wire.RollbackRequest{})
		case 1:
			_, err = w.Orders.Return(t.Context(), w.Call, id, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0}]}`))
		case 2:
			_, err = w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, fmt.Sprint("CARD", i), false)
		}
		w.OK(err)
	}
	w.OK(w.Customers.DeleteCustomer(t.Context(), w.Call, "c1"))
	gone := w.Voucher("CARD19").ID
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Forced(), "CARD19"))
	same("all changes")
	db.mu.Lock() // it is restored to when it was empty, and nothing happens here
	db.place, db.codes = "", nil
	db.mu.Unlock()
	same("what a restore of the database has lost")
	await.Until(t, "the end of a code", func() bool {
		db.mu.Lock()
		defer db.mu.Unlock()
		return db.codes[gone].Deleted
	})
	if slices.ContainsFunc(slices.Collect(maps.Values(db.customers)), func(c queues.Customer) bool { return c.Name == "N 1" }) {
		t.Error("the table still has the erased customer")
	}
	db.mu.Lock()
	db.place, db.codes = "", nil
	db.mu.Unlock()
	w.Create("NEXT", plainCode)
	same("a new database")
	w.Close()
}
