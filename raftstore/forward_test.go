package raftstore

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// timeless has three voters, none of them up, and nothing will happen by timers: another node
// leads when a process ends, or the test says so.
func timeless(t *testing.T) *cluster {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout, cfg.rpcTimeout = time.Hour, shortHeartbeat }
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
	}
	return c
}

// steady is timeless and led by a.
func steady(t *testing.T) *cluster {
	c := timeless(t)
	for _, id := range c.ids {
		c.start(id)
	}
	c.lead("a")
	c.propose(0)
	c.equal()
	return c
}

// Without it: a request to a node that does not lead would fail, get the answer of another
// command, or not find what it has just made.
func TestAnyNodeTakesCommands(t *testing.T) {
	c := startCluster(t, 3)
	var callers sync.WaitGroup
	for i, node := range c.ids {
		n := c.nodes[node]
		for k := range 4 {
			callers.Go(func() {
				for v := range uint64(20) {
					mine := uint64(i*1000+k*100) + v + 10
					if got, _, err := n.Propose(soon(t), id(mine)); err != nil || got != 1 || n.ledger.count(mine) != 1 {
						t.Errorf("node %s, command %d: count %d, here %d, %v", node, mine, got, n.ledger.count(mine), err)
					}
				}
			})
		}
		callers.Go(func() {
			cmds, replies := make([][]byte, 600), make([]uint32, 600) // more than an entry has
			for j := range cmds {
				cmds[j] = id(uint64(i))
			}
			_, err := n.ProposeAll(soon(t), cmds, replies)
			for j, got := range replies {
				if err != nil || got != uint32(j+1) {
					t.Errorf("node %s, command %d of many: count %d, %v", node, j, got, err)
					return
				}
			}
		})
		callers.Go(func() {
			to := make(told, 1)
			if err := n.Submit(soon(t), id(uint64(i+5000)), to); err != nil {
				t.Error(err)
			} else if r := <-to; r.err != nil || r.reply != 1 || n.ledger.count(uint64(i+5000)) != 1 {
				t.Errorf("node %s: %+v", node, r)
			}
		})
	}
	callers.Wait()
	c.equal()
}

// Without it: whoever asks a node would get "outcome unknown" whenever another one ends, and a
// command without a key would be lost or made twice. a has it, and nobody hears of that.
func TestLogResolvesForwardedCommand(t *testing.T) {
	call := func(n *node, v uint64) <-chan result {
		out := make(chan result, 1)
		go func() {
			got, at, err := n.Propose(soon(t), id(v))
			out <- result{got, at, err}
		}()
		return out
	}
	once := func(t *testing.T, c *cluster, response <-chan result, v uint64) {
		t.Helper()
		if r := <-response; r.err != nil || r.reply != 1 {
			t.Errorf("the caller is told %+v", r)
		}
		c.net.Heal()
		c.propose(99)
		c.equal()
		for _, n := range c.nodes {
			if n != nil && n.ledger.count(v) != 1 {
				t.Errorf("it was done %d times", n.ledger.count(v))
			}
		}
	}
	t.Run("committed and not told", func(t *testing.T) {
		c := steady(t)
		c.net.Cut("a", "b")
		response := call(c.nodes["b"], 7)
		within(t, "c has it", func() bool { return c.nodes["c"].ledger.count(7) == 1 })
		c.stop("a") // c notices it
		once(t, c, response, 7)
	})
	t.Run("taken and not committed", func(t *testing.T) {
		c := steady(t)
		c.net.Cut("a", "b")
		c.net.Isolate("a", "c")
		last, _ := c.nodes["a"].log.LastIndex()
		response := call(c.nodes["b"], 7)
		within(t, "a has it in its log", func() bool { l, _ := c.nodes["a"].log.LastIndex(); return l > last })
		c.net.Cut("b", "a")
		c.elect("c")
		once(t, c, response, 7)
	})
	t.Run("the leader's own", func(t *testing.T) {
		c := steady(t)
		c.net.Isolate("a", "b", "c")
		last, _ := c.nodes["a"].log.LastIndex()
		response, behind := call(c.nodes["a"], 7), call(c.nodes["a"], 8)
		within(t, "it is in the log", func() bool { l, _ := c.nodes["a"].log.LastIndex(); return l > last })
		b := c.elect("b")
		mustPropose(t, b, 9)
		c.net.Heal()
		once(t, c, response, 7)
		if r := <-behind; r.err != nil || r.reply != 1 {
			t.Errorf("the one behind it: %+v", r)
		}
	})
	t.Run("the leader ends before it comes", func(t *testing.T) {
		c := steady(t)
		c.stop("a")
		response := call(c.nodes["c"], 7)
		c.lead("b") // b and c can split the vote, and no timer would end that
		once(t, c, response, 7)
	})
}

// raft rejects entries during a transfer. If that fails, no later term resolves a forwarded batch, which
// holds up all later commands of its node.
func TestForwardedCommandOutlastsAFailedTransfer(t *testing.T) {
	c := timeless(t)
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout, cfg.rpcTimeout = time.Hour, time.Hour }

	for _, node := range c.ids {
		c.start(node)
	}

	leader := c.lead("a")
	c.propose(0)
	c.equal()

	term := leader.Term()
	c.net.Lose(rpcTimeoutNow, true)

	transfer := leader.raft.LeadershipTransferToServer("c", "c")
	isTransferring := func() bool { return errors.Is(leader.raft.Barrier(0).Error(), raft.ErrLeadershipTransferInProgress) }
	within(t, "the transfer has begun", isTransferring)

	response := make(chan error, 1)
	go func() {
		_, _, err := c.nodes["b"].Propose(soon(t), id(7))
		response <- err
	}()

	within(t, "the command was rejected", func() bool { return leader.prop.transfer.first.Load() != 0 })
	within(t, "the transfer has ended", func() bool {
		c.net.Reset("c")

		return !isTransferring()
	})

	if err := transfer.Error(); err == nil {
		t.Fatal("the transfer succeeded")
	}

	if err := <-response; err != nil {
		t.Fatalf("forwarded command: %v", err)
	}

	c.equal()

	if count := leader.ledger.count(7); count != 1 || leader.Term() != term {
		t.Errorf("applied %d times in term %d, want once in term %d", count, leader.Term(), term)
	}
}

