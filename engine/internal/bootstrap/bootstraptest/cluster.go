package bootstraptest

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Cluster is a set of replicas on a fault-injecting network.
type Cluster struct {
	testing.TB
	Net   *faultnet.Net
	Nodes []*World
}

// NewCluster starts nodes, up to seven, which are members of every group when it returns.
func NewCluster(t testing.TB, nodes int, change ...func(*bootstrap.Config)) *Cluster {
	t.Helper()
	suite.Parallel(t)
	const ids = "abcdefg"
	ctx, cancel := context.WithTimeout(context.Background(), await.Max())
	t.Cleanup(cancel)
	c := &Cluster{TB: t, Net: faultnet.New(rand.New(rand.NewPCG(1, uint64(nodes))))}
	for i := range nodes {
		own := node.Membership{Network: c.Net.Node(), Node: ids[i : i+1]}
		added := make(chan error, 1)
		if i == 0 {
			added <- nil
		} else {
			first := c.Lead(0)
			own.Joins = first.Core.Host.ClusterID()
			go func() { added <- first.Node.AddVoter(ctx, own.Node) }()
		}
		w := New(t, 1, append([]func(*bootstrap.Config){func(cfg *bootstrap.Config) { cfg.Membership, cfg.HeartbeatTimeout = own, suite.ElectionTimeout }}, change...)...)
		w.OK(<-added)
		c.Nodes = append(c.Nodes, w)
	}
	return c
}

// Lead makes node i the leader of every group and returns it.
func (c *Cluster) Lead(i int) *World {
	c.Helper()
	w := c.Nodes[i]
	await.Until(c, "the node to lead", func() bool {
		leads := true
		for _, o := range c.Nodes {
			for _, g := range o.Core.Groups() {
				leads = leads && g.Leader() == w.Core.Host.NodeID()
				if o != w && g.Leader() == o.Core.Host.NodeID() {
					_ = g.Transfer(c.Context(), w.Core.Host.NodeID()) // tried again
				}
			}
		}
		return leads && w.Core.CatLog.Status().Ready && w.Core.Shards[0].Log.Status().Ready
	})
	return w
}

// Advance advances all clocks together, since a node with a skewed clock cannot stamp entries.
func (c *Cluster) Advance(d time.Duration) {
	for _, w := range c.Nodes {
		w.Clock.Set(w.Clock.Now().Add(d))
	}
}
