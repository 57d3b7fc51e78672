package test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// keptWorld is a world whose backup is kept by hand: a round is a call.
type keptWorld struct {
	*world
	k node.Keeper
}

func (w *world) keepIn(store blobstore.Store) *keptWorld {
	w.node.BackupState.Store = store
	out := &keptWorld{world: w}
	w.t.Cleanup(func() { out.endRounds() })
	return out
}

func (w *keptWorld) endRounds() {
	if w.k != nil {
		w.node.CloseKeeper(w.k)
		w.k = nil
	}
}

// round leaves a backup that has everything up to now, and returns that moment.
func (w *keptWorld) round() wire.Time {
	w.t.Helper()
	for {
		w.ok(w.try1())
		w.k.Wait()
		if from, until := w.k.Until(); from != 0 {
			return wire.Time(until)
		}
	}
}

func (w *keptWorld) try1() (err error) {
	w.k, err = w.node.BackupRound(context.Background(), w.k)
	w.node.ReportBackup(w.k, err)
	return err
}

// place is a directory in the files of the world.
func (w *world) place(name string) blobstore.Store {
	w.t.Helper()
	store, err := node.OpenDestination(w.fs, name, Bucket{})
	w.ok(err)
	return store
}

// restored opens what a place has of a moment, for changes.
func (w *world) restored(from, dir string, at wire.Time) *world {
	w.t.Helper()
	info, err := RestoreTo(context.Background(), RestoreConfig{FS: w.fs, From: from, Dir: dir, At: at, WithoutErasures: true})
	w.ok(err)
	if at != 0 && info.At != at || len(info.Groups) != len(w.core.Shards)+1 {
		w.t.Fatalf("restored to %+v, want %s", info, at)
	}
	t := w.t.(*testing.T)
	in := open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, dir })
	if ready, _ := in.node.Ready(); ready {
		t.Fatal("a restored directory serves at once")
	}
	w.ok(in.Close())
	out := &world{t: w.t, fs: w.fs, clock: w.clock}
	out.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir, c.EndRecovery = w.clock, dir, true })
	out.c = out.campaigns.Default()
	return out
}

// usedTimes fails unless the codes were used as often as wanted; -1 is a code that was never issued.
func (w *world) usedTimes(want map[string]int64) {
	w.t.Helper()
	for code, n := range want {
		v, err := w.vouchers.Voucher(context.Background(), w.c, code)
		got := int64(-1)
		if err == nil {
			got = v.Redemption.RedeemedQuantity
		}
		if got != n {
			w.t.Errorf("%s was used %d times, want %d (%v)", code, got, n, err)
		}
	}
}

// Without it: a restore to the moment before a mistake would bring the mistake along, or lose what was
// acknowledged before it.
func TestPointInTimeRestore(t *testing.T) {
	eachShards(t, func(t *testing.T, plain *world) {
		w := plain.keepIn(plain.place("kept"))
		w.shop().TenPercent("spring", "", "")
		for _, code := range []string{"A", "B", "C"} {
			w.shop().Add("spring", code, `{}`)
		}
		first, err := w.shop().Try("first", "A", "")
		w.ok(err)
		began := w.round()
		w.advance(60_000)
		w.shop().Redeem("B", "")
		w.shop().TenPercent("summer", "", "")
		w.shop().Add("summer", "D", `{}`)
		second := w.round()
		w.advance(25 * 3600_000)
		for _, g := range w.core.Shards {
			w.ok(w.node.ArchiveOld(context.Background(), g))
		}
		w.shop().Redeem("C", "")
		w.round()
		w.advance(1000)
		w.shop().Redeem("D", "") // after the last round: it is lost with the machine

		r := w.restored("kept", "r1", began)
		r.usedTimes(map[string]int64{"A": 1, "B": 0, "C": 0, "D": -1})
		r = w.restored("kept", "r2", second)
		r.usedTimes(map[string]int64{"A": 1, "B": 1, "C": 0, "D": 0})
		r = w.restored("kept", "r3", 0)
		r.usedTimes(map[string]int64{"A": 1, "B": 1, "C": 1, "D": 0})
		if _, err := r.orders.Redemption(context.Background(), r.c, first.ID); err != nil {
			t.Errorf("a redemption that was archived: %v", err)
		}
		r.shop().Redeem("D", "")

		refused := func(at wire.Time, text string) {
			t.Helper()
			_, err := RestoreTo(context.Background(), RestoreConfig{FS: w.fs, From: "kept", Dir: "none", At: at})
			if !errors.Is(err, backups.ErrNone) || !strings.Contains(err.Error(), text) {
				t.Errorf("restore to %s: %v, want %q", at, err, text)
			}
		}
		refused(wire.Time(epoch-1), "begins at "+wire.Time(epoch).String()[:10])
		refused(wire.Time(w.clock.UnixMilli()+60_000), "ends at ")
	})
}

// flaky is a place that fails while it is told to.
type flaky struct {
	blobstore.Store
	fails bool
}

