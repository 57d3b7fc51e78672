package orders_test

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// copiesOfLines counts the records that store lines.
func (w *world) copiesOfLines() (copies int) {
	g := w.Core.Shards[0]

	for seq := range g.State.LastSeq() {
		var rec journal.Record
		_, err := domain.StoredRecord(g, seq+1, &rec)
		w.OK(err)

		if journal.HasField(rec.Details, journal.TagItems) {
			copies++
		}
	}

	return copies
}

func (w *world) write(order, body string) string {
	w.Helper()

	req := new(wire.OrderPut)
	w.OK(req.Decode([]byte(body)))

	return w.json(w.Orders.UpdateOrder(w.Context(), w.Call, order, req))
}

// wantEngravings reads an order of checkout, which must have all of its lines.
func (w *world) wantEngravings(order string, want int) {
	w.Helper()

	got := w.json(w.Orders.Order(w.Context(), w.Call, order))
	if strings.Count(got, engraving) != want || !strings.Contains(got, `"p9"`) {
		w.Errorf("order = %s, want ten lines with %d engravings", got, want)
	}
}

func (w *world) erase(customer string) {
	w.Helper()

	_, err := w.Customers.DeleteCustomerPermanently(w.Context(), w.Call, customer)
	w.OK(err)
}

func (w *world) redeemAsPaid(order string, codes ...string) {
	req := w.checkout(order, codes...)
	req.Order.Status = wire.OrderPaid
	w.OK(w.Redemption.Redeem(w.Context(), w.Call, req, new(wire.RedeemResponse)))

	if !w.find(order).IsPaid() {
		w.Fatal("the redemption did not pay its order")
	}
}

func (w *world) create(order string) {
	req := w.checkout(order, "TEN")
	w.json(w.Orders.PutOrder(w.Context(), w.Call, &wire.OrderPut{Order: *req.Order, Customer: req.Customer}))
}

func TestLinesAreStoredOnce(t *testing.T) {
	for name, place := range map[string]func(*world){
		"one code":         func(w *world) { w.redeem("o", "TEN") },
		"stack":            func(w *world) { w.redeem("o", "ITEMS", "TEN") },
		"one code as paid": func(w *world) { w.redeemAsPaid("o", "TEN") },
		"stack as paid":    func(w *world) { w.redeemAsPaid("o", "ITEMS", "TEN") },
		"no redemption":    func(w *world) { w.create("o") },
	} {
		t.Run(name, func(t *testing.T) {
			w := withCheckoutCodes(bootstraptest.New(t, 1))

			place(w)
			w.write("o", `{"status":"PAID"}`)
			w.ArchiveEarly()
			w.write("o", `{"status":"FULFILLED","metadata":{"carrier":"post"}}`)

			if copies := w.copiesOfLines(); copies != 1 {
				t.Errorf("records with lines = %d, want 1", copies)
			}

			w.Close()
			w.Open()
			w.wantEngravings("o", 10)

			w.erase("ann")
			w.wantEngravings("o", 0)
		})
	}
}

func TestErasureCoversLinesThatWereRedeemedAnonymously(t *testing.T) {
	w := newCheckoutWorld(t)

	req := w.checkout("o", "TEN")
	req.Customer = nil
	w.OK(w.Redemption.Redeem(t.Context(), w.Call, req, new(wire.RedeemResponse)))

	w.write("o", `{"status":"PAID","customer":{"source_id":"ann"}}`)
	w.erase("ann")

	items, _, err := w.find("o").StoredLines()
	w.OK(err)

	if lines := string(wire.AppendItems(nil, items)); len(items) != 10 || strings.Contains(lines, engraving) {
		t.Errorf("lines of the write = %s, want ten without their metadata", lines)
	}
}

func TestStaleCopyWithEncryptedLinesIsAcceptedIfItRevertsNothing(t *testing.T) {
	w := newCheckoutWorld(t)
	w.create("o")

	copied := w.write("o", w.write("o", `{"status":"PAID"}`))
	w.Advance(time.Second)
	w.write("o", `{"metadata":{"parcels":2}}`)

	w.Call.Caller.Key++ // another program
	w.write("o", copied)
	w.wantEngravings("o", 10)
}

// Order "o" was created and then paid, and both writes stored its lines.
func TestWriteRefersToLinesOfFormat6(t *testing.T) {
	recorded, _ := bootstraptest.Recorded(t, "format6-copied-lines")
	w := &world{recorded}

	w.write("o", `{"status":"FULFILLED"}`)

	if copies := w.copiesOfLines(); copies != 2 {
		t.Errorf("records with lines = %d, want 2", copies)
	}

	w.wantEngravings("o", 10)
}
