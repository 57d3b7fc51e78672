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

// Member is one node of a group. A learner gets everything and has no vote.
type Member struct {
	Node  string
	Voter bool
}

// Members are the nodes of a group.
type Members struct {
	// Index is the log entry that made them so. A change that names it fails when
	// somebody else has made one since.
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

// configuration is raft's word for the members, as it stands in the log and in snapshots.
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

// nodes are the members' names.
func (g *Group[R]) nodes() (all []string) {
	for _, o := range g.Members().All {
		all = append(all, o.Node)
	}
	return all
}

// Leader is the node that leads the group, as far as this one knows; empty if it knows none.
func (g *Group[R]) Leader() string {
	_, id := g.raft.LeaderWithID()
	return string(id)
}

// Bounds of changes of the members.
const (
	// membersMax: each costs the leader time for every entry.
	membersMax = 15
	// VotersMax: each voter more makes every success wait for one disk more, and with seven three may fail. Groups that
	// older releases gave more keep them.
	VotersMax = 7
	// lagMax is how many entries a node may be behind and count as caught up: what raft
	// sends at once. Under load a healthy follower is always some entries behind.
	lagMax = 64
	// catchUpLook is how often a learner is asked how far it has come.
	catchUpLook = 20 * time.Millisecond
	// changeWait is for a change that is not committed yet.
	changeWait = 5 * time.Second
)

// AddLearner lets a node get everything that the group has. It waits until the node can be
// asked; its group has to be open there, with GroupConfig.Join. was is Members.Index, or 0 for whatever the members are; so it is
// for the other changes. Only the leader makes them.
func (g *Group[R]) AddLearner(ctx context.Context, node string, was uint64) error {
	return g.change(ctx, "add "+node, was, func(m Members) (raft.IndexFuture, error) {
		if _, ok := m.find(node); ok {
			return nil, fmt.Errorf("it is a member")
		}
		if len(m.All) >= membersMax {
			return nil, fmt.Errorf("the maximum of %d members is reached", membersMax)
		}
		var s standing
		err := g.patiently(ctx, func() (err error) {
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

// Promote gives a learner a vote. It waits until the learner has caught up: a voter that has
// not would keep the group from going on when another fails. While a voter is gone, one more is
// refused if the group would stand still without it: its disk is the newest. Replace is for that.
func (g *Group[R]) Promote(ctx context.Context, node string, was uint64) error {
	return g.promote(ctx, node, was, VotersMax)
}

func (g *Group[R]) promote(ctx context.Context, node string, was uint64, most int) error {
	return g.change(ctx, "promote "+node, was, func(m Members) (raft.IndexFuture, error) {
		if o, ok := m.find(node); !ok || o.Voter {
			return nil, errors.New("it is not a learner in the group")
		}
		if len(m.voters()) >= most {
			return nil, fmt.Errorf("the maximum of %d voters is reached", len(m.voters()))
		}
		if err := g.patiently(ctx, func() error { return g.caughtUp(ctx, node) }); err != nil {
			return nil, err
		}
		if err := g.majorityOf(ctx, m.voters(), 1); err != nil {
			return nil, err
		}
		return g.raft.AddVoter(raft.ServerID(node), raft.ServerAddress(node), m.Index, changeWait), nil
	})
}

// Demote takes a node's vote. The node goes on as a learner.
func (g *Group[R]) Demote(ctx context.Context, node string, was uint64) error {
	return g.change(ctx, "demote "+node, was, func(m Members) (raft.IndexFuture, error) {
		if o, ok := m.find(node); !ok || !o.Voter {
			return nil, errors.New("it is not a voter in the group")
		}
		if err := g.without(ctx, m, node); err != nil {
			return nil, err
		}
		return g.raft.DemoteVoter(raft.ServerID(node), m.Index, changeWait), nil
	})
}

// Remove takes a node out of the group. It keeps its files, and gets nothing any more.
func (g *Group[R]) Remove(ctx context.Context, node string, was uint64) error {
	return g.change(ctx, "remove "+node, was, func(m Members) (raft.IndexFuture, error) {
		o, ok := m.find(node)
		if !ok {
			return nil, errors.New("it is not a member of the group")
		}
		if o.Voter {
			if err := g.without(ctx, m, node); err != nil {
				return nil, err
			}
		}
		return g.raft.RemoveServer(raft.ServerID(node), m.Index, changeWait), nil
	})
}

// Leave is called when the leader has said that this node is a member no more, and never will be.
// Nothing comes from the others any more, so whoever waits for them, or begins to, gets ErrRemoved.
// What this node holds can still be read.
func (h *Host) Leave() {
	h.mu.Lock()
	h.left = true
	h.mu.Unlock()
	for _, m := range h.members() {
		if m.leave != nil {
			m.leave()
		}
	}
}

func (g *Group[R]) leave() {
	g.prop.shut(ErrRemoved)
	g.reads.shut(ErrRemoved)
	g.asks.shut(ErrRemoved)
}

// Transfer hands leadership to a voter that has caught up. To one that has not, raft may
// begin a transfer that never ends (raft #696).
func (g *Group[R]) Transfer(ctx context.Context, node string) error {
	fail := func(err error) error { return fmt.Errorf("transfer leadership to %s: %w", node, err) }
	if g.host.peers == nil || g.raft.State() != raft.Leader {
		return fail(ErrNotLeader)
	}
	if o, ok := g.Members().find(node); !ok || !o.Voter || node == g.host.NodeID() {
		return fail(fmt.Errorf("%w: it is not another voter in the group", ErrMembersRefused))
	}
	if err := g.caughtUp(ctx, node); err != nil {
		return fail(fmt.Errorf("%w: %w", ErrMembersRefused, err))
	}
	if err := g.raft.LeadershipTransferToServer(raft.ServerID(node), raft.ServerAddress(node)).Error(); err != nil {
		return fail(err)
	}
	return nil
}

// change makes one change of the members. judge returns why not, or begins it. Whoever does not mind what the
// members were goes on where somebody else has changed them meanwhile.
func (g *Group[R]) change(ctx context.Context, what string, was uint64, judge func(Members) (raft.IndexFuture, error)) error {
	for {
		err := g.changeOnce(what, was, judge)
		if was != 0 || !errors.Is(err, ErrMembersChanged) {
			return err
		}
		select {
		case <-time.After(catchUpLook):
		case <-ctx.Done():
			return err
		case <-g.stop:
			return err
		}
	}
}

func (g *Group[R]) changeOnce(what string, was uint64, judge func(Members) (raft.IndexFuture, error)) error {
	fail := func(err error) error { return fmt.Errorf("%s: group %s: %w", what, g.cfg.Name, err) }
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
	f, err := judge(m)
	if errors.Is(err, ErrNotProposed) {
		return fail(err)
	}
	if err != nil {
		return fail(fmt.Errorf("%w: %w", ErrMembersRefused, err))
	}
	// It ends when the entry is committed, or when this node no longer leads, since it
	// does not without a majority.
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

// patiently calls look until it has nothing to say against a node, or until ctx ends.
func (g *Group[R]) patiently(ctx context.Context, look func() error) error {
	for {
		err := look()
		if err == nil {
			return nil
		}
		select {
		case <-time.After(catchUpLook):
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		case <-g.stop:
			return ErrClosed
		}
	}
}

// caughtUp returns why a node has not.
func (g *Group[R]) caughtUp(ctx context.Context, node string) error {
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

// without returns why a voter cannot go.
func (g *Group[R]) without(ctx context.Context, m Members, node string) error {
	if node == g.host.NodeID() {
		return errors.New("it leads the group: transfer leadership first")
	}
	return g.majorityOf(ctx, slices.DeleteFunc(m.voters(), func(o string) bool { return o == node }), 0)
}

// majorityOf returns why a group with these voters, and some that are new, could not go on without
// the new ones. Where all of the others take part it has to: one node could never become two.
func (g *Group[R]) majorityOf(ctx context.Context, voters []string, fresh int) error {
	type said struct {
		node string
		err  error
	}
	answers := make(chan said, len(voters))
	for _, v := range voters {
		if v == g.host.NodeID() {
			answers <- said{node: v}
			continue
		}
		go func() { answers <- said{v, g.caughtUp(ctx, v)} }()
	}
	all, able := len(voters)+fresh, 0
	var missing []string
	var why []error
	for range voters {
		if a := <-answers; a.err != nil {
			missing, why = append(missing, a.node), append(why, a.err)
		} else if able++; able > all/2 {
			return nil // whatever the others say, and whenever
		}
	}
	switch {
	case len(missing) == 0:
		return nil
	case fresh > 0:
		slices.Sort(missing)
		return &VotersMissingError{missing, errors.Join(why...)}
	}
	return fmt.Errorf("the group would have %d voters and lose quorum, since only %d are available: %w", all, able, errors.Join(why...))
}

// VotersMissingError: a new node gets no vote, since the group would stand still if it failed while
// these are gone. It may take the place of one of them.
type VotersMissingError struct {
	Nodes []string
	Why   error
}

func (e *VotersMissingError) Error() string {
	return fmt.Sprintf("the group would lose quorum if the new node failed while %s is unavailable: %v", strings.Join(e.Nodes, " and "), e.Why)
}

func (e *VotersMissingError) Unwrap() error { return e.Why }

// everybodySupports returns why a version cannot become the active one.
func (g *Group[R]) everybodySupports(ctx context.Context, v uint32) error {
	for _, o := range g.Members().All {
		if o.Node == g.host.NodeID() {
			continue
		}
		if g.host.peers == nil {
			return fmt.Errorf("%w: node %s cannot be queried", ErrVersionNotSupported, o.Node)
		}
		s, err := g.host.peers.probe(ctx, o.Node, g.cfg.ID)
		if err != nil {
			return fmt.Errorf("%w: node %s is not responding: %w", ErrVersionNotSupported, o.Node, err)
		}
		if s.version < v {
			return fmt.Errorf("%w: node %s supports %d", ErrVersionNotSupported, o.Node, s.version)
		}
	}
	return nil
}
