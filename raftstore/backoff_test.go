package raftstore

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it: raft's words have changed, and a group does not learn that others are slow.
func TestTimeoutsGrowWithSlowPeers(t *testing.T) {
	c := startCluster(t, 3, withShortHeartbeat)
	c.net.Set(faultnet.Faults{Delay: 2 * shortHeartbeat}) // at most, of each question and each answer
	within(t, "somebody waits longer", func() bool {
		return slices.ContainsFunc(c.ids, func(id string) bool { return c.nodes[id].backoff.multiplier() > 1 })
	})
	c.net.Set(faultnet.Faults{})
	c.propose(1)
	for _, id := range c.ids {
		n := c.nodes[id]
		if got := n.raft.ReloadableConfig(); got.ElectionTimeout != n.backoff.multiplier()*shortHeartbeat || got.HeartbeatTimeout != got.ElectionTimeout {
			t.Errorf("%s waits %d times as long, and raft %+v", id, n.backoff.multiplier(), got)
		}
		for range 3 {
			n.backoff.decay()
		}
		if got := n.raft.ReloadableConfig(); got.ElectionTimeout != shortHeartbeat {
			t.Errorf("when all is calm again, raft waits %+v", got)
		}
	}
	c.propose(2)
	c.equal()
}

// Without it: who was cut off for a moment misses the next leader many seconds later than others do.
func TestSilenceIsNotSlowness(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout = time.Hour }
	c.ids = []string{"a"}
	c.group.Voters = []string{"a", "b", "c"}
	c.disks["a"] = vfs.NewCrashableMem()
	s := &c.start("a").backoff
	waits := func(want time.Duration) {
		t.Helper()
		if got := s.multiplier(); got != want {
			t.Errorf("it waits %d times as long as usual, want %d", got, want)
		}
	}
	s.recordResponse("b", time.Minute)
	for range 3 {
		s.onQuorumTimeout()
	}
	waits(1)
	for _, id := range []raft.ServerID{"b", "c"} {
		s.recordResponse(id, never) // this node was cut off until now
	}
	s.recordResponse("b", time.Minute)
	for range 3 {
		s.onQuorumTimeout() // and is again
	}
	waits(1)
	s.recordResponse("b", 40*time.Minute)
	s.onQuorumTimeout() // this process may have been paused
	waits(1)
	s.onQuorumTimeout()
	waits(2)
	for range 3 {
		s.onQuorumTimeout()
	}
	waits(backoffFactorMax)
}

// Without it: on machines that do too much nobody leads, for as long as that lasts.
func TestSlowNodesHaveALeader(t *testing.T) {
	c := startCluster(t, 3, withShortHeartbeat)
	c.net.Set(faultnet.Faults{Delay: shortHeartbeat * 5 / 4}) // at most, of each question and each answer
	within(t, "there is a leader that stays", func() bool {
		_, n := c.leader()
		term := n.raft.CurrentTerm()
		<-time.After(4 * shortHeartbeat) // time is the subject: it would have given up by then
		return n.Status().Ready && n.raft.CurrentTerm() == term
	})
	c.propose(1)
	c.net.Set(faultnet.Faults{})
	c.equal()
}

// Without it: a disk that is slow for a moment on the others ends the term of a leader whom all follow.
func TestASlowDiskMovesNoLeader(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	var slow atomic.Pointer[chan struct{}] // open while the disks of b and c stand still
	held := make(chan struct{}, 1)
	disk := errorfs.InjectorFunc(func(op errorfs.Op) error {
		if wait := slow.Load(); wait != nil && op.Kind.ReadOrWrite() == errorfs.OpIsWrite && strings.HasPrefix(op.Path, "data/log/") {
			select {
			case held <- struct{}{}:
			default:
			}
			<-*wait
		}
		return nil
	})
	c.change = func(cfg *Config) {
		withShortHeartbeat(cfg)
		if cfg.NodeID != "a" {
			cfg.FS = errorfs.Wrap(cfg.FS, disk)
		}
	}
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	n := uint64(0)
	within(t, "a leads on while the others write", func() bool {
		a := c.lead("a")
		n++
		c.propose(n)
		term, wait := a.raft.CurrentTerm(), make(chan struct{})
		slow.Store(&wait)
		done := make(chan struct{})
		go func() {
			defer close(done)
			_, _, _ = a.Propose(soon(t), id(1<<32+n)) // whatever comes of it
		}()
		<-held
		<-time.After(2 * shortHeartbeat) // time is the subject: it would have given up by then
		led := a.raft.State() == raft.Leader && a.raft.CurrentTerm() == term
		slow.Store(nil)
		close(wait)
		<-done
		select {
		case <-held: // of this round
		default:
		}
		return led
	})
	c.equal()
}
