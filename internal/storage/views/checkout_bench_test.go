package views

import (
	"flag"
	"math/rand/v2"
	"runtime"
	"strconv"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

var benchCheckouts = flag.Uint64("checkouts", 500_000, "length of the sale in BenchmarkCheckouts")

// BenchmarkCheckouts measures what the views cost per checkout: the lookup of its order,
// projection, flushes and compactions. The views commit every 20,000 checkouts, which is about
// a second of a flash sale.
//
//	go test ./internal/storage/views -run '^$' -bench Checkouts -benchtime 1x -checkouts 5000000
func BenchmarkCheckouts(b *testing.B) {
	b.Run("new", func(b *testing.B) { benchmarkCheckouts(b, newCustomerRecord, 2) })
	b.Run("returning", func(b *testing.B) { benchmarkCheckouts(b, returningCustomerRecord, 1) })
}

func benchmarkCheckouts(b *testing.B, record func(uint64, *journal.Record), recordsEach uint64) {
	src := &madeJournal{record: record}
	v, err := Open(Config{FS: vfs.Default, Dir: b.TempDir(), Sources: []Source{src}})
	must(b, err)
	defer closeViews(b, v)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	start := processCPU(b)
	checkouts := uint64(b.N) * *benchCheckouts
	var name []byte
	for n := uint64(1); n <= checkouts; n++ {
		seq := n * recordsEach
		name = strconv.AppendUint(name[:0], seq, 10)
		if found, err := v.HasOrder(1, name); found || err != nil {
			b.Fatalf("new order %s: found %v, error %v", name, found, err)
		}
		if n%20_000 == 0 || n == checkouts {
			src.last.Store(seq)
			v.Notify(0)
			followed(v, seq)
		}
	}
	must(b, v.db.Flush())
	for v.db.Metrics().Compact.NumInProgress > 0 {
		<-time.After(10 * time.Millisecond)
	}
	b.ReportMetric(float64(processCPU(b)-start)/float64(checkouts), "cpu-ns/checkout")
	runtime.GC()
	runtime.ReadMemStats(&after)
	b.ReportMetric(float64(after.TotalAlloc-before.TotalAlloc)/float64(checkouts), "alloc-B/checkout")
	b.ReportMetric(float64(v.db.Metrics().Total().TableBytesCompacted)/float64(checkouts), "compacted-B/checkout")
	b.ReportMetric(float64(after.HeapAlloc>>20), "live-MiB")
}

// newCustomerRecord alternates between creating a customer and that customer's checkout.
func newCustomerRecord(seq uint64, rec *journal.Record) {
	customer := (seq + 1) / 2
	if seq%2 == 0 {
		checkoutRecord(seq, customer, rec)
		return
	}
	rec.Kind, rec.Flags, rec.ID = journal.KindCustomer, journal.RecordCreated, customerID(customer)
}

func returningCustomerRecord(seq uint64, rec *journal.Record) {
	checkoutRecord(seq, 1+rand.NewPCG(seq, 1).Uint64()%20_000, rec)
}

func checkoutRecord(seq, customer uint64, rec *journal.Record) {
	hotRecord(seq, rec)
	rec.Campaign, rec.Customer = 0, customerID(customer)
	var name [20]byte
	rec.Details = journal.AppendDetail(rec.Details, journal.TagOrderSource, strconv.AppendUint(name[:0], seq, 10))
}

func customerID(n uint64) coupon.ID {
	return coupon.ID{Slot: uint16(rand.NewPCG(n, 2).Uint64() % coupon.Slots), Seq: n}
}
