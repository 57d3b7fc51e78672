package test

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/wire"
)

const (
	locationDir = "location"
	// oldOrderRefund is the refund for the jacket of an oldOrder: 6000 less 20%.
	oldOrderRefund = 4800
)

// withLocation keeps only the newest segment on the node.
func withLocation(c *Config) {
	c.Backup.To = "kept"
	c.Archive = ArchiveConfig{To: locationDir, CacheBytes: 1}
}

// archivedShop is a shop with three segments. The first has orders of every kind, and the last has none.
type archivedShop struct {
	*past
	ids  []string // of orders with the keys old-0, old-1 and so on
	want string   // responses about the past
}

func oldOrder(i int) string {
	return fmt.Sprintf(`,"customer":{"source_id":"ann"},"order":{"source_id":"old-%d","items":`+
		`[{"product_id":"jacket","quantity":1,"price":6000},{"product_id":"shirt","quantity":2,"price":2000}]}`, i)
}

// newArchivedShop calls archived after each segment.
func newArchivedShop(w *world, archived func()) *archivedShop {
	o := &archivedShop{past: newPastIn(w, 1)}
	w.shop().Create("FIFTH", `{"redemption":{"quantity":null},"discount":{"type":"PERCENT","percent_off":20}}`)

	for i := range 4 {
		r, err := w.shop().Try(fmt.Sprint("old-", i), "FIFTH", oldOrder(i))
		w.ok(err)

		o.ids = append(o.ids, r.ID)
	}

	for i := range 3 {
		w.shop().Create(fmt.Sprint("FILLER-", i), `{"discount":{"type":"AMOUNT","amount_off":1}}`)
		w.ok(w.customers.AwaitViews(w.t.Context()))
		w.archiveEarly()
		archived()
	}

	o.want = cursors.ReplaceAllString(o.answers(), "")

	return o
}

// on returns the same past, as another node has it.
func (o *archivedShop) on(w *world) *past {
	return &past{world: w, redemptions: o.redemptions, rollbacks: o.rollbacks, codes: o.codes, strange: true}
}

// wantReadable checks the responses about the past, and the retries of its orders.
func (o *archivedShop) wantReadable(w *world, when string) {
	w.t.Helper()

	w.ok(w.customers.AwaitViews(w.t.Context()))
	o.on(w).same(o.want, when)

	for i, id := range o.ids {
		if r, err := w.shop().Try(fmt.Sprint("old-", i), "FIFTH", oldOrder(i)); err != nil || r.ID != id {
			w.t.Errorf("%s: retry %d = %v, %v; want %s", when, i, r, err, id)
		}
	}
}

func (o *archivedShop) returnJacket(w *world, i int) (*wire.Return, error) {
	return w.orders.Return(w.t.Context(), w.shop().Keyed(fmt.Sprint("return-", i)), o.ids[i], goodsOf("jacket", 1, ""))
}

// wantExactReturn returns the jacket of an order, which must be refunded once.
func (o *archivedShop) wantExactReturn(w *world, i int) {
	w.t.Helper()

	returned, err := o.returnJacket(w, i)
	w.ok(err)

	if returned.Amount != oldOrderRefund {
		w.t.Errorf("refund = %d, want %d", returned.Amount, oldOrderRefund)
	}

	if _, err := w.orders.Return(w.t.Context(), w.c, o.ids[i], goodsOf("jacket", 1, "")); err == nil {
		w.t.Error("the jacket was refunded twice")
	}
}

