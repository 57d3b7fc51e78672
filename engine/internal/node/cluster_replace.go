package node

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// replace replaces old with the named node. A waiting node may reuse old's name, as after a lost
// disk.
func (n *Nodes) replace(ctx context.Context, s *ClusterStatus, old Note, name string) error {
	c := new(core.Call)
	runs := slices.ContainsFunc(s.Nodes, func(o ClusterNode) bool { return o.ID == old.Node && o.Reached })
	by, listed := n.Named(name)
	w, waits := n.waiter(ctx, name)
	switch {
	case waits && listed && by.Node != old.Node:
		return notReady("Node %s already exists with a different data directory than the waiting node: first run scrip cluster replace %s %s", name, name, name)
	case waits && listed && runs:
		return notReady("Two nodes named %s are running, and the one at %s is a member. Give the new one another name", name, old.Address)
	case waits:
		by = Note{Node: w.ID, Name: name, Address: w.Address, NoVote: w.noVote}
	case listed && by.Node != old.Node: // already joined
	case listed && old.Replaces != "" && n.answers(ctx, old.Node, old.Address):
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
		by.Replaces, old.Replaces, old.State = old.Replaces, "", noteLeaving
	}
	if old.Name == name {
		old.Name = old.Node // the name is free
	}
	return n.Write(ctx, old, by)
}

// returnToService ends a node's drain and cancels its pending replacement. The node that was to
// replace it stays in the cluster.
func (n *Nodes) returnToService(ctx context.Context, o Note) error {
	o.State = ""
	changed := []Note{o}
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
	return ok && n.IsMember(by.Node) && slices.ContainsFunc(n.Listed(), func(o Note) bool {
		end := strings.LastIndexByte(o.Node, '-') // an ID starts with the node's original name
		return o.State == noteRemoved && end > 0 && o.Node[:end] == old
	})
}

// waiter returns a running node that is waiting to join under name. It skips nodes already admitted
// or removed.
func (n *Nodes) waiter(ctx context.Context, name string) (waiter, bool) {
	n.mu.Lock()
	var all []waiter
	for _, w := range n.waiting {
		if w.Name == name && time.Since(w.at) <= waiterLife {
			all = append(all, w)
		}
	}
	n.mu.Unlock()
	slices.SortFunc(all, func(a, b waiter) int { return cmp.Or(b.at.Compare(a.at), strings.Compare(a.ID, b.ID)) })
	known := n.Listed()
	for _, w := range all {
		if !slices.ContainsFunc(known, func(o Note) bool { return o.Node == w.ID }) && n.answers(ctx, w.ID, w.Address) {
			return w, true
		}
	}
	return waiter{}, false
}

// answers reports whether a node, member or not, is running. It checks the ID, since addresses can
// be reused.
func (n *Nodes) answers(ctx context.Context, node, address string) bool {
	if n.door.TCP == nil {
		_, err := n.e.reportOf(ctx, node)
		return err == nil
	}
	ctx, cancel := context.WithTimeout(ctx, reportWait)
	defer cancel()
	return n.ask(ctx, address, new(discoveryQuestion)).who.Node == node
}

const (
	// retryPauseMin and retryPauseMax bound background retries, and thus the delay after an
	// operator's fix.
	retryPauseMin = 250 * time.Millisecond
	retryPauseMax = 15 * time.Second
)

// retry implements exponential backoff. Each rejected attempt is a log entry that triggers another,
// so without it there would be hundreds per second.
type retry struct {
	pause time.Duration
	next  time.Time
}

func (r *retry) due() bool { return !time.Now().Before(r.next) }

func (r *retry) note(err error) {
	if err == nil {
		*r = retry{}
		return
	}
	r.pause = min(max(2*r.pause, retryPauseMin), retryPauseMax)
	r.next = time.Now().Add(r.pause)
}
