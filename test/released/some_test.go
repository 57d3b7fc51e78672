package released

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a shop that grew to several logs cannot upgrade, or cannot refund what it sold.
func TestDirectoriesWithSeveralLogs(t *testing.T) {
	eachRelease(t, "logs", func(t *testing.T, r *release) {
		dir := filepath.Join(t.TempDir(), "data")
		unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)

		n := open(t, dir, r.stopped.Add(time.Second), nil)
		if logs := len(n.engine.Services().Status().Shards); logs != 1 {
			t.Fatalf("logs = %d, want 1", logs)
		}

		wantServedFormat(t, n)
		r.askSome(t, n)
		rollBackAll(t, n)
	})
}

func wantServedFormat(t *testing.T, n *node) {
	t.Helper()

	for _, g := range n.engine.Services().Status().Groups {
		if g.ActiveVersion < catalog.Format8 {
			t.Errorf("%s serves in format %d", g.Name, g.ActiveVersion)
		}
	}
}

// caughtUp returns the context of a request that has passed the read barrier.
func (n *node) caughtUp(t *testing.T) context.Context {
	t.Helper()

	ctx, err := n.engine.Services().BeginRequest(t.Context(), new(engine.Call))
	if err != nil {
		t.Fatal(err)
	}

	return ctx
}

// rollBackAll undoes the sales of some.txt, and checks that the cards have all their money again.
func rollBackAll(t *testing.T, n *node) {
	t.Helper()

	admin := n.engine.Default()

	sales, err := n.engine.Services().Reports.Redemptions(n.caughtUp(t), admin, queries.RedemptionQuery{Page: queries.Page{Limit: 100}})
	if err != nil {
		t.Fatal(err)
	}

	undone := 0

	for _, entry := range sales.Data {
		sale := entry.Redemption
		if sale == nil || sale.Status != wire.StatusSucceeded {
			continue
		}

		if _, err := n.engine.Rollback(t.Context(), admin, sale.ID, new(wire.RollbackRequest)); err != nil {
			t.Errorf("roll back %s: %v", sale.ID, err)
		}

		undone++
	}

	if undone != 4 {
		t.Errorf("rolled back %d sales, want 4", undone)
	}

	for _, code := range []string{"C-1", "C-2"} {
		card, err := n.engine.Services().Vouchers.Voucher(n.caughtUp(t), admin, code)
		if err != nil {
			t.Fatal(err)
		}

		if balance := card.Gift.Balance.Value; balance != 10000 {
			t.Errorf("balance of %s = %d, want 10000", code, balance)
		}
	}
}

// Without this a cluster that was stopped for an upgrade does not come back, or each node tells something else.
func TestClusters(t *testing.T) {
	eachRelease(t, "cluster", func(t *testing.T, r *release) {
		var join []string
		for range clusterNames { // those of before may be somebody else's by now
			join = append(join, suite.FreeAddress(t))
		}
		nodes, errs := make([]*node, len(join)), make([]error, len(join))
		clock := shifted(time.Until(r.stopped.Add(time.Second))) // shared: a node with a skewed clock cannot lead
		var starting sync.WaitGroup
		for i, name := range clusterNames {
			dir := filepath.Join(t.TempDir(), name)
			unpack(t, filepath.Join(r.folder, name+".tar.gz"), dir)
			starting.Go(func() {
				nodes[i], errs[i] = serve(t, dir, clock.Now(), func(c *engine.Config) {
					c.Clock = clock
					c.HeartbeatTimeout, c.Cluster = suite.ElectionTimeout, &engine.Cluster{Name: name, Listen: join[i], Join: join}
				})
			})
		}
		starting.Wait()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
		for _, n := range nodes {
			eventually(t, "the node to be ready", func() bool {
				ready, _ := n.engine.Services().Node.Ready()
				return ready
			})
			wantServedFormat(t, n)
			r.askSome(t, n)
		}

		rollBackAll(t, nodes[0])
	})
}

// Without this what is left of a cluster is lost with an upgrade.
func TestDirectoriesOfNodes(t *testing.T) {
	for _, name := range clusterNames {
		t.Run(name, func(t *testing.T) {
			eachRelease(t, "cluster", func(t *testing.T, r *release) {
				dir := filepath.Join(t.TempDir(), "data")
				unpack(t, filepath.Join(r.folder, name+".tar.gz"), dir)
				r.askSome(t, open(t, dir, r.stopped.Add(time.Second), func(c *engine.Config) { c.AcceptDataLoss, c.EndRecovery = true, true }))
			})
		})
	}
}

// Without this the backup of a cluster is of no use to the next version.
func TestBackupsOfClusters(t *testing.T) {
	eachRelease(t, "cluster", func(t *testing.T, r *release) {
		r.askSome(t, open(t, r.restored(t, "backup"), r.stopped.Add(time.Second), func(c *engine.Config) { c.EndRecovery = true }))
	})
}

// askSome puts the questions of some.txt.
func (r *release) askSome(t *testing.T, n *node) {
	t.Helper()
	viewed(t, n)
	all := r.questions(t, "asked")
	for i := range all {
		r.compare(t, n, &all[i], true)
	}
}
