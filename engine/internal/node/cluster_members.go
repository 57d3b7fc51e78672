package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
)

// The catalog holds the desired membership. Each group's leader converges to it one step at a time,
// so a new leader can resume an interrupted change.

const (
	memberPause = time.Second
	// memberPatience limits one step before it is reported as stuck.
	memberPatience = 5 * time.Second
)

// MemberIn looks up a node's membership in g.
func MemberIn(g core.Grouped, node string) (is raftstore.Member, found bool) {
	all := g.Members().All
	if i := slices.IndexFunc(all, func(m raftstore.Member) bool { return m.Node == node }); i >= 0 {
		return all[i], true
	}
	return is, false
}

// IsMember reports whether a node votes in every group.
func (n *Nodes) IsMember(node string) bool { return n.hasPlace(Note{Node: node}) }

// IsGone reports whether a node is in no group.
func (n *Nodes) IsGone(node string) bool {
	_, in := MemberIn(n.e.CatLog, node)
	return !in && !n.isInShards(node)
}

// isInShards reports whether a node is in another group than the catalog's.
func (n *Nodes) isInShards(node string) bool {
	return slices.ContainsFunc(n.e.Groups()[1:], func(g core.Grouped) bool {
		_, in := MemberIn(g, node)
		return in
	})
}

// Admit records a node in the catalog if this node is its leader, and reports whether the node has
// joined every group.
func (n *Nodes) Admit(ctx context.Context, who Note) (member bool, err error) {
	if n.e.CatLog.Leader() != n.e.Host.NodeID() {
		return false, nil
	}
	all := n.Listed()
	if !slices.ContainsFunc(all, func(o Note) bool { return o.Node == n.e.Host.NodeID() }) && who.Node != n.e.Host.NodeID() {
		return false, nil // a list without this node would look like a former cluster's
	}
	n.heard(who.Node, all)
	named := slices.IndexFunc(all, func(o Note) bool { return o.Name == who.Name && o.Node != who.Node && o.State != noteRemoved })
	known := slices.IndexFunc(all, func(o Note) bool { return o.Node == who.Node })
	switch {
	case known >= 0 && (all[known].State == noteLeaving || all[known].State == noteGone):
		return false, nil // still being removed
	case known >= 0 && all[known].State == noteRemoved:
		err = errRemoved
	case named >= 0 && known < 0 && n.makesWay(all[named]):
		if err = n.mayJoin(ctx, who); err == nil {
			old := all[named]
			old.Name, old.State = old.Node, noteGone // the name is free
			err = n.Write(ctx, old, who)
		}
	case named >= 0:
		err = fmt.Errorf("node %s already exists with another data directory. If it is running, give this node another name. "+
			"If its disk is lost, so is its voting record: replace it with scrip cluster replace %s %s", who.Name, who.Name, who.Name)
	case known < 0:
		if err = n.mayJoin(ctx, who); err == nil {
			err = n.Write(ctx, who)
		}
	default:
		o := all[known]
		o.Name, o.Address, o.NoVote = who.Name, who.Address, who.NoVote && !n.votes(who.Node)
		if o == all[known] {
			break
		}
		if err = n.mayJoin(ctx, o); err == nil {
			err = n.Write(ctx, o)
		}
		if err == nil && all[known].Name != who.Name {
			n.e.Log.Warn("node renamed after starting with a different name", "was", all[known].Name, "is", who.Name, "node", who.Node)
		}
	}
	if err != nil {
		n.refuse(who, err)
		return false, err
	}
	n.letIn(who.Node)
	return n.hasPlace(Note{Node: who.Node, NoVote: who.NoVote}), nil
}

// heard records the time of a join request.
func (n *Nodes) heard(node string, listed []Note) {
	n.mu.Lock()
	defer n.mu.Unlock()
	maps.DeleteFunc(n.asked, func(id string, _ time.Time) bool {
		return !slices.ContainsFunc(listed, func(o Note) bool { return o.Node == id })
	})
	n.asked[node] = time.Now()
}

// follow syncs the nodes file and peer addresses with the catalog. On the catalog leader it also
// records completed membership changes.
func (n *Nodes) follow(ctx context.Context) {
	self := n.e.ownNote()
	var again retry
	left := false                    // already logged
	silent := map[string]time.Time{} // see forgetSilent
	n.repeat(ctx, func() {
		leads := n.e.CatLog.Leader() == self.Node
		if !leads {
			clear(silent)
		}
		if leads && again.due() {
			err := errors.Join(n.forgetFormer(ctx), n.listOnce(ctx))
			if err == nil {
				_, err = n.Admit(ctx, self)
			}
			err = errors.Join(err, n.forgetSilent(ctx, silent), n.finish(ctx))
			if again.note(err); err != nil && ctx.Err() == nil {
				n.e.Log.Warn("the list of nodes is not up to date", "error", n.readable(err), "tried_again_in", again.pause.String())
			}
		}
		notes := n.Listed()
		if !slices.Equal(notes, *n.Notes.Load()) {
			n.adopt(notes)
		}
		if !left && n.hasLeft() {
			left = true
			n.e.Log.Warn("this node is being removed from the cluster")
		}
		n.e.Host.SetCopyRate(cmp.Or(copyRateOf(notes), raftstore.CopyRate))
	})
}

// hasLeft reports whether this node is being or has been permanently removed.
func (n *Nodes) hasLeft() bool {
	return slices.ContainsFunc(n.Listed(), func(o Note) bool {
		return o.Node == n.e.Host.NodeID() && (o.State == noteLeaving || o.State == noteRemoved)
	})
}

