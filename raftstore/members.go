package raftstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// Member is a node in a group. A learner replicates the log but does not vote.
type Member struct {
	Node  string
	Voter bool
}

// Members is a group's membership.
type Members struct {
	// Index is the configuration's log index. Pass it to a membership change to detect concurrent
	// changes.
	Index uint64
	All   []Member
}

func (m Members) voters() (nodes []string) {
	for _, o := range m.All {
		if o.Voter {
			nodes = append(nodes, o.Node)
		}
	}
	return nodes
}

func (m Members) find(node string) (Member, bool) {
	i := slices.IndexFunc(m.All, func(o Member) bool { return o.Node == node })
	if i < 0 {
		return Member{}, false
	}
	return m.All[i], true
}

// configuration is an encoded raft.Configuration and its log index.
type configuration struct {
	index uint64
	bytes []byte
}

// Members returns the members as of the newest entry that this node has applied.
func (g *Group[R]) Members() Members {
	c := g.prog.configuration.Load()
	if c == nil || len(c.bytes) == 0 {
		return Members{}
	}
	m := Members{Index: c.index}
	for _, s := range raft.DecodeConfiguration(c.bytes).Servers {
		m.All = append(m.All, Member{Node: string(s.ID), Voter: s.Suffrage == raft.Voter})
	}
	return m
}

func (g *Group[R]) nodes() (all []string) {
	for _, o := range g.Members().All {
		all = append(all, o.Node)
	}
	return all
}

// Leader returns the ID of the known leader, or "".
func (g *Group[R]) Leader() string {
	_, id := g.raft.LeaderWithID()
	return string(id)
}

// Membership limits.
const (
	// membersMax bounds the leader's replication work per entry.
	membersMax = 15
	// VotersMax limits the quorum that each write waits for. Seven voters tolerate three failures.
	// Groups given more by older releases keep them.
	VotersMax = 7
	// lagMax is the lag, in entries, that still counts as caught up: one raft append. Healthy
	// followers always lag under load.
	lagMax              = 64
	catchUpPollInterval = 20 * time.Millisecond
	// changeWait limits the wait for an earlier, uncommitted change.
	changeWait = 5 * time.Second
)

