package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// Membership connects a node to its peers. It comes from Config.Cluster or a test. The zero value
// means standalone.
type Membership struct {
	Network network.Network
	Node    string
	// Joins is the ID of the cluster that a new directory joins. Open then waits until a member
	// calls AddVoter.
	Joins string
}

// member treats a clustered group as ready once it is readable locally, whichever node leads.
type member struct{ core.Readable }

// PollInterval is the delay between polls for a leader or a peer's progress.
const PollInterval = 20 * time.Millisecond

// WaitReady satisfies replayed.
func (m member) WaitReady(ctx context.Context) error {
	for {
		_, err := m.ReadIndex(ctx)
		if !errors.Is(err, raftstore.ErrNotLeader) {
			return err
		}
		select {
		case <-time.After(PollInterval):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// ReportWaiting passes the reason startup is waiting to Config.Waits.
func (n *Node) ReportWaiting(reason string) {
	if n.Settings.Waits != nil {
		n.Settings.Waits(reason)
	}
}

// AwaitGroup waits until a group is readable locally, which for a standalone node means leading it.
func (n *Node) AwaitGroup(s raftstore.GroupStatus, log interface {
	replayed
	core.Readable
}) error {
	if n.Settings.Membership.Network == nil {
		return n.awaitLog(s, log)
	}
	for { // the others may start much later
		err := n.awaitLog(s, member{log})
		if !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		n.ReportWaiting("other nodes: no leader has been found for " + s.Name)
		n.Log.Warn("waiting for other nodes: no leader has been found", "group", s.Name)
	}
}

// StartWait returns the context for startup proposals. A cluster member waits indefinitely, since
// exiting would make a quorum harder to reach.
func (n *Node) StartWait() (context.Context, context.CancelFunc) {
	if n.IsStandalone() {
		return context.WithTimeout(n.Running, readyWait)
	}
	return context.WithCancel(n.Running)
}

// leads reports whether this node leads g. Only the leader makes startup proposals.
func leads(g *core.ShardGroup, e *Node) bool {
	return e.Settings.Membership.Network == nil || g.Log.Leader() == e.Host.NodeID()
}

// AddVoter admits a joining node and waits until it votes in every group.
func (n *Node) AddVoter(ctx context.Context, node string) error {
	for {
		member, err := n.Nodes.Admit(ctx, MemberRecord{Node: node, Name: node})
		if member || err != nil {
			return err
		}
		select {
		case <-time.After(PollInterval):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Others returns the peers' IDs.
func (n *Node) Others() []string {
	return slices.DeleteFunc(n.Host.Nodes(), func(node string) bool { return node == n.Host.NodeID() })
}

// majority counts down the voters needed for a quorum.
type majority struct {
	voters  []string
	missing int
}

func NewMajority(members []raftstore.Member) *majority {
	m := new(majority)
	for _, of := range members {
		if of.Voter {
			m.voters = append(m.voters, of.Node)
		}
	}
	m.missing = len(m.voters)/2 + 1
	return m
}

// Has counts a node if it is a voter. Call it once per node.
func (m *majority) Has(node string) {
	if slices.Contains(m.voters, node) {
		m.missing--
	}
}

func (m *majority) Reached() bool { return m.missing <= 0 }
