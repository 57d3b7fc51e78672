package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// maintainMembership requests membership, with this node's current address, until it is granted. It then
// watches for removal.
func (n *Nodes) maintainMembership(ctx context.Context) {
	remind, rejected := newReminder(), false
	leader := ""
	for {
		response, hasPeers, err := n.requestMembership(ctx, leader)
		switch {
		case response.Removed:
			n.leave()
			return
		case response.Member || !hasPeers: // sole node or leader
			n.watchMembership(ctx)
			return
		}
		leader = response.Leader
		if err != nil {
			n.node.ReportWaiting("cluster membership: " + n.readable(err))
		}
		if isRejection := errors.Is(err, network.ErrRefused); isRejection && !rejected || err != nil && remind.due(time.Now()) {
			rejected = isRejection // log the first rejection immediately
			n.node.Log.Warn("this node is not a cluster member yet", "error", strings.ReplaceAll(err.Error(), "\n", "; "))
		}
		select {
		case <-time.After(discoveryInterval):
		case <-ctx.Done():
			return
		}
	}
}

// requestMembership sends a join request to the leader or, if that is unknown, to all peers. hasPeers is
// false if there are none.
func (n *Nodes) requestMembership(ctx context.Context, leader string) (response discoveryResponse, hasPeers bool, err error) {
	addresses := slices.Clone(n.node.Settings.Cluster.Join)
	for _, o := range n.others() {
		addresses = append(addresses, o.Address)
	}
	if leader != "" {
		addresses = []string{leader}
	}
	slices.Sort(addresses)
	isConclusive := func(r *discoveryReply) bool { // the reply has this node's status or the leader
		return r.err == nil && r.peer.Cluster == n.node.Host.ClusterID() && (r.response.Member || r.response.Removed || r.response.Leader != "")
	}
	replies := filterByCluster(n.node.Host.ClusterID(), n.queryAll(ctx, slices.Compact(addresses), &discoveryRequest{First: n.first(), Join: true, NoVote: n.node.Settings.Cluster.NoVote}, 0, isConclusive))
	var errs []error
	for _, r := range replies {
		if r.err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", r.at, r.err))
			continue
		}
		n.updateAddress(r.peer)
		if r.response.Member || r.response.Removed {
			return r.response, true, nil
		}
		response.Leader = cmp.Or(r.response.Leader, response.Leader)
		n.addPeers(r.response.Nodes)
	}
	return response, len(replies) > 0, errors.Join(errs...)
}

// filterByCluster drops replies from other clusters.
func filterByCluster(id string, replies []discoveryReply) []discoveryReply {
	return slices.DeleteFunc(replies, func(r discoveryReply) bool { return r.err == nil && r.peer.Cluster != "" && r.peer.Cluster != id })
}

// updateAddress adopts a peer's self-reported address while there is no leader. All nodes may have moved at
// once, making the catalog stale.
func (n *Nodes) updateAddress(peer network.Caller) {
	hasLeader := n.catalogOpen.Load() && n.node.CatLog.Leader() != ""
	if !hasLeader && peer.Node != "" && peer.Address != "" && peer.Cluster == n.node.Host.ClusterID() && peer.Node != n.node.Host.NodeID() {
		n.listener.SetPeer(peer.Node, peer.Address)
	}
}

// addPeers adds the addresses of unknown nodes. The catalog takes precedence.
func (n *Nodes) addPeers(records []MemberRecord) {
	for _, o := range records {
		known := slices.ContainsFunc(*n.Records.Load(), func(k MemberRecord) bool { return k.Node == o.Node })
		if !known && o.Node != n.node.Host.NodeID() && o.Address != "" {
			n.listener.SetPeer(o.Node, o.Address)
			n.listener.SetName(o.Node, o.Name)
		}
	}
}
