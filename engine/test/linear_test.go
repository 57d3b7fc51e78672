package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/linear"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Every history of a few hot codes, with clients that retry and a node that loses
// its power under them, is that of codes that do one thing at a time (P1 to P4, P7).
func TestHistoriesAreLinearizable(t *testing.T) {
	suite.Parallel(t)
	runHistory(t)
}

// Without it: an answer would depend on which node was asked, or on when leaders move. Clients ask
// any of three nodes while leadership of both logs moves and the process that leads ends.
func TestHistoriesOfThreeNodesAreLinearizable(t *testing.T) {
	c := newCluster(t, 3)
	c.leader().shop().TenPercent("Hot", "", `,"redemption":{"quantity":3}`)
	h, rng := new(linear.History), suite.Rand(t)
	nodes := make([]*openNode, len(c.nodes))
	for i, w := range c.nodes {
		nodes[i] = &openNode{e: w.Engine}
	}
	var clients sync.WaitGroup
	var done atomic.Int64
	for i := range historyClients {
		own := &historian{t: t, h: h, id: i, rng: rand.New(rand.NewPCG(rng.Uint64(), uint64(i)))}
		clients.Go(func() {
			for range historyOps {
				own.ask3(nodes)
				done.Add(1)
			}
		})
	}
	// Each move waits until something was asked since the last one.
	for n, step := int64(1), int64(historyClients*historyOps/8); n < 7; n++ {
		for done.Load() < n*step {
			time.Sleep(time.Millisecond) // sleep: polls a state; nothing depends on how long
		}
		if n == 4 {
			lead := slices.Index(c.nodes, c.leader())
			nodes[lead].end()
			c.stop(lead)
			continue
		}
		c.moveLeaders(rng)
	}
	clients.Wait()
	if err := h.Check(patience); err != nil {
		t.Fatal(err)
	}
}

// openNode is a node as its server has it: it ends when its requests are answered.
type openNode struct {
	e     *Engine
	mu    sync.RWMutex // held while a request is answered; guards ended
	ended bool
}

func (n *openNode) end() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.ended = true
}

// ask3 asks one of the nodes that are up.
func (c *historian) ask3(nodes []*openNode) {
	for {
		n := nodes[c.rng.IntN(len(nodes))]
		n.mu.RLock()
		if n.ended {
			n.mu.RUnlock()
			continue
		}
		c.e, c.dead = n.e, new(atomic.Bool)
		c.act()
		n.mu.RUnlock()
		return
	}
}

// moveLeaders hands each log to another node that is up, if it can take it.
func (c *cluster) moveLeaders(rng *rand.Rand) {
	to := c.nodes[rng.IntN(len(c.nodes))]
	for _, w := range c.nodes {
		if w != nil && to != nil && w != to {
			// One that does not lead, or is followed by nobody who has caught up, refuses.
			_ = w.core.CatLog.Transfer(c.ctx, to.core.Host.NodeID())
			_ = w.core.Shards[0].Log.Transfer(c.ctx, to.core.Host.NodeID())
		}
	}
}

const (
	historyClients = 6
	historyLives   = 3
	historyOps     = 60 // of a client in a life
)

func runHistory(t *testing.T) {
	rng := suite.Rand(t)
	ctx := context.Background()
	fs := vfs.NewCrashableMem()
	h := new(linear.History)
	clients := make([]*historian, historyClients)
	for i := range clients {
		clients[i] = &historian{t: t, h: h, id: i, rng: rand.New(rand.NewPCG(rng.Uint64(), uint64(i)))}
	}
	for life := range historyLives + 1 {
		e := open(t, fs)
		if life == 0 {
			if _, err := e.campaigns.CreateCampaign(ctx, e.campaigns.Default(), bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Hot","voucher":
				{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":3},"discount":{"type":"AMOUNT","amount_off":1}}}`)); err != nil {
				t.Fatal(err)
			}
		}
		h.Restart()
		var left atomic.Int64
		var dead atomic.Bool
		crashAt := rng.Int64N(historyClients*historyOps) / 2
		crash := make(chan *vfs.MemFS, 1)
		last := life == historyLives
		cut := rand.New(rand.NewPCG(rng.Uint64(), 1))
		lose := func() {
			if left.Add(1) != crashAt+1 || last {
				return
			}
			// Stop the clients first: every operation after Freeze has an unknown outcome, and the
			// checker can search only a few of those.
			dead.Store(true)
			h.Freeze()
			crash <- fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: cut.IntN(101), RNG: cut})
		}
		var wg sync.WaitGroup
		for _, c := range clients {
			wg.Go(func() {
				c.e, c.dead = e, &dead
				c.retry() // races with the other clients' new requests, and with the next power loss
				for range historyOps {
					if dead.Load() {
						return
					}
					lose()
					c.act()
				}
			})
		}
		wg.Wait()
		if last {
			break
		}
		if err := e.Close(); err != nil {
			t.Fatal(err)
		}
		fs = <-crash
	}
	if err := h.Check(patience); err != nil {
		t.Fatal(err)
	}
}

