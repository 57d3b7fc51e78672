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

// keepPlace requests membership, with this node's current address, until it is granted. It then
// watches for removal.
func (n *Nodes) keepPlace(ctx context.Context) {
	remind, refused := reminder{at: time.Now().Add(waitToldFirst)}, false
	leader := ""
	for {
		answer, any, err := n.askPlace(ctx, leader)
		switch {
		case answer.Removed:
			n.leave()
			return
		case answer.Member || !any: // it is alone, or leads
			n.watchPlace(ctx)
			return
		}
		leader = answer.Leader
		if err != nil {
			n.e.waits("cluster membership: " + n.readable(err))
		}
		if is := errors.Is(err, network.ErrRefused); is && !refused || err != nil && remind.due(time.Now()) {
			refused = is // log the first rejection immediately
			n.e.Log.Warn("this node is not a cluster member yet", "error", strings.ReplaceAll(err.Error(), "\n", "; "))
		}
		select {
		case <-time.After(discoveryPause):
		case <-ctx.Done():
			return
		}
	}
}

// askPlace sends a join request to the leader or, if that is unknown, to all peers. any is false if
// there are none.
func (n *Nodes) askPlace(ctx context.Context, leader string) (answer discoveryAnswer, any bool, err error) {
	addresses := slices.Clone(n.e.Settings.Cluster.Join)
	for _, o := range n.others() {
		addresses = append(addresses, o.Address)
	}
	if leader != "" {
		addresses = []string{leader}
	}
	slices.Sort(addresses)
	knows := func(r *reply) bool { // the reply has this node's status or the leader
		return r.err == nil && r.who.Cluster == n.e.Host.ClusterID() && (r.answer.Member || r.answer.Removed || r.answer.Leader != "")
	}
	replies := ofCluster(n.e.Host.ClusterID(), n.askAll(ctx, slices.Compact(addresses), &discoveryQuestion{First: n.first(), Join: true, NoVote: n.e.Settings.Cluster.NoVote}, 0, knows))
	var errs []error
	for _, r := range replies {
		if r.err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", r.at, r.err))
			continue
		}
		n.meet(r.who)
		if r.answer.Member || r.answer.Removed {
			return r.answer, true, nil
		}
		answer.Leader = cmp.Or(r.answer.Leader, answer.Leader)
		n.learn(r.answer.Nodes)
	}
	return answer, len(replies) > 0, errors.Join(errs...)
}

// ofCluster drops replies from other clusters.
func ofCluster(id string, replies []reply) []reply {
	return slices.DeleteFunc(replies, func(r reply) bool { return r.err == nil && r.who.Cluster != "" && r.who.Cluster != id })
}

// meet adopts a peer's self-reported address while there is no leader. All nodes may have moved at
// once, making the catalog stale.
func (n *Nodes) meet(who network.Caller) {
	led := n.catalogOpen.Load() && n.e.CatLog.Leader() != ""
	if !led && who.Node != "" && who.Address != "" && who.Cluster == n.e.Host.ClusterID() && who.Node != n.e.Host.NodeID() {
		n.door.SetPeer(who.Node, who.Address)
	}
}

// learn adds the addresses of unknown nodes. The catalog takes precedence.
func (n *Nodes) learn(notes []Note) {
	for _, o := range notes {
		known := slices.ContainsFunc(*n.Notes.Load(), func(k Note) bool { return k.Node == o.Node })
		if !known && o.Node != n.e.Host.NodeID() && o.Address != "" {
			n.door.SetPeer(o.Node, o.Address)
			n.door.SetName(o.Node, o.Name)
		}
	}
}
