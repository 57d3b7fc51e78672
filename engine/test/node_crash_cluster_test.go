package test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/linear"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// storm is a cluster of whole nodes to which everything happens by one seed: power that fails
// for one or for all, networks that lose, delay, repeat and end, and clocks that are wrong.
type storm struct {
	t     *testing.T
	ctx   context.Context // of the whole test
	net   *faultnet.Net
	rng   *rand.Rand
	nodes []*stormNode
	over  atomic.Bool

	history linear.History
	subject atomic.Int64 // the code that clients ask about
	answers atomic.Int64

	mu    sync.Mutex // guards the fields below
	asked map[int64]int
	open  map[int64]int // of those, without an answer
	done  map[string]int
}

type stormNode struct {
	id   string
	disk *vfs.MemFS
	by   skewed
	live atomic.Pointer[stormLife]
}

// stormLife is one life of a node. Once it is dead, nothing that it says counts.
type stormLife struct {
	*Engine
	net    *faultnet.Node
	dead   atomic.Bool
	failed atomic.Bool // it wants to be started again
}

// skewed is a clock that is wrong by some milliseconds.
type skewed struct{ atomic.Int64 }

func (c *skewed) Now() time.Time   { return time.UnixMilli(c.UnixMilli()).UTC() }
func (c *skewed) UnixMilli() int64 { return clock.System{}.UnixMilli() + c.Load() }

func (s *storm) note(what string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.done[what]++
}

// up starts a node. It returns when the node can be read, for which it needs a majority.
func (s *storm) up(n *stormNode, joins string) error {
	life := &stormLife{net: s.net.Node()}
	cfg := Config{Dir: "data", FS: n.disk, Clock: &n.by, Logger: slog.New(slog.DiscardHandler), HeartbeatTimeout: 300 * time.Millisecond,
		ImageLogBytes: 16 << 10, Starting: s.ctx,
		Exit: func(_ int, reason string) {
			life.dead.Store(true)
			life.failed.Store(true)
			if !strings.Contains(reason, "start") && !strings.Contains(reason, "leadership transfer") {
				s.t.Errorf("unexpected end of %s: %s", n.id, reason)
			}
			s.note("ended by itself")
		}}
	nodeConfig(&cfg).Membership = node.Membership{Network: life.net, Node: n.id, Joins: joins}
	disableQueueTimeout(&cfg)
	if os.Getenv("SCRIP_LOG") != "" {
		cfg.Logger = slog.New(slog.NewTextHandler(os.Stderr, nil)).With("node", n.id)
	}
	var err error
	nodeConfig(&cfg).NewSecret = suite.Secrets(s.t)
	life.Engine, err = Open(cfg)
	if err != nil && life.failed.Load() && !s.t.Failed() && s.ctx.Err() == nil {
		return s.up(n, joins) // a snapshot arrived during startup, and a server would re-execute itself
	}
	if err != nil {
		return fmt.Errorf("start %s: %w", n.id, err)
	}
	n.live.Store(life)
	return nil
}

// crash takes the power of some nodes and gives it back, with disks that may have lost what was
// not synced. First they hear and say nothing any more, then their disks are copied: so the copies
// have everything that anybody was told.
func (s *storm) crash(nodes ...*stormNode) {
	// Restart the nodes that have exited as well, or the others might wait for a majority forever.
	for _, n := range s.nodes {
		if n.live.Load().failed.Load() && !slices.Contains(nodes, n) {
			nodes = append(nodes, n)
		}
	}

	var lives []*stormLife
	for _, n := range nodes {
		life := n.live.Swap(nil)
		life.dead.Store(true)
		_ = life.net.Close() // of memory
		lives = append(lives, life)
	}
	for _, n := range nodes {
		n.disk = n.disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: s.rng.IntN(101), RNG: rand.New(rand.NewPCG(s.rng.Uint64(), 3))})
	}
	started := make(chan error, len(nodes))
	for i, n := range nodes {
		go func() {
			_ = lives[i].Close() // whatever it does now is lost
			started <- s.up(n, "")
		}()
	}
	for range nodes {
		if err := <-started; err != nil {
			s.t.Fatal(err)
		}
	}
}

// revive starts nodes again that had to end, as a supervisor does.
func (s *storm) revive() {
	if slices.ContainsFunc(s.nodes, func(n *stormNode) bool { return n.live.Load().failed.Load() }) {
		s.calm() // a node that is cut off cannot finish starting
		s.crash()
	}
}

