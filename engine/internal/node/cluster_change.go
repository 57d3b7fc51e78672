package node

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// groupChange is a request to a group's leader.
type groupChange struct {
	Group    string `json:"group"`
	Transfer string `json:"transfer,omitempty"` // to this node
	Raise    uint32 `json:"raise,omitempty"`    // the active version
}

// changeResponse carries a structured error across an RPC.
type changeResponse struct {
	Error *wire.Error `json:"error,omitempty"`
}

// leaderRetryTimeout is how long a cluster change is retried during an election.
const leaderRetryTimeout = 10 * time.Second

// ChangeCluster applies a change through the leader. Long changes continue in the background;
// ClusterStatus reports their progress.
func (n *Node) ChangeCluster(ctx context.Context, change opsapi.ClusterChange) error {
	if n.Nodes.isRemoved() {
		return core.Replication(new(core.Call), raftstore.ErrRemoved)
	}
	request, err := json.Marshal(change)
	if err != nil {
		return err
	}
	for began := time.Now(); ; {
		err := n.callLeader(ctx, n.CatLog.Leader(), "the catalog", core.RPCClusterChange, request)
		if !core.IsKey(err, wire.KeyUnavailable) && !core.IsKey(err, wire.KeyOutcomeUnknown) || time.Since(began) > leaderRetryTimeout {
			return err
		}
		select { // changes are idempotent
		case <-time.After(discoveryInterval):
		case <-ctx.Done():
			return err
		}
	}
}

// callLeader sends a change RPC to leader, which may be empty or stale.
func (n *Node) callLeader(ctx context.Context, leader, of string, kind uint8, request []byte) error {
	c := new(core.Call)
	if leader == "" {
		return core.Fail(c, wire.KeyUnavailable, "There is currently no leader for "+of)
	}
	response, err := n.Host.Ask(ctx, leader, kind, request)
	if err != nil {
		return core.Fail(c, wire.KeyUnavailable, err.Error()) // changes are idempotent
	}
	var a changeResponse
	if err := json.Unmarshal(response, &a); err != nil || a.Error == nil {
		return err
	}
	return a.Error
}

// changeHandler adapts f into a handler for callLeader.
func changeHandler[T any](f func(context.Context, T) error) func(context.Context, string, []byte) ([]byte, error) {
	return func(ctx context.Context, _ string, request []byte) ([]byte, error) {
		var q T
		if err := json.Unmarshal(request, &q); err != nil {
			return nil, err
		}
		c, a := new(core.Call), changeResponse{}
		if err := f(ctx, q); err != nil {
			a.Error = core.AsWire(c, err)
		}
		return json.Marshal(a)
	}
}

// changeCluster is ChangeCluster at the leader of the catalog.
func (n *Node) changeCluster(ctx context.Context, change opsapi.ClusterChange) error {
	c := new(core.Call)
	if n.Nodes == nil {
		return core.Fail(c, wire.KeyInvalidPayload, "This server is standalone: start it with --cluster-addr and --node-id to make it the first node of a cluster")
	}
	if n.CatLog.Leader() != n.Host.NodeID() {
		return core.Fail(c, wire.KeyUnavailable, "The leader has changed; retry the request")
	}
	if change.Do == clusterSignOff {
		return n.Nodes.signedOff(ctx, change.Node)
	}
	s, err := n.ClusterStatus(ctx)
	if err != nil {
		return err
	}
	if change.Do == opsapi.ClusterFinalize {
		return n.finalize(ctx, &s)
	}
	if change.Do == opsapi.ClusterCopyRate {
		return n.Nodes.setCopyRate(ctx, change.Bytes)
	}
	if change.Do == opsapi.ClusterBudget {
		return n.setMemoryBudget(ctx, change.Bytes)
	}
	o, ok := n.Nodes.Named(change.Node)
	if !ok && change.Do == opsapi.ClusterReplace && n.Nodes.replaced(change.Node, change.New) {
		return nil
	}
	if !ok {
		return core.Missing(c, "node", change.Node)
	}
	switch change.Do {
	case opsapi.ClusterJoin:
		return n.Nodes.returnToService(ctx, o)
	case opsapi.ClusterTransfer:
		return n.transferAll(ctx, &s, o)
	case opsapi.ClusterReplace:
		return n.Nodes.replace(ctx, &s, o, change.New)
	case opsapi.ClusterDrain, opsapi.ClusterRemove:
		if err := CheckQuorumWithout(&s, o.Name, change.Do == opsapi.ClusterRemove); err != nil {
			return err
		}
		return n.Nodes.mark(ctx, o, map[string]string{opsapi.ClusterDrain: memberDrained, opsapi.ClusterRemove: memberLeaving}[change.Do])
	}
	return core.Field(c, wire.KeyInvalidPayload, "do", "is not a cluster operation: "+change.Do)
}

