package raftstore

import (
	"testing"
	"time"
)

// Without it: a node that is cut off would say that it holds the newest state, or a healthy
// follower that it is old.
func TestReplicaAge(t *testing.T) {
	start := time.Now()
	at := func(seconds int) time.Time { return start.Add(time.Duration(seconds) * time.Second) }
	var f freshness
	age := func(applied uint64, now int, want int) {
		t.Helper()
		got, ok := f.age(applied, at(now))
		if !ok || got != time.Duration(want)*time.Second {
			t.Errorf("after %d s with entry %d: %v, %v, want %d s", now, applied, got, ok, want)
		}
	}
	if _, ok := f.age(100, start); ok {
		t.Error("it is known before a leader was heard")
	}
	f.observeCommit(10, 5, at(1))
	if _, ok := f.age(9, at(2)); ok {
		t.Error("it is known before the node has caught up")
	}
	f.observeCommit(20, 9, at(3)) // behind still: what was said first counts
	age(10, 4, 3)
	f.observeCommit(30, 10, at(5))
	age(10, 6, 5)
	age(29, 7, 6)
	age(30, 8, 3)
	age(30, 60, 55) // nothing is heard any more
	f.observeCommit(30, 30, at(61))
	age(30, 62, 1)
}

// Without it: the leader would not tell which member is gone or behind, or a follower would
// count as a fault.
func TestLeaderTracksContacts(t *testing.T) {
	c := startCluster(t, 3)
	lead := c.nodes["a"]
	for v := range uint64(20) {
		c.propose(v)
	}
	of := func(n *node, id string) MemberStatus {
		t.Helper()
		for _, m := range n.Status().Members {
			if m.Node == id {
				return m
			}
		}
		t.Fatalf("%s is no member", id)
		return MemberStatus{}
	}
	within(t, "all have caught up", func() bool {
		s := lead.Status()
		return s.SpareVoters() == 1 && of(lead, "b").Behind == 0 && of(lead, "c").Behind == 0
	})
	within(t, "a follower serves", func() bool {
		s := c.nodes["b"].Status()
		return s.Serves && !s.Ready && s.Leader == "a" && s.AgeKnown && of(c.nodes["b"], "c").Silent == 0
	})
	c.net.Isolate("c", "a", "b")
	for v := range uint64(20) {
		c.propose(100 + v)
	}
	within(t, "the leader misses a member, and what it lacks", func() bool {
		s := lead.Status()
		m := of(lead, "c")
		return s.SpareVoters() == 0 && m.Silent >= silentMax && m.Behind >= 20 && of(lead, "b").Silent < silentMax
	})
	within(t, "a node that is cut off does not serve", func() bool { return !c.nodes["c"].Status().Serves })
	if s := c.nodes["b"].Status(); !s.Serves {
		t.Errorf("the other follower does not serve: %+v", s)
	}
}

// Without it: the last node that is left, which has the newest data, does not say how old they are, and
// refuses even those who take old ones.
func TestReplicaAgeAfterStepDown(t *testing.T) {
	c := startCluster(t, 3)
	lead := c.nodes["a"]
	c.propose(1)
	c.net.Isolate("a", "b", "c")
	within(t, "it leads no longer, and knows", func() bool {
		s := lead.Status()
		return !s.Ready && s.AgeKnown && s.Age > 0
	})
	age, _ := lead.Age()
	within(t, "its data get older", func() bool {
		later, ok := lead.Age()
		return ok && later > age
	})
}

// Without it: one voter that answers would pass for a majority.
func TestLastQuorumContact(t *testing.T) {
	c := newContacts()
	voters := []Member{{Node: "a", Voter: true}, {Node: "b", Voter: true}, {Node: "c", Voter: true}, {Node: "d", Voter: true}, {Node: "e"}}
	if at := c.majorityAt("a", voters); !at.IsZero() {
		t.Errorf("nobody has answered: %v", at)
	}
	start := time.Now()
	c.byNode["b"], c.byNode["e"] = contact{at: start.Add(-time.Second)}, contact{at: start}
	if at := c.majorityAt("a", voters); !at.IsZero() {
		t.Errorf("two of four: %v", at)
	}
	c.byNode["c"] = contact{at: start.Add(-time.Minute)}
	if at := c.majorityAt("a", voters); !at.Equal(start.Add(-time.Minute)) {
		t.Errorf("%v", at)
	}
}
