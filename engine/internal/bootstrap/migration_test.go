package bootstrap_test

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
)

func wantFormat(w *bootstraptest.World, want uint32) {
	w.Helper()

	for _, g := range w.Core.Groups() {
		if s := g.Status(); s.ActiveVersion != want {
			w.Errorf("format of %s = %d, want %d", s.Name, s.ActiveVersion, want)
		}
	}
}

func TestSingleServerRaisesItsFormat(t *testing.T) {
	t.Parallel()

	for from, want := range map[uint32]uint32{1: 8, 7: 8, 8: 8, 9: 9} {
		t.Run(fmt.Sprint("format ", from), func(t *testing.T) {
			w := bootstraptest.New(t, 1, bootstraptest.Older(from))

			w.UpgradeTo(catalog.NewestVersion)
			wantFormat(w, want)

			for _, g := range w.Core.Groups() {
				if s, isRaised := g.Status(), from < want; isRaised != (len(s.Snapshots) > 0) {
					t.Errorf("%s has %d snapshots", s.Name, len(s.Snapshots))
				}
			}
		})
	}
}

// The keys command opens only the catalog, and a crash can follow its raise.
func TestShardFollowsRaisedCatalog(t *testing.T) {
	var supports uint32 = catalog.Format7

	var cfg bootstrap.Config

	w := bootstraptest.New(t, 1, func(c *bootstrap.Config) {
		c.Supports = supports
		cfg = *c
	})
	w.Close()

	supports, cfg.Supports = catalog.NewestVersion, catalog.NewestVersion
	keys := bootstrap.New(cfg)
	w.OK(keys.OpenCatalog())

	if got := keys.Core.CatLog.ActiveVersion(); got != catalog.Format8 {
		t.Errorf("format of the catalog = %d, want 8", got)
	}

	keys.Stop()
	w.OK(keys.Close())

	w.Open()
	wantFormat(w, catalog.Format8)
}

// oldCluster has three nodes that began in one format.
type oldCluster struct {
	*bootstraptest.Cluster
	waitsFor atomic.Pointer[string] // the latest reason of any node
}

func newOldCluster(t *testing.T, format uint32) *oldCluster {
	t.Helper()

	c := new(oldCluster)
	c.waitsFor.Store(new(string))

	c.Cluster = bootstraptest.NewCluster(t, 3, bootstraptest.Older(format), func(cfg *bootstrap.Config) {
		cfg.Waits = func(reason string) { c.waitsFor.Store(&reason) }
		if isRestart := c.Cluster != nil; isRestart {
			cfg.Membership.Network = c.Net.Node()
		}
	})

	return c
}

func (c *oldCluster) awaitReason(text string) {
	c.Helper()
	await.Until(c, "the reason "+text, func() bool { return strings.Contains(*c.waitsFor.Load(), text) })
}

func TestNewNodeWaitsForOldOnes(t *testing.T) {
	c := newOldCluster(t, catalog.Format7)
	c.Lead(0)

	var starting sync.WaitGroup

	var serving atomic.Int32

	upgrade := func(i int) {
		starting.Go(func() {
			c.Nodes[i].UpgradeTo(catalog.NewestVersion)
			serving.Add(1)
		})
	}

	upgrade(1)
	c.awaitReason("node a supports 7")
	wantFormat(c.Nodes[0], catalog.Format7)

	upgrade(0)
	c.awaitReason("node c supports 7")

	c.Nodes[2].Close()
	c.awaitReason("node c is not responding")

	if n := serving.Load(); n != 0 {
		t.Errorf("%d nodes serve in format 7", n)
	}

	upgrade(2)
	starting.Wait()

	for _, w := range c.Nodes {
		wantFormat(w, catalog.Format8)
	}
}

func TestFormat8ClusterRollsAndStays(t *testing.T) {
	c := newOldCluster(t, catalog.Format8)

	for _, w := range c.Nodes {
		w.UpgradeTo(catalog.NewestVersion)
		wantFormat(w, catalog.Format8)
	}
}
