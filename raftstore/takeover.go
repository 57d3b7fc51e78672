package raftstore

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// When the process of the leader has ended, its connections say so at once: raft would find
// out by its timers, in one to two seconds. One voter stands for election without waiting:
// the one with the smallest id, and each other one a step later, in case those before it are
// gone too.
const takeOverStep = 150 * time.Millisecond

// lost implements peerGroup.
func (g *Group[R]) lost(node string) {
	if g.Leader() != node || !g.takingOver.CompareAndSwap(false, true) {
		return
	}
	if !g.host.peers.begin() {
		return
	}
	go func() {
		defer g.host.peers.requests.Done()
		defer g.takingOver.Store(false)
		g.takeOver(node)
	}()
}

func (g *Group[R]) takeOver(from string) {
	turn, voter := g.turnWithout(from)
	if !voter || !sleep(g.stop, time.Duration(turn)*takeOverStep) || g.raft.State() != raft.Follower || g.Leader() != from {
		return // somebody was quicker
	}
	g.stand("the leader is unavailable, and this node could not start an election immediately")
}

// turnWithout is this node's place among the voters other than those named: they stand for election one
// after the other, so that votes are not split.
func (g *Group[R]) turnWithout(gone ...string) (turn int, voter bool) {
	others, voter := g.reads.view.others()
	for _, o := range others {
		if string(o) < g.host.NodeID() && !slices.Contains(gone, string(o)) {
			turn++
		}
	}
	return turn, voter
}

func (g *Group[R]) stand(otherwise string) {
	if err := g.transport.elect(); err != nil {
		g.host.cfg.Logger.Warn(otherwise, "group", g.cfg.Name, "error", err)
	}
}

// overtake stands for election after this node has refused its vote to one that has less of the log. That
// one cannot win, and has ended the term of whoever led: everybody would wait for a timer.
func (g *Group[R]) overtake(candidate, leader string, term uint64) {
	if !g.host.peers.begin() {
		return
	}
	go func() {
		defer g.host.peers.requests.Done()
		turn, voter := g.turnWithout(candidate, leader)
		if voter && sleep(g.stop, time.Duration(turn)*takeOverStep) && g.raft.State() == raft.Follower && g.raft.CurrentTerm() == term && g.Leader() == "" {
			g.stand("this node's log is ahead of the candidate's, but it could not start an election")
		}
	}()
}

// missLeader looks for another leader as soon as the one that this node follows has been silent for too
// long. raft looks only now and then: it would take up to three timeouts. The first to look is elected where
// the others miss the leader too: see giveWay.
func (g *Group[R]) missLeader() {
	defer g.loops.Done()
	for wait := g.backoff.silence(); sleep(g.stop, wait); {
		leader := g.Leader()
		turn, voter := g.turnWithout(leader)
		wait = g.backoff.silence() + time.Duration(turn)*takeOverStep
		if !voter || leader == "" || g.raft.State() != raft.Follower {
			continue
		}
		if left := wait - time.Since(g.raft.LastContact()); left > 0 {
			wait = left
			continue
		}
		g.backoff.lookForLeader()
	}
}

// leadAlone has a lone voter elect itself: it has nobody to wait for.
func (g *Group[R]) leadAlone() {
	others, self := g.reads.view.others()
	if !self || len(others) > 0 || !g.host.peers.begin() {
		return
	}
	go func() {
		defer g.host.peers.requests.Done()
		g.stand("this node could not become the leader immediately")
	}()
}
