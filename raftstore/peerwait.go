package raftstore

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// peerPollInterval is the time between probes of an absent follower, and the timeout of each.
const peerPollInterval = 100 * time.Millisecond

// awaitPeer delays the result of a failed replication request until the follower has the group open,
// or this node no longer replicates to it in term.
//
// raft doubles a sleep after each failure, up to ten seconds, and a reconnection does not interrupt
// it. Waiting here makes an outage of any length count as one failure. Heartbeats must not wait.
func (t *peerTransport) awaitPeer(id raft.ServerID, term uint64) {
	failedAt := time.Now()

	poll := time.NewTicker(peerPollInterval)
	defer poll.Stop()

	for t.replicatesTo(id, term) && !t.hasReturned(id, failedAt) {
		select {
		case <-poll.C:
		case <-t.stop:
			return
		}
	}
}

// hasReturned reports whether a peer has responded for this group after failedAt.
func (t *peerTransport) hasReturned(id raft.ServerID, failedAt time.Time) bool {
	// On a network that is too slow for the probe, a heartbeat gets through.
	now := time.Now()
	if silent, _ := t.contacts.lookup(id, now); silent < now.Sub(failedAt) {
		return true
	}

	ctx, cancel := context.WithTimeout(context.Background(), peerPollInterval)
	defer cancel()

	_, err := t.peers.probe(ctx, string(id), t.group)

	return err == nil
}

// replicatesTo reports whether this node leads in term, and id is in its latest configuration.
func (g *Group[R]) replicatesTo(id raft.ServerID, term uint64) bool {
	if g.raft.State() != raft.Leader || g.raft.CurrentTerm() != term {
		return false
	}

	servers := g.raft.GetConfiguration().Configuration().Servers

	return slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == id })
}
