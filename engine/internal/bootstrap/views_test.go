package bootstrap_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/migrate"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/oldviews"
	"github.com/scrip-engine/scrip/internal/jobs"
)

const (
	diskLow   = 1 << 20
	diskAmple = 1 << 40

	oldOrder = `,"order":{"source_id":"old","amount":10000}`
)

// sizedDisk reports a chosen amount of free space.
type sizedDisk struct {
	vfs.FS
	free atomic.Uint64
}

func (d *sizedDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{AvailBytes: d.free.Load(), TotalBytes: diskAmple}, nil
}

// shop has a gift card, and an archived order of which 40.00 are still to be paid.
type shop struct {
	*bootstraptest.World
	disk *sizedDisk
	dir  string
}

func newShop(t *testing.T) *shop {
	s := &shop{disk: &sizedDisk{FS: vfs.NewMem()}, dir: "data"}
	s.disk.free.Store(diskAmple)

	s.World = bootstraptest.New(t, 1, func(c *bootstrap.Config) {
		c.FS, c.Dir = s.disk, s.dir
		c.DiskLowBytes, c.EndRecovery = diskLow, true
	})

	s.Create("SIXTY", `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
	s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	s.Redeem("SIXTY", oldOrder)

	for i := range 200 {
		s.Redeem("SIXTY", fmt.Sprintf(`,"order":{"source_id":"other-%d","amount":100}`, i))
	}

	s.Advance(30 * 24 * time.Hour)
	s.OK(s.Node.ArchiveOld(t.Context(), s.Core.Shards[0]))
	s.OK(s.Customers.AwaitViews(t.Context()))

	return s
}

// noJobs lets a backup, which includes the files of jobs, run without the package that hosts them.
type noJobs struct{ jobs.Host }

func (noJobs) ActiveJobs() []*catalog.Job { return nil }

// restore switches to a directory that is restored from a new backup, without opening it.
func (s *shop) restore() {
	uploads, err := jobs.New(jobs.Config{Host: noJobs{}, FS: s.disk, Dir: "spool"})
	s.OK(err)
	defer uploads.Close()
	s.Node.Uploads = uploads

	_, err = s.Node.Backup(s.Context(), "backup")
	s.OK(err)
	s.Close()

	s.dir = "restored"
	_, err = node.RestoreTo(s.Context(), node.RestoreConfig{FS: s.disk, From: "backup", Dir: s.dir, WithoutErasures: true}, migrate.MergeRestored())
	s.OK(err)
}

func (s *shop) payOldOrder() {
	s.Helper()

	s.Redeem("CARD", oldOrder)
	s.Ledger("CARD", 6000)
}

func TestServerSellsWhileReportsAreOutdated(t *testing.T) {
	s := newShop(t)
	s.Close()
	s.OK(oldviews.OutdateReports(s.disk, s.dir))

	s.disk.free.Store(diskLow + 1) // enough for writes, but not for a second store
	s.Open()

	s.payOldOrder()
	s.PutOrder(`{"source_id":"old","status":"PAID"}`)

	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()

	if _, err := s.Reports.Liability(ctx, s.Call, queries.LiabilityQuery{}); err == nil {
		t.Error("the liability report is served before it is rebuilt")
	}

	s.disk.free.Store(diskAmple)
	await.Until(t, "the reports are rebuilt", func() bool {
		_, err := s.Liability()
		return err == nil
	})
}

func TestRecoveryEndsWithTheIndexComplete(t *testing.T) {
	s := newShop(t)
	s.restore()
	s.Open()

	if !s.Domain.ViewsBuilt() {
		t.Fatal("recovery ended before the views were built")
	}
	s.payOldOrder()
}
