package test

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
	"github.com/scrip-engine/scrip/wire"
)

// wantPaidOrdersSell pays new orders in each way: with the redemption, and by a write of their own.
func (w *world) wantPaidOrdersSell(prefix string) {
	w.t.Helper()

	for i, customer := range []string{"", `,"customer":{"source_id":"new"}`} {
		order := fmt.Sprintf(`{"source_id":"%s-%d","amount":1000,"status":"PAID"}`, prefix, i)

		_, err := w.shop().TryAs(w.c, "FIFTH", customer+`,"order":`+order)
		w.ok(err)
	}

	w.ok(w.orderAs(w.c, `{"source_id":"`+prefix+`-written","amount":1000,"status":"PAID"}`))
}

func (w *world) wantOldOrderNotDone(o *archivedShop) {
	w.t.Helper()

	if _, err := o.returnJacket(w, 0); err == nil || core.AsWire(&w.c, err).Key != wire.KeyUnavailable {
		w.t.Errorf("return of an old order: error = %v, want %s", err, wire.KeyUnavailable)
	}
}

func (w *world) wantArchiveCause(want string) {
	w.t.Helper()

	if status := w.Status().Archive; status.Cause != want || (status.Error == "") != (want == "") {
		w.t.Errorf("cause = %q with error %q, want %q", status.Cause, status.Error, want)
	}
}

// wantViewsCurrent fails if the views stall before the newest record.
func (w *world) wantViewsCurrent() {
	w.t.Helper()

	g := w.core.Shards[0]
	last := g.State.LastSeq()

	await.Until(w.t, "the views", func() bool { return w.domain.ViewsCover(g, last) || w.domain.ViewsStalled() })

	if w.domain.ViewsStalled() {
		w.t.Fatal("the views are stalled")
	}
}

func TestSalesContinueWhileTheLocationHangs(t *testing.T) {
	w, o := newShopWithLocation(t)
	w.ok(w.Close())

	var blocked atomic.Int64

	resumed := make(chan struct{})
	resume := sync.OnceFunc(func() { close(resumed) })
	defer resume()

	w.fs = errorfs.Wrap(w.fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if strings.HasPrefix(op.Path, locationDir) {
			blocked.Add(1)
			<-resumed
		}

		return nil
	}))

	w.Engine = w.openDir(w.cfg.Dir, withLocation).Engine
	await.Until(t, "the listing to hang", func() bool { return blocked.Load() > 0 })

	w.wantOldOrderNotDone(o)
	w.wantArchiveCause("timeout")
	w.wantPaidOrdersSell("hung")

	t.Log("the server stops and starts")
	w.restart(withLocation)
	w.wantPaidOrdersSell("restarted")

	resume()
	o.wantExactReturn(w, 0)
}

// lockedBuffer is a log that a test reads while the server runs.
type lockedBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *lockedBuffer) Write(line []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()

	return b.text.Write(line)
}

func (b *lockedBuffer) contains(text string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()

	return strings.Contains(b.text.String(), text)
}

// newShopWithBucket is newShopWithLocation for a bucket that denies reads of the oldest object.
func newShopWithBucket(t *testing.T, denial string, log *lockedBuffer) (w *world, o *archivedShop, allow func()) {
	bucket := buckettest.New(t)
	withBucket := func(c *Config) {
		withLocation(c)
		c.Archive.To, c.Archive.Bucket = "s3://shop", Bucket{Endpoint: bucket.URL, PathStyle: true}
		c.Logger = slog.New(slog.NewTextHandler(log, nil))
	}

	w = newWorld(t, 1)
	o = newArchivedShop(w, func() {})

	w.restart(withBucket)
	w.awaitPlacement(2)

	oldest := "shop/" + w.segments()[0].Object
	bucket.DenyReads(oldest, denial)
	w.restart(withBucket)

	return w, o, func() { bucket.DenyReads(oldest, "") }
}

