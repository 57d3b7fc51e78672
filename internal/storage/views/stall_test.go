package views

import (
	"bytes"
	"errors"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// faultyJournal fails the reads that fails selects.
type faultyJournal struct {
	Source
	fails func(seq uint64) bool
}

func (j faultyJournal) Record(seq uint64, rec *journal.Record) bool {
	return j.Source.Record(seq, rec) && !j.fails(seq)
}

func (j faultyJournal) Event(id coupon.ID, rec *journal.Record) bool {
	return j.Source.Event(id, rec) && !j.fails(rec.Seq)
}

func openFaulty(t *testing.T, fs vfs.FS, w *world, fails func(seq uint64) bool) *Views {
	t.Helper()

	v, err := Open(Config{FS: fs, Dir: "views", Sources: []Source{faultyJournal{w.shards[0], fails}}})
	must(t, err)

	return v
}

// wantIntact closes the views once they have caught up, and compares them with healthy ones.
func wantIntact(t *testing.T, v *Views, fs vfs.FS, w *world) {
	t.Helper()

	catchUp(t, v, w)
	await.Until(t, "the end of the stall", func() bool { return !v.Stalled() })
	closeViews(t, v)

	if n := v.rebuilds.Load(); n != 0 {
		t.Errorf("rebuilds = %d, want 0", n)
	}
	if v.followers[0].stall.failures.Load() == 0 {
		t.Error("reported failures = 0, want some")
	}
	if !bytes.Equal(content(t, fs), rebuilt(t, w)) {
		t.Error("the store differs from one built without failures")
	}
}

func TestFailedLookupsAreRetried(t *testing.T) {
	t.Parallel()

	w, fs := newWorld(t, 1, seeded(t)), vfs.NewMem()
	defer w.close()
	w.acts(150)

	var mu sync.Mutex
	var newest uint64
	hasFailed := map[uint64]bool{}

	// Each record fails once, at its first lookup of an earlier one.
	v := openFaulty(t, fs, w, func(seq uint64) bool {
		mu.Lock()
		defer mu.Unlock()

		newest = max(newest, seq)
		if seq == newest || hasFailed[newest] {
			return false
		}
		hasFailed[newest] = true

		return true
	})

	wantIntact(t, v, fs, w)
}

func TestViewsServeUpToAnUnreadableRecord(t *testing.T) {
	t.Parallel()

	w, fs := newWorld(t, 1, seeded(t)), vfs.NewMem()
	defer w.close()

	var damaged atomic.Uint64
	v := openFaulty(t, fs, w, func(seq uint64) bool { return seq == damaged.Load() })

	lastIntact := catchUp(t, v, w)[0] + 10
	damaged.Store(lastIntact + 1)
	w.acts(100)
	v.Notify(0)

	await.Until(t, "the stall", v.Stalled)
	must(t, v.WaitFor(t.Context(), 0, lastIntact))

	_, err := v.List(ListQuery{Project: 1})
	must(t, err)

	damaged.Store(0)
	must(t, v.WaitFor(t.Context(), 0, lastIntact+1)) // without another Notify
	wantIntact(t, v, fs, w)
}

func TestUnreadableWatermarkKeepsTheStore(t *testing.T) {
	t.Parallel()

	w, fs := newWorld(t, 1, seeded(t)), vfs.NewMem()
	defer w.close()

	v := open(t, fs, w)
	catchUp(t, v, w)
	closeViews(t, v)

	var reads atomic.Int64
	wantIntact(t, openFaulty(t, fs, w, func(uint64) bool { return reads.Add(1) <= 2 }), fs, w)
}

type unreadableSales struct{ ItemReader }

func (unreadableSales) Kept(*journal.Record, func(*journal.Record, discount.Volume) error) error {
	return errUnreadable
}

func TestUnreadableSaleOfAReturnIsRetried(t *testing.T) {
	t.Parallel()

	p := &projector{items: unreadableSales{}}
	if err := p.addReturnResults(new(journal.Record)); !errors.Is(err, errJournalRead) {
		t.Errorf("addReturnResults = %v, want %v", err, errJournalRead)
	}
}
