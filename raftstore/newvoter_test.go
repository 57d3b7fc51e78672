package raftstore

import (
	"testing"

	"github.com/hashicorp/raft"
)

// A promotion from two voters to three commits on the leader and the new voter. If the leader then
// stops, only the new voter's log can win, and it needs the vote of the node that missed the promotion.
func TestNewVoterIsElectedByNodeThatMissedItsPromotion(t *testing.T) {
	c := startCluster(t, 2)
	leader, newVoter := c.nodes["a"], c.join("c")

	if err := leader.AddLearner(soon(t), "c", 0); err != nil {
		t.Fatal(err)
	}
	c.equal()

	release := c.net.Hold("b", c.group.ID)
	defer release()

	if err := leader.Promote(soon(t), "c", 0); err != nil {
		t.Fatal(err)
	}
	c.stop("a")

	within(t, "c is elected", func() bool { return newVoter.raft.State() == raft.Leader })

	release()
	c.propose(1)
	c.equal()
}

func TestRemovedNodeCannotDisruptTheGroup(t *testing.T) {
	c := startCluster(t, 3)
	voter := c.nodes["b"]
	lastBeforeRemoval := c.nodes["a"].raft.LastIndex()

	if err := c.nodes["a"].Remove(soon(t), "c", 0); err != nil {
		t.Fatal(err)
	}
	c.stop("c")
	c.equal()

	term := voter.raft.CurrentTerm()
	body := encodeVote(term+1, lastBeforeRemoval, term, true)

	request, err := decodeRequest(rpcVote, "c", body)
	if err != nil {
		t.Fatal(err)
	}

	deadline, _ := soon(t).Deadline()

	response, err := voter.transport.handle(inbound{from: "c", deadline: deadline}, request)
	if err != nil {
		t.Fatal(err)
	}

	if response.(*raft.RequestVoteResponse).Granted {
		t.Error("the vote is granted")
	}

	if got := voter.raft.CurrentTerm(); got != term {
		t.Errorf("term = %d, want %d", got, term)
	}
}
