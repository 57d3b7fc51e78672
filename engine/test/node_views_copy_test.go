package test

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

func copyingViews(c *Config) { nodeConfig(c).CopySmallViews = true }

// projectedIn returns the number of records in the views of a closed directory.
func (w *world) projectedIn(dir string) uint64 {
	w.t.Helper()

	const watermarkKey = "\x02\x00\x00"

	store := w.fs.PathJoin(dir, "views", "db")
	if _, err := w.fs.Stat(store); errors.Is(err, fs.ErrNotExist) {
		return 0
	}

	db, err := pebble.Open(store, &pebble.Options{FS: w.fs, ReadOnly: true})
	w.ok(err)

	value, closer, err := db.Get([]byte(watermarkKey))
	w.ok(err)

	seq, _ := binary.Uvarint(value)
	w.ok(errors.Join(closer.Close(), db.Close()))

	return seq
}

// newRetiredMailing has archived records, and both stores of the views.
func newRetiredMailing(t *testing.T, change ...func(*Config)) (m *endedMailing, responses map[string]string) {
	m = newEndedMailing(t, change...)
	m.retireDead(0)

	return m, m.responses()
}

// restoreWithViews restores a backup, and checks how many records its views have.
func (m *endedMailing) restoreWithViews(from string, at wire.Time, wantProjected uint64) (*endedMailing, BackupInfo) {
	m.t.Helper()

	dir := fmt.Sprint("restored-", at)
	m.ok(m.fs.RemoveAll(dir))

	info, err := RestoreTo(m.t.Context(), RestoreConfig{FS: m.fs, From: from, Dir: dir, At: at, WithoutErasures: true})
	m.ok(err)

	if got := m.projectedIn(dir); got != wantProjected {
		m.t.Errorf("the restored views have %d records, want %d (%s)", got, wantProjected, info.ViewsError)
	}

	if _, err := m.fs.Stat(dir + "/views/retired-shard-0"); (err == nil) != (wantProjected > 0) {
		m.t.Errorf("index of retired codes: %v; want it with the views", err)
	}

	var log locked

	restored := m.openDir(dir, endingRecovery, func(c *Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	m.ok(restored.customers.AwaitViews(m.t.Context()))

	if strings.Contains(log.String(), "rebuilding") {
		m.t.Errorf("the restored server rebuilt a store:\n%s", log.String())
	}

	return &endedMailing{restored, m.redemption}, info
}

func (w *world) lastSeq() uint64 { return w.core.Shards[0].State.LastSeq() }

func (w *world) verified(backup string) *opsapi.BackupReport {
	w.t.Helper()

	report, err := VerifyBackup(w.t.Context(), RestoreConfig{FS: w.fs, From: backup})
	w.ok(err)

	return report
}

func TestBackupCarriesTheViews(t *testing.T) {
	t.Run("one-off", func(t *testing.T) {
		m, want := newRetiredMailing(t, copyingViews)

		_, err := m.node.Backup(t.Context(), "backup")
		m.ok(errors.Join(err, m.verified("backup").Err()))

		restored, _ := m.restoreWithViews("backup", 0, m.lastSeq())
		restored.wantResponses("after a restore", want)

		if left, err := m.fs.List("data/views/outgoing"); err != nil || len(left) > 0 {
			t.Errorf("the backup left the checkpoints %v (%v)", left, err)
		}
	})

	t.Run("small views", func(t *testing.T) {
		w := newWorld(t, 1)
		newArchivedSale(w, 1)

		info, err := w.node.Backup(t.Context(), "backup")
		w.ok(err)

		if _, err := w.fs.Stat("backup/views.checkpoint"); info.ViewsBytes != 0 || err == nil {
			t.Errorf("the backup has views of %d bytes, want none", info.ViewsBytes)
		}
	})
}

func TestRestoreOfAnEarlierPointUsesEarlierViews(t *testing.T) {
	m, before := newRetiredMailing(t, copyingViews)
	kept := m.keepIn(m.place("kept"))
	stored := storedBackup{m.world, m.place("kept")}

	firstBase, firstPoint := m.lastSeq(), kept.round()
	firstObjects := stored.objects(backups.ViewsFolder)

	m.advance(1000)
	m.shop().Redeem("LIVE", `,"customer":{"source_id":"ann"}`+tenDollars)
	after, secondPoint := m.responses(), kept.round()

	kept.nextBase()
	m.ok(m.verified("kept").Err())

	restored, _ := m.restoreWithViews("kept", firstPoint, firstBase)
	restored.wantResponses("at the first point", before)
	restored.usedTimes(map[string]int64{"LIVE": 0})

	restored, _ = m.restoreWithViews("kept", secondPoint, firstBase)
	restored.wantResponses("at the second point", after)
	restored.usedTimes(map[string]int64{"LIVE": 1})

	restored, _ = m.restoreWithViews("kept", 0, m.lastSeq())
	restored.wantResponses("at the second base", after)

	point, err := backups.Find(t.Context(), stored.store, backups.Latest, "")
	m.ok(err)

	for _, store := range point.Views {
		if !slices.Contains(firstObjects, oldestTableOf(store)) {
			t.Errorf("the second base does not share the oldest table of %s with the first", store.Name)
		}
	}
}

func isTable(name string) bool { return strings.HasSuffix(name, ".sst") }

// oldestTableOf returns the name of an object.
func oldestTableOf(store backups.Folder) string {
	i := slices.IndexFunc(store.Files, func(f backups.File) bool { return isTable(f.Name) })

	return "files/" + store.Files[i].Object + ".zst"
}

func TestRestoreBuildsDamagedViews(t *testing.T) {
	flip := func(b []byte) []byte {
		b[len(b)/2] ^= 1
		return b
	}

	continuous := func(m *endedMailing) (storedBackup, string) {
		m.keepIn(m.place("backup")).round()

		point, err := backups.Find(m.t.Context(), m.place("backup"), backups.Latest, "")
		m.ok(err)

		return storedBackup{m.world, m.place("backup")}, oldestTableOf(point.Views[1])
	}

	const saved = "backup/views.checkpoint"

	for name, c := range map[string]struct {
		damage     func(*endedMailing)
		isReported bool
	}{
		"corrupt one-off backup": {func(m *endedMailing) {
			_, err := m.node.Backup(m.t.Context(), "backup")
			m.ok(err)

			content, err := durable.ReadFile(m.fs, saved)
			m.ok(errors.Join(err, durable.WriteFile(m.fs, saved, flip(content))))
		}, true},
		"incomplete one-off backup": {func(m *endedMailing) {
			_, err := m.node.Backup(m.t.Context(), "backup")
			m.ok(errors.Join(err, m.fs.Remove(saved)))
		}, true},
		"missing table": {func(m *endedMailing) {
			stored, table := continuous(m)
			m.ok(stored.store.Remove(m.t.Context(), table))
		}, true},
		"table that was damaged on the node": {func(m *endedMailing) {
			stored, table := continuous(m)
			stored.rewrite(table, flip)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			m, want := newRetiredMailing(t, copyingViews)
			c.damage(m)

			if report := m.verified("backup"); (len(report.Problems) == 1) != c.isReported || report.Until == 0 {
				t.Errorf("report = %+v, want a restorable backup, and a problem: %t", report, c.isReported)
			}

			restored, info := m.restoreWithViews("backup", 0, 0)
			restored.wantResponses("after a restore", want)

			if info.ViewsError == "" {
				t.Error("the restore does not report that it has no views")
			}
		})
	}
}

func TestViewsAheadOfTheJournalAreRebuilt(t *testing.T) {
	m, want := newRetiredMailing(t, copyingViews)

	_, err := m.node.Backup(t.Context(), "earlier")
	m.ok(err)

	for range 3 {
		m.shop().Redeem("LIVE", `,"customer":{"source_id":"ann"}`+tenDollars)
	}

	m.ok(m.customers.AwaitViews(t.Context()))
	_, err = m.node.Backup(t.Context(), "later")
	m.ok(errors.Join(err, vfs.Copy(m.fs, "later/views.checkpoint", "earlier/views.checkpoint")))

	_, err = RestoreTo(t.Context(), RestoreConfig{FS: m.fs, From: "earlier", Dir: "restored", WithoutErasures: true})
	m.ok(err)

	restored := &endedMailing{m.openDir("restored", endingRecovery), m.redemption}
	restored.wantResponses("after a restore", want)
}

func TestErasureAppliesToRestoredViews(t *testing.T) {
	m, _ := newRetiredMailing(t, copyingViews)

	_, err := m.node.Backup(t.Context(), "backup")
	m.ok(errors.Join(err, m.customers.DeleteCustomer(t.Context(), m.c, "ann")))
	m.ok(m.node.Erasures.CatchUp(m.core.Shards))

	info, err := RestoreTo(t.Context(), RestoreConfig{FS: m.fs, From: "backup", Dir: "restored", Erasures: []string{"data"}})
	if err != nil || info.ViewsBytes == 0 || info.Erasures != 1 {
		t.Fatalf("restore = %+v, %v; want views and one erasure", info, err)
	}

	restored := &endedMailing{m.openDir("restored", endingRecovery), m.redemption}

	for name, response := range restored.responses() {
		if strings.Contains(response, "source_id:ann") || name == "wallet" && response != wire.KeyNotFound {
			t.Errorf("%s = %.300s, want nothing about the erased customer", name, response)
		}
	}
}

func TestBackupReplacesDamagedViews(t *testing.T) {
	m, want := newRetiredMailing(t, copyingViews)
	kept := m.begin("kept")
	kept.round()

	// A later checkpoint does not have all of these files, so they cannot all be uploaded again.
	stored := storedBackup{m.world, m.place("kept")}
	for _, object := range stored.objects(backups.ViewsFolder) {
		m.ok(stored.store.Put(t.Context(), object, strings.NewReader("damaged")))
	}

	m.shop().Redeem("LIVE", tenDollars)
	m.ok(m.customers.AwaitViews(t.Context()))

	m.node.CheckBackup(t.Context())

	for range 3 {
		kept.round()
	}

	report, err := backups.Verify(t.Context(), stored.store, backups.Verifying{Newest: true})
	if err != nil || len(report.Broken) > 0 {
		t.Fatalf("report = %+v, %v; want no damage", report, err)
	}

	restored, _ := m.restoreWithViews("kept", 0, m.lastSeq())
	restored.wantResponses("after a restore", want)
}

func TestSnapshotCarriesTheViews(t *testing.T) {
	suite.Parallel(t)

	for name, c := range map[string]struct {
		prepare func(*trio)
		wantLog string
	}{
		"from the leader":  {func(*trio) {}, `msg="copied the views" from=a`},
		"from a follower":  {func(n *trio) { n.a.damageViewsTable() }, `msg="copied the views" from=b`},
		"from the journal": {func(n *trio) { n.a.damageViewsTable(); n.b.damageViewsTable() }, "no peer could supply the views"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newTrio(t, copyingViews)
			p := newPastIn(n.a, 1)

			n.stop(2)
			n.a.ok(n.c.fs.RemoveAll(n.c.fs.PathJoin(n.c.cfg.Dir, "views")))

			n.a.advance(2 * day)
			n.archive()
			n.shortenLogs()

			want := n.answersOf(n.a, p)
			c.prepare(n)

			var log locked
			n.change = append(n.change, func(c *Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })

			if got := n.answersOf(n.again(), p); got != want {
				t.Errorf("the node responds\n%s\nand the leader\n%s", firstOther(got, want), firstOther(want, got))
			}

			if text := log.String(); !strings.Contains(text, c.wantLog) || strings.Contains(text, "rebuilding") {
				t.Errorf("the log lacks %s, or reports a rebuild:\n%s", c.wantLog, text)
			}
		})
	}
}

// damageViewsTable flushes the views, and corrupts the first block of a table that the node has no reason to read.
func (w *world) damageViewsTable() {
	w.t.Helper()

	_, err := w.node.Backup(w.t.Context(), "flushed")
	w.ok(err)

	store := w.fs.PathJoin(w.cfg.Dir, "views", "db")
	names, err := w.fs.List(store)
	w.ok(err)

	table := names[slices.IndexFunc(names, isTable)]

	file, err := w.fs.OpenReadWrite(w.fs.PathJoin(store, table), vfs.WriteCategoryUnspecified)
	w.ok(err)

	_, err = file.WriteAt([]byte("damaged"), 0)
	w.ok(errors.Join(err, file.Close()))
}
