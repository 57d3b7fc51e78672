package node

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// groupChange is a request to a group's leader.
type groupChange struct {
	Group    string `json:"group"`
	Transfer string `json:"transfer,omitempty"` // to this node
	Raise    uint32 `json:"raise,omitempty"`    // the active version
}

// changeAnswer carries a structured error across an RPC.
type changeAnswer struct {
	Error *wire.Error `json:"error,omitempty"`
}

// leaderPatience is how long a cluster change is retried during an election.
const leaderPatience = 10 * time.Second

// ChangeCluster applies a change through the leader. Long changes continue in the background;
// ClusterStatus reports their progress.
func (e *Node) ChangeCluster(ctx context.Context, change ClusterChange) error {
	if e.Nodes.isRemoved() {
		return core.Replication(new(core.Call), raftstore.ErrRemoved)
	}
	question, err := json.Marshal(change)
	if err != nil {
		return err
	}
	for began := time.Now(); ; {
		err := e.askLeader(ctx, e.CatLog.Leader(), "the catalog", core.AskClusterChange, question)
		if !core.IsKey(err, wire.KeyUnavailable) && !core.IsKey(err, wire.KeyOutcomeUnknown) || time.Since(began) > leaderPatience {
			return err
		}
		select { // changes are idempotent
		case <-time.After(discoveryPause):
		case <-ctx.Done():
			return err
		}
	}
}

// askLeader sends a change RPC to leader, which may be empty or stale.
func (e *Node) askLeader(ctx context.Context, leader, of string, kind uint8, question []byte) error {
	c := new(core.Call)
	if leader == "" {
		return core.Fail(c, wire.KeyUnavailable, "There is currently no leader for "+of)
	}
	answer, err := e.Host.Ask(ctx, leader, kind, question)
	if err != nil {
		return core.Fail(c, wire.KeyUnavailable, err.Error()) // changes are idempotent
	}
	var a changeAnswer
	if err := json.Unmarshal(answer, &a); err != nil || a.Error == nil {
		return err
	}
	return a.Error
}

// answerChange adapts f into a handler for askLeader.
func answerChange[T any](f func(context.Context, T) error) func(context.Context, string, []byte) ([]byte, error) {
	return func(ctx context.Context, _ string, question []byte) ([]byte, error) {
		var q T
		if err := json.Unmarshal(question, &q); err != nil {
			return nil, err
		}
		c, a := new(core.Call), changeAnswer{}
		if err := f(ctx, q); err != nil {
			a.Error = core.AsWire(c, err)
		}
		return json.Marshal(a)
	}
}

// changeCluster is ChangeCluster at the leader of the catalog.
func (e *Node) changeCluster(ctx context.Context, change ClusterChange) error {
	c := new(core.Call)
	if e.Nodes == nil {
		return core.Fail(c, wire.KeyInvalidPayload, "This server is standalone: start it with --cluster-addr and --node-id to make it the first node of a cluster")
	}
	if e.CatLog.Leader() != e.Host.NodeID() {
		return core.Fail(c, wire.KeyUnavailable, "The leader has changed; retry the request")
	}
	if change.Do == clusterSignOff {
		return e.Nodes.signedOff(ctx, change.Node)
	}
	s, err := e.ClusterStatus(ctx)
	if err != nil {
		return err
	}
	if change.Do == ClusterFinalize {
		return e.finalize(ctx, &s)
	}
	if change.Do == ClusterCopyRate {
		return e.Nodes.setCopyRate(ctx, change.Bytes)
	}
	if change.Do == ClusterBudget {
		return e.setMemoryBudget(ctx, change.Bytes)
	}
	o, ok := e.Nodes.Named(change.Node)
	if !ok && change.Do == ClusterReplace && e.Nodes.replaced(change.Node, change.New) {
		return nil
	}
	if !ok {
		return core.Missing(c, "node", change.Node)
	}
	switch change.Do {
	case ClusterJoin:
		return e.Nodes.returnToService(ctx, o)
	case ClusterTransfer:
		return e.transferAll(ctx, &s, o)
	case ClusterReplace:
		return e.Nodes.replace(ctx, &s, o, change.New)
	case ClusterDrain, ClusterRemove:
		if err := Without(&s, o.Name, change.Do == ClusterRemove); err != nil {
			return err
		}
		return e.Nodes.mark(ctx, o, map[string]string{ClusterDrain: noteDrained, ClusterRemove: noteLeaving}[change.Do])
	}
	return core.Field(c, wire.KeyInvalidPayload, "do", "is not a cluster operation: "+change.Do)
}

// changeGroup applies a groupChange on the group's leader.
func (e *Node) changeGroup(ctx context.Context, q groupChange) error {
	c := new(core.Call)
	i := slices.IndexFunc(e.Groups(), func(g core.Grouped) bool { return g.Status().Name == q.Group })
	if i < 0 {
		return core.Missing(c, "group", q.Group)
	}
	g := e.Groups()[i]
	err := error(nil)
	if q.Transfer != "" && q.Transfer != e.Host.NodeID() {
		err = g.Transfer(ctx, q.Transfer)
	}
	if err == nil && q.Raise != 0 {
		err = g.RaiseVersion(ctx, q.Raise)
	}
	if err != nil {
		return core.Fail(c, wire.KeyUnavailable, e.Nodes.readable(err))
	}
	return nil
}

// eachLeader sends q to every group's leader.
func (e *Node) eachLeader(ctx context.Context, q groupChange) error {
	for _, g := range e.Groups() {
		q.Group = g.Status().Name
		question, err := json.Marshal(q)
		if err != nil {
			return err
		}
		if err := e.askLeader(ctx, g.Leader(), q.Group, core.AskGroupChange, question); err != nil {
			return err
		}
	}
	return nil
}

// notReady rejects a cluster operation for a reason other than quorum. It keeps the error key that
// scripts expect of such operations, but not the key's message.
func notReady(format string, args ...any) error {
	err := core.Fail(new(core.Call), wire.KeyClusterAtRisk, fmt.Sprintf(format, args...))
	err.Message = "The cluster was not changed."
	return err
}

func (e *Node) transferAll(ctx context.Context, s *ClusterStatus, to Note) error {
	i := slices.IndexFunc(s.Nodes, func(n ClusterNode) bool { return n.ID == to.Node })
	switch {
	case i < 0 || !s.Nodes[i].Reached && s.Nodes[i].NoVote == "":
		return notReady("Node %s cannot become the leader: it is unreachable", to.Name)
	case s.Nodes[i].NoVote != "":
		return notReady("Node %s cannot become the leader: it has no vote, because %s. Choose a voter", to.Name, s.Nodes[i].NoVote)
	case to.State != "" || s.Nodes[i].State != NodeMember:
		return notReady("Node %s cannot become the leader: it is %s", to.Name, s.Nodes[i].State)
	}
	return e.eachLeader(ctx, groupChange{Transfer: to.Node})
}

// finalize activates the newest format that any node supports, or fails if another node lacks it.
func (e *Node) finalize(ctx context.Context, s *ClusterStatus) error {
	newest := e.Settings.Supports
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
	return e.eachLeader(ctx, groupChange{Raise: newest})
}
