package test

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// until calls look until it returns true.
func (c *cluster) until(what string, look func() bool) {
	c.t.Helper()
	for !look() {
		select {
		case <-time.After(node.PollInterval):
		case <-c.ctx.Done():
			c.t.Fatalf("it does not come: %s", what)
		}
	}
}

// spooledBy lists the uploads that a node has.
func (w *world) spooledBy() []string {
	w.t.Helper()
	names, err := w.fs.List(w.fs.PathJoin(w.cfg.Dir, node.SpoolDir))
	w.ok(err)
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, "upload-") })
}

// Without it an import ends with the node that took the file: its codes are on the posters, and
// half of them are not there.
func TestAnImportContinuesAtAnotherNode(t *testing.T) {
	n := newTrio(t)
	const rows = 12_000
	file := bytes.NewBufferString("Code\nTWICE\nTWICE\n")
	for i := range rows {
		fmt.Fprintf(file, "CODE-%d\n", i)
	}
	accepted, err := n.a.bulk.Import(n.ctx, n.a.c, n.a.shop().TenPercent("spring", "", "").ID, FormatCSV, file)
	n.a.ok(err)
	job, _ := n.a.core.Catalog.View().JobByID(n.a.c.Caller.Project, accepted.AsyncActionID)
	n.until("the first codes", func() bool {
		info, _ := n.a.core.Shards[0].State.Job(uint64(job.Ordinal))
		return info.Chunk > 0
	})
	n.stop(0)
	b := n.leader()
	n.until("the end of the import", func() bool { return len(b.core.Catalog.View().ActiveJobs()) == 0 })
	job, _ = b.core.Catalog.View().JobByID(b.c.Caller.Project, accepted.AsyncActionID)
	if job.Created != rows+1 || job.Failed != 1 {
		t.Errorf("%+v", job)
	}
	n.until("all codes", func() bool { return b.domain.CountCodes(b.core.Catalog.View().Campaign(job.Campaign)) == rows+1 })
	for _, w := range []*world{n.b, n.c} {
		n.until("no upload is left", func() bool { return len(w.spooledBy()) == 0 })
		var list bytes.Buffer
		if err := w.bulk.RejectsCSV(n.ctx, w.c, accepted.AsyncActionID, &list); err != nil || !strings.Contains(list.String(), "TWICE") {
			t.Errorf("node %s has %q of rejected rows: %v", w.core.Host.NodeID(), list.String(), err)
		}
	}
	a := n.start(0)
	a.ok(a.bulk.Jobs.Runner.Sweep(time.Now().Add(2 * time.Hour)))
	if left := a.spooledBy(); len(left) > 0 {
		t.Errorf("the node that took the file keeps %q", left)
	}
}

// Without it a list of rejected rows looks empty on nodes that came later, and is lost with the first one.
func TestNewNodesHaveTheListsOfRejectedRows(t *testing.T) {
	c := newCluster(t, 1)
	first := c.nodes[0]
	accepted, err := first.bulk.Import(c.ctx, first.c, first.shop().TenPercent("spring", "", "").ID, FormatCSV, strings.NewReader("Code\nTWICE\nTWICE\n"))
	first.ok(err)
	first.awaitJobs()
	f := func(w *world) bool {
		t.Helper()
		var list bytes.Buffer
		w.ok(w.bulk.RejectsCSV(c.ctx, w.c, accepted.AsyncActionID, &list))
		return strings.Contains(list.String(), "TWICE")
	}
	for range 2 {
		if w := c.add(); !f(w) {
			t.Errorf("node %s has no list", w.core.Host.NodeID())
		}
	}
	for _, w := range c.nodes[1:] {
		c.until("a copy", func() bool {
			names, err := w.bulk.Jobs.Runner.Kept()
			w.ok(err)
			return len(names) == 1
		})
	}
	c.stop(0)
	c.leader()
	for _, w := range c.nodes[1:] {
		if !f(w) {
			t.Errorf("without the first node, %s has no list", w.core.Host.NodeID())
		}
	}
}

