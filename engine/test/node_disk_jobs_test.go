package test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// atEnd calls do when everything of a body was read.
type atEnd struct {
	io.Reader
	do func()
}

func (a *atEnd) Read(b []byte) (int, error) {
	n, err := a.Reader.Read(b)
	if err != nil {
		a.do()
	}
	return n, err
}

// Without it: an import takes the last space of the disk, the checkout stops with it, and nobody can end the import.
func TestAnImportLeavesSpaceToRedemptions(t *testing.T) {
	suite.Parallel(t)
	const mark = 1 << 20
	disk := &lowDisk{FS: vfs.NewMem()}
	w := &world{t: t, fs: disk}
	free := func(bytes uint64) {
		disk.free.Store(bytes)
		if w.Engine != nil {
			w.node.Disk.Refresh()
		}
	}
	free(1 << 30)
	w.Engine = open(t, disk, func(c *Config) { c.DiskLowBytes = mark })
	w.c = w.campaigns.Default()
	w.shop().Add(w.shop().TenPercent("Sale", "", "").ID, "SOLD", `{"redemption":{"quantity":null}}`)
	file := new(strings.Builder)
	file.WriteString("Code\n")
	rows := 4 * coupon.ImportChunkCodesMax // also when the first chunk of a shard is done, some are left
	for i := range rows {
		fmt.Fprintf(file, "FILE-%d\n", i)
	}
	begin := func() string {
		t.Helper()
		a, err := w.bulk.Import(t.Context(), w.c, "Sale", FormatCSV, &atEnd{strings.NewReader(file.String()), func() { free(2*mark - 1) }})
		w.ok(err)
		return a.AsyncActionID
	}
	job := func(id string) *wire.AsyncAction {
		t.Helper()
		a, err := w.bulk.AsyncAction(t.Context(), w.c, id)
		w.ok(err)
		return a
	}
	until := (&cluster{t: t, ctx: t.Context()}).until
	waits := func(id string) {
		t.Helper()
		until("the import says why it waits", func() bool { return strings.HasPrefix(job(id).WaitsFor, wire.KeyDiskFull) })
	}

	id := begin()
	waits(id)
	w.shop().Redeem("SOLD", "")
	_, err := w.importFile(w.c, "Sale", "Code\nANOTHER\n")
	w.wants(err, wire.KeyDiskFull)
	free(2 * mark)
	w.awaitJobs()
	if a := job(id); a.Status != wire.AsyncDone || a.Result.DoneCount != int64(rows) {
		t.Errorf("with space again: %s", jsonOf(t, a))
	}

	free(1 << 30)
	id = begin()
	waits(id)
	free(mark / 2)
	_, err = w.bulk.CancelJob(t.Context(), w.c, id)
	w.ok(err)
	w.awaitJobs()
	if a := job(id); a.Status != wire.AsyncFailed || a.CancelledAt == 0 {
		t.Errorf("cancelled on a full disk: %s", jsonOf(t, a))
	}
	until("the space of the upload is given back", func() bool { return len(w.spooledBy()) == 0 })
}

// Without it: an import fills the disks of a whole cluster, or the last of one node, which ends; or it waits because one node
// of three has little space.
func TestJobsLeaveSpaceOnMostNodes(t *testing.T) {
	const mark = 1 << 20
	var disks []*lowDisk
	c := newCluster(t, 3, func(cfg *Config) {
		disk := &lowDisk{FS: vfs.NewMem()}
		disk.free.Store(1 << 30)
		disks, cfg.FS, cfg.DiskLowBytes = append(disks, disk), disk, mark
	})
	c.nodes[0].shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	c.nodes[0].shop().TenPercent("Sale", "", "")
	disks[0].free.Store(2*mark - 1)
	c.until("the node knows", c.nodes[0].node.Disk.LowForJobs.Load)
	f := func(want bool) {
		t.Helper()
		for _, w := range c.nodes {
			c.until("what the nodes say of their disks", func() bool {
				w.node.CompareClocks(c.ctx)
				return w.node.IsFullForJobs() == want
			})
			w.shop().Redeem("MANY", "")
		}
	}
	f(false)
	disks[1].free.Store(2*mark - 1)
	f(true)
	disks[0].free.Store(1 << 30)
	f(false)
	disks[1].free.Store(mark - 1)
	f(true)
	w := c.nodes[0]
	id, err := w.importFile(w.c, "Sale", "Code\nANOTHER\n")
	w.ok(err)
	is := func(what string, is func(*wire.AsyncAction) bool) {
		t.Helper()
		c.until(what, func() bool {
			a, err := w.bulk.AsyncAction(c.ctx, w.c, id)
			w.ok(err)
			return is(a)
		})
	}
	is("an import that says which disk it waits for", func(a *wire.AsyncAction) bool {
		return strings.HasPrefix(a.WaitsFor, wire.KeyDiskFull) && strings.Contains(a.WaitsFor, "disk space on "+c.nodes[1].core.Host.NodeID())
	})
	disks[1].free.Store(1 << 30)
	f(false)
	is("the end of the import", func(a *wire.AsyncAction) bool { return a.Status == wire.AsyncDone })
}
