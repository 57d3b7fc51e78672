package views

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// gated has records behind a gate.
type gated struct {
	Source
	behind uint64        // the first one that is
	gate   chan struct{} // open when it is closed
}

func (g *gated) Record(seq uint64, rec *journal.Record) bool {
	if seq >= g.behind {
		<-g.gate
	}
	return g.Source.Record(seq, rec)
}

// Without it lists and sums are empty or short for as long as a start after a crash takes to
// read again what was not written, and nothing in the answer says so.
func TestNotReadyUntilCaughtUp(t *testing.T) {
	w := newWorld(t, 2, seeded(t))
	defer w.close()
	for range 600 {
		w.act()
	}
	for _, behind := range []uint64{1, w.shards[0].LastSeq()} {
		late := &gated{Source: w.shards[0], behind: behind, gate: make(chan struct{})}
		v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{late, w.shards[1]}})
		must(t, err)
		questions := map[string]func() error{
			"list":      func() error { _, err := v.List(ListQuery{Project: 1}); return err },
			"codes":     func() error { _, err := v.Codes(CodeQuery{Project: 1}); return err },
			"counts":    func() error { _, _, err := v.CampaignCounts(1, 1); return err },
			"customer":  func() error { _, _, err := v.CustomerCounts(1, coupon.ID{Slot: 1, Seq: 1}); return err },
			"liability": func() error { _, _, err := v.Liability(LiabilityQuery{Project: 1}); return err },
			"rollup": func() error {
				_, _, err := v.Rollup(RollupQuery{Project: 1, Until: 1 << 40, Minutes: 1 << 20})
				return err
			},
		}
		for name, ask := range questions { // order: each alone
			if err := ask(); !errors.Is(err, ErrNotReady) {
				t.Errorf("%s, without what is from record %d on: %v", name, behind, err)
			}
		}
		close(late.gate)
		must(t, v.WaitFor(context.Background(), 0, w.shards[0].LastSeq()))
		for name, ask := range questions { // order: each alone
			if err := ask(); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		closeViews(t, v)
	}
}

// Without it whoever asks for the timeline of a code while the disk is full waits until her client gives up.
func TestWaitFailsOnLowDisk(t *testing.T) {
	w := newWorld(t, 2, seeded(t))
	defer w.close()
	for range 100 {
		w.act()
	}
	var scarce atomic.Bool
	scarce.Store(true)
	v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{w.shards[0], w.shards[1]}, Scarce: scarce.Load})
	must(t, err)
	defer closeViews(t, v)
	last := w.shards[0].LastSeq()
	if err := v.WaitFor(t.Context(), 0, last); !errors.Is(err, ErrNoRoom) {
		t.Errorf("without room: %v", err)
	}
	if _, err := v.List(ListQuery{Project: 1}); !errors.Is(err, ErrNoRoom) || !errors.Is(err, ErrNotReady) {
		t.Errorf("a list without room: %v", err)
	}
	scarce.Store(false)
	for err := ErrNoRoom; err != nil; { // a follower looks once in a while
		if err = v.WaitFor(t.Context(), 0, last); err != nil && !errors.Is(err, ErrNoRoom) {
			t.Fatal(err)
		}
	}
	recorded := make(chan error, 1)
	go func() { recorded <- v.WaitFor(t.Context(), 0, last+1) }()
	scarce.Store(true)
	v.Notify(0) // as an entry of the log does
	if err := <-recorded; !errors.Is(err, ErrNoRoom) {
		t.Errorf("who waited when room ended: %v", err)
	}
	if _, err := v.List(ListQuery{Project: 1}); err != nil {
		t.Errorf("a list that is there: %v", err)
	}
}

// Without it the very first records of a project are missing in a list that claims to be
// complete: an answer without an instant is one that lacks nothing.
func TestListReportsUnindexedFirstRecord(t *testing.T) {
	w := newWorld(t, 1, seeded(t))
	defer w.close()
	late := &replaying{Source: w.shards[0]} // nothing yet
	v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{late}})
	must(t, err)
	defer closeViews(t, v)
	must(t, v.WaitFor(context.Background(), 0, 0))
	late.last.Store(w.shards[0].LastSeq())
	var first journal.Record
	if !w.shards[0].Record(1, &first) {
		t.Fatal("an empty world")
	}
	must(t, v.read(func(sn *snapshot) error { // whatever the follower has read by now
		upTo, err := sn.upTo(0, &watermark{})
		if upTo == 0 || upTo >= first.Stamp {
			t.Errorf("without any record complete up to %d, and the first one is of %d", upTo, first.Stamp)
		}
		return err
	}))
}

// Without it each stop on a full disk takes a part of what is held there for the log, until the server does not start.
func TestCloseSkipsFlushOnLowDisk(t *testing.T) {
	w := newWorld(t, 1, seeded(t))
	defer w.close()
	for range 100 {
		w.act()
	}
	f := func(isScarce bool) {
		t.Helper()
		var scarce atomic.Bool
		fs := vfs.NewMem()
		v, err := Open(Config{FS: fs, Dir: "views", Sources: []Source{w.shards[0]}, Scarce: scarce.Load})
		must(t, err)
		must(t, v.WaitFor(t.Context(), 0, w.shards[0].LastSeq()))
		scarce.Store(isScarce)
		closeViews(t, v)
		names, err := fs.List("views/db")
		must(t, err)
		if wrote := slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(name, ".sst") }); wrote == isScarce {
			t.Errorf("short of room %t: it leaves %q", isScarce, names)
		}
	}
	f(false)
	f(true)
}