func (s *storm) calm() {
	s.net.Heal()
	s.net.Set(faultnet.Faults{})
	for _, n := range s.nodes {
		n.by.Store(0)
	}
}

// strike does one thing to the cluster. A majority is left, but for a moment.
func (s *storm) strike() {
	n := s.nodes[s.rng.IntN(len(s.nodes))]
	var others []string
	for _, o := range s.nodes {
		if o != n {
			others = append(others, o.id)
		}
	}
	switch s.rng.IntN(7) {
	case 0:
		s.note("power loss of one")
		s.calm()
		s.crash(n)
	case 1:
		s.note("power loss of all")
		s.calm()
		s.crash(s.nodes...)
	case 2:
		s.note("cut off")
		s.net.Isolate(n.id, others...)
	case 3:
		s.note("cut off in one direction")
		s.net.Cut(n.id, others[0])
	case 4:
		s.note("a bad network")
		s.net.Set(faultnet.Faults{Drop: 0.05, Repeat: 0.1, Delay: 5 * time.Millisecond})
	case 5:
		s.note("a clock an hour off")
		n.by.Store([]int64{-3_600_000, 3_600_000}[s.rng.IntN(2)])
	case 6:
		s.note("cut off and without power")
		s.net.Heal()
		s.net.Isolate(n.id, others...)
		s.goOn(20, 300*time.Millisecond)
		s.net.Heal()
		s.crash(n)
	}
}

// goOn lets clients get some answers, if they can before the time is over.
func (s *storm) goOn(answers int64, highest time.Duration) {
	enough, over := s.answers.Load()+answers, time.Now().Add(highest)
	for s.answers.Load() < enough && time.Now().Before(over) && !s.t.Failed() {
		time.Sleep(time.Millisecond) // sleep: polls a state
	}
}

const (
	stormClients = 3
	// A code is left when so many questions about it have no answer: with those on their way
	// there are no more than can be searched.
	stormOpenMax  = linear.UnknownsMax - stormClients
	stormAskedMax = 150
)

// client asks any node, again and again.
func (s *storm) client(identity int, rng *rand.Rand) {
	c := &historian{t: s.t, h: &s.history, id: identity, rng: rng}
	for at := int64(-1); !s.over.Load(); {
		if now := s.subject.Load(); now != at {
			at, c.mine = now, nil
		}
		life := s.nodes[rng.IntN(len(s.nodes))].live.Load()
		if life == nil || !s.ask(c, life, at) {
			time.Sleep(2 * time.Millisecond) // sleep: somebody who is refused does not ask again at once
		}
	}
}