// ownNote describes this node, even if standalone.
func (e *Node) ownNote() Note {
	self := Note{Node: e.Host.NodeID(), Name: e.Host.NodeID()}
	if e.Nodes != nil && e.Nodes.door.TCP != nil {
		self.Name, self.Address = e.Settings.Cluster.Name, e.Nodes.door.Address()
	}
	return self
}

// areFormer reports whether the records belong to the cluster that this single node was restored
// from.
func (n *Nodes) areFormer(notes []Note) bool {
	self := n.e.Host.NodeID()
	return len(n.e.CatLog.Members().All) <= 1 && !slices.ContainsFunc(notes, func(o Note) bool { return o.Node == self })
}

// forgetFormer marks nodes inherited from a backup as removed.
func (n *Nodes) forgetFormer(ctx context.Context) error {
	all := n.Listed()
	if !n.areFormer(all) {
		return nil
	}
	for _, o := range all {
		if o.State != noteRemoved {
			o.Name = o.Node // the name is free
			if err := n.mark(ctx, o, noteRemoved); err != nil {
				return err
			}
		}
	}
	return nil
}

// repeat calls f now and whenever the list of nodes may have changed.
func (n *Nodes) repeat(ctx context.Context, f func()) {
	for {
		changed, done := n.wake.Wait()
		f()
		select {
		case <-changed:
		case <-time.After(memberPause):
		case <-ctx.Done():
			done()
			return
		}
		done()
	}
}

// finish records completed membership changes in the catalog. One node's failure does not block the
// others.
func (n *Nodes) finish(ctx context.Context) error {
	var errs []error
	all := n.present()
	for _, o := range all {
		var err error
		switch {
		default:
			continue
		case o.State == noteGone && n.IsGone(o.Node):
			err = n.strike(ctx, o.Node)
		case o.State == noteLeaving && n.IsGone(o.Node):
			o.Name = o.Node // the name is free
			err = n.mark(ctx, o, noteRemoved)
		case o.Replaces != "" && n.IsMember(o.Node):
			changed := []Note{o}
			changed[0].Replaces = ""
			if i := slices.IndexFunc(all, func(old Note) bool { return old.Node == o.Replaces && old.Node != o.Node }); i >= 0 {
				old := all[i]
				old.State = noteLeaving
				changed = append(changed, old)
			}
			err = n.Write(ctx, changed...)
		}
		if err == nil {
			break // the list changed, which triggers another pass
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// converge reconciles g's members with the catalog while this node leads g.
func (n *Nodes) converge(ctx context.Context, g core.Grouped) {
	var each eachNode
	defer each.wait()
	n.repeat(ctx, func() {
		var all []Note
		// former nodes may still run as another cluster
		if g.Leader() == n.e.Host.NodeID() && !n.areFormer(n.Listed()) {
			all = n.present()
			all = append(all, strays(g.Members().All, all)...)
		}
		each.list(ctx, all, func(ctx context.Context, o Note) { n.place(ctx, g, o) })
	})
}

// place keeps one node's membership in g in line with its record.
func (n *Nodes) place(ctx context.Context, g core.Grouped, o Note) {
	defer n.note(g.Status().Name, o, nil) // the next leader reports its own errors
	var again retry
	n.repeat(ctx, func() {
		if !again.due() {
			return
		}
		step, cancel := context.WithTimeout(ctx, memberPatience)
		err := n.step(step, g, o)
		cancel()
		again.note(err)
		if errors.Is(err, errNoVote) && o.Replaces == "" {
			err = nil // intentionally non-voting
		}
		if ctx.Err() == nil {
			n.note(g.Status().Name, o, err)
		}
	})
}

// step moves a node toward its desired membership in g. It joins as a learner and is promoted once
// caught up.
func (n *Nodes) step(ctx context.Context, g core.Grouped, o Note) error {
	is, in := MemberIn(g, o.Node)
	leaves := o.State == noteLeaving || o.State == noteGone
	if o.State != "" && o.Node == n.e.Host.NodeID() {
		return n.e.handOverOne(ctx, g, nil)
	}
	switch {
	case leaves && in:
		if g == core.Grouped(n.e.CatLog) && n.isInShards(o.Node) {
			return nil // leave the catalog last, so the node can still learn to transfer leadership
		}
		return g.Remove(ctx, o.Node, 0)
	case leaves || is.Voter && o.Replaces == "" || takenBy(n.present(), o.Node):
		return nil
	case !in:
		if err := g.AddLearner(ctx, o.Node, 0); err != nil {
			return err
		}
	}
	if !is.Voter {
		if err := n.mayVote(ctx, g, o); err != nil {
			return err
		}
	}
	if o.Replaces != "" {
		return g.Replace(ctx, o.Replaces, o.Node)
	}
	err := g.Promote(ctx, o.Node, 0)
	if missing := (*raftstore.VotersMissingError)(nil); errors.As(err, &missing) {
		gone := nameOf(n.present(), missing.Nodes[0])
		return fmt.Errorf("it has all data and will vote once %s is back or is replaced: scrip cluster replace %s %s", gone, gone, o.Name)
	}
	return err
}

// takenBy reports whether another node is replacing node.
func takenBy(notes []Note, node string) bool {
	return slices.ContainsFunc(notes, func(o Note) bool { return o.Replaces == node && o.Node != node && o.State != noteLeaving })
}

// mayVote checks that a learner may be promoted, retrying while it is still starting.
func (n *Nodes) mayVote(ctx context.Context, g core.Grouped, o Note) error {
	if o.NoVote {
		return whyNoVote(o, "", nil)
	}
	for {
		r, err := n.e.reportOf(ctx, o.Node)
		if err == nil {
			return whyNoVote(o, r.Lacks, g.Members().All)
		}
		select {
		case <-time.After(ReadAgain):
		case <-ctx.Done():
			return fmt.Errorf("it does not vote yet: %w", err)
		}
	}
}