// historian is a client that notes what it asks and is told.
type historian struct {
	t    *testing.T
	h    *linear.History
	id   int
	rng  *rand.Rand
	e    *Engine
	dead *atomic.Bool
	ctx  context.Context // of each question; nil: none ends

	n          int
	unanswered *linear.Input  // a redemption to retry after the restart
	mine       []linear.Input // redemptions to give back or to repeat
}

func (c *historian) act() {
	code := fmt.Sprint("HOT-", c.rng.IntN(5))
	c.n++
	switch p := c.rng.IntN(100); {
	case p < 8:
		c.do(linear.Input{Kind: linear.Create, Code: code, Limit: 3})
	case p < 45:
		c.do(linear.Input{Kind: linear.Redeem, Code: code, Key: fmt.Sprint(c.id, "-", c.n)})
	case p < 65 && len(c.mine) > 0:
		i := c.rng.IntN(len(c.mine))
		c.do(linear.Input{Kind: linear.Rollback, Code: c.mine[i].Code, Redemption: c.mine[i].Redemption})
	case p < 72 && len(c.mine) > 0:
		i := c.rng.IntN(len(c.mine))
		c.do(linear.Input{Kind: linear.Redeem, Code: c.mine[i].Code, Key: c.mine[i].Key})
	case p < 80:
		c.do(linear.Input{Kind: linear.SetEnabled, Code: code, On: c.rng.IntN(3) > 0})
	case p < 90:
		c.do(linear.Input{Kind: linear.Get, Code: code})
	default:
		c.do(linear.Input{Kind: linear.Validate, Code: code})
	}
}

// do asks and notes. An error of the family not done takes the operation back.
func (c *historian) do(in linear.Input) {
	op := c.h.Begin(c.id, in)
	out, err := c.ask(&in)
	switch refusal, ok := refusalOf(err); {
	case err == nil || ok:
		out.Refusal = refusal
		if !op.End(out) {
			c.keep(in)
		} else if in.Kind == linear.Redeem && out.Refusal == linear.OK {
			in.Redemption = out.Redemption
			c.mine = append(c.mine, in)
		}
	case bootstraptest.KeyOf(err) == wire.KeyOutcomeUnknown:
		c.keep(in)
	default:
		if k, known := wire.Lookup(bootstraptest.KeyOf(err)); !known || k.Family != wire.FamilyRetry || !c.dead.Load() {
			c.t.Errorf("%+v: %v", in, err)
		}
		op.Drop()
	}
}

// keep remembers an unanswered redemption. Other requests have no key to retry with.
func (c *historian) keep(in linear.Input) {
	if in.Kind == linear.Redeem {
		c.unanswered = &in
	}
}

// retry repeats the unanswered redemption, if any, with the same key.
func (c *historian) retry() {
	if c.unanswered == nil {
		return
	}

	in := *c.unanswered
	c.unanswered = nil
	c.do(in)
}

func (c *historian) ask(in *linear.Input) (out linear.Output, err error) {
	ctx, call := context.Background(), c.e.campaigns.Default()
	if c.ctx != nil {
		ctx = c.ctx
	}
	switch in.Kind {
	case linear.Create:
		_, err = c.e.vouchers.AddVoucher(ctx, call, "Hot", in.Code, &wire.VoucherCreate{})
	case linear.Redeem:
		call.Key = in.Key
		var r wire.RedeemResponse
		if err = redeemEither(ctx, c.e, call, bootstraptest.Request(c.t, in.Code, ""), &r); err == nil {
			out.Redemption, out.Replayed = r.Redemptions[0].ID, r.Redemptions[0].Replayed
		}
	case linear.Rollback:
		_, err = c.e.orders.Rollback(ctx, call, in.Redemption, &wire.RollbackRequest{})
	case linear.SetEnabled:
		_, err = c.e.vouchers.SetVoucherEnabled(ctx, call, in.Code, in.On)
	case linear.Get:
		var v *wire.Voucher
		if v, err = c.e.vouchers.Voucher(ctx, call, in.Code); err == nil {
			out.Used, out.On = v.Redemption.RedeemedQuantity, v.Active
		}
	case linear.Validate:
		v := new(wire.ValidationResponse)
		if err = c.e.redemption.Validate(ctx, call, bootstraptest.Request(c.t, in.Code, ""), v); err == nil && !v.Valid {
			err = v.Redeemables[0].Result.Error
		}
	}
	return out, err
}

// refusalOf reads an error that is an answer.
func refusalOf(err error) (linear.Outcome, bool) {
	switch bootstraptest.KeyOf(err) {
	case "":
		return linear.OK, err == nil
	case wire.KeyNotFound:
		return linear.NotFound, true
	case wire.KeyVoucherDisabled:
		return linear.Disabled, true
	case wire.KeyQuantityExceeded:
		return linear.Exhausted, true
	case wire.KeyDuplicateFound:
		return linear.Duplicate, true
	case wire.KeyAlreadyRolledBack:
		return linear.RolledBack, true
	case wire.KeyLockedBySession:
		return linear.Locked, true
	}
	return 0, false
}