// wantOutage checks a node that cannot read its remote segments. Every response is the usual one or not
// done, and new orders sell.
func (o *archivedShop) wantOutage(w *world) {
	w.t.Helper()

	rejected := 0
	wantNotDone := func(what string, err error) {
		w.t.Helper()

		if rejected++; err == nil || core.AsWire(&w.c, err).Key != wire.KeyUnavailable {
			w.t.Errorf("%s: error = %v, want %s", what, err, wire.KeyUnavailable)
		}
	}

	asked := o.on(w)
	asked.onError = wantNotDone

	for line := range strings.Lines(cursors.ReplaceAllString(asked.answers(), "")) {
		if !strings.Contains(o.want, line) {
			w.t.Errorf("a response changed during the outage: %s", line)
		}
	}

	if rejected < len(o.redemptions) {
		w.t.Errorf("%d reads failed, want at least the %d of redemptions", rejected, len(o.redemptions))
	}

	_, err := w.shop().Try("old-0", "FIFTH", oldOrder(0))
	wantNotDone("retry", err)

	_, err = o.returnJacket(w, 0)
	wantNotDone("return", err)

	_, err = w.orders.Rollback(w.t.Context(), w.c, o.ids[1], &wire.RollbackRequest{})
	wantNotDone("rollback", err)

	r, err := w.shop().Try("during the outage", "FIFTH", oldOrder(100))
	w.ok(err)

	_, err = w.shop().TryAs(w.c, "CARD", `,"order":{"amount":100}`)
	w.ok(errors.Join(err, w.customers.AwaitViews(w.t.Context())))

	_, err = w.orders.Return(w.t.Context(), w.c, r.ID, goodsOf("jacket", 1, ""))
	w.ok(err)

	w.usedTimes(map[string]int64{"FIFTH": int64(len(o.ids)) + 1})
}

func (w *world) segments() []archive.Info { return w.core.Shards[0].History.Segments() }

// awaitPlacement waits until nothing is left to move, and checks the number of remote segments.
func (w *world) awaitPlacement(wantRemote int) {
	w.t.Helper()

	await.Until(w.t, "the placement of the archive", func() bool { return w.node.PlaceArchive(w.t.Context()) == nil })
	w.wantRemote(wantRemote)
}

func (w *world) wantRemote(want int) {
	w.t.Helper()

	got := 0
	for _, s := range w.segments() {
		if s.Remote {
			got++
		}
	}

	if got != want {
		w.t.Fatalf("%d of %d segments are remote, want %d: %+v", got, len(w.segments()), want, w.Status().Archive)
	}
}

// restart reopens a standalone server from a snapshot, so that it has nothing in its caches.
func (w *world) restart(change ...func(*Config)) {
	w.t.Helper()

	w.settleArchive()
	w.ok(w.Close())
	w.Engine = w.openDir(w.cfg.Dir, change...).Engine
}

// newShopWithLocation returns a server whose two old segments are in the location.
func newShopWithLocation(t *testing.T) (*world, *archivedShop) {
	suite.Parallel(t)

	w := newWorld(t, 1)
	o := newArchivedShop(w, func() {})

	w.ok(w.fs.MkdirAll(locationDir, 0o700))
	w.restart(withLocation)
	w.awaitPlacement(2)
	w.restart(withLocation)

	return w, o
}

func TestArchiveLocationServesOldOrders(t *testing.T) {
	w, o := newShopWithLocation(t)

	status := w.Status().Archive
	if status.LocationBytes == 0 || status.MissingBytes != 0 || status.Location != locationDir || status.Error != "" {
		t.Errorf("status = %+v, want old segments in the location", status)
	}

	o.wantReadable(w, "from the location")
	w.ok(w.node.ScanArchive(t.Context()))

	t.Log("a one-off backup is whole, and its restore needs no location")
	_, err := w.node.Backup(t.Context(), "one-off")
	w.ok(err)

	restored := w.restored("one-off", "restored", 0)
	restored.wantRemote(0)
	o.wantReadable(restored, "after a restore")
	o.wantExactReturn(restored, 0)

	t.Log("a restored server writes under another prefix")
	restored.restart(withLocation, func(c *Config) { c.Backup.To = "kept-too" })
	restored.awaitPlacement(2)

	if ours, theirs := w.segments()[0].Object, restored.segments()[0].Object; ours == theirs {
		t.Errorf("both servers use the object %s", ours)
	}

	t.Log("without the setting, the segments come back from the backup")
	w.restart(func(c *Config) { c.Backup.To = "kept" })
	w.awaitPlacement(0)
	w.ok(w.verifyArchiveFiles())
	o.wantExactReturn(w, 0)
}

