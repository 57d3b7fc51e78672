package faultnet

import (
	"sync"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// The wire format of an append request, from raftstore/messages.go.
const (
	appendKind      = 1
	appendHeadBytes = 4*8 + 4 // the entries follow
)

// replica is one node's copy of a Raft group.
type replica struct {
	node  string
	group uint32
}

// Hold delays the log entries of one Raft group on their way to a node, until release is called.
// Heartbeats, read indexes and other groups are not affected, so the node lags without starting an
// election. It does not count toward the group's quorum meanwhile.
//
// Holds of the same node and group must not overlap. Calling release again has no effect.
func (n *Net) Hold(node string, group uint32) (release func()) {
	key := replica{node, group}

	n.mu.Lock()
	defer n.mu.Unlock()

	n.held[key] = nil

	return sync.OnceFunc(func() {
		n.mu.Lock()
		deliveries := n.held[key]
		delete(n.held, key)
		n.mu.Unlock()

		for _, deliver := range deliveries {
			n.later(0, deliver)
		}
	})
}

// postpone stores the delivery of a frame if a hold applies to it, and reports whether one does.
func (n *Net) postpone(to string, f network.Frame, deliver func()) bool {
	carriesEntries := f.Kind == appendKind && f.State == network.Request && len(f.Body) > appendHeadBytes
	if !carriesEntries {
		return false
	}

	n.mu.Lock()
	defer n.mu.Unlock()

	key := replica{to, f.Group}
	deliveries, isHeld := n.held[key]
	if isHeld {
		n.held[key] = append(deliveries, deliver)
	}

	return isHeld
}
