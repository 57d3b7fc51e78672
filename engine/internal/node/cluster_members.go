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
	memberPollInterval = time.Second
	// memberStepTimeout limits one step before it is reported as stuck.
	memberStepTimeout = 5 * time.Second
)

// MemberIn looks up a node's membership in g.
func MemberIn(g core.RaftGroup, node string) (is raftstore.Member, found bool) {
	all := g.Members().All
	if i := slices.IndexFunc(all, func(m raftstore.Member) bool { return m.Node == node }); i >= 0 {
		return all[i], true
	}
	return is, false
}

// IsMember reports whether a node votes in every group.
func (n *Nodes) IsMember(node string) bool { return n.hasJoined(MemberRecord{Node: node}) }

// IsGone reports whether a node is in no group.
func (n *Nodes) IsGone(node string) bool {
	_, in := MemberIn(n.node.CatLog, node)
	return !in && !n.isInShards(node)
}

// isInShards reports whether a node is in another group than the catalog's.
func (n *Nodes) isInShards(node string) bool {
	return slices.ContainsFunc(n.node.Groups()[1:], func(g core.RaftGroup) bool {
		_, in := MemberIn(g, node)
		return in
	})
}

// Admit records a node in the catalog if this node is its leader, and reports whether the node has
// joined every group.
func (n *Nodes) Admit(ctx context.Context, peer MemberRecord) (member bool, err error) {
	if n.node.CatLog.Leader() != n.node.Host.NodeID() {
		return false, nil
	}
	all := n.Listed()
	if !slices.ContainsFunc(all, func(o MemberRecord) bool { return o.Node == n.node.Host.NodeID() }) && peer.Node != n.node.Host.NodeID() {
		return false, nil // a list without this node would look like a former cluster's
	}
	n.recordJoinRequest(peer.Node, all)
	named := slices.IndexFunc(all, func(o MemberRecord) bool {
		return o.Name == peer.Name && o.Node != peer.Node && o.State != memberRemoved
	})
	known := slices.IndexFunc(all, func(o MemberRecord) bool { return o.Node == peer.Node })
	switch {
	case known >= 0 && (all[known].State == memberLeaving || all[known].State == memberGone):
		return false, nil // still being removed
	case known >= 0 && all[known].State == memberRemoved:
		err = errRemoved
	case named >= 0 && known < 0 && n.isEvictable(all[named]):
		old := all[named]
		old.Name, old.State = old.Node, memberGone // the name is free
		err = n.Write(ctx, old, peer)
	case named >= 0:
		err = fmt.Errorf("node %s already exists with another data directory. If it is running, give this node another name. "+
			"If its disk is lost, so is its voting record: replace it with scrip cluster replace %s %s", peer.Name, peer.Name, peer.Name)
	case known < 0:
		err = n.Write(ctx, peer)
	default:
		o := all[known]
		o.Name, o.Address, o.NoVote = peer.Name, peer.Address, peer.NoVote && !n.votes(peer.Node)
		if o == all[known] {
			break
		}
		err = n.Write(ctx, o)
		if err == nil && all[known].Name != peer.Name {
			n.node.Log.Warn("node renamed after starting with a different name", "was", all[known].Name, "is", peer.Name, "node", peer.Node)
		}
	}
	if err != nil {
		n.recordRejection(peer, err)
		return false, err
	}
	n.clearRejection(peer.Node)
	return n.hasJoined(MemberRecord{Node: peer.Node, NoVote: peer.NoVote}), nil
}

// recordJoinRequest records the time of a join request.
func (n *Nodes) recordJoinRequest(node string, listed []MemberRecord) {
	n.mu.Lock()
	defer n.mu.Unlock()
	maps.DeleteFunc(n.joinRequests, func(id string, _ time.Time) bool {
		return !slices.ContainsFunc(listed, func(o MemberRecord) bool { return o.Node == id })
	})
	n.joinRequests[node] = time.Now()
}

// follow syncs the nodes file and peer addresses with the catalog. On the catalog leader it also
// records completed membership changes.
func (n *Nodes) follow(ctx context.Context) {
	self := n.node.selfRecord()
	retry := newRetrySchedule()
	left := false                    // already logged
	silent := map[string]time.Time{} // see evictUnreachable
	n.repeat(ctx, func() {
		leads := n.node.CatLog.Leader() == self.Node
		if !leads {
			clear(silent)
		}
		if leads && retry.due() {
			err := errors.Join(n.removeFormer(ctx), n.removeDuplicates(ctx))
			if err == nil {
				_, err = n.Admit(ctx, self)
			}
			err = errors.Join(err, n.evictUnreachable(ctx, silent), n.finish(ctx))
			if retry.record(err); err != nil && ctx.Err() == nil {
				n.node.Log.Warn("the list of nodes is not up to date", "error", n.readable(err), "tried_again_in", retry.delay.String())
			}
		}
		records := n.Listed()
		if !slices.Equal(records, *n.Records.Load()) {
			n.adopt(records)
		}
		if !left && n.hasLeft() {
			left = true
			n.node.Log.Warn("this node is being removed from the cluster")
		}
		n.node.Host.SetCopyRate(cmp.Or(copyRateOf(records), raftstore.CopyRate))
	})
}

