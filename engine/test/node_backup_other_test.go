package test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/wire"
)

// content is all that a place has.
func (w *keptWorld) content() string {
	w.t.Helper()
	var b strings.Builder
	all, err := w.node.BackupState.Store.List(context.Background(), "")
	w.ok(err)
	for _, o := range all {
		f, err := w.node.BackupState.Store.Get(context.Background(), o.Name)
		w.ok(err)
		b.WriteString(o.Name)
		_, err = io.Copy(&b, f)
		w.ok(errors.Join(err, f.Close()))
	}
	return b.String()
}

// refused fails unless the place is somebody else's, and stays as it is.
func (w *keptWorld) refused(text string, warns ...string) {
	w.t.Helper()
	before := w.content()
	for range 2 {
		if err := w.try1(); !errors.As(err, new(*backups.OtherError)) || !strings.Contains(err.Error(), text) {
			w.t.Errorf("it was written to a place of another server: %v, want %q", err, text)
		}
	}
	if s, _ := w.node.BackupState.Status(); !strings.Contains(s.Error, text) {
		w.t.Errorf("the backup is said to be %+v, want %q", s, text)
	}
	if w.content() != before {
		w.t.Error("the place is not what it was")
	}
	w.warns(warns...)
}

// begin keeps the backup of a world in a place of its files.
func (w *world) begin(place string) *keptWorld {
	k := w.keepIn(w.place(place))
	k.node.BackupState.Begin(node.LoadBackupRecord(k.core.Catalog.View()).Kept, k.clock.UnixMilli())
	return k
}

