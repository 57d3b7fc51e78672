package released

import (
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without this a shop that grew to several logs cannot upgrade.
func TestDirectoriesWithSeveralLogs(t *testing.T) {
	eachRelease(t, "logs", func(t *testing.T, r *release) {
		dir := filepath.Join(t.TempDir(), "data")
		unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)
		r.askSome(t, open(t, dir, r.stopped.Add(time.Second), func(c *engine.Config) { c.Shards = 0 }))
	})
}

// Without this such a shop keeps their restrictions for ever.
func TestRestoreMergesReleasedLogs(t *testing.T) {
	eachRelease(t, "logs", func(t *testing.T, r *release) {
		dir, backup, one := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "backup"), filepath.Join(t.TempDir(), "one")
		unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)
		n := open(t, dir, r.stopped.Add(time.Second), func(c *engine.Config) { c.Shards = 0 })
		if _, err := n.engine.Backup(t.Context(), backup); err != nil {
			t.Fatal(err)
		}
		n.stop()
		if info, err := engine.RestoreTo(t.Context(), engine.RestoreConfig{From: backup, Dir: one, WithoutErasures: true}); err != nil || info.Joined != 4 {
			t.Fatalf("%+v, %v", info, err)
		}
		r.askSome(t, open(t, one, r.stopped.Add(time.Second), func(c *engine.Config) { c.Shards, c.EndRecovery = 4, true }))
	})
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
					c.Shards, c.HeartbeatTimeout, c.Cluster = 0, suite.ElectionTimeout, &engine.Cluster{Name: name, Listen: join[i], Join: join}
				})
			})
		}
		starting.Wait()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
		for _, n := range nodes {
			eventually(t, "the node to be ready", func() bool {
				ready, _ := n.engine.Ready()
				return ready
			})
			r.askSome(t, n)
		}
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
	r.checkCompatibility(t, n)
	all := r.questions(t, "asked")
	for i := range all {
		r.compare(t, n, &all[i], true)
	}
}
