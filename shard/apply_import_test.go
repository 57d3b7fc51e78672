package shard

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

func (w *world) chunk(job uint64, chunk uint32, oldestActive uint64, codes ...string) Reply {
	w.t.Helper()
	q := &Import{Project: 1, Rules: testRules, Job: job, Chunk: chunk, OldestActive: oldestActive}
	for _, code := range codes {
		q.Codes = append(q.Codes, tables.NewCode{Hash: w.hash(code), Issued: []byte(code), Spec: tables.Spec{Mask: tables.SpecLimit, Limit: 1}})
	}
	return w.apply(AppendImport(w.header(journal.KindImport, 0, ""), q))
}

// A job that is forgotten while it goes on begins with chunk 1 again: what it has
// drawn would be created twice, and its count would start anew. A full memory of jobs
// refuses one more rather than that.
func TestActiveJobIsNotEvicted(t *testing.T) {
	w := newWorld(t)
	const long = 5 // the job that takes its time
	if r := w.chunk(long, 1, long, "FIRST"); r.Outcome != coupon.OK || r.Created != 1 {
		t.Fatalf("%+v", r)
	}
	for job := uint64(long + 1); job < long+tables.JobsMax; job++ {
		if r := w.chunk(job, 1, long); r.Outcome != coupon.OK {
			t.Fatalf("job %d: %+v", job, r)
		}
	}
	next := uint64(long + tables.JobsMax)
	for _, oldest := range []uint64{0, 1, long} {
		if r := w.chunk(next, 1, oldest, "NEXT"); r.Outcome != coupon.CapacityExceeded {
			t.Fatalf("with %d the oldest: %+v", oldest, r)
		}
	}
	if r := w.chunk(long, 1, long, "FIRST"); !r.Replayed || r.Created != 1 {
		t.Fatalf("the first chunk again: %+v", r)
	}
	if r := w.chunk(long, 2, long, "SECOND"); r.Outcome != coupon.OK || r.Created != 1 {
		t.Fatalf("the job goes on: %+v", r)
	}
	// It has ended: it makes way, and nobody else.
	if r := w.chunk(next, 1, long+1, "NEXT"); r.Outcome != coupon.OK || r.Created != 1 {
		t.Fatalf("one more job: %+v", r)
	}
	for job, known := range map[uint64]bool{long: false, long + 1: true, next: true} { // order: each is asked alone
		if _, ok := w.s.Job(job); ok != known {
			t.Errorf("job %d is remembered: %v", job, ok)
		}
	}
}

// A chunk that overtook the answer to the one before it would make the shard forget
// which rows of that one failed, while nobody has read them: after a crash they would be
// neither created nor told.
func TestChunkIsOrderedAfterFailedRows(t *testing.T) {
	w := newWorld(t)
	overtaking := func(chunk uint32, code string) Reply {
		q := &Import{Project: 1, Rules: testRules, Job: 1, Chunk: chunk, Codes: []tables.NewCode{{Hash: w.hash(code), Issued: []byte(code)}}}
		h := w.header(journal.KindImport, 0, "")
		var read Header
		if _, err := DecodeHeader(h, &read); err != nil {
			t.Fatal(err)
		}
		read.Flags |= FlagUnread
		return w.apply(AppendImport(AppendHeader(nil, &read), q))
	}
	f := func(got Reply, outcome coupon.Outcome, created, failed uint32) {
		t.Helper()
		if got.Outcome != outcome || got.Created != created || got.Failed != failed {
			t.Errorf("%v, %d created, %d failed; want %v, %d, %d", got.Outcome, got.Created, got.Failed, outcome, created, failed)
		}
	}
	f(overtaking(2, "B"), coupon.Reevaluate, 0, 0)
	f(overtaking(1, "A"), coupon.OK, 1, 0)
	f(overtaking(2, "A"), coupon.OK, 0, 1)
	f(overtaking(3, "C"), coupon.Reevaluate, 0, 0)
	f(w.chunk(1, 2, 0), coupon.OK, 0, 1) // the row is still there to be read
	f(w.chunk(1, 3, 0, "C"), coupon.OK, 1, 0)
	f(overtaking(4, "D"), coupon.OK, 1, 0)
}

// Without this nobody who reads the journal knows what was issued by an import, and
// what is owed on gift cards cannot be told from it. A command from before the field
// existed must leave the bytes that it left then: replicas replay it (S1).
func TestChunkRecordsIssuedTotals(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: tables.Unlimited, IsGift: true, Gift: 500, Currency: 840})
	own := func(amount int64, currency uint16) tables.Spec {
		return tables.Spec{Mask: tables.SpecGift, Gift: amount, Currency: currency}
	}
	code := func(text string, sp tables.Spec) tables.NewCode {
		return tables.NewCode{Hash: w.hash(text), Issued: []byte(text), Spec: sp}
	}
	f := func(job uint64, flags uint16, campaign uint32, want []journal.Issued, codes ...tables.NewCode) {
		t.Helper()
		h := Header{Kind: journal.KindImport, Flags: flags, Epoch: 1, NotAfter: w.now + 10_000, CatalogIndex: 100,
			ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, FingerprintVersion: 1}
		r := w.apply(AppendImport(AppendHeader(nil, &h),
			&Import{Project: 1, Campaign: campaign, Rules: testRules, Job: job, Chunk: 1, Codes: codes}))
		var rec journal.Record
		if r.Outcome != coupon.OK || !w.s.Record(r.Seq, &rec) {
			t.Fatalf("%+v", r)
		}
		var got []journal.Issued
		if err := journal.EachIssued(&rec, func(s journal.Issued) error { got = append(got, s); return nil }); err != nil || !slices.Equal(got, want) {
			t.Errorf("job %d: %v, %v; want %v", job, got, err, want)
		}
	}
	f(1, FlagIssued, 1, []journal.Issued{{Currency: 392, Origin: 0, Amount: 9}, {Currency: 840, Origin: 0, Amount: 1070}, {Currency: 978, Origin: 0, Amount: 40}},
		code("A", tables.Spec{}), code("B", own(40, 978)), code("C", own(70, 840)), code("D", own(9, 392)), code("E", tables.Spec{}),
		code("A", own(1000, 840))) // is taken, and counts for nothing
	f(2, FlagIssued, 0, nil, code("F", tables.Spec{Mask: tables.SpecLimit, Limit: 1}))
	f(3, FlagIssued, 1, []journal.Issued{{Currency: 840, Origin: 0, Amount: money.AmountMax}}, code("G", own(money.AmountMax, 840)))
	f(4, 0, 1, nil, code("H", tables.Spec{}))
	given, brought := own(30, 978), own(50, 978)
	given.Mask |= tables.SpecGiven
	brought.Mask |= tables.SpecOpening
	brought.Opening = &tables.Opening{Uses: 1, Balance: 20}
	f(5, FlagIssued, 0, []journal.Issued{{Currency: 978, Origin: journal.OriginSold, Amount: 1}, {Currency: 978, Origin: journal.OriginGiven, Amount: 30}, {Currency: 978, Origin: journal.OriginBrought, Amount: 40}},
		code("I", brought), code("J", own(1, 978)), code("K", given), code("L", brought))
}