func TestDeniedReadIsReportedUntilItSucceeds(t *testing.T) {
	var log lockedBuffer
	w, o, allow := newShopWithBucket(t, "AccessDenied", &log)

	t.Log("no request is needed")
	w.awaitPlacement(2)
	w.wantArchiveCause("AccessDenied")

	t.Log("neither a listing nor the read of another object ends it")
	w.wantOldOrderNotDone(o)
	w.archiveEarly()
	await.Until(t, "a read of another object", func() bool {
		_, err := w.core.Shards[0].History.Record(nil, w.segments()[1].First)

		return err == nil
	})
	w.wantArchiveCause("AccessDenied")

	w.wantPaidOrdersSell("denied")
	w.archiveEarly()
	w.awaitPlacement(len(w.segments()) - 1)
	w.wantArchiveCause("AccessDenied")

	if !log.contains("AccessDenied") {
		t.Error("the log does not name the cause")
	}

	allow()
	w.awaitPlacement(len(w.segments()) - 1)
	w.wantArchiveCause("")
	o.wantExactReturn(w, 0)
}

func TestObjectInColdStorageIsRestoredFromTheBackup(t *testing.T) {
	w, o, _ := newShopWithBucket(t, "InvalidObjectState", new(lockedBuffer))

	w.awaitPlacement(2)
	w.wantArchiveCause("")

	if object := w.segments()[0].Object; !strings.HasSuffix(object, "-2") {
		t.Errorf("object = %s, want a second version", object)
	}

	o.wantExactReturn(w, 0)
}

func TestChangesDuringAnOutageDoNotStallTheViews(t *testing.T) {
	for name, change := range map[string]func(w *world) error{
		"erasure":      func(w *world) error { return w.customers.DeleteCustomer(w.t.Context(), w.c, "ann") },
		"deleted code": func(w *world) error { return w.vouchers.DeleteVoucher(w.t.Context(), w.c, "FILLER-0") },
		"merge": func(w *world) error {
			_, err := w.customers.MergeCustomers(w.t.Context(), w.c, "ann", &wire.CustomerMerge{From: "bob"})

			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := newShopWithLocation(t)

			w.ok(w.fs.Rename(locationDir, "unmounted"))
			w.restart(withLocation)

			w.ok(change(w))
			w.wantViewsCurrent()
			w.restart(withLocation)
			w.wantPaidOrdersSell("restarted")
		})
	}
}

func TestNewOrdersSellAfterAStartThatStallsTheViews(t *testing.T) {
	w, o := newShopWithLocation(t)

	// The views lose a return, as in a crash before their flush.
	w.ok(w.Close())
	_, err := vfs.Clone(w.fs, w.fs, "data/views", "earlier")
	w.ok(err)

	w.Engine = w.openDir(w.cfg.Dir, withLocation).Engine
	o.wantExactReturn(w, 0)

	w.ok(w.Close())
	w.ok(errors.Join(w.fs.RemoveAll("data/views"), w.fs.Rename("earlier", "data/views"), w.fs.Rename(locationDir, "unmounted")))

	w.Engine = w.openDir(w.cfg.Dir, withLocation).Engine
	await.Until(t, "the stalled views to serve", func() bool { return w.domain.ViewsStalled() && w.domain.ViewsBuilt() })
	w.wantPaidOrdersSell("stalled")

	t.Log("also once the record that stalls them is archived")
	w.archiveEarly()
	w.wantPaidOrdersSell("archived")

	w.ok(w.fs.Rename("unmounted", locationDir))
	w.ok(w.customers.AwaitViews(t.Context()))
	o.wantExactReturn(w, 1)
}

func TestViewsNeedNoMovedSegmentAfterACrash(t *testing.T) {
	suite.Parallel(t)

	disk := vfs.NewCrashableMem()
	if err := disk.MkdirAll(locationDir, 0o700); err != nil {
		t.Fatal(err)
	}

	w := newWorldOn(t, disk, 1, withLocation)
	newArchivedShop(w, func() {})
	w.awaitPlacement(2)
	w.settleArchive()

	w.fs = disk.CrashClone(vfs.CrashCloneCfg{})
	w.ok(w.fs.RemoveAll(locationDir))

	crashed := w.openDir("data", withLocation)
	crashed.wantViewsCurrent()
	crashed.wantPaidOrdersSell("crashed")
}
