package raftstore

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// electionStagger staggers elections. Connections reveal a leader's exit immediately, whereas raft's
// timers take one to two seconds. The voter with the smallest ID campaigns at once, and each other
// one a step later, in case those before it are down too.
const electionStagger = 150 * time.Millisecond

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
	turn, voter := g.electionRank(from)
	if !voter || !sleep(g.stop, time.Duration(turn)*electionStagger) || g.raft.State() != raft.Follower || g.Leader() != from {
		return // another node was first
	}
	g.campaign("the leader is unavailable, and this node could not start an election immediately")
}

// electionRank returns this node's rank among the voters, excluding those given. Campaigning in rank
// order avoids split votes.
func (g *Group[R]) electionRank(gone ...string) (turn int, voter bool) {
	others, voter := g.reads.view.others()
	for _, o := range others {
		if string(o) < g.host.NodeID() && !slices.Contains(gone, string(o)) {
			turn++
		}
	}
	return turn, voter
}

func (g *Group[R]) campaign(failureMessage string) {
	if err := g.transport.elect(); err != nil {
		g.host.cfg.Logger.Warn(failureMessage, "group", g.cfg.Name, "error", err)
	}
}

// campaignAfterStaleCandidate campaigns after denying a vote to a candidate whose log is behind. That candidate has
// deposed the leader but cannot win, so all nodes would otherwise wait for a timeout.
func (g *Group[R]) campaignAfterStaleCandidate(candidate, leader string, term uint64) {
	if !g.host.peers.begin() {
		return
	}
	go func() {
		defer g.host.peers.requests.Done()
		turn, voter := g.electionRank(candidate, leader)
		if voter && sleep(g.stop, time.Duration(turn)*electionStagger) && g.raft.State() == raft.Follower && g.raft.CurrentTerm() == term && g.Leader() == "" {
			g.campaign("this node's log is ahead of the candidate's, but it could not start an election")
		}
	}()
}

// monitorLeader triggers an election as soon as the leader has been silent too long; raft's periodic
// check can take three timeouts. See also preVoteArbiter.
func (g *Group[R]) monitorLeader() {
	defer g.loops.Done()
	for wait := g.backoff.silence(); sleep(g.stop, wait); {
		leader := g.Leader()
		turn, voter := g.electionRank(leader)
		wait = g.backoff.silence() + time.Duration(turn)*electionStagger
		if !voter || leader == "" || g.raft.State() != raft.Follower {
			continue
		}
		if left := wait - time.Since(g.raft.LastContact()); left > 0 {
			wait = left
			continue
		}
		g.backoff.recheckLeader()
	}
}

// campaignIfSoleVoter makes a single voter elect itself immediately.
func (g *Group[R]) campaignIfSoleVoter() {
	others, self := g.reads.view.others()
	if !self || len(others) > 0 || !g.host.peers.begin() {
		return
	}
	go func() {
		defer g.host.peers.requests.Done()
		g.campaign("this node could not become the leader immediately")
	}()
}
