package raftstore

import (
	"context"
	"fmt"
	"log/slog"
	"math"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// storm is a cluster to which everything happens at once, and its clients.
type storm struct {
	*cluster
	rng  *rand.Rand
	live map[string]*atomic.Pointer[liveNode]
	over atomic.Bool

	clock   atomic.Int64 // one tick for each beginning and end of an operation
	subject atomic.Uint64

	mu       sync.Mutex // guards the fields below
	ops      map[uint64][]porcupine.Operation
	unknowns map[uint64]int
	done     map[string]int // what has happened, for the log
}

// liveNode is one life of a node. Once it is dead nothing that it says counts: the clients
// of a machine without power hear nothing.
type liveNode struct {
	*node
	dead atomic.Bool
}

type ask struct{ read bool }

// countModel is a number that is counted up and read; an unknown outcome is -1.
func countModel() porcupine.Model {
	return porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, in, out any) (bool, any) {
			n, got := state.(int), out.(int)
			if !in.(ask).read {
				n++
			}
			return got == -1 || got == n, n
		},
	}
}

const (
	// unknownsMax is when a number has enough operations without an answer: each may double
	// the work of the search.
	unknownsMax = 5
	opsMax      = 300
)

// Handle counts the snapshots that nodes get from their leader.
func (s *storm) Handle(_ context.Context, r slog.Record) error {
	if r.Message == "loaded a snapshot from the leader" {
		s.note("snapshot of the leader")
	}
	return nil
}
func (s *storm) Enabled(context.Context, slog.Level) bool { return true }
func (s *storm) WithAttrs([]slog.Attr) slog.Handler       { return s }
func (s *storm) WithGroup(string) slog.Handler            { return s }

func newStorm(t *testing.T) *storm {
	rng := suite.Rand(t)
	c := newCluster(t, rand.New(rand.NewPCG(rng.Uint64(), 4)))
	s := &storm{
		cluster: c, rng: rng, live: map[string]*atomic.Pointer[liveNode]{},
		ops: map[uint64][]porcupine.Operation{}, unknowns: map[uint64]int{}, done: map[string]int{},
	}
	c.change = func(cfg *Config) {
		cfg.Logger = slog.New(s)
		cfg.HeartbeatTimeout, cfg.SnapshotLogBytes = 150*time.Millisecond, 600
		id := cfg.NodeID
		cfg.Exit = func(_ int, reason string) {
			if n := s.live[id].Load(); n != nil {
				n.dead.Store(true)
			}
			if !strings.Contains(reason, "start again to go on from it") && !strings.Contains(reason, "leadership transfer") {
				t.Errorf("unexpected fail-stop of %s: %s", id, reason)
			}
			s.note("fail-stop")
		}
	}
	for i := range 3 + 2*rng.IntN(2) {
		id := string(rune('a' + i))
		c.ids = append(c.ids, id)
		c.disks[id] = vfs.NewCrashableMem()
		s.live[id] = new(atomic.Pointer[liveNode])
	}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		s.up(id)
	}
	return s
}

func (s *storm) note(what string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.done[what]++
}

func (s *storm) up(id string) {
	s.live[id].Store(&liveNode{node: s.start(id)})
}

// crash takes a node's power, and gives it back with a disk that may have lost what was not
// synced. First it hears and says nothing any more, then its disk is copied: so the copy has
// everything that anybody was told.
func (s *storm) crash(id string) {
	n := s.live[id].Swap(nil)
	n.dead.Store(true)
	_ = n.host.cfg.Network.Close() // of memory
	s.disks[id] = s.disks[id].CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: s.rng.IntN(101), RNG: rand.New(rand.NewPCG(s.rng.Uint64(), 3))})
	s.nodes[id] = nil
	_ = n.host.Close() // whatever it does now is lost
}

// strike does one thing to the cluster.
func (s *storm) strike() {
	id := s.ids[s.rng.IntN(len(s.ids))]
	other := s.ids[s.rng.IntN(len(s.ids))]
	n := s.nodes[id]
	switch what := s.rng.IntN(10); what {
	case 0, 1:
		s.note("power loss of one")
		s.crash(id)
		s.up(id)
	case 2:
		s.note("power loss of all")
		for _, id := range s.ids {
			s.crash(id)
		}
		for _, id := range s.ids {
			s.up(id)
		}
	case 3:
		s.note("restart")
		s.live[id].Store(nil)
		s.stop(id)
		s.up(id)
	case 4:
		s.note("cut off")
		s.net.Isolate(id, s.ids...)
	case 5:
		s.note("cut off in one direction")
		s.net.Cut(id, other)
	case 6:
		s.note("transfer")
		ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
		defer cancel()
		_ = n.Transfer(ctx, other) // most cannot
	case 7:
		s.note("election out of turn")
		_ = n.transport.elect() // one that is restoring does not take part
	case 8:
		s.note("behind the log")
		s.net.Isolate(id, s.ids...)
		s.leaveBehind(id)
		s.calm()
	case 9:
		s.note("a bad network")
		s.net.Set(faultnet.Faults{Drop: 0.05, Repeat: 0.1, Delay: 5 * time.Millisecond})
	}
	s.revive()
}