// Without it nodes that were started for a sale, and are gone since, stop every import.
func TestAnImportNeedsNoNonVoter(t *testing.T) {
	budget := int64(64 << 20)
	c := newCluster(t, 3, func(cfg *Config) { cfg.MemoryBudgetBytes = budget })
	budget /= 2 // too little for a vote
	first := c.leader()
	for i := 3; i < 6; i++ {
		id := nodeIDs[i : i+1]
		_, err := first.node.Nodes.Admit(c.ctx, node.MemberRecord{Node: id, Name: id})
		first.ok(err)
		c.nodes, c.disks = append(c.nodes, nil), append(c.disks, vfs.NewMem())
		c.open(i, first.core.Host.ClusterID())
	}
	for i := 3; i < 6; i++ {
		if m, in := node.MemberIn(first.core.CatLog, nodeIDs[i:i+1]); !in || m.Voter {
			t.Fatalf("%+v", m)
		}
		c.stop(i)
	}
	_, err := first.bulk.Import(c.ctx, first.c, first.shop().TenPercent("spring", "", "").ID, FormatCSV, strings.NewReader("Code\nA-1\n"))
	first.ok(err)
}

// exportFiles are the files of exports that a node has, with their sizes.
func (w *world) exportFiles() (all []string) {
	w.t.Helper()
	dir := w.fs.PathJoin(w.cfg.Dir, "exports")
	names, err := w.fs.List(dir)
	if !errors.Is(err, fs.ErrNotExist) {
		w.ok(err)
	}
	slices.Sort(names)
	for _, name := range names {
		info, err := w.fs.Stat(w.fs.PathJoin(dir, name))
		if errors.Is(err, fs.ErrNotExist) { // it was renamed or removed meanwhile
			continue
		}
		w.ok(err)
		all = append(all, fmt.Sprint(name, " ", info.Size()))
	}
	return all
}

// Without it a file could be downloaded only from the node that wrote it, whichever that was.
func TestAnExportIsReadFromAnyNode(t *testing.T) {
	n := newTrio(t)
	for i := range 20 {
		n.a.shop().Create(fmt.Sprint("CODE-", i), `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	}
	x, err := n.a.bulk.CreateExport(n.ctx, n.a.c, bootstraptest.Decode[wire.ExportCreate](t, `{"exported_object":"voucher","parameters":{"fields":["code"]}}`))
	n.a.ok(err)
	want := n.a.exported(x.ID)
	if strings.Count(want, "CODE-") != 20 {
		t.Fatalf("the file is %q", want)
	}
	for _, w := range []*world{n.b, n.c} {
		if got := w.exported(x.ID); got != want {
			t.Errorf("node %s has %q", w.core.Host.NodeID(), got)
		}
		n.until("a copy", func() bool { return slices.Equal(w.exportFiles(), n.a.exportFiles()) })
	}
	n.stop(0)
	b := n.leader()
	if got := b.exported(x.ID); got != want {
		t.Errorf("without the node that wrote it the file is %q", got)
	}
	b.ok(b.bulk.DeleteExport(n.ctx, b.c, x.ID))
	for _, w := range []*world{n.b, n.c} {
		n.until("the file is gone", func() bool { return len(w.exportFiles()) == 0 })
	}
}

// Without it the key of a deleted customer's profile stays on the disks of the nodes that did not
// take the request, and a restore with the list of one of them brings the customer back.
func TestEveryNodeErases(t *testing.T) {
	n := newTrio(t)
	ann, err := n.a.put("", `{"source_id":"ann","name":"Ann Unforgettable"}`)
	n.a.ok(err)
	key := n.a.dataKey(ann.ID)
	for _, w := range n.nodes {
		n.current(w)
		w.ok(w.node.EraseTraces(n.ctx, w.core.Shards[0])) // of nobody yet
		if w.snapshotsWith(key) != raftstore.SnapshotFiles {
			t.Fatal("a snapshot hides the key from this test")
		}
	}
	n.stop(2)
	n.a.advance(1000)
	n.a.ok(n.a.forget("", "ann"))
	created := n.a.core.Shards[0].Log.Status().LastIndex
	n.again()
	n.a.advance(1000)
	for _, w := range n.nodes {
		n.current(w)
		if !w.node.PurgePending() {
			t.Errorf("node %s believes that it owes nothing", w.core.Host.NodeID())
		}
		w.node.PurgeErased(n.ctx)
		if first := w.core.Shards[0].Log.Status().FirstIndex; w.snapshotsWith(key) != 0 || first <= created || w.node.PurgePending() {
			t.Errorf("node %s: %d snapshots hold the key, and its log goes back to %d", w.core.Host.NodeID(), w.snapshotsWith(key), first)
		}
		if files := w.filesWith(key); len(files) > 0 {
			t.Errorf("node %s: the key is in %q", w.core.Host.NodeID(), files)
		}
		if got := w.listed("data"); !slices.Equal(got, []string{ann.ID}) {
			t.Errorf("node %s lists %q", w.core.Host.NodeID(), got)
		}
	}
}