func TestArchiveLocationOutage(t *testing.T) {
	w, o := newShopWithLocation(t)

	w.ok(w.fs.Rename(locationDir, "unmounted"))
	w.restart(withLocation)
	o.wantOutage(w)

	t.Log("new segments stay local")
	w.archiveEarly()

	if err := w.node.PlaceArchive(t.Context()); err == nil || w.Status().Archive.Error == "" {
		t.Errorf("placement error = %v, status = %+v; want the outage in both", err, w.Status().Archive)
	}

	w.wantRemote(2)

	w.ok(w.fs.Rename("unmounted", locationDir))
	w.awaitPlacement(3)
	o.wantExactReturn(w, 0)

	if status := w.Status().Archive; status.Error != "" {
		t.Errorf("error after the outage = %q, want none", status.Error)
	}
}

func TestLostArchiveLocationIsRefilledFromTheBackup(t *testing.T) {
	flipRecord := func(w *world, object string) {
		w.ok(flipBit(w.fs, w.fs.PathJoin(locationDir, object), firstRecordAt))
	}

	for name, damage := range map[string]func(w *world, object string){
		"deleted": func(w *world, object string) { w.ok(w.fs.Remove(w.fs.PathJoin(locationDir, object))) },
		"emptied": func(w *world, _ string) {
			w.ok(errors.Join(w.fs.RemoveAll(locationDir), w.fs.MkdirAll(locationDir, 0o700)))
		},
		"flipped bit": flipRecord,
	} {
		t.Run(name, func(t *testing.T) {
			w, o := newShopWithLocation(t)

			w.ok(w.Close())
			damage(w, w.segments()[0].Object)
			w.Engine = w.openDir(w.cfg.Dir, withLocation).Engine

			await.Until(t, "the first record to be readable", func() bool {
				_, err := w.core.Shards[0].History.Record(nil, 1)
				if errors.Is(err, archive.ErrNotFound) {
					t.Error("a lost record counts as absent")
				}

				return err == nil
			})

			w.awaitPlacement(2)
			w.restart(withLocation)
			o.wantReadable(w, "after the loss")
		})
	}
}