// Without it: a network that repeats frames would repeat what they do (P2).
func TestRetriedBatchesApplyOnce(t *testing.T) {
	c := steady(t)
	c.net.Set(faultnet.Faults{Repeat: 1, Delay: time.Millisecond})
	for v := range uint64(50) {
		if got, _, err := c.nodes["b"].Propose(soon(t), id(v+10)); err != nil || got != 1 {
			t.Fatalf("%d: count %d, %v", v, got, err)
		}
	}
	c.net.Set(faultnet.Faults{})
	c.net.Wait()
	c.propose(1)
	c.equal()
	for v := range uint64(50) {
		if got := c.nodes["a"].ledger.count(v + 10); got != 1 {
			t.Errorf("%d was done %d times", v, got)
		}
	}
}

// Without it: a request would fail at once while a new leader is elected, or one that was given
// up would take effect after all (R2).
func TestCommandsWaitForALeader(t *testing.T) {
	c := timeless(t)
	b := c.start("b")
	short, cancel := context.WithTimeout(context.Background(), shortHeartbeat)
	defer cancel()
	if _, _, err := b.Propose(short, id(7)); !errors.Is(err, ErrNoLeader) || !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("without a leader: %v", err)
	}
	response := make(chan error, 1)
	go func() {
		_, _, err := b.Propose(soon(t), id(8))
		response <- err
	}()
	c.start("c")
	c.lead("c")
	if err := <-response; err != nil {
		t.Errorf("who waited: %v", err)
	}
	c.equal()
	if b.ledger.count(7) != 0 || b.ledger.count(8) != 1 {
		t.Errorf("given up: %d times, waited for: %d times", b.ledger.count(7), b.ledger.count(8))
	}
}

// Without it: a command that was handed over again, since its term had ended, could take effect
// a second time through an entry that raft put into the next term.
func TestAnEntryOfAnotherTermIsVoid(t *testing.T) {
	n := start(t, testConfig(t, vfs.NewMem(), nil))
	b := newBatch[uint32](entryCommands)
	b.addLocked(id(7))
	b.submission = &submission{number: 1, term: 3}
	b.encode(100)
	if got := hex.EncodeToString(b.entry); got != "010501000000"+"6400000000000000"+"d55a3e82"+
		"0300000000000000"+"01000000"+"0100000000000000"+"01000000"+"08000000"+"0000000000000007" {
		t.Errorf("the format has changed: %s", got)
	}
	f := &fsm[uint32]{machine: n.ledger, prog: n.prog, prop: n.prop, failStop: n.host.failStop, met: n.met,
		appliedTerm: func(uint64) {}, snapshotDue: func() {}}
	at := n.Applied()
	f.applyLog(&raft.Log{Index: at + 1, Term: 4, Data: b.entry})
	if got := n.ledger.count(7); got != 0 {
		t.Errorf("in another term: done %d times", got)
	}
	f.applyLog(&raft.Log{Index: at + 2, Term: 3, Data: b.entry})
	if got := n.ledger.count(7); got != 1 {
		t.Errorf("in its term: done %d times", got)
	}
}

// Without it: nodes of two versions could not hand over commands during an upgrade.
func TestForwardFormatIsGolden(t *testing.T) {
	q := encodeForwardRequest(&submission{number: 1<<32 + 2, term: 3}, 2, [][]byte{[]byte("x"), nil, {}}, 1500*time.Millisecond)
	if got := hex.EncodeToString(q); got != "0200000001000000030000000000000002000000010000007800000000"+"dc050000" {
		t.Errorf("question %s", got)
	}
	trip, commands, left, err := decodeForwardRequest(q)
	if err != nil || left != 1500*time.Millisecond || trip.number != 1<<32+2 || trip.term != 3 || fmt.Sprintf("%q", commands) != `["x" ""]` {
		t.Errorf("%+v %q %v", trip, commands, err)
	}
	h := forwardResponse{state: forwardRejected, term: 3, index: 9, text: "no"}
	a := encodeForwardResponse(h)
	if got := hex.EncodeToString(a); got != "07030000000000000009000000000000006e6f" {
		t.Errorf("answer %s", got)
	}
	if got, err := decodeForwardResponse(a); err != nil || got != h {
		t.Errorf("%+v, %v", got, err)
	}
	for _, err := range []error{ErrQueueFull, ErrTooLarge, ErrClockJump} {
		if got := forwardResponseFor(Commit{}, fmt.Errorf("%w: more", err)).err(); !errors.Is(got, err) {
			t.Errorf("%v becomes %v", err, got)
		}
	}
}

func FuzzHandover(f *testing.F) {
	f.Add(encodeForwardRequest(&submission{number: 1, term: 3}, 1, [][]byte{[]byte("x")}, 0))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, body []byte) {
		q, commands, left, err := decodeForwardRequest(body)
		if err != nil {
			return
		}
		again, others, still, err := decodeForwardRequest(encodeForwardRequest(&q, len(commands), commands, left))
		if err != nil || still != left || again.number != q.number || again.term != q.term || !reflect.DeepEqual(others, commands) {
			t.Errorf("%q became %q, %v", commands, others, err)
		}
	})
}