func (f *flaky) Put(ctx context.Context, name string, r io.Reader) error {
	if f.fails {
		return errors.New("no route to host")
	}
	return f.Store.Put(ctx, name, r)
}

// Without it: after an hour in which the place could not be reached a part of the log would be missing,
// or an operator would be told that everything is safe.
func TestABackupContinuesWithoutAGap(t *testing.T) {
	plain := newWorld(t, 1)
	store := &flaky{Store: plain.place("kept")}
	w := plain.keepIn(store)
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{}`)
	w.shop().Add("spring", "B", `{}`)
	until := w.round()
	store.fails = true
	w.advance(3600_000)
	w.shop().Redeem("A", "")
	if err := w.try1(); err == nil {
		t.Fatal("a round that wrote nothing was a success")
	}
	if s, _ := w.node.BackupState.Status(); s.Until != until || !strings.Contains(s.Error, "no route") {
		t.Errorf("it is said to be %+v, want %s", s, until)
	}
	store.fails = false
	w.shop().Redeem("B", "")
	w.round()
	if s, _ := w.node.BackupState.Status(); s.Until <= until || s.Error != "" {
		t.Errorf("it is said to be %+v", s)
	}
	w.restored("kept", "r1", wire.Time(w.clock.UnixMilli())).usedTimes(map[string]int64{"A": 1, "B": 1})
	w.restored("kept", "r2", until+1).usedTimes(map[string]int64{"A": 0, "B": 0})

	// The next process goes on where this one ended.
	w.endRounds()
	w.reopen()
	w = w.world.keepIn(store)
	w.advance(1000)
	w.shop().Create("C", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
	w.round()
	chains := map[string]bool{}
	all, err := store.List(context.Background(), "0")
	w.ok(err)
	for _, o := range all {
		chains[o.Name[:6]] = true
	}
	if len(chains) != 1 {
		t.Errorf("a new start began the backup anew: %v", chains)
	}
	w.restored("kept", "r3", 0).usedTimes(map[string]int64{"A": 1, "B": 1, "C": 0})
}

// Without it: a restore would stand at a moment that nobody has kept, without a word.
func TestUnavailableRestorePoint(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	until := w.round()
	for range 3 { // the log is only kept for the newest snapshots
		w.advance(60_000)
		w.shop().Redeem("A", "")
		_, err := w.core.Shards[0].Log.Snapshot(ctx)
		w.ok(err)
	}
	if err := w.try1(); !errors.Is(err, backups.ErrGap) {
		t.Fatalf("the log goes on: %v", err)
	}
	began := w.round()
	_, err := RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: "none", At: until + 60_000})
	if !errors.Is(err, backups.ErrNone) || !strings.Contains(err.Error(), "nothing between") {
		t.Errorf("a moment in the gap: %v", err)
	}
	w.restored("kept", "r1", until).usedTimes(map[string]int64{"A": 0})
	w.restored("kept", "r2", began).usedTimes(map[string]int64{"A": 3})
}

// Without it: a place fills up, or what is removed from it is needed for a moment that can still be asked for.
func TestOldRestorePointsArePruned(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.node.Settings.Backup.Keep = 10 * time.Hour
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	var moments []wire.Time
	for range 4 {
		w.round()
		moments = append(moments, w.round()) // with a base of its own, if one was due
		w.advance(7 * 3600_000)
		w.shop().Redeem("A", "")
	}
	spans, err := BackupSpans(ctx, RestoreConfig{FS: w.fs, From: "kept"})
	w.ok(err)
	if len(spans) != 1 || spans[0].From <= moments[0] || spans[0].From > moments[1] || spans[0].Until != moments[3] {
		t.Errorf("there is %v of %v", spans, moments)
	}
	if _, err := RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: "none", At: moments[0]}); !errors.Is(err, backups.ErrNone) {
		t.Errorf("a moment that is too old: %v", err)
	}
	for i, at := range moments[1:] {
		w.restored("kept", "r"+at.String()[11:13], at).usedTimes(map[string]int64{"A": int64(i + 1)})
	}
}

// Without it: status says that a moment is in the backup, and a restore to it is refused since nothing happened then.
func TestAQuietMomentCanBeRestored(t *testing.T) {
	plain := newWorld(t, 1)
	store := plain.place("kept")
	w := plain.keepIn(store)
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	written := w.round()
	w.clock.Advance(59 * time.Second)
	consents := w.round()
	if consents-written != 59_000 {
		t.Fatalf("status says %s, want 59 s after %s", consents, written)
	}
	f := func(at wire.Time, ok bool) {
		t.Helper()
		info, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "kept", Dir: "at-" + at.String(), At: at})
		if ok && (err != nil || info.At != written) || !ok && !errors.Is(err, backups.ErrNone) {
			t.Errorf("restore to %s: %v, %+v; the newest state is of %s", at, err, info, written)
		}
	}
	f(consents, true)
	f(written+60_000, true)
	f(written+60_001, false)
}