// The cache is so small that each start repairs only one segment until another is dropped.
func TestLostObjectIsCopiedWhileUploadsFail(t *testing.T) {
	w, o := newShopWithLocation(t)
	w.ok(w.Close())
	w.ok(errors.Join(w.fs.RemoveAll(locationDir), w.fs.MkdirAll(locationDir, 0o700)))

	var isFull atomic.Bool
	isFull.Store(true)

	rejectUploads := errorfs.InjectorFunc(func(op errorfs.Op) error {
		if isFull.Load() && op.Kind == errorfs.OpCreate && strings.HasPrefix(op.Path, locationDir) {
			return errorfs.ErrInjected
		}

		return nil
	})
	onFullLocation := func(c *Config) { c.FS = errorfs.Wrap(w.fs, rejectUploads) }

	w.Engine = w.openDir(w.cfg.Dir, withLocation, onFullLocation).Engine
	wantFailure := func() {
		if err := w.node.PlaceArchive(t.Context()); err == nil {
			t.Error("the placement succeeded without uploads")
		}
	}

	wantFailure()
	wantFailure()
	w.wantRemote(1)

	w.shop().Create("SURPLUS", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	w.archiveEarly()

	t.Log("the surplus cannot be dropped at the next start")
	w.ok(w.Close())
	w.Engine = w.openDir(w.cfg.Dir, withLocation, onFullLocation).Engine

	wantFailure()
	w.wantRemote(0)
	o.wantExactReturn(w, 0)

	isFull.Store(false)
	w.awaitPlacement(3)
}

func TestOneLostObjectRevealsTheOthers(t *testing.T) {
	w, _ := newShopWithLocation(t)
	w.awaitPlacement(2)

	segments := w.segments()
	w.ok(errors.Join(w.fs.RemoveAll(locationDir), w.fs.MkdirAll(locationDir, 0o700)))

	// Unlike a record, a whole segment is never cached.
	file, err := w.core.Shards[0].History.OpenSegment(segments[0].Name)
	w.ok(err)

	_, err = io.Copy(io.Discard, file)
	if w.ok(file.Close()); err != nil && !errors.Is(err, archive.ErrUnavailable) {
		t.Errorf("error = %v, want %v", err, archive.ErrUnavailable)
	}

	w.awaitPlacement(2)

	if _, err := w.fs.Stat(w.fs.PathJoin(locationDir, segments[1].Object)); err != nil {
		t.Errorf("the object that nothing has read is still lost: %v", err)
	}
}

func TestSegmentStaysUntilTheBackupHasIt(t *testing.T) {
	w := newWorld(t, 1)
	newArchivedShop(w, func() {})

	w.ok(w.fs.MkdirAll(locationDir, 0o700))
	w.restart(func(c *Config) { c.Backup.To = "kept" })

	backup := storedBackup{w, w.place("kept")}
	await.Until(t, "the backup of the archive", func() bool { return len(backup.objects(".segment")) == 3 })
	w.ok(w.Close())

	for _, object := range backup.objects(".segment") {
		w.ok(backup.store.Put(t.Context(), object, strings.NewReader("damaged")))
	}

	w = w.openDir("data", withLocation)
	if err := w.node.PlaceArchive(t.Context()); err == nil || !strings.Contains(err.Error(), "no verified copy") {
		t.Errorf("error = %v, want one about the backup", err)
	}

	w.wantRemote(0)
}

func TestDamagedIndexIsReplacedFromTheLocation(t *testing.T) {
	w, o := newShopWithLocation(t)

	index := strings.TrimSuffix(w.segmentPath(0), ".segment") + ".index"
	info, err := w.fs.Stat(index)
	w.ok(err)

	w.ok(flipBit(w.fs, index, info.Size()/2))
	w.ok(w.node.ScanArchive(t.Context()))
	w.awaitPlacement(2)
	o.wantReadable(w, "after the repair")
}

func TestArchiveSettingsAreValidated(t *testing.T) {
	nonVoter := &Cluster{NoVote: true}

	for name, c := range map[string]struct {
		archive ArchiveConfig
		backup  string
		cluster *Cluster
		wantErr string
	}{
		"none":                  {},
		"location":              {archive: ArchiveConfig{To: "s3://a/archive"}, backup: "s3://a/archive-backup"},
		"cache of a non-voter":  {archive: ArchiveConfig{CacheBytes: 1}, cluster: nonVoter},
		"non-voter with both":   {archive: ArchiveConfig{To: "s3://a/b", CacheBytes: 1}, cluster: nonVoter},
		"cache of a voter":      {archive: ArchiveConfig{CacheBytes: 1}, cluster: &Cluster{}, wantErr: "--archive-cache needs"},
		"negative cache":        {archive: ArchiveConfig{CacheBytes: -1}, cluster: nonVoter, wantErr: "negative"},
		"no backup":             {archive: ArchiveConfig{To: "s3://a/b"}, wantErr: "needs --backup-to"},
		"in the backup":         {archive: ArchiveConfig{To: "s3://a/b/c"}, backup: "s3://a/b/", wantErr: "overlaps the backup"},
		"around the backup":     {archive: ArchiveConfig{To: "mnt"}, backup: "./mnt/backup", wantErr: "overlaps the backup"},
		"in the data directory": {archive: ArchiveConfig{To: "data/old"}, backup: "kept", wantErr: "overlaps the data"},
	} {
		err := c.archive.Validate("data", BackupConfig{To: c.backup}, c.cluster)
		if (err == nil) != (c.wantErr == "") || err != nil && !strings.Contains(err.Error(), c.wantErr) {
			t.Errorf("%s: error = %v, want %q", name, err, c.wantErr)
		}
	}
}

// flipBit damages a file in place, so that open handles see it.
func flipBit(files vfs.FS, path string, at int64) error {
	f, err := files.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	var b [1]byte
	if _, err = f.ReadAt(b[:], at); err == nil {
		_, err = f.WriteAt([]byte{b[0] ^ 1}, at)
	}

	return errors.Join(err, f.Close())
}
