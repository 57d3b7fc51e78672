package test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// mounted is a place whose disk can go away: what is written then lands in the directory below.
type mounted struct {
	disk, below blobstore.Store
	away        bool
}

func (m *mounted) now() blobstore.Store {
	if m.away {
		return m.below
	}
	return m.disk
}

func (m *mounted) Put(ctx context.Context, name string, r io.Reader) error {
	return m.now().Put(ctx, name, r)
}
func (m *mounted) Get(ctx context.Context, name string) (io.ReadCloser, error) {
	return m.now().Get(ctx, name)
}
func (m *mounted) Stat(ctx context.Context, name string) (blobstore.Object, error) {
	return m.now().Stat(ctx, name)
}
func (m *mounted) List(ctx context.Context, prefix string) ([]blobstore.Object, error) {
	return m.now().List(ctx, prefix)
}
func (m *mounted) Each(ctx context.Context, prefix string, visit func(blobstore.Object) error) error {
	return m.now().Each(ctx, prefix, visit)
}
func (m *mounted) Remove(ctx context.Context, names ...string) error {
	return m.now().Remove(ctx, names...)
}
func (m *mounted) String() string { return "kept" }

// warns fails unless the backup is at risk for exactly these reasons.
func (w *keptWorld) warns(want ...string) {
	w.t.Helper()
	all := w.node.BackupState.Warnings()
	var got []string
	for _, reason := range node.BackupWarnings {
		if all[reason] != "" {
			got = append(got, reason)
		}
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("the backup is at risk by %q, want %q", got, want)
	}
}

// Without it: what is written while a disk is not mounted is missing in the backup, and the restore that
// needs it is the first to say so.
func TestBackupHasNoGapAfterDiskOutage(t *testing.T) {
	plain := newWorld(t, 1)
	store := &mounted{disk: plain.place("kept"), below: plain.place("below")}
	w := plain.keepIn(store)
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.shop().TenPercent("spring", "", "")
	for _, code := range []string{"A", "B", "C"} {
		w.shop().Add("spring", code, `{}`)
	}
	until := w.round()
	w.warns()
	redeem := func(code string) {
		w.advance(1000)
		w.shop().Redeem(code, "")
	}
	store.away = true
	redeem("A")
	if err := w.try1(); !errors.Is(err, backups.ErrLost) {
		t.Fatalf("the directory below took it: %v", err)
	}
	if s, _ := w.node.BackupState.Status(); s.Until != until || s.Error == "" {
		t.Errorf("while the disk is away it is said to be %+v", s)
	}
	if nodes, err := w.reports.Nodes(t.Context(), w.c); err != nil || !nodes.Data[0].BackupFails {
		t.Errorf("the console does not learn of it: %+v, %v", nodes, err)
	}
	w.warns("lost_pieces")
	store.away = false
	redeem("B")
	w.round()
	if f := w.k.Found(); f.Begins || f.Other {
		t.Errorf("the same place was taken for another: %+v", f)
	}
	w.restored("kept", "r1", 0).usedTimes(map[string]int64{"A": 1, "B": 1, "C": 0})
	w.restored("kept", "r2", until).usedTimes(map[string]int64{"A": 0, "B": 0})

	w.warns() // nothing is lost

	// For long enough that another backup has begun below.
	store.away = true
	w.advance(60_000)
	if err := w.try1(); !errors.Is(err, backups.ErrLost) {
		t.Fatal(err)
	}
	w.warns("lost_pieces")
	w.round()
	w.warns()
	store.away = false
	redeem("C")
	if err := w.try1(); !errors.Is(err, backups.ErrTaken) {
		t.Fatal(err)
	}
	w.round()
	w.warns()
	w.restored("kept", "r3", 0).usedTimes(map[string]int64{"A": 1, "B": 1, "C": 1})
}

