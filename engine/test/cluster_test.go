package test

import (
	"context"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// cluster is several engines in one process, over a network that can have faults.
type cluster struct {
	t      *testing.T
	ctx    context.Context // of the whole test
	net    *faultnet.Net
	nodes  []*world // the first has begun the cluster; nil while stopped
	disks  []vfs.FS
	change []func(*Config)
}

// patience is when a test hangs. A machine that does much else gets there long before.
var patience = await.Max()

// nodeIDs name the nodes of a cluster under test, in their order.
const nodeIDs = "abcdefg"

// newCluster starts n nodes, which are members of every group when it returns. The first leads.
func newCluster(t *testing.T, n int, change ...func(*Config)) *cluster {
	t.Helper()
	suite.Parallel(t)
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	c := &cluster{t: t, ctx: ctx, net: faultnet.New(suite.Rand(t)), change: change}
	for range n {
		c.add()
	}
	return c
}

// withQuickElections is for tests in which an election must end within a deadline of the product. With
// suite.ElectionTimeout, one election can take ten seconds.
func withQuickElections(cfg *Config) { cfg.HeartbeatTimeout = time.Second }

// add starts one node more, and returns it as a member.
func (c *cluster) add() *world {
	c.t.Helper()
	i := len(c.nodes)
	id, joins, added := nodeIDs[i:i+1], "", make(chan error, 1)
	c.nodes, c.disks = append(c.nodes, nil), append(c.disks, vfs.NewMem())
	if i == 0 {
		added <- nil
	} else {
		joins = c.leader().core.Host.ClusterID()
		members := c.running()
		go func() { added <- admit(c.ctx, id, members) }()
	}
	w := c.open(i, joins)
	w.ok(<-added)
	return w
}

// running returns the engines of the nodes that are not stopped.
func (c *cluster) running() (engines []*Engine) {
	for _, w := range c.nodes {
		if w != nil {
			engines = append(engines, w.Engine)
		}
	}

	return engines
}

// admit makes a starting node a voter through whichever member leads, which can change meanwhile.
func admit(ctx context.Context, id string, members []*Engine) error {
	for ctx.Err() == nil {
		for _, member := range members {
			joined, err := member.node.Nodes.Admit(ctx, node.MemberRecord{Node: id, Name: id})
			if joined || err != nil {
				return err
			}
		}
		<-time.After(node.PollInterval)
	}

	return ctx.Err()
}

func (c *cluster) open(i int, joins string) *world {
	c.t.Helper()
	own := func(cfg *Config) {
		nodeConfig(cfg).Membership, cfg.HeartbeatTimeout = node.Membership{Network: c.net.Node(), Node: nodeIDs[i : i+1], Joins: joins}, suite.ElectionTimeout
	}
	c.nodes[i] = newWorldOn(c.t, c.disks[i], 1, append([]func(*Config){own}, c.change...)...)
	return c.nodes[i]
}

// stop ends a node; start lets it come again with what is on its disk.
func (c *cluster) stop(i int) {
	c.t.Helper()
	c.nodes[i].ok(c.nodes[i].Close())
	c.nodes[i] = nil
}

func (c *cluster) start(i int) *world {
	c.t.Helper()
	return c.open(i, "")
}

// leader is the node that leads the catalog, as soon as there is one.
func (c *cluster) leader() *world {
	c.t.Helper()
	for {
		for _, w := range c.nodes {
			if w != nil && w.core.CatLog.Status().Ready {
				return w
			}
		}
		select {
		case <-time.After(node.PollInterval):
		case <-c.ctx.Done():
			c.t.Fatal("nobody leads the catalog")
		}
	}
}
