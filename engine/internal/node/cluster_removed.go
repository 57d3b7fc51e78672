package node

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// A node that was removed hears nothing of the others any more, as one that is cut off for a while.
// Only the leader of the catalog can tell it which of the two it is.

// errRemoved is what a node is told that asks with the directory of one that was removed.
var errRemoved = errors.New("this directory was removed from the cluster: to join again, start with an empty one")

const removedReason = "removed from the cluster: stop this node; to join again it needs an empty directory"

// watchPlace asks for this node's place again while it may have lost that: an operator removes it, or
// it hears of no leader. One without a vote gets it again.
func (n *Nodes) watchPlace(ctx context.Context) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	leader := ""
	n.repeat(ctx, func() {
		if n.e.Leaving.Load() || !n.mayBeRemoved() {
			return
		}
		answer, _, _ := n.askPlace(ctx, leader) // who does not answer is asked again
		if leader = answer.Leader; answer.Removed {
			n.leave()
			end()
		}
	})
}

func (n *Nodes) mayBeRemoved() bool {
	return !n.Open.Load() || n.hasLeft() || slices.ContainsFunc(n.e.Groups(), func(g core.Grouped) bool { return g.Leader() == "" })
}

// leave ends what waits for the other nodes, and the start of a node that has not opened yet.
func (n *Nodes) leave() {
	n.removed.Store(true)
	n.e.Host.Leave()
	if !n.Open.Load() {
		n.e.Stop()
		return
	}
	n.e.Log.Error("this node was removed from the cluster and rejects all requests: stop it. To rejoin, it needs an empty directory")
}

func (n *Nodes) isRemoved() bool { return n != nil && n.removed.Load() }

// StartError is why a start has failed; nil where it has not. It is asked after open is set, so that
// either leave or Open sees what the other one has done.
func (n *Nodes) StartError(err error) error {
	if n.isRemoved() {
		return errRemoved
	}
	return err
}

func (e *Node) IsRemoved() bool { return e.Nodes.isRemoved() || e.Disk.gone.Load() }
