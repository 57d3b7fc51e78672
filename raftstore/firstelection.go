package raftstore

import (
	"context"
	"time"

	"github.com/hashicorp/raft"
)

// expediteElection speeds up the first election when all nodes start together, as after a power loss.
// raft's timers would take one to three election timeouts per group.
//
// It only cuts raft's wait short once a majority is up. The usual pre-vote follows, so an existing
// leader is not disturbed.
func (g *Group[R]) expediteElection() {
	others, self := g.reads.view.others()
	if !self || len(others) == 0 || !g.host.peers.begin() {
		return
	}
	go func() {
		defer g.host.peers.requests.Done()
		// raft's own timer has fired by then
		ctx, cancel := context.WithTimeout(g.followerReads.ctx, 2*g.host.cfg.HeartbeatTimeout)
		defer cancel()
		turn := g.awaitVoters(ctx, others)
		// Stagger candidates: simultaneous ones could both fail, as can one with a short log.
		if turn < 0 || !sleep(ctx.Done(), time.Duration(turn)*electionStagger) || g.Leader() != "" {
			return
		}
		g.backoff.recheckLeader()
	}()
}

// awaitVoters waits until a majority of voters have opened the group. It returns this node's
// election rank, or -1 if ctx is done.
func (g *Group[R]) awaitVoters(ctx context.Context, others []raft.ServerID) int {
	open := make(chan struct{}, len(others))
	for _, o := range others {
		if !g.host.peers.begin() {
			return -1
		}
		go func() {
			defer g.host.peers.requests.Done()
			for {
				if _, err := g.host.peers.probe(ctx, string(o), g.cfg.ID); err == nil {
					open <- struct{}{}
					return
				}
				if !sleep(ctx.Done(), catchUpPollInterval) {
					return
				}
			}
		}()
	}
	for up := 1; up <= (len(others)+1)/2; up++ {
		select {
		case <-open:
		case <-ctx.Done():
			return -1
		}
	}
	turn, _ := g.electionRank()
	return turn
}