// revive starts nodes again whose process had to end.
func (s *storm) revive() {
	for _, id := range s.ids {
		if s.nodes[id].host.Failed() {
			s.crash(id)
			s.up(id)
		}
	}
}

// leaveBehind has the others go on until their log begins after what the node has.
func (s *storm) leaveBehind(behind string) {
	for _, o := range s.ids {
		n := s.nodes[o]
		if o == behind || !n.Status().Ready {
			continue
		}
		for range 3 {
			ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
			_, _, _ = n.Propose(ctx, id(math.MaxUint64-1)) // nobody asks for this number
			_, _ = n.Snapshot(ctx)                         // refused while a change of members is on its way
			cancel()
		}
	}
}

// goOn lets clients make some operations, if they can before the time is over: some faults
// are met by the next.
func (s *storm) goOn(operations int64, limit time.Duration) {
	enough, over := s.clock.Load()+2*operations, time.Now().Add(limit)
	for s.clock.Load() < enough && time.Now().Before(over) {
		time.Sleep(time.Millisecond) // sleep: polls a state
	}
}

func (s *storm) calm() {
	s.net.Heal()
	s.net.Set(faultnet.Faults{})
}

// client asks any node, again and again.
func (s *storm) client(who int, rng *rand.Rand) {
	for !s.over.Load() {
		n := s.live[s.ids[rng.IntN(len(s.ids))]].Load()
		if n == nil || !s.once(who, n, rng.IntN(3) == 0) {
			time.Sleep(time.Millisecond) // sleep: somebody who is refused does not ask again at once
		}
	}
}

// once makes one operation and reports whether it may have happened.
func (s *storm) once(who int, n *liveNode, read bool) bool {
	v := s.subject.Load()
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	op := porcupine.Operation{ClientId: who, Input: ask{read}, Output: -1, Call: s.clock.Add(1), Return: math.MaxInt64}
	var err error
	if read {
		if _, err = n.ReadIndex(ctx); err == nil {
			op.Output = int(n.ledger.count(v))
		}
	} else {
		var got uint32
		if got, _, err = n.Propose(ctx, id(v)); err == nil {
			op.Output = int(got)
		}
	}
	known := err == nil && !n.dead.Load()
	if read && !known || err != nil && !IsUnknown(err) {
		return false
	}
	if known {
		op.Return = s.clock.Add(1)
	} else {
		op.Output = -1
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ops[v] = append(s.ops[v], op)
	if !known {
		s.unknowns[v]++
	}
	if s.unknowns[v] >= unknownsMax || len(s.ops[v]) >= opsMax {
		s.subject.CompareAndSwap(v, v+1)
	}
	return true
}

// check looks for an order of the operations on each number that agrees with the answers, and
// with what the cluster holds at the end.
func (s *storm) check() {
	_, n := s.leader()
	operations := 0
	for v := range s.subject.Load() + 1 {
		last := porcupine.Operation{ClientId: 99, Input: ask{true}, Output: int(n.ledger.count(v)), Call: s.clock.Add(1), Return: s.clock.Add(1)}
		all := append(s.ops[v], last)
		operations += len(all)
		if got := porcupine.CheckOperationsTimeout(countModel(), all, time.Minute); got != porcupine.Ok {
			text := ""
			for _, op := range all {
				text += fmt.Sprintf("  client %d [%d, %d] %+v -> %v\n", op.ClientId, op.Call, op.Return, op.Input, op.Output)
			}
			s.t.Fatalf("P1: %v: no order of these agrees with the answers:\n%s", got, text)
		}
	}
	s.t.Logf("%d operations on %d numbers, %v", operations, s.subject.Load()+1, s.done)
}

// operationsMin is the least that a storm is about: one that is short may have struck all the time.
const operationsMin = 50

// made counts the operations that may have happened.
func (s *storm) made() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, ops := range s.ops {
		n += len(ops)
	}
	return n
}

// Without it: somewhere between elections, partitions, lost power, moved leaders and late
// snapshots an acknowledged change would be lost or made twice, or an old answer be given
// (P1, P2, P4).
func TestClusterCrashesLoseAndRepeatNothing(t *testing.T) {
	s := newStorm(t)
	var clients sync.WaitGroup
	for who := range 3 {
		rng := rand.New(rand.NewPCG(s.rng.Uint64(), uint64(who)))
		clients.Go(func() { s.client(who, rng) })
	}
	for range max(suite.CrashPoints(t)/20, 3) {
		s.strike()
		if s.rng.IntN(2) == 0 {
			s.calm()
		}
		s.goOn(s.rng.Int64N(200), 500*time.Millisecond)
	}
	s.calm()
	s.revive()
	s.goOn(100, 2*time.Minute)
	within(s.t, "enough was asked", func() bool { return s.made() >= operationsMin })
	s.over.Store(true)
	clients.Wait()
	s.revive()
	s.propose(math.MaxUint64)
	s.equal()
	s.check()
}