// Without it: a test server with the settings of the real one spoils its backup, and the restore that needs it brings
// back test data.
func TestDestinationBelongsToOneCluster(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{}`)
	w.round()
	staging := newWorldOn(t, w.fs, 1, func(c *Config) { c.Dir = "staging" }).begin("kept")
	staging.refused("contains the backup of another cluster, "+w.core.Host.ClusterID(), "other_server")
	staging.clock.Advance(48 * 3600e9)
	staging.refused("contains the backup of another cluster", "other_server")
	w.advance(1000)
	w.shop().Redeem("A", "")
	w.round()
	w.warns()
	w.restored("kept", "r1", 0).usedTimes(map[string]int64{"A": 1})

	staging.node.BackupState.Store = staging.place("own")
	staging.node.BackupState.Begin(nil, staging.clock.UnixMilli())
	staging.round()
	staging.warns()
}

// Without it: two that begin at once in an empty place would both write there.
func TestTwoBeginAtOnce(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.ok(w.try1())
	writer := "writer.json"
	w.ok(w.node.BackupState.Store.Remove(context.Background(), writer)) // as if the other had looked before
	w.ok(w.node.BackupState.Store.Put(context.Background(), writer, strings.NewReader(`{"writer":"b","owner":"b","cluster_id":"c-b"}`)))
	if err := w.try1(); !errors.Is(err, backups.ErrTaken) {
		t.Error(err)
	}
	w.refused("another cluster, c-b", "other_server")
}

// Without it: the backup of a shop that was restored ends with the disaster, or the old server, which somebody has
// forgotten to stop, writes between.
func TestARestoredServerContinuesWhereTheLostOneEnded(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	until := w.round()
	w.node.SaveBackupStatus(context.Background())

	r := w.restored("kept", "r1", 0).begin("kept")
	r.refused("cluster " + w.core.Host.ClusterID())
	w.advance(3 * 60_000)
	r.shop().Redeem("A", "")
	r.round()
	r.warns()
	w.shop().Redeem("A", "") // by the old server, which was cut off and comes back
	if err := w.try1(); !errors.Is(err, backups.ErrTaken) {
		t.Errorf("the old server writes on: %v", err)
	}
	w.refused("cluster " + r.core.Host.ClusterID())
	r.advance(1000)
	r.shop().Redeem("A", "")
	r.round()
	w.refused("cluster "+r.core.Host.ClusterID(), "other_server")

	// Nobody guesses whose backup is meant.
	from := RestoreConfig{FS: w.fs, From: "kept", Dir: "none"}
	_, err := RestoreTo(t.Context(), from)
	if !errors.Is(err, backups.ErrSeveral) || !strings.Contains(err.Error(), w.core.Host.ClusterID()+" up to "+until.String()) || !strings.Contains(err.Error(), r.core.Host.ClusterID()) {
		t.Errorf("restored without a choice: %v", err)
	}
	from.Cluster = "c-none"
	if _, err := RestoreTo(t.Context(), from); !errors.Is(err, backups.ErrNone) || !strings.Contains(err.Error(), "c-none") {
		t.Errorf("a cluster that is not there: %v", err)
	}
	f := func(dir string, of *keptWorld, used int64) {
		t.Helper()
		_, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "kept", Dir: dir, Cluster: of.core.Host.ClusterID()})
		w.ok(err)
		in := &world{t: t, fs: w.fs, clock: w.clock, Engine: open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, dir })}
		in.c = in.campaigns.Default()
		in.usedTimes(map[string]int64{"A": used})
	}
	f("old", w, 0)
	f("new", r, 2)
	report, err := VerifyBackup(t.Context(), from)
	if w.ok(err); len(report.Problems) > 0 || len(report.Spans) != 2 || report.Spans[0].Cluster != w.core.Host.ClusterID() || report.Spans[1].Cluster != r.core.Host.ClusterID() {
		t.Errorf("verified: %+v", report)
	}
	spans, err := BackupSpans(t.Context(), from)
	if w.ok(err); len(spans) != 2 || spans[0] != report.Spans[0] || spans[1] != report.Spans[1] {
		t.Errorf("listed: %+v, verified %+v", spans, report.Spans)
	}
}

// Without it: who tries a restore beside the server that runs ends its backup.
func TestTrialRestoreLeavesDestinationUnchanged(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.round()
	r := w.restored("kept", "r1", 0).begin("kept")
	r.refused("idle for 3m0s")
	w.advance(2 * 60_000)
	w.round()
	r.refused("idle for 1h0m0s", "other_server")
	w.advance(59 * 60_000) // in which the server is upgraded
	r.refused("idle for 1h0m0s", "other_server")
	w.round()
	w.warns()
	w.advance(60 * 60_000)
	r.refused("idle for 1h0m0s", "other_server")
	w.advance(60 * 60_000) // it has ended
	r.round()
	r.warns()
}

// emptied is what an operator does to a place that is full or spoiled.
func (w *keptWorld) emptied() {
	w.t.Helper()
	all, err := w.node.BackupState.Store.List(context.Background(), "")
	w.ok(err)
	for _, o := range all {
		w.ok(w.node.BackupState.Store.Remove(context.Background(), o.Name))
	}
}

// restarted is the next process of a server, with the same settings.
func (w *keptWorld) restarted(place string) *keptWorld {
	w.t.Helper()
	w.node.SaveBackupStatus(context.Background())
	w.endRounds()
	w.ok(w.Close())
	w.Engine = open(w.t.(*testing.T), w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, w.node.Settings.Dir })
	w.c = w.campaigns.Default()
	return w.begin(place)
}

// Without it: a test server that was restored with the settings of the real one takes the place of its backup as soon as
// somebody empties it. The real one then writes nothing, and what is restored is test data.
func TestEmptiedDestinationKeepsOwner(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.round()
	w.node.SaveBackupStatus(context.Background())
	w.round()
	cluster := w.core.Host.ClusterID()
	test, late := w.restored("kept", "r1", 0).begin("kept"), w.restored("kept", "r2", 0)
	test.refused("cluster " + cluster)
	w.advance(60_000)
	w.round()
	test.refused("cluster "+cluster, "other_server")

	w.emptied()
	test.refused("is empty, but cluster "+cluster, "other_server")
	test = test.restarted("kept")
	test.refused("is empty", "other_server")
	late.begin("kept").refused("is empty") // though it has not seen the place before
	if err := w.try1(); !errors.Is(err, backups.ErrLost) {
		t.Error(err)
	}
	w.round()
	test.refused("contains the backup of cluster "+cluster, "other_server")

	// While its owner is upgraded.
	w.emptied()
	w.advance(30 * 60_000)
	test.refused("is empty", "other_server")
	w = w.restarted("kept")
	w.round()
	w.advance(60_000)
	w.round()
	test.refused("contains the backup of cluster "+cluster, "other_server")

	// The owner has ended.
	w.emptied()
	test.refused("is empty", "other_server")
	w.advance(60 * 60_000)
	test.round()
	test.warns()

	// It comes back, and somebody gives it the place again.
	w.endRounds()
	w = w.restarted("kept")
	w.refused("cluster " + test.core.Host.ClusterID())
	w.emptied()
	w.refused("is empty")
	if err := test.try1(); !errors.Is(err, backups.ErrLost) { // who wrote last goes on at once
		t.Error(err)
	}
	test.round()
	w.refused("contains the backup", "other_server")
	test.endRounds()
	w.emptied()
	w.refused("idle for 3m0s", "other_server")
	w.advance(3 * 60_000)
	w.round()

	// A place that is new for both is whose server comes first.
	w.endRounds()
	both := []*keptWorld{test, w}
	for _, one := range both {
		one.node.BackupState.Store = one.place("new")
		one.node.BackupState.Begin(nil, one.clock.UnixMilli())
	}
	both[0].round()
	both[1].refused("contains the backup")
}

// Without it: an operator stops the wrong server and removes its backup, as the runbook says, and the right one waits for an
// hour since the place still names the other.
func TestBackupResumesInClearedDestination(t *testing.T) {
	f := func(restarts bool) {
		t.Helper()
		plain := newWorld(t, 1)
		w := plain.begin("kept")
		w.shop().TenPercent("spring", "", "")
		w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
		w.round()
		test := w.restored("kept", "r1", 0).begin("kept")
		test.refused("cluster " + w.core.Host.ClusterID())
		w.advance(3 * 60_000) // in which nobody writes
		test.round()
		wrong := strings.SplitAfter(test.segments(), "/")[0]
		if err := w.try1(); !errors.Is(err, backups.ErrTaken) {
			t.Fatal(err)
		}
		w.refused("cluster " + test.core.Host.ClusterID())
		w.advance(60_000)
		test.round()
		w.refused("idle for 1h0m0s", "other_server")

		test.endRounds()
		w.deleted(wrong)
		if restarts {
			w = w.restarted("kept")
		}
		w.refused("idle for 3m0s", "other_server")
		w.advance(3 * 60_000)
		w.shop().Redeem("A", "")
		w.round()
		w.warns()
		if found := w.k.Found(); found.Begins || found.Lost {
			t.Errorf("it does not go on from its own end: %+v", found)
		}
		w.restored("kept", "r2", 0).usedTimes(map[string]int64{"A": 1})
	}
	f(false)
	f(true)
}

// Without it: status says that every moment since an old one can be restored, though another server had the place for a part
// of that time.
func TestBackupGapIsReported(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	from := func(k *keptWorld, want wire.Time) {
		t.Helper()
		if s, _ := k.node.BackupState.Status(); s.From != want {
			t.Errorf("there is no gap from %s on, want %s", s.From, want)
		}
	}
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	w.round()
	from(w, 0)
	other := w.restored("kept", "r1", 0).begin("kept")
	other.refused("cluster " + w.core.Host.ClusterID())
	w.advance(3 * 60_000)
	other.round()
	other.endRounds()
	w.shop().Redeem("A", "")
	if err := w.try1(); !errors.Is(err, backups.ErrTaken) {
		t.Fatal(err)
	}
	w.refused("cluster " + other.core.Host.ClusterID())
	w.advance(60 * 60_000)
	w.shop().Redeem("A", "")
	w.round()
	spans, err := BackupSpans(t.Context(), RestoreConfig{FS: w.fs, From: "kept"})
	if w.ok(err); len(spans) != 3 {
		t.Fatalf("there are %v", spans)
	}
	from(w, spans[2].From)

	// Somebody deletes older snapshots. What is newer has no gap.
	w.advance(7 * 3600_000)
	w.round()
	w.round() // a snapshot was due
	w.advance(7 * 3600_000)
	w.round()
	w.round()
	newest := strings.SplitAfter(w.segments(), "/")[0]
	bases, err := w.node.BackupState.Store.List(t.Context(), newest+"base/")
	w.ok(err)
	w.deleted(strings.TrimSuffix(bases[0].Name, "base.zst"))
	w.advance(60_000)
	if err := w.try1(); !errors.Is(err, backups.ErrLost) {
		t.Fatal(err)
	}
	w.round()
	spans, err = BackupSpans(t.Context(), RestoreConfig{FS: w.fs, From: "kept"})
	w.ok(err)
	from(w, spans[len(spans)-1].From)
}

// Without it: a copy of the data directory, which has the same ids, writes between the pieces of the real server, and
// what is restored never was.
func TestCopiedDirectoryCannotUseDestination(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
	w.round()
	w.endRounds()
	w.ok(w.Close())
	copied, err := vfs.Clone(w.fs, w.fs, w.node.Settings.Dir, "copy")
	if w.ok(err); !copied {
		t.Fatal("nothing was copied")
	}
	reopened := func(dir string) *keptWorld {
		out := &world{t: t, fs: w.fs, clock: w.clock, Engine: open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, dir })}
		out.c = out.campaigns.Default()
		return out.begin("kept")
	}
	w, staging := reopened(w.node.Settings.Dir), reopened("copy")
	w.shop().Redeem("A", "")
	w.round()
	staging.advance(1000)
	staging.shop().Redeem("A", "") // an entry with the same index and term
	staging.refused("a copy of its data")
	w.advance(60_000)
	w.shop().Redeem("A", "")
	until := w.round()
	w.warns()
	staging.refused("a copy of its data", "other_server")
	w.restored("kept", "r1", wire.Time(until)).usedTimes(map[string]int64{"A": 2})
}

// Without it: the disk of another server's backup is mounted in place of this one's, and status says that everything up to
// a minute ago can be restored from there.
func TestDestinationWithForeignBackup(t *testing.T) {
	plain := newWorld(t, 1)
	store := &mounted{disk: plain.place("kept"), below: plain.place("others")}
	w := plain.keepIn(store)
	w.node.BackupState.Begin(nil, w.clock.UnixMilli())
	w.shop().TenPercent("spring", "", "")
	began := w.clock.UnixMilli()
	until := w.round()
	w.node.CheckBackup(t.Context())
	newWorldOn(t, w.fs, 1, func(c *Config) { c.Dir = "other" }).begin("others").round()

	consents := func(want KeptBackup, behind int64) {
		t.Helper()
		s, _ := w.node.BackupState.Status()
		if s.Until != want.Until || s.Gone != want.Gone || s.From != want.From || s.Checked != want.Checked {
			t.Errorf("it is said to be %+v, want %+v", s, want)
		}
		if got := w.node.BackupState.Behind(w.clock.UnixMilli()); got != behind {
			t.Errorf("%d ms would be lost with the disk, want %d", got, behind)
		}
	}
	consents(KeptBackup{Until: until, Checked: until}, 0)
	store.away = true
	w.advance(60_000)
	if err := w.try1(); !errors.Is(err, backups.ErrTaken) {
		t.Fatal(err)
	}
	away := wire.Time(w.clock.UnixMilli())
	w.refused("contains the backup of another cluster", "other_server")
	consents(KeptBackup{Gone: until, From: away}, w.clock.UnixMilli()-began)
	w.node.CheckBackup(t.Context()) // which was under way
	consents(KeptBackup{Gone: until, From: away}, w.clock.UnixMilli()-began)

	store.away = false
	until = w.round()
	w.warns()
	consents(KeptBackup{Until: until}, 0)
	w.restored("kept", "r1", 0)
}
