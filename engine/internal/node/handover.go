package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// transferLeadership transfers leadership of all groups to other voters accepted by fit. A nil fit accepts
// any.
func (n *Node) transferLeadership(ctx context.Context, fit func(node string) bool) error {
	var errs []error
	for _, g := range n.Groups() {
		if g.Leader() == n.Host.NodeID() {
			errs = append(errs, n.transferGroup(ctx, g, fit))
		}
	}
	return errors.Join(errs...)
}

func (n *Node) transferGroup(ctx context.Context, g core.RaftGroup, fit func(node string) bool) error {
	errs := []error{errors.New("no other voter can lead")}
	away := n.Nodes.Listed()
	for _, m := range g.Members().All {
		drained := slices.ContainsFunc(away, func(o MemberRecord) bool { return o.Node == m.Node && o.State != "" })
		if !m.Voter || drained || m.Node == n.Host.NodeID() || fit != nil && !fit(m.Node) {
			continue
		}
		err := g.Transfer(ctx, m.Node)
		if err == nil {
			return nil
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// drainWait limits leadership transfer at shutdown.
const drainWait = 5 * time.Second

// Leave starts a graceful shutdown behind a load balancer: the node reports not ready but keeps
// serving. A cluster member transfers leadership immediately, waiting up to five seconds.
func (n *Node) Leave() {
	n.ShuttingDown.Store(true)
	n.transferForShutdown()
}

// Drain lets in-flight work finish before Close. A standalone node rejects new writes. A cluster
// member keeps accepting them and transfers leadership, as in Leave.
func (n *Node) Drain() {
	n.ShuttingDown.Store(true)
	n.Draining.Store(true)
	n.transferForShutdown()
}

func (n *Node) transferForShutdown() {
	if n.IsStandalone() || len(n.Host.Nodes()) == 1 {
		return
	}
	ctx, cancel := context.WithTimeout(n.Running, drainWait)
	defer cancel()
	if err := n.transferLeadership(ctx, nil); err != nil {
		n.Log.Warn("stopping while still the leader; another node will take over after exit", "error", err)
	}
}
