package views

import (
	"strconv"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// recordsPerPaidOrder counts a new customer, a redemption and the write that marks the order as paid.
const recordsPerPaidOrder = 3

// BenchmarkPaidOrders shows how the views' cost of a whole checkout grows with the store, by logging
// it for each tenth of the run. The views commit every 2,500 orders.
//
//	go test ./internal/storage/views -run '^$' -bench PaidOrders -benchtime 1x -checkouts 5000000
func BenchmarkPaidOrders(b *testing.B) {
	src := paidJournal{&madeJournal{record: paidOrderRecord}}
	v, err := Open(Config{FS: vfs.Default, Dir: b.TempDir(), Sources: []Source{src}})
	must(b, err)
	defer closeViews(b, v)

	orders := uint64(b.N) * *benchCheckouts
	tenth, start := max(orders/10, 1), processCPU(b)

	for n := uint64(1); n <= orders; n++ {
		last := n * recordsPerPaidOrder
		name := strconv.AppendUint(nil, last-1, 10)

		for range 6 { // two reservations and the redemption look twice each
			if found, err := v.HasOrder(1, name); found || err != nil {
				b.Fatalf("new order %s: found %v, error %v", name, found, err)
			}
		}

		if n%2500 == 0 {
			src.last.Store(last)
			v.Notify(0)
			must(b, v.WaitFor(b.Context(), 0, last))
		}

		if n%tenth == 0 {
			now := processCPU(b)
			b.Logf("up to %d orders: %d ns of CPU each", n, uint64(now-start)/tenth)
			start = now
		}
	}
}

type paidJournal struct{ *madeJournal }

func (j paidJournal) Event(id coupon.ID, rec *journal.Record) bool { return j.Record(id.Seq, rec) }

func paidOrderRecord(seq uint64, rec *journal.Record) {
	customer := 1 + (seq-1)/recordsPerPaidOrder

	switch seq % recordsPerPaidOrder {
	case 1:
		rec.Kind, rec.Flags, rec.ID = journal.KindCustomer, journal.RecordCreated, customerID(customer)
	case 2:
		checkoutRecord(seq, customer, rec)
	default:
		checkoutRecord(seq-1, customer, rec)
		rec.Kind, rec.Ref = journal.KindSale, rec.ID
		rec.ID.Seq = seq
	}
}
