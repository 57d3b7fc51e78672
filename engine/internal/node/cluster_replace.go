package node

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// replace replaces old with the named node. A waiting node may reuse old's name, as after a lost
// disk.
func (n *Nodes) replace(ctx context.Context, s *opsapi.ClusterStatus, old MemberRecord, name string) error {
	c := new(core.Call)
	runs := slices.ContainsFunc(s.Nodes, func(o opsapi.ClusterNode) bool { return o.ID == old.Node && o.Reached })
	by, listed := n.Named(name)
	w, waits := n.waiter(ctx, name)
	switch {
	case waits && listed && by.Node != old.Node:
		return notReady("Node %s already exists with a different data directory than the waiting node: first run scrip cluster replace %s %s", name, name, name)
	case waits && listed && runs:
		return notReady("Two nodes named %s are running, and the one at %s is a member. Give the new one another name", name, old.Address)
	case waits:
		by = MemberRecord{Node: w.ID, Name: name, Address: w.Address, NoVote: w.noVote}
	case listed && by.Node != old.Node: // already joined
	case listed && old.Replaces != "" && n.isRunning(ctx, old.Node, old.Address):
		return nil // replacement in progress
	case listed && runs && n.replaced(name, name):
		return nil
	case listed && runs:
		return notReady("Node %s is a running member, and no replacement is waiting: leave it running", name)
	default:
		return core.Fail(c, wire.KeyNotFound, fmt.Sprintf("No node %s is waiting to join: start it with an empty data directory, --node-id %s and --join, then retry", name, name))
	}
	if by.NoVote {
		return notReady("Node %s cannot replace %s because it has no vote: restart it without --no-vote, then retry", name, old.Name)
	}
	by.Replaces = old.Node
	if old.Replaces != "" && old.Replaces != by.Node { // old was itself an unfinished replacement
		by.Replaces, old.Replaces, old.State = old.Replaces, "", memberLeaving
	}
	if err := n.checkReplacement(s, by); err != nil {
		return err
	}
	if old.Name == name {
		old.Name = old.Node // the name is free
	}
	return n.Write(ctx, old, by)
}

// checkReplacement rejects a replacement that would weaken the cluster.
//
// If both nodes vote, it only removes a voter. That is expected after a new node has joined a
// healthy cluster and made the number of voters even. With an odd number, it costs fault tolerance.
func (n *Nodes) checkReplacement(s *opsapi.ClusterStatus, by MemberRecord) error {
	records := n.present()
	voters := slices.DeleteFunc(slices.Clone(records), func(o MemberRecord) bool {
		leaves := o.State == memberLeaving || isBeingReplaced(records, o.Node)
		return leaves || !n.votes(o.Node) && o.Replaces == ""
	})

	removesVoter := n.votes(by.Node) && slices.ContainsFunc(voters, func(o MemberRecord) bool { return o.Node == by.Replaces })
	if !removesVoter { // also a retry, in which the old node is already leaving
		return nil
	}

	old := nameOf(records, by.Replaces)
	if err := CheckQuorumWithout(s, old, true); err != nil {
		return err
	}

	if len(voters)%2 == 1 {
		return notReady("Node %s already votes, so replacing %s with it would reduce the voters from %d to %d. Start a new node, or use scrip cluster remove",
			by.Name, old, len(voters), len(voters)-1)
	}

	return nil
}

// returnToService ends a node's drain and cancels its pending replacement. The node that was to
// replace it stays in the cluster.
func (n *Nodes) returnToService(ctx context.Context, o MemberRecord) error {
	o.State = ""
	changed := []MemberRecord{o}
	for _, by := range n.present() {
		if by.Replaces != o.Node || by.Node == o.Node {
			continue
		}
		if n.votes(by.Node) {
			return notReady("It is too late to cancel the replacement of %s: %s already votes", o.Name, by.Name)
		}
		by.Replaces = ""
		changed = append(changed, by)
	}
	return n.Write(ctx, changed...)
}

// replaced reports whether the replacement is already complete.
func (n *Nodes) replaced(old, name string) bool {
	by, ok := n.Named(name)
	return ok && n.IsMember(by.Node) && slices.ContainsFunc(n.Listed(), func(o MemberRecord) bool {
		end := strings.LastIndexByte(o.Node, '-') // an ID starts with the node's original name
		return o.State == memberRemoved && end > 0 && o.Node[:end] == old
	})
}

// waiter returns a running node that is waiting to join under name. It skips nodes already admitted
// or removed.
func (n *Nodes) waiter(ctx context.Context, name string) (waiter, bool) {
	n.mu.Lock()
	var all []waiter
	for _, w := range n.waiting {
		if w.Name == name && time.Since(w.at) <= waiterTTL {
			all = append(all, w)
		}
	}
	n.mu.Unlock()
	slices.SortFunc(all, func(a, b waiter) int { return cmp.Or(b.at.Compare(a.at), strings.Compare(a.ID, b.ID)) })
	known := n.Listed()
	for _, w := range all {
		if !slices.ContainsFunc(known, func(o MemberRecord) bool { return o.Node == w.ID }) && n.isRunning(ctx, w.ID, w.Address) {
			return w, true
		}
	}
	return waiter{}, false
}

// isRunning reports whether a node, member or not, is running. It checks the ID, since addresses can
// be reused.
func (n *Nodes) isRunning(ctx context.Context, node, address string) bool {
	if n.listener.TCP == nil {
		_, err := n.node.reportOf(ctx, node)
		return err == nil
	}
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	return n.query(ctx, address, new(discoveryRequest)).peer.Node == node
}

const (
	// backoffMin and backoffMax bound background retries, and thus the delay after an
	// operator's fix.
	backoffMin = 250 * time.Millisecond
	backoffMax = 15 * time.Second
)

// retrySchedule spaces failed attempts. Each rejected attempt is a log entry that triggers another,
// so without it there would be hundreds per second.
type retrySchedule struct {
	delays backoff.ExponentialBackOff
	delay  time.Duration // after the last attempt
	next   time.Time
}

func newRetrySchedule() *retrySchedule {
	return &retrySchedule{delays: backoff.ExponentialBackOff{InitialInterval: backoffMin, Multiplier: 2, MaxInterval: backoffMax}}
}

func (s *retrySchedule) due() bool { return !time.Now().Before(s.next) }

func (s *retrySchedule) record(err error) {
	if err == nil {
		*s = *newRetrySchedule()
		return
	}

	s.delay = s.delays.NextBackOff()
	s.next = time.Now().Add(s.delay)
}