// AddLearner adds a non-voting member. It waits until the node responds, which requires the group
// to be open there with GroupConfig.Join.
//
// As with all membership changes, only the leader may call it, and was is the expected
// Members.Index, or 0 for any.
func (g *Group[R]) AddLearner(ctx context.Context, node string, was uint64) error {
	return g.change(ctx, "add "+node, was, func(m Members) (raft.IndexFuture, error) {
		if _, ok := m.find(node); ok {
			return nil, fmt.Errorf("it is a member")
		}
		if len(m.All) >= membersMax {
			return nil, fmt.Errorf("the maximum of %d members is reached", membersMax)
		}
		var s peerState
		err := g.pollUntilOK(ctx, func() (err error) {
			s, err = g.host.peers.probe(ctx, node, g.cfg.ID)
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("it is not responding: %w", err)
		}
		if v := g.prog.version.Load(); s.version < v {
			return nil, fmt.Errorf("its binary supports version %d, version %d is active", s.version, v)
		}
		if err := g.snapshotFor(ctx, s.applied); err != nil {
			return nil, err
		}
		return g.raft.AddNonvoter(raft.ServerID(node), raft.ServerAddress(node), m.Index, changeWait), nil
	})
}

// Promote makes a learner a voter once it has caught up. It fails if a voter is unavailable and
// quorum would depend on the new node; use Replace in that case.
func (g *Group[R]) Promote(ctx context.Context, node string, was uint64) error {
	return g.promote(ctx, node, was, VotersMax)
}

func (g *Group[R]) promote(ctx context.Context, node string, was uint64, limit int) error {
	return g.change(ctx, "promote "+node, was, func(m Members) (raft.IndexFuture, error) {
		if o, ok := m.find(node); !ok || o.Voter {
			return nil, errors.New("it is not a learner in the group")
		}
		if len(m.voters()) >= limit {
			return nil, fmt.Errorf("the maximum of %d voters is reached", len(m.voters()))
		}
		if err := g.pollUntilOK(ctx, func() error { return g.checkCaughtUp(ctx, node) }); err != nil {
			return nil, err
		}
		if err := g.checkQuorum(ctx, m.voters(), 1); err != nil {
			return nil, err
		}
		return g.raft.AddVoter(raft.ServerID(node), raft.ServerAddress(node), m.Index, changeWait), nil
	})
}

// Demote makes a voter a learner.
func (g *Group[R]) Demote(ctx context.Context, node string, was uint64) error {
	return g.change(ctx, "demote "+node, was, func(m Members) (raft.IndexFuture, error) {
		if o, ok := m.find(node); !ok || !o.Voter {
			return nil, errors.New("it is not a voter in the group")
		}
		if err := g.checkRemovable(ctx, m, node); err != nil {
			return nil, err
		}
		return g.raft.DemoteVoter(raft.ServerID(node), m.Index, changeWait), nil
	})
}

// Remove removes a node from the group. The node keeps its files.
func (g *Group[R]) Remove(ctx context.Context, node string, was uint64) error {
	return g.change(ctx, "remove "+node, was, func(m Members) (raft.IndexFuture, error) {
		o, ok := m.find(node)
		if !ok {
			return nil, errors.New("it is not a member of the group")
		}
		if o.Voter {
			if err := g.checkRemovable(ctx, m, node); err != nil {
				return nil, err
			}
		}
		return g.raft.RemoveServer(raft.ServerID(node), m.Index, changeWait), nil
	})
}

// Leave marks this node as permanently removed, once the leader has confirmed that. Pending and
// future operations that need peers fail with ErrRemoved. Local state remains readable.
func (h *Host) Leave() {
	h.mu.Lock()
	h.left = true
	h.mu.Unlock()
	for _, m := range h.groupHandles() {
		if m.leave != nil {
			m.leave()
		}
	}
}

func (g *Group[R]) leave() {
	g.prop.shut(ErrRemoved)
	g.reads.shut(ErrRemoved)
	g.followerReads.shut(ErrRemoved)
}

// Transfer transfers leadership to a voter. The target must have caught up, or the transfer could
// hang (raft #696).
func (g *Group[R]) Transfer(ctx context.Context, node string) error {
	fail := func(err error) error { return fmt.Errorf("transfer leadership to %s: %w", node, err) }
	if g.host.peers == nil || g.raft.State() != raft.Leader {
		return fail(ErrNotLeader)
	}
	if o, ok := g.Members().find(node); !ok || !o.Voter || node == g.host.NodeID() {
		return fail(fmt.Errorf("%w: it is not another voter in the group", ErrMembersRefused))
	}
	if err := g.checkCaughtUp(ctx, node); err != nil {
		return fail(fmt.Errorf("%w: %w", ErrMembersRefused, err))
	}
	if err := g.raft.LeadershipTransferToServer(raft.ServerID(node), raft.ServerAddress(node)).Error(); err != nil {
		return fail(err)
	}
	return nil
}

// change makes a membership change, which the callback validates and starts. If was is 0, it
// retries after concurrent changes.
func (g *Group[R]) change(ctx context.Context, operation string, was uint64, validate func(Members) (raft.IndexFuture, error)) error {
	for {
		err := g.changeOnce(operation, was, validate)
		if was != 0 || !errors.Is(err, ErrMembersChanged) {
			return err
		}
		select {
		case <-time.After(catchUpPollInterval):
		case <-ctx.Done():
			return err
		case <-g.stop:
			return err
		}
	}
}

func (g *Group[R]) changeOnce(operation string, was uint64, validate func(Members) (raft.IndexFuture, error)) error {
	fail := func(err error) error { return fmt.Errorf("%s: group %s: %w", operation, g.cfg.Name, err) }
	if err := g.host.failStop.err(); err != nil {
		return fail(err)
	}
	if g.host.peers == nil || !g.ready.isOpen() {
		return fail(ErrNotLeader)
	}
	m := g.Members()
	if was != 0 && was != m.Index {
		return fail(fmt.Errorf("%w: they were made by entry %d, not %d", ErrMembersChanged, m.Index, was))
	}
	f, err := validate(m)
	if errors.Is(err, ErrNotProposed) {
		return fail(err)
	}
	if err != nil {
		return fail(fmt.Errorf("%w: %w", ErrMembersRefused, err))
	}
	// This returns on commit or on loss of leadership, so it cannot hang without a quorum.
	if err := f.Error(); err != nil {
		return fail(classifyChange(err))
	}
	return nil
}

// classifyChange is classify for a change of the members.
func classifyChange(err error) error {
	switch {
	case errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("%w: another change is not committed yet", ErrMembersChanged)
	case strings.HasPrefix(err.Error(), "configuration changed since"):
		return fmt.Errorf("%w: %w", ErrMembersChanged, err)
	}
	return classify(err)
}

// pollUntilOK polls until the callback succeeds or ctx is done.
func (g *Group[R]) pollUntilOK(ctx context.Context, check func() error) error {
	for {
		err := check()
		if err == nil {
			return nil
		}
		select {
		case <-time.After(catchUpPollInterval):
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		case <-g.stop:
			return ErrClosed
		}
	}
}

func (g *Group[R]) checkCaughtUp(ctx context.Context, node string) error {
	commit, term := g.raft.CommitIndex(), g.raft.CurrentTerm()
	s, err := g.host.peers.probe(ctx, node, g.cfg.ID)
	switch {
	case err != nil:
		return fmt.Errorf("node %s is not responding: %w", node, err)
	case s.term != term || s.applied+lagMax < commit:
		return fmt.Errorf("node %s has not caught up: it is at entry %d of %d", node, s.applied, commit)
	}
	return nil
}

// checkRemovable checks that the group can do without a voter.
func (g *Group[R]) checkRemovable(ctx context.Context, m Members, node string) error {
	if node == g.host.NodeID() {
		return errors.New("it leads the group: transfer leadership first")
	}
	return g.checkQuorum(ctx, slices.DeleteFunc(m.voters(), func(o string) bool { return o == node }), 0)
}

// checkQuorum checks that the given voters can form a quorum without the fresh ones. It always
// passes if all are healthy; otherwise one node could never grow to two.
func (g *Group[R]) checkQuorum(ctx context.Context, voters []string, fresh int) error {
	type remote struct {
		node string
		err  error
	}
	responses := make(chan remote, len(voters))
	for _, v := range voters {
		if v == g.host.NodeID() {
			responses <- remote{node: v}
			continue
		}
		go func() { responses <- remote{v, g.checkCaughtUp(ctx, v)} }()
	}
	all, able := len(voters)+fresh, 0
	var missing []string
	var cause []error
	for range voters {
		if a := <-responses; a.err != nil {
			missing, cause = append(missing, a.node), append(cause, a.err)
		} else if able++; able > all/2 {
			return nil // no need to wait for the rest
		}
	}
	switch {
	case len(missing) == 0:
		return nil
	case fresh > 0:
		slices.Sort(missing)
		return &VotersMissingError{missing, errors.Join(cause...)}
	}
	return fmt.Errorf("the group would have %d voters and lose quorum, since only %d are available: %w", all, able, errors.Join(cause...))
}

// VotersMissingError rejects a promotion because, with Nodes unavailable, quorum would depend on
// the new node. The node can replace one of them instead.
type VotersMissingError struct {
	Nodes []string
	Why   error
}

func (e *VotersMissingError) Error() string {
	return fmt.Sprintf("the group would lose quorum if the new node failed while %s is unavailable: %v", strings.Join(e.Nodes, " and "), e.Why)
}

func (e *VotersMissingError) Unwrap() error { return e.Why }

func (g *Group[R]) checkMembersSupport(ctx context.Context, v uint32) error {
	for _, o := range g.Members().All {
		if o.Node == g.host.NodeID() {
			continue
		}
		if g.host.peers == nil {
			return fmt.Errorf("%w: node %s cannot be queried", ErrVersionNotSupported, o.Node)
		}
		s, err := g.host.peers.probe(ctx, o.Node, g.cfg.ID)
		if err != nil && !o.Voter {
			continue // it may never return, and no quorum depends on it
		}
		if err != nil {
			return fmt.Errorf("%w: node %s is not responding: %w", ErrVersionNotSupported, o.Node, err)
		}
		if s.version < v {
			return fmt.Errorf("%w: node %s supports %d", ErrVersionNotSupported, o.Node, s.version)
		}
	}
	return nil
}
