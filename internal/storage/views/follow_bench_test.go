package views

import (
	"context"
	"encoding/binary"
	"math/rand/v2"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// benchRecords is enough for the store to flush and compact many times.
const benchRecords = 300_000

// BenchmarkFollowOnDisk is what the views take from a node: CPU of the whole
// process for each record, on a real file system, until the last compaction has
// ended. hot is one code without a customer; card is one gift card; unique are codes
// that are used once, each with an order, by 100,000 customers. Nobody waits for a backlog, nor
// for busy records, of which 50,000 come a second; live ones come 256 at a time, and somebody
// waits for each group.
//
//	go test ./internal/storage/views -run '^$' -bench FollowOnDisk -benchtime 1x
func BenchmarkFollowOnDisk(b *testing.B) {
	for _, load := range []struct {
		name string
		make func(seq uint64, rec *journal.Record)
	}{{"hot", hotRecord}, {"unique", uniqueRecord}, {"card", cardRecord}} {
		for _, arrival := range []struct {
			name string
			come func(b *testing.B, v *Views, src *madeJournal)
		}{{"backlog", backlog}, {"busy", busy}, {"live", live}} {
			b.Run(load.name+"/"+arrival.name, func(b *testing.B) {
				for b.Loop() {
					followOnDisk(b, load.make, arrival.come)
				}
			})
		}
	}
}

func backlog(_ *testing.B, v *Views, src *madeJournal) {
	src.last.Store(benchRecords)
	v.Notify(0)
	followed(v, benchRecords)
}

func busy(_ *testing.B, v *Views, src *madeJournal) {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for start := time.Now(); src.last.Load() < benchRecords; <-tick.C {
		src.last.Store(min(benchRecords, uint64(time.Since(start)/(20*time.Microsecond))))
		v.Notify(0)
	}
	followed(v, benchRecords)
}

func live(b *testing.B, v *Views, src *madeJournal) {
	for src.last.Load() < benchRecords {
		last := src.last.Add(256)
		v.Notify(0)
		if err := v.WaitFor(context.Background(), 0, last); err != nil {
			b.Fatal(err)
		}
	}
}

// followed returns when the view covers a record, without hurrying it.
func followed(v *Views, seq uint64) {
	for f := v.followers[0]; ; {
		f.mu.Lock()
		done, changed := f.published.seq >= seq, f.changed
		f.mu.Unlock()
		if done {
			return
		}
		<-changed
	}
}

func followOnDisk(b *testing.B, record func(uint64, *journal.Record), come func(*testing.B, *Views, *madeJournal)) {
	src := &madeJournal{record: record}
	v, err := Open(Config{FS: vfs.Default, Dir: b.TempDir(), Sources: []Source{src}})
	if err != nil {
		b.Fatal(err)
	}
	defer closeViews(b, v)
	before := processCPU(b)
	come(b, v, src)
	following := processCPU(b) - before
	if err := v.db.Flush(); err != nil {
		b.Fatal(err)
	}
	for m := v.db.Metrics(); m.Compact.NumInProgress > 0; m = v.db.Metrics() {
		<-time.After(10 * time.Millisecond)
	}
	all := processCPU(b) - before
	m := v.db.Metrics()
	b.ReportMetric(float64(following.Nanoseconds())/float64(src.last.Load()), "follow-ns/record")
	b.ReportMetric(float64(all.Nanoseconds())/float64(src.last.Load()), "cpu-ns/record")
	b.ReportMetric(float64(m.DiskSpaceUsage())/float64(src.last.Load()), "disk-B/record")
	total := m.Total()
	b.ReportMetric(float64(total.TableBytesFlushed+total.TableBytesCompacted)/float64(src.last.Load()), "written-B/record")
}

// BenchmarkLiability asks what was owed at instants among 300,000 redemptions: it must
// cost the same for each, and no more than for a few.
func BenchmarkLiability(b *testing.B) {
	src := &madeJournal{record: cardRecord}
	src.last.Store(benchRecords)
	v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{src}})
	if err != nil {
		b.Fatal(err)
	}
	defer closeViews(b, v)
	if err := v.WaitFor(context.Background(), 0, benchRecords); err != nil {
		b.Fatal(err)
	}
	for i := int64(0); b.Loop(); i++ {
		at := int64(1_700_000_000_000) + i*7919%(benchRecords/20) + 1
		l, _, err := v.Liability(LiabilityQuery{Project: 1, Until: at})
		if err != nil || len(l) != 1 || l[0].Redeemed != 500*(20*(at-1_700_000_000_000)-1) {
			b.Fatal(at, l, err)
		}
	}
}

// processCPU is the time that all threads have had, in user and kernel mode.
func processCPU(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// madeJournal makes its records when they are read, so that a shard's own work is
// not measured.
type madeJournal struct {
	record func(seq uint64, rec *journal.Record)
	last   atomic.Uint64
}

func (j *madeJournal) LastSeq() uint64 { return j.last.Load() }

func (j *madeJournal) Record(seq uint64, rec *journal.Record) bool {
	if seq == 0 || seq > j.last.Load() {
		return false
	}
	tail := rec.Details[:0]
	*rec = journal.Record{Kind: journal.KindRedeem, Seq: seq, Stamp: 1_700_000_000_000 + int64(seq/20), Project: 1, Campaign: 1,
		Order: 10_000, Applied: 500, Uses: 1, Details: tail}
	j.record(seq, rec)
	return true
}

func (j *madeJournal) Event(coupon.ID, *journal.Record) bool              { return false }
func (j *madeJournal) Place(uint32) (slot uint16, inSlot uint32, ok bool) { return 0, 0, false }
func (j *madeJournal) EachCode(uint32, int, func([]byte)) bool            { return false }
func (j *madeJournal) Look(_ *shard.Query, l *shard.Look)                 { l.View = tables.CodeView{} }
func (j *madeJournal) Campaign(uint32) (tables.CampaignInfo, bool) {
	return tables.CampaignInfo{}, false
}

func hotRecord(seq uint64, rec *journal.Record) {
	rec.ID = coupon.ID{Slot: 7, Seq: seq}
}

func cardRecord(seq uint64, rec *journal.Record) {
	hotRecord(seq, rec)
	rec.Flags, rec.Currency, rec.Gift = journal.RecordIsGift, 840, 500
}

func uniqueRecord(seq uint64, rec *journal.Record) {
	mixed := rand.NewPCG(seq, 1).Uint64()
	slot := uint16(mixed % coupon.Slots)
	rec.ID, rec.Ordinal = coupon.ID{Slot: slot, Seq: seq}, uint32(seq)
	customer := mixed >> 32 % 100_000
	rec.Customer = coupon.ID{Slot: uint16(customer % coupon.Slots), Seq: 1 + customer}
	var order [8]byte
	binary.BigEndian.PutUint64(order[:], seq)
	rec.Details = journal.AppendDetail(rec.Details, journal.TagOrderSource, order[:])
}