// hasLeft reports whether this node is being or has been permanently removed.
func (n *Nodes) hasLeft() bool {
	return slices.ContainsFunc(n.Listed(), func(o MemberRecord) bool {
		return o.Node == n.node.Host.NodeID() && (o.State == memberLeaving || o.State == memberRemoved)
	})
}

// selfRecord describes this node, even if standalone.
func (n *Node) selfRecord() MemberRecord {
	self := MemberRecord{Node: n.Host.NodeID(), Name: n.Host.NodeID()}
	if n.Nodes != nil && n.Nodes.listener.TCP != nil {
		self.Name, self.Address = n.Settings.Cluster.Name, n.Nodes.listener.Address()
	}
	return self
}

// areFormer reports whether the records belong to the cluster that this single node was restored
// from.
func (n *Nodes) areFormer(records []MemberRecord) bool {
	self := n.node.Host.NodeID()
	return len(n.node.CatLog.Members().All) <= 1 && !slices.ContainsFunc(records, func(o MemberRecord) bool { return o.Node == self })
}

// removeFormer marks nodes inherited from a backup as removed.
func (n *Nodes) removeFormer(ctx context.Context) error {
	all := n.Listed()
	if !n.areFormer(all) {
		return nil
	}
	for _, o := range all {
		if o.State != memberRemoved {
			o.Name = o.Node // the name is free
			if err := n.mark(ctx, o, memberRemoved); err != nil {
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
		case <-time.After(memberPollInterval):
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
		case o.State == memberGone && n.IsGone(o.Node):
			err = n.deleteRecord(ctx, o.Node)
		case o.State == memberLeaving && n.IsGone(o.Node):
			o.Name = o.Node // the name is free
			err = n.mark(ctx, o, memberRemoved)
		case o.Replaces != "" && n.IsMember(o.Node):
			changed := []MemberRecord{o}
			changed[0].Replaces = ""
			if i := slices.IndexFunc(all, func(old MemberRecord) bool { return old.Node == o.Replaces && old.Node != o.Node }); i >= 0 {
				old := all[i]
				old.State = memberLeaving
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
func (n *Nodes) converge(ctx context.Context, g core.RaftGroup) {
	var each nodeWorkers
	defer each.wait()
	n.repeat(ctx, func() {
		var all []MemberRecord
		// former nodes may still run as another cluster
		if g.Leader() == n.node.Host.NodeID() && !n.areFormer(n.Listed()) {
			all = n.present()
			all = append(all, strays(g.Members().All, all)...)
		}
		each.sync(ctx, all, func(ctx context.Context, o MemberRecord) { n.convergeNode(ctx, g, o) })
	})
}

// convergeNode keeps one node's membership in g in line with its record.
func (n *Nodes) convergeNode(ctx context.Context, g core.RaftGroup, o MemberRecord) {
	defer n.recordError(g.Status().Name, o, nil) // the next leader reports its own errors
	retry := newRetrySchedule()
	n.repeat(ctx, func() {
		if !retry.due() {
			return
		}
		step, cancel := context.WithTimeout(ctx, memberStepTimeout)
		err := n.step(step, g, o)
		cancel()
		retry.record(err)
		if errors.Is(err, errNoVote) && o.Replaces == "" {
			err = nil // intentionally non-voting
		}
		if ctx.Err() == nil {
			n.recordError(g.Status().Name, o, err)
		}
	})
}

// step moves a node toward its desired membership in g. It joins as a learner and is promoted once
// caught up.
func (n *Nodes) step(ctx context.Context, g core.RaftGroup, o MemberRecord) error {
	is, in := MemberIn(g, o.Node)
	leaves := o.State == memberLeaving || o.State == memberGone
	if o.State != "" && o.Node == n.node.Host.NodeID() {
		return n.node.transferGroup(ctx, g, nil)
	}
	switch {
	case leaves && in:
		if g == core.RaftGroup(n.node.CatLog) && n.isInShards(o.Node) {
			return nil // leave the catalog last, so the node can still learn to transfer leadership
		}
		return g.Remove(ctx, o.Node, 0)
	case leaves || is.Voter && o.Replaces == "" || isBeingReplaced(n.present(), o.Node):
		return nil
	case !in:
		if err := g.AddLearner(ctx, o.Node, 0); err != nil {
			return err
		}
	}
	if !is.Voter {
		if err := n.checkCanVote(ctx, g, o); err != nil {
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

// isBeingReplaced reports whether another node is replacing node.
func isBeingReplaced(records []MemberRecord, node string) bool {
	return slices.ContainsFunc(records, func(o MemberRecord) bool { return o.Replaces == node && o.Node != node && o.State != memberLeaving })
}

// checkCanVote checks that a learner may be promoted, retrying while it is still starting or
// copying the archive.
func (n *Nodes) checkCanVote(ctx context.Context, g core.RaftGroup, o MemberRecord) error {
	if o.NoVote {
		return checkPromotion(o, "", nil)
	}
	for {
		r, err := n.node.reportOf(ctx, o.Node)
		if err == nil && r.CopiesArchive {
			err = errArchiveIncomplete
		}
		if err == nil {
			return checkPromotion(o, r.Lacks, g.Members().All)
		}
		select {
		case <-time.After(PollInterval):
		case <-ctx.Done():
			return fmt.Errorf("it does not vote yet: %w", err)
		}
	}
}
