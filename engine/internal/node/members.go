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

// ReadAgain is the delay between polls for a leader or a peer's progress.
const ReadAgain = 20 * time.Millisecond

// WaitReady satisfies replayed.
func (m member) WaitReady(ctx context.Context) error {
	for {
		_, err := m.ReadIndex(ctx)
		if !errors.Is(err, raftstore.ErrNotLeader) {
			return err
		}
		select {
		case <-time.After(ReadAgain):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// waits passes the reason startup is waiting to Config.Waits.
func (e *Node) waits(why string) {
	if e.Settings.Waits != nil {
		e.Settings.Waits(why)
	}
}

// AwaitGroup waits until a group is readable locally, which for a standalone node means leading it.
func (e *Node) AwaitGroup(s raftstore.GroupStatus, log interface {
	replayed
	core.Readable
}) error {
	if e.Settings.Membership.Network == nil {
		return e.awaitLog(s, log)
	}
	for { // the others may start much later
		err := e.awaitLog(s, member{log})
		if !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		e.waits("other nodes: no leader has been found for " + s.Name)
		e.Log.Warn("waiting for other nodes: no leader has been found", "group", s.Name)
	}
}

// StartWait returns the context for startup proposals. A cluster member waits indefinitely, since
// exiting would make a quorum harder to reach.
func (e *Node) StartWait() (context.Context, context.CancelFunc) {
	if e.IsAlone() {
		return context.WithTimeout(e.Running, readyWait)
	}
	return context.WithCancel(e.Running)
}

// leads reports whether this node leads g. Only the leader makes startup proposals.
func leads(g *core.ShardGroup, e *Node) bool {
	return e.Settings.Membership.Network == nil || g.Log.Leader() == e.Host.NodeID()
}

// AddVoter admits a joining node and waits until it votes in every group.
func (e *Node) AddVoter(ctx context.Context, node string) error {
	for {
		member, err := e.Nodes.Admit(ctx, Note{Node: node, Name: node})
		if member || err != nil {
			return err
		}
		select {
		case <-time.After(ReadAgain):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Others returns the peers' IDs.
func (e *Node) Others() []string {
	return slices.DeleteFunc(e.Host.Nodes(), func(node string) bool { return node == e.Host.NodeID() })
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

func (m *majority) None() bool { return m.missing <= 0 }
