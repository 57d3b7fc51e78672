package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
)

// A node started with Cluster.NoVote replicates everything but never counts toward quorum, so it
// joins and leaves without an operator:
//
//   - On shutdown (SignOff), or when unreachable for nonVoterTimeout (evictUnreachable), it is marked
//     memberGone.
//   - Once every group has removed it, its record is deleted (Nodes.finish).
//   - If it is running, it rejoins (watchMembership, Admit).

const (
	// nonVoterTimeout outlasts a restart but keeps the node list current.
	nonVoterTimeout = time.Minute
	// silentTime is the silence after which a node counts as unreachable: several heartbeats.
	silentTime = 3 * time.Second
	// signOffWait limits the time spent announcing a shutdown.
	signOffWait = 2 * time.Second
)

// errNoVote means that a node intentionally remains a non-voter.
var errNoVote = errors.New("it gets all data and no vote")

// checkPromotion returns the reason a learner should not be promoted, or nil.
func checkPromotion(o MemberRecord, shortfall string, members []raftstore.Member) error {
	voters := 0
	for _, m := range members {
		if m.Voter {
			voters++
		}
	}
	switch {
	case o.NoVote:
		return fmt.Errorf("%w: it was started with --no-vote", errNoVote)
	case shortfall != "":
		return fmt.Errorf("%w: %s", errNoVote, shortfall)
	case o.Replaces == "" && voters >= raftstore.VotersMax:
		return fmt.Errorf("%w: the maximum of %d voters is reached", errNoVote, voters)
	}
	return nil
}

// votes reports whether a node has a vote in any group.
func (n *Nodes) votes(node string) bool {
	return slices.ContainsFunc(n.node.Groups(), func(g core.RaftGroup) bool {
		m, _ := MemberIn(g, node)
		return m.Voter
	})
}

// hasJoined reports whether a node has its intended role in every group.
func (n *Nodes) hasJoined(o MemberRecord) bool {
	return !slices.ContainsFunc(n.node.Groups(), func(g core.RaftGroup) bool {
		m, in := MemberIn(g, o.Node)
		return !in || !m.Voter && !o.NoVote
	})
}

// isSilent reports whether a node is unreachable. It is valid only on the catalog leader.
func (n *Nodes) isSilent(node string) bool {
	n.mu.Lock()
	requested := time.Since(n.joinRequests[node]) < silentTime // still joining
	n.mu.Unlock()
	return !requested && !slices.ContainsFunc(n.node.CatLog.Status().Members, func(m raftstore.MemberStatus) bool {
		return m.Node == node && m.Silent < silentTime
	})
}

// isEvictable reports whether old is an unreachable non-voter, whose name a new node may take.
func (n *Nodes) isEvictable(old MemberRecord) bool {
	return old.NoVote && !n.votes(old.Node) && n.isSilent(old.Node)
}

// evictUnreachable removes non-voters that stay unreachable. since tracks when this leader first saw
// each go silent.
func (n *Nodes) evictUnreachable(ctx context.Context, since map[string]time.Time) error {
	var errs []error
	for _, o := range n.present() {
		if !o.NoVote || n.votes(o.Node) || o.State == memberGone || o.State == memberLeaving || !n.isSilent(o.Node) {
			delete(since, o.Node)
			continue
		}
		if since[o.Node].IsZero() {
			since[o.Node] = time.Now()
		}
		if time.Since(since[o.Node]) < cmp.Or(n.node.Settings.NonVoterTimeout, nonVoterTimeout) {
			continue
		}
		err := n.mark(ctx, o, memberGone)
		if errs = append(errs, err); err == nil {
			delete(since, o.Node)
			n.node.Log.Info("removing an unreachable non-voting node; it will rejoin when it returns", "node", o.Name)
		}
	}
	return errors.Join(errs...)
}

// strays returns learners missing from the catalog, left when a removal raced with a group leader's
// add. Running ones rejoin.
func strays(members []raftstore.Member, listed []MemberRecord) (gone []MemberRecord) {
	for _, m := range members {
		if !m.Voter && !slices.ContainsFunc(listed, func(o MemberRecord) bool { return o.Node == m.Node }) {
			gone = append(gone, MemberRecord{Node: m.Node, Name: m.Node, State: memberGone})
		}
	}
	return gone
}

// clusterSignOff is the ClusterChange.Do sent by a stopping non-voter, with its ID in Node.
const clusterSignOff = "sign-off"

// SignOff announces a non-voter's shutdown, best effort.
func (n *Node) SignOff() {
	if n.Settings.Cluster == nil || !n.Settings.Cluster.NoVote || n.Nodes == nil || !n.Nodes.Open.Load() || n.Host.Status().Failed {
		return
	}
	n.ShuttingDown.Store(true) // stops watchMembership from rejoining
	ctx, cancel := context.WithTimeout(n.Running, signOffWait)
	defer cancel()
	request, err := json.Marshal(opsapi.ClusterChange{Do: clusterSignOff, Node: n.Host.NodeID()})
	if err == nil {
		err = n.callLeader(ctx, n.CatLog.Leader(), "the catalog", core.RPCClusterChange, request)
	}
	if err != nil {
		n.Log.Info("could not announce the shutdown; other nodes will detect it", "error", n.Nodes.readable(err))
	}
}

// signedOff handles SignOff on the catalog leader.
func (n *Nodes) signedOff(ctx context.Context, node string) error {
	all := n.present()
	i := slices.IndexFunc(all, func(o MemberRecord) bool { return o.Node == node && o.NoVote })
	if i < 0 || n.votes(node) || all[i].State == memberLeaving {
		return nil
	}
	return n.mark(ctx, all[i], memberGone)
}

// withoutVote explains why a node is a non-voter, or returns "" for a current or future voter.
func withoutVote(o MemberRecord, shortfall string, groups []core.RaftGroup) string {
	for _, g := range groups {
		m, in := MemberIn(g, o.Node)
		if !in || m.Voter {
			return ""
		}
	}
	if err := checkPromotion(o, shortfall, groups[0].Members().All); err != nil {
		return strings.TrimPrefix(err.Error(), errNoVote.Error()+": ")
	}
	return ""
}