// Without it: a server that was restarted before its disk was mounted writes to the wrong one, and is content. Or it
// warns for ever of what was mended long ago, and calls a moment checked that is gone.
func TestEmptyDestinationAfterRestart(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.shop().TenPercent("spring", "", "")
	until := w.round()
	w.node.CheckBackup(ctx)
	w.node.SaveBackupStatus(ctx)
	restart := func(store blobstore.Store) {
		w.endRounds()
		w.reopen()
		w = w.world.keepIn(store)
		w.node.BackupState.Begin(node.LoadBackupRecord(w.core.Catalog.View()).Kept, w.clock.UnixMilli())
	}
	other := w.place("other")
	restart(unfinished{other})
	w.advance(90_000)
	if s, _ := w.node.BackupState.Status(); s.Until != until || s.Checked != until || w.node.BackupState.Behind(w.clock.UnixMilli()) < 90_000 {
		t.Errorf("before the place has answered it is said to be %+v, %d ms behind", s, w.node.BackupState.Behind(w.clock.UnixMilli()))
	}
	w.takesNoSnapshot()
	if s, _ := w.node.BackupState.Status(); s.Until != 0 || s.Checked != 0 || s.Gone != until {
		t.Errorf("an empty place can be restored, or nobody hears of the old disk, up to %s: %+v", until, s)
	}
	w.warns("other_place")
	w.node.SaveBackupStatus(ctx)

	w.advance(3600_000)
	restart(other) // now it takes the snapshots, too
	w.warns("other_place")
	began := w.round()
	w.warns()
	w.node.SaveBackupStatus(ctx)
	w.restored("other", "r1", began)

	restart(other)
	w.warns()
	w.round()
	if f := w.k.Found(); f.Other || f.Lost || f.Begins {
		t.Errorf("it is said once more: %+v", f)
	}

	// Somebody empties it while the server runs, and again.
	for range 2 {
		w.node.CheckBackup(ctx)
		w.advance(3600_000)
		all, err := other.List(ctx, "")
		w.ok(err)
		for _, o := range all {
			w.ok(other.Remove(ctx, o.Name))
		}
		if err := w.try1(); !errors.Is(err, backups.ErrLost) {
			t.Fatal(err)
		}
		w.node.BackupState.Store = unfinished{other}
		w.takesNoSnapshot()
		if text := w.node.BackupState.Warnings()["other_place"]; !strings.Contains(text, wire.Time(w.clock.UnixMilli()).String()) {
			t.Errorf("at %s it warns: %s", wire.Time(w.clock.UnixMilli()), text)
		}
		if s, _ := w.node.BackupState.Status(); s.Checked != 0 {
			t.Errorf("what is gone is checked: %+v", s)
		}
		w.endRounds()
		w.node.BackupState.Store = other
		w.round()
		w.warns()
	}
}

// Without it: nothing at all could be restored from a place that has lost one piece, and a list would offer
// moments that are not there.
func TestIntactDataIsRestored(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	store := plain.place("kept")
	w := plain.keepIn(store)
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	w.round()
	var moments []wire.Time
	for range 4 {
		w.advance(1000)
		w.shop().Redeem("A", "")
		moments = append(moments, w.round())
	}
	all, err := store.List(ctx, w.segments())
	w.ok(err)
	n := len(all)
	gone := all[n-3].Name // of the second redemption
	f, err := store.Get(ctx, gone)
	w.ok(err)
	piece, err := io.ReadAll(f)
	w.ok(errors.Join(err, f.Close()))

	check := func(dir string) {
		t.Helper()
		info, err := RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: dir})
		if err != nil || info.At != moments[0] || info.Beyond != moments[3] {
			t.Errorf("%v, and it stands at %s, want %s; beyond it %s", err, info.At, moments[0], info.Beyond)
		}
		if _, err := RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: "none", At: moments[2]}); err == nil || !strings.Contains(err.Error(), moments[0].String()) {
			t.Errorf("a moment behind the gap: %v", err)
		}
	}
	piece[len(piece)/2] ^= 1
	w.ok(store.Put(ctx, gone, strings.NewReader(string(piece))))
	check("r1")
	w.ok(store.Remove(ctx, gone))
	check("r2")
	spans, err := BackupSpans(ctx, RestoreConfig{FS: w.fs, From: "kept"})
	if w.ok(err); len(spans) != 1 || spans[0].Until != moments[0] {
		t.Errorf("there is %v, want an end at %s", spans, moments[0])
	}

	// The next start finds it, and the log still has what is missing.
	w.endRounds()
	w.reopen()
	w = w.world.keepIn(store)
	w.round()
	if f := w.k.Found(); !f.Lost || f.Begins {
		t.Errorf("found %+v", f)
	}
	w.restored("kept", "r3", moments[2]).usedTimes(map[string]int64{"A": 3})
	w.restored("kept", "r4", 0).usedTimes(map[string]int64{"A": 4})
}