// ask makes one operation, and reports whether there was an answer.
func (s *storm) ask(c *historian, life *stormLife, at int64) bool {
	in := c.next(fmt.Sprint("STORM-", at))
	ctx, cancel := context.WithTimeout(s.ctx, time.Second)
	defer cancel()
	c.e, c.ctx = life.Engine, ctx
	op := s.history.Begin(c.id, in)
	out, err := c.ask(&in)
	refusal, answered := refusalOf(err)
	asks := in.Kind == linear.Get || in.Kind == linear.Validate
	k, known := wire.Lookup(bootstraptest.KeyOf(err))
	answered = answered && !life.dead.Load()
	switch {
	case answered:
		out.Refusal = refusal
		op.End(out)
		if in.Kind == linear.Redeem && refusal == linear.OK {
			in.Redemption = out.Redemption
			c.mine = append(c.mine, in)
		}
		s.answers.Add(1)
	case asks, err != nil && bootstraptest.KeyOf(err) != wire.KeyOutcomeUnknown && !life.dead.Load():
		op.Drop()
		if err != nil && !life.dead.Load() && (!known || k.Family != wire.FamilyRetry && k.Family != wire.FamilyUnknown) {
			s.t.Errorf("%+v: %v", in, err)
		}
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked[at]++
	if !answered {
		s.open[at]++
	}
	if s.open[at] >= stormOpenMax || s.asked[at] >= stormAskedMax {
		s.subject.CompareAndSwap(at, at+1)
	}
	return answered
}

// next is what a client asks about a code.
func (c *historian) next(code string) linear.Input {
	c.n++
	in := linear.Input{Code: code}
	switch p := c.rng.IntN(100); {
	case p < 10:
		in.Kind, in.Limit = linear.Create, 3
	case p < 50:
		in.Kind, in.Key = linear.Redeem, fmt.Sprint(c.id, "-", c.n)
	case p < 65 && len(c.mine) > 0:
		in.Kind, in.Redemption = linear.Rollback, c.mine[c.rng.IntN(len(c.mine))].Redemption
	case p < 75 && len(c.mine) > 0:
		in.Kind, in.Key = linear.Redeem, c.mine[c.rng.IntN(len(c.mine))].Key
	case p < 82:
		in.Kind, in.On = linear.SetEnabled, c.rng.IntN(3) > 0
	case p < 92:
		in.Kind = linear.Get
	default:
		in.Kind = linear.Validate
	}
	return in
}

func newStorm(t *testing.T) *storm {
	ctx, cancel := context.WithTimeout(context.Background(), 3*patience)
	rng := suite.Rand(t)
	s := &storm{t: t, ctx: ctx, net: faultnet.New(rand.New(rand.NewPCG(rng.Uint64(), 4))), rng: rng,
		asked: map[int64]int{}, open: map[int64]int{}, done: map[string]int{}}
	t.Cleanup(func() {
		for _, n := range s.nodes {
			if life := n.live.Load(); life != nil {
				_ = life.Close() // it may have failed, or its cluster be gone
			}
		}
		cancel()
		s.net.Wait()
	})
	var members []*Engine
	for i := range 3 {
		n := &stormNode{id: nodeIDs[i : i+1], disk: vfs.NewCrashableMem()}
		joins, added := "", make(chan error, 1)
		if i > 0 {
			first := s.nodes[0].live.Load()
			joins = first.core.Host.ClusterID()
			go func() { added <- admit(ctx, n.id, members) }()
		} else {
			added <- nil
		}
		if err := errors.Join(s.up(n, joins), <-added); err != nil {
			t.Fatal(err)
		}
		s.nodes = append(s.nodes, n)
		members = append(members, n.live.Load().Engine)
	}
	e := s.nodes[0].live.Load().Engine
	if _, err := e.campaigns.CreateCampaign(ctx, e.campaigns.Default(), bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Hot","voucher":
		{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":3},"discount":{"type":"AMOUNT","amount_off":1}}}`)); err != nil {
		t.Fatal(err)
	}
	return s
}

// Without it: between lost power, cut networks and wrong clocks of several nodes an acknowledged
// redemption would be lost or count twice, or two nodes would hold different things (P1 to P5, P9).
func TestClusterCrashesOfWholeNodes(t *testing.T) {
	suite.Parallel(t)
	s := newStorm(t)
	var clients sync.WaitGroup
	for identity := range stormClients {
		rng := rand.New(rand.NewPCG(s.rng.Uint64(), uint64(identity)))
		clients.Go(func() { s.client(identity, rng) })
	}
	s.goOn(50, patience)
	for range max(suite.CrashPoints(t)/40, 3) {
		s.strike()
		s.goOn(s.rng.Int64N(60), 500*time.Millisecond)
		s.revive()
		if s.rng.IntN(2) == 0 {
			s.calm()
		}
	}
	s.calm()
	s.revive()
	before := s.answers.Load()
	s.goOn(50, patience)
	if s.answers.Load() == before {
		t.Error("the cluster does not get on")
	}
	s.over.Store(true)
	clients.Wait()
	s.revive()
	t.Logf("%d answers about %d codes, %v", s.answers.Load(), s.subject.Load()+1, s.done)
	if err := s.history.Check(patience); err != nil {
		t.Error(err)
	}
	s.equal()
}

// equal waits until all nodes have summed up what they hold at one entry, and compares.
func (s *storm) equal() {
	for {
		s.revive()
		all, err := s.nodes[0].live.Load().node.Digests(s.ctx)
		told := err == nil
		for _, d := range all {
			for _, n := range d.Nodes {
				told = told && n.Error == ""
			}
		}
		if s.ctx.Err() != nil {
			s.t.Fatal("the nodes were not compared: ", err)
		}
		if !told {
			continue
		}
		for _, d := range all {
			if !d.Equal {
				s.t.Errorf("the nodes hold different things: %+v", d)
			}
		}
		return
	}
}
