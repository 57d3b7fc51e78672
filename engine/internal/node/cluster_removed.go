package node

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// To a node, removal looks like a partition. Only the catalog leader can distinguish them.

var errRemoved = errors.New("this directory was removed from the cluster: to join again, start with an empty one")

const removedReason = "removed from the cluster: stop this node; to join again it needs an empty directory"

// watchMembership re-requests membership whenever this node is being removed or has no leader. A
// non-voter is readmitted.
func (n *Nodes) watchMembership(ctx context.Context) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	leader := ""
	n.repeat(ctx, func() {
		if n.node.ShuttingDown.Load() || !n.mayBeRemoved() {
			return
		}
		response, _, _ := n.requestMembership(ctx, leader) // retried on the next pass
		if leader = response.Leader; response.Removed {
			n.leave()
			end()
		}
	})
}

func (n *Nodes) mayBeRemoved() bool {
	return !n.Open.Load() || n.hasLeft() || slices.ContainsFunc(n.node.Groups(), func(g core.RaftGroup) bool { return g.Leader() == "" })
}

// leave fails operations that wait for peers, and aborts an unfinished startup.
func (n *Nodes) leave() {
	n.removed.Store(true)
	n.node.Host.Leave()
	if !n.Open.Load() {
		n.node.Stop()
		return
	}
	n.node.Log.Error("this node was removed from the cluster and rejects all requests: stop it. To rejoin, it needs an empty directory")
}

func (n *Nodes) isRemoved() bool { return n != nil && n.removed.Load() }

// StartError returns errRemoved if this node was removed, and err otherwise. Call it after setting
// Open, so that either leave or startup sees the other's write.
func (n *Nodes) StartError(err error) error {
	if n.isRemoved() {
		return errRemoved
	}
	return err
}

func (n *Node) IsRemoved() bool { return n.Nodes.isRemoved() || n.Disk.gone.Load() }