// changeGroup applies a groupChange on the group's leader.
func (n *Node) changeGroup(ctx context.Context, q groupChange) error {
	c := new(core.Call)
	i := slices.IndexFunc(n.Groups(), func(g core.RaftGroup) bool { return g.Status().Name == q.Group })
	if i < 0 {
		return core.Missing(c, "group", q.Group)
	}
	g := n.Groups()[i]
	err := error(nil)
	if q.Transfer != "" && q.Transfer != n.Host.NodeID() {
		err = g.Transfer(ctx, q.Transfer)
	}
	if err == nil && q.Raise != 0 {
		err = g.RaiseVersion(ctx, q.Raise)
	}
	if err != nil {
		return core.Fail(c, wire.KeyUnavailable, n.Nodes.readable(err))
	}
	return nil
}

// eachLeader sends q to every group's leader.
func (n *Node) eachLeader(ctx context.Context, q groupChange) error {
	for _, g := range n.Groups() {
		if err := n.changeAtLeader(ctx, g, q); err != nil {
			return err
		}
	}
	return nil
}

// changeAtLeader sends q to g's leader.
func (n *Node) changeAtLeader(ctx context.Context, g core.RaftGroup, q groupChange) error {
	q.Group = g.Status().Name

	request, err := json.Marshal(q)
	if err != nil {
		return err
	}

	return n.callLeader(ctx, g.Leader(), q.Group, core.RPCGroupChange, request)
}

// notReady rejects a cluster operation for a reason other than quorum. It keeps the error key that
// scripts expect of such operations, but not the key's message.
func notReady(format string, args ...any) error {
	err := core.Fail(new(core.Call), wire.KeyClusterAtRisk, fmt.Sprintf(format, args...))
	err.Message = "The cluster was not changed."
	return err
}

func (n *Node) transferAll(ctx context.Context, s *opsapi.ClusterStatus, to MemberRecord) error {
	i := slices.IndexFunc(s.Nodes, func(n opsapi.ClusterNode) bool { return n.ID == to.Node })
	switch {
	case i < 0 || !s.Nodes[i].Reached && s.Nodes[i].NoVote == "":
		return notReady("Node %s cannot become the leader: it is unreachable", to.Name)
	case s.Nodes[i].NoVote != "":
		return notReady("Node %s cannot become the leader: it has no vote, because %s. Choose a voter", to.Name, s.Nodes[i].NoVote)
	case to.State != "" || s.Nodes[i].State != opsapi.NodeMember:
		return notReady("Node %s cannot become the leader: it is %s", to.Name, s.Nodes[i].State)
	}
	return n.eachLeader(ctx, groupChange{Transfer: to.Node})
}

// finalize activates the newest format that any node supports, or fails if another node lacks it.
func (n *Node) finalize(ctx context.Context, s *opsapi.ClusterStatus) error {
	newest := n.Settings.Supports
	for _, n := range s.Nodes {
		newest = max(newest, n.Supports)
	}
	var silent, outdated []string
	for _, n := range s.Nodes {
		if !n.Reached {
			silent = append(silent, n.Name)
		} else if n.Supports < newest {
			outdated = append(outdated, n.Name)
		}
	}
	switch {
	case len(silent) > 0:
		return notReady("All nodes must report their supported versions, but %s is not responding", strings.Join(silent, ", "))
	case len(outdated) > 0:
		return notReady("Not all nodes support format %d: upgrade %s, then finalize again", newest, strings.Join(outdated, ", "))
	}
	return n.eachLeader(ctx, groupChange{Raise: newest})
}