// Without it: a piece that somebody has deleted is noticed by the restore that needs it, or by the next start.
func TestVerificationDetectsDeletedFile(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	store := plain.place("kept")
	w := plain.keepIn(store)
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":99}}`)
	w.round()
	var moments []wire.Time
	redeem := func() {
		for range 3 {
			w.advance(1000)
			w.shop().Redeem("A", "")
			moments = append(moments, w.round())
		}
	}
	bases := func() (n int) {
		all, err := store.List(ctx, "0")
		w.ok(err)
		for _, o := range all {
			if strings.HasSuffix(o.Name, "/base.zst") {
				n++
			}
		}
		return n
	}
	remove := func(i int) {
		t.Helper()
		all, err := store.List(ctx, w.segments())
		w.ok(err)
		w.ok(store.Remove(ctx, all[len(all)-i].Name))
		before := bases()
		w.node.CheckBackup(ctx)
		w.warns("check_failed")
		w.advance(1000)
		w.shop().Redeem("A", "")
		w.round()
		w.round()
		if n := bases(); n != before+1 { // though none is due
			t.Errorf("there are %d snapshots, and were %d", n, before)
		}
		if !w.node.BackupState.CheckDue(w.clock.UnixMilli()) {
			t.Error("nobody finds out whether it is mended")
		}
		w.node.CheckBackup(ctx)
		w.warns()
	}
	redeem()
	remove(2) // behind the newest snapshots: the log of the server still has it
	w.restored("kept", "r1", moments[1]).usedTimes(map[string]int64{"A": 2})
	moments = nil
	redeem()
	w.advance(7 * 3600_000)
	w.round() // new snapshots are due
	w.round()
	remove(3) // before them
	w.restored("kept", "r2", 0).usedTimes(map[string]int64{"A": 8})
}

// Without it: a piece that rots on the disk of the backup is found out by the restore that needs it.
func TestADamagedBackupIsRepaired(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	store := plain.place("kept")
	w := plain.keepIn(store)
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{}`)
	until := w.round()
	check := func(want ...string) {
		t.Helper()
		w.node.CheckBackup(ctx)
		w.warns(want...)
	}
	if !w.node.BackupState.CheckDue(w.clock.UnixMilli()) {
		t.Error("nobody reads a new backup")
	}
	check()
	if s, _ := w.node.BackupState.Status(); s.Checked != until || w.node.BackupState.CheckDue(w.clock.UnixMilli()) {
		t.Errorf("after the check it is said to be %+v, want %s", s, until)
	}
	all, err := store.List(ctx, "0")
	w.ok(err)
	i := slices.IndexFunc(all, func(o blobstore.Object) bool { return strings.Contains(o.Name, "/group-") })
	w.ok(store.Put(ctx, all[i].Name, strings.NewReader("rotten")))
	check("check_failed")
	w.advance(1000)
	w.shop().Redeem("A", "")
	w.ok(w.try1())
	w.k.Wait()
	until = w.round()
	check()
	if s, _ := w.node.BackupState.Status(); s.Checked != until {
		t.Errorf("after it was mended it is said to be %+v, want %s", s, until)
	}
	w.restored("kept", "r1", 0).usedTimes(map[string]int64{"A": 1})
}

// Without it: an upgrade would begin a backup that has no mark anew, or the place would stay unknown.
func TestABackupWithoutAMarkContinues(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	store := plain.place("kept")
	w := plain.keepIn(store)
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{}`)
	w.round()
	marks, err := store.List(ctx, "place/")
	w.ok(err)
	w.endRounds()
	w.ok(store.Remove(ctx, marks[0].Name, "writer.json")) // as v1.1.0 leaves it
	w.reopen()
	w = w.world.keepIn(store)
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.advance(1000)
	w.shop().Redeem("A", "")
	w.round()
	if f := w.k.Found(); f.Begins || f.Other || f.Lost || f.Place == "" {
		t.Errorf("found %+v", f)
	}
	w.warns()
	w.advance(1000)
	w.ok(w.k.Flush(ctx))
	spans, err := BackupSpans(ctx, RestoreConfig{FS: w.fs, From: "kept"})
	if w.ok(err); len(spans) != 1 || int64(spans[0].Until) != w.clock.UnixMilli() {
		t.Errorf("after a stop it has %v, want an end at %s", spans, wire.Time(w.clock.UnixMilli()))
	}
	w.restored("kept", "r1", 0).usedTimes(map[string]int64{"A": 1})
}

// unfinished takes the log, and no snapshot.
type unfinished struct{ blobstore.Store }

func (u unfinished) Put(ctx context.Context, name string, r io.Reader) error {
	if strings.Contains(name, "/base/") {
		return errors.New("InternalError")
	}
	return u.Store.Put(ctx, name, r)
}

