package raftstore

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// followerReadIndex obtains a read index from the leader and waits until it is applied locally. Concurrent
// callers share one RPC.
func (g *Group[R]) followerReadIndex(ctx context.Context) (uint64, error) {
	leader := g.Leader()
	if leader == "" || leader == g.host.NodeID() {
		return 0, ErrNotLeader
	}
	rpcCtx, cancel := context.WithCancel(ctx)
	defer cancel()
	g.followerReads.rounds.Go(func() { // cancel on a leader change; the old leader may never respond
		for sleep(rpcCtx.Done(), leaderPollInterval) {
			if g.Leader() != leader {
				cancel()
			}
		}
	})
	index, term, err := g.host.peers.requestReadIndex(rpcCtx, leader, g.cfg.ID, g.raft.CurrentTerm())
	if err != nil {
		return 0, fmt.Errorf("%w: query node %s: %w", ErrNotLeader, leader, err)
	}
	g.transport.commits.observe(leader, term, index)
	if err := g.reads.view.wait(ctx, index); err != nil {
		return 0, fmt.Errorf("%w: wait for entry %d: %w", ErrNotProposed, index, err)
	}
	if err := g.reads.view.failed(); err != nil {
		return 0, err
	}
	return index, nil
}

// readIndex implements peerGroup.
func (g *Group[R]) readIndex(ctx context.Context) (index, term uint64, err error) {
	term = g.raft.CurrentTerm()
	if g.raft.State() != raft.Leader {
		return 0, 0, ErrNotLeader
	}
	index, err = g.reads.index(ctx)
	if err == nil && g.raft.CurrentTerm() != term {
		return 0, 0, ErrNotLeader // the entry at index may belong to another term
	}
	return index, term, err
}

// readIndexWith implements peerGroup.
func (g *Group[R]) readIndexWith(follower string, term uint64) (index uint64, ok bool) {
	return g.reads.confirmWith(raft.ServerID(follower), term)
}

// peerState implements peerGroup.
func (g *Group[R]) peerState() peerState {
	return peerState{term: g.raft.CurrentTerm(), applied: g.prog.applied.Load()}
}

// receive implements peerGroup.
func (g *Group[R]) receive(in inbound) { g.transport.receive(in) }

// late implements peerGroup.
func (g *Group[R]) late(node string) { g.backoff.recordResponse(raft.ServerID(node), never) }

// acceptForwarded implements peerGroup.
func (g *Group[R]) acceptForwarded(in inbound) { g.prop.forward.accept(in) }

func (g *Group[R]) newForwarder() *forwarder[R] {
	return &forwarder[R]{
		p: g.prop, self: g.host.NodeID(), number: uint64(rand.Uint32()) << 32, senders: make(map[string]*sender),
		leader: func() (string, uint64) {
			term, leader := g.raft.CurrentTerm(), g.Leader()
			if g.raft.CurrentTerm() != term {
				return "", 0
			}
			return leader, term
		},
		send: func(stop <-chan struct{}, node string, body []byte) ([]byte, error) {
			return g.host.peers.roundTrip(stop, node, network.Frame{Kind: rpcForward, Group: g.cfg.ID, Body: body})
		},
		onCommit: g.transport.commits.observe,
		catchUp: func(ctx context.Context) {
			_, _ = g.tryReadIndex(ctx) // the caller retries
		},
	}
}