// takesNoSnapshot begins a backup in a place that is unfinished. One of the first two rounds finds that out.
func (w *keptWorld) takesNoSnapshot() {
	w.t.Helper()
	first := w.try1()
	w.k.Wait()
	if err := errors.Join(first, w.try1()); err == nil || !strings.Contains(err.Error(), "InternalError") {
		w.t.Fatalf("nobody was told that the snapshots could not be written: %v", err)
	}
}

// Without it: the log calls a backup complete of which nothing can be restored.
func TestBackupIsNotReportedCompleteEarly(t *testing.T) {
	var log locked
	plain := newWorld(t, 1, func(c *Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	w := plain.keepIn(unfinished{plain.place("kept")})
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.takesNoSnapshot()
	w.ok(w.try1()) // the log of the server is kept all the while
	if s, _ := w.node.BackupState.Status(); s.Until != 0 || !strings.Contains(s.Error, "InternalError") {
		t.Errorf("it is said to be %+v", s)
	}
	w.Engine.core.Stop() // as Close does first
	w.node.FlushBackup(w.k)
	text := log.String()
	if !strings.Contains(text, "stopped without a backup") {
		t.Errorf("the log does not say what is missing:\n%s", text)
	}
	for _, claim := range []string{"is complete", "resumed", "1970"} {
		if strings.Contains(text, claim) {
			t.Errorf("the log says %q:\n%s", claim, text)
		}
	}
}

// locked is a log that is read while others write to it.
type locked struct {
	mu   sync.Mutex
	text strings.Builder // guarded by mu
}

func (l *locked) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *locked) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// segments is the folder of the newest pieces of the log.
func (w *keptWorld) segments() string {
	w.t.Helper()
	all, err := w.node.BackupState.Store.List(context.Background(), "0")
	w.ok(err)
	newest := all[len(all)-1].Name
	return newest[:strings.LastIndexByte(newest, '/')+1]
}

// Without it: somebody empties the place of the backup, the warning is gone seconds later, and nobody knows that the week
// before cannot be restored any more until it is needed.
func TestLostRestorePointsAreReported(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.round()
	w.node.CheckBackup(ctx)
	from := func(want wire.Time) {
		t.Helper()
		w.node.SaveBackupStatus(ctx)
		s, _ := w.node.BackupState.Status()
		if noted := node.LoadBackupRecord(w.core.Catalog.View()).Kept; s.From != want || noted.From != want {
			t.Errorf("moments from %s on can be restored, noted %s, want %s", s.From, noted.From, want)
		}
		if s.Checked != 0 && s.Checked < want {
			t.Errorf("a moment that is gone was checked: %s", s.Checked)
		}
	}
	from(0)
	w.advance(3600_000)
	w.emptied()
	if err := w.try1(); !errors.Is(err, backups.ErrLost) {
		t.Fatal(err)
	}
	if s, _ := w.node.BackupState.Status(); s.Checked != 0 {
		t.Errorf("what is gone was checked: %+v", s)
	}
	w.advance(1000)
	w.round()
	spans, err := BackupSpans(ctx, RestoreConfig{FS: w.fs, From: "kept"})
	w.ok(err)
	began := spans[0].From
	from(began)
	w.node.CheckBackup(ctx) // which follows at once
	from(began)
	w = w.restarted("kept")
	w.advance(1000)
	w.round()
	from(began)
	w.advance(24 * 3600_000)
	w.round()
	w.node.CheckBackup(ctx)
	from(0)
}

// failing is a place that takes nothing any more from some moment on.
type failing struct {
	blobstore.Store
	fails *atomic.Bool
}

func (f failing) Put(ctx context.Context, name string, r io.Reader) error {
	if f.fails.Load() {
		return errors.New("InternalError")
	}
	return f.Store.Put(ctx, name, r)
}

// Without it somebody moves a server by its backup, and nothing has said that the last redemptions are not in it.
func TestAStopReportsThatTheBackupLacksChanges(t *testing.T) {
	var log locked
	var fails atomic.Bool
	plain := newWorld(t, 1, func(c *Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	w := plain.keepIn(failing{plain.place("kept"), &fails})
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.ok(w.try1())
	w.k.Wait()
	w.round()
	fails.Store(true)
	w.advance(1000)
	w.shop().TenPercent("spring", "", "")
	w.Engine.core.Stop() // as Close does first
	w.node.FlushBackup(w.k)
	if text := log.String(); !strings.Contains(text, "it lacks the last changes") || strings.Contains(text, "is complete") {
		t.Errorf("the log says:\n%s", text)
	}
}
