package test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// lead has a node lead every group, and returns it.
func (c *cluster) lead(i int) *world {
	c.t.Helper()
	w := c.nodes[i]
	c.until("the node leads", func() bool {
		leads := true
		for _, o := range slices.DeleteFunc(slices.Clone(c.nodes), func(o *world) bool { return o == nil }) {
			for _, g := range o.core.Groups() {
				leads = leads && g.Leader() == w.core.Host.NodeID()
				if o != w && g.Leader() == o.core.Host.NodeID() {
					_ = g.Transfer(c.ctx, w.core.Host.NodeID()) // tried again
				}
			}
		}
		return leads && w.core.CatLog.Status().Ready && w.core.Shards[0].Log.Status().Ready
	})
	return w
}

// advance moves the clocks of all nodes: one that differs from the others stamps nothing.
func (c *cluster) advance(ms int64) {
	for _, w := range c.nodes {
		if w != nil {
			w.clock.Set(time.UnixMilli(w.clock.UnixMilli() + ms))
		}
	}
}

// P7. Without it: a node that ends between a change and its fences leaves a campaign switched off for
// some, and what was evaluated before goes on being redeemed.
func TestAnotherNodeRaisesPendingFences(t *testing.T) {
	c := newCluster(t, 3)
	a, b := c.lead(0), c.nodes[1]
	camp := a.shop().TenPercent("Old", "", `,"redemption":{"quantity":null}`)
	a.shop().Add(camp.ID, "OLD", `{}`)
	b.shop().Voucher("OLD") // is here
	call := b.shop().Keyed("old")
	r := b.redemption.NewRedemption(&call, bootstraptest.Request(t, "OLD", ""))
	defer r.Release()
	b.ok(r.Begin(c.ctx))
	if v, err := r.Attempt(c.ctx); err != nil || v != redemption.ActionCommit {
		t.Fatalf("verdict %d, %v", v, err)
	}

	campaign := c.switchOffUnfenced(a, camp.ID)
	c.stop(0)

	c.lead(1)
	c.until("the fences are raised", func() bool {
		v := b.core.Catalog.View()
		return !v.Campaign(campaign.Ordinal).Active && len(v.PendingFences()) == 0
	})
	reply, err := r.Propose(c.ctx)
	b.ok(err)
	if done, _ := r.Settle(c.ctx, &reply); done {
		t.Fatalf("redeemed after the switch: %+v", reply)
	}
	_, err = r.Run(c.ctx)
	b.wants(err, wire.KeyVoucherDisabled)
}

// P1. Without it: one node says that a campaign is off, and another one, which has not heard of that yet,
// redeems its code a moment later.
func TestNoResponseReliesOnUnfencedChange(t *testing.T) {
	c := newCluster(t, 3)
	a, b, late := c.lead(0), c.nodes[1], c.nodes[2]
	camp := a.shop().TenPercent("Old", "", `,"redemption":{"quantity":null}`)
	a.shop().Add(camp.ID, "OLD", `{}`)
	late.shop().Voucher("OLD") // is here
	call := late.shop().Keyed("old")
	r := late.redemption.NewRedemption(&call, bootstraptest.Request(t, "OLD", ""))
	defer r.Release()
	late.ok(r.Begin(c.ctx))
	if v, err := r.Attempt(c.ctx); err != nil || v != redemption.ActionCommit {
		t.Fatalf("verdict %d, %v", v, err)
	}
	c.switchOffUnfenced(a, camp.ID)
	var out wire.ValidationResponse
	ctx, err := b.core.BeginRequest(c.ctx, &b.c) // so that only the evaluation itself raises the fence
	b.ok(err)
	b.ok(b.redemption.Validate(ctx, b.c, bootstraptest.Request(t, "OLD", ""), &out))
	if out.Valid {
		t.Fatal("the switch is not seen: the test has lost its subject")
	}
	reply, err := r.Propose(c.ctx)
	late.ok(err)
	if done, _ := r.Settle(c.ctx, &reply); done {
		t.Fatalf("redeemed after another node had said that it is off: %+v", reply)
	}
}

// switchOffUnfenced leaves a change of a campaign in the catalog whose fences nobody raises: the node that
// leads does nothing else any more.
func (c *cluster) switchOffUnfenced(a *world, camp string) *catalog.Campaign {
	c.t.Helper()
	a.ok(a.core.Gate.Close(c.ctx)) // the change is the last that leaves this node
	campaign, _ := a.core.Catalog.View().CampaignByRef(a.c.Caller.Project, camp)
	off, err := catalog.Encode(catalog.Header{NotAfter: a.core.NotAfter()},
		&catalog.SetCampaignEnabled{Project: campaign.Project, Campaign: campaign.Ordinal, Enabled: false})
	a.ok(err)
	_, _, err = a.core.CatLog.Propose(c.ctx, off)
	a.ok(err)
	if len(a.core.Catalog.View().PendingFences()) == 0 {
		c.t.Fatal("no fence is owed: the test has lost its subject")
	}
	return campaign
}

// Without it: one node with a wrong clock expires codes for all as soon as it leads, for ever.
func TestANodeWithAWrongClockDoesNotStamp(t *testing.T) {
	c := newCluster(t, 2)
	const ahead = int64(3_600_000)
	consents, reg := new(lockedText), prometheus.NewRegistry()
	c.change = append(c.change, func(cfg *Config) {
		cfg.Clock, cfg.Registerer, cfg.Logger = clock.NewFakeMilli(epoch+ahead), reg, slog.New(slog.NewTextHandler(consents, nil))
	})
	wrong := c.add()
	a := c.lead(0)
	a.shop().Create("ENDS", fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":1},"expiration_date":%q}`, instant(epoch+ahead/2)))
	a.ok(a.core.CatLog.Transfer(c.ctx, wrong.core.Host.NodeID()))
	a.ok(a.core.Shards[0].Log.Transfer(c.ctx, wrong.core.Host.NodeID()))
	c.until("another node leads", func() bool {
		return !slices.ContainsFunc(wrong.core.Groups(), func(g core.RaftGroup) bool { return g.Leader() == "" || g.Leader() == wrong.core.Host.NodeID() })
	})
	if s := wrong.node.ClockStatus(); !s.Refused || s.AheadSeconds != ahead/1000 {
		t.Errorf("it thinks of its clock: %+v", s)
	}
	if s := a.node.ClockStatus(); s.Refused {
		t.Errorf("a right clock is refused: %+v", s)
	}
	if n := gathered(t, reg, "scrip_engine_clock_refused_total")[""]; n == 0 {
		t.Error("no refusal is counted")
	}
	if !strings.Contains(consents.String(), "this node's clock differs from the others") {
		t.Error("the log says nothing")
	}
	c.lead(0).shop().Redeem("ENDS", "")
	for _, w := range c.nodes {
		if at := w.core.Shards[0].Log.LastStamp(); at >= epoch+ahead {
			t.Errorf("replicated time is %s", coupon.FormatInstant(at))
		}
	}
}

// lockedText is what several goroutines log.
type lockedText struct {
	mu   sync.Mutex
	text strings.Builder // guarded by mu
}

func (l *lockedText) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *lockedText) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// Without it: a first start that ended in the middle leaves a cluster that nobody can use, or each
// node makes a first key.
func TestAnotherNodeFinishesTheFirstStart(t *testing.T) {
	c := newCluster(t, 3)
	a := c.lead(0)
	_, err := a.core.Change(c.ctx, catalog.Header{NotAfter: a.core.NotAfter()}, &catalog.CreateProject{Name: "half", Currency: "USD",
		CodeVersion: coupon.CodeRulesVersion, IdempotencySource: core.SourceOrderSource, NoEffect: wire.NoEffectSkip})
	a.ok(err)
	c.stop(0)
	finished := make(chan error, 2)
	for _, w := range c.nodes[1:] {
		go func() {
			finished <- w.base.FinishProject(c.ctx, "half")
		}()
	}
	c.nodes[1].ok(<-finished)
	c.nodes[2].ok(<-finished)
	for _, w := range c.nodes[1:] {
		p, ok := w.core.Catalog.View().ProjectByRef("half")
		if !ok || len(w.core.Catalog.View().Keys(p.Ordinal)) != 1 {
			t.Errorf("node %s: the project has not one key", w.core.Host.NodeID())
		}
	}
}

// Without it: a node with little memory votes, leads, and is ended by the system; or it lowers the
// budget for all by starting.
func TestNodeWithoutMemoryIsNotPromoted(t *testing.T) {
	const budget = 64 << 20
	c := newCluster(t, 2, func(c *Config) { c.MemoryBudgetBytes = budget })
	a := c.lead(0)
	c.change = append(c.change, func(c *Config) { c.MemoryBudgetBytes = budget / 2 })
	c.nodes, c.disks = append(c.nodes, nil), append(c.disks, vfs.NewMem())
	note := node.MemberRecord{Node: "c", Name: "c"}
	noted := make(chan error, 1)
	go func() {
		_, err := a.node.Nodes.Admit(c.ctx, note)
		noted <- err
	}()
	small := c.open(2, a.core.Host.ClusterID())
	a.ok(<-noted)
	a.until(c.ctx, "it stays without a vote, which is no fault", func(s *ClusterStatus) bool {
		n := nodeNamed(s, "c")
		return n.State == NodeNoVote && n.Trouble == "" && strings.Contains(n.NoVote, "the memory budget of the cluster is 64 MiB, and that of this node 32 MiB")
	})
	for _, g := range a.core.Groups() { // another node may lead a group, and a hears of it a moment later
		c.until("it learns", func() bool { return slices.Contains(g.Members().All, raftstore.Member{Node: "c"}) })
	}
	for _, w := range c.nodes {
		if now := w.node.MemoryBudget(); now != budget {
			t.Errorf("node %s: the budget is %d", w.core.Host.NodeID(), now)
		}
	}
	set := func(bytes int64) error {
		return small.node.ChangeCluster(c.ctx, ClusterChange{Do: ClusterBudget, Bytes: bytes})
	}
	a.wants(set(budget), wire.KeyInvalidQueryParams) // not on every node
	a.ok(set(budget / 2))
	c.until("it votes", func() bool { return a.node.Nodes.IsMember("c") && small.node.MemoryBudget() == budget/2 })
}

// Without it: a node that is stopped takes its groups with it, and clients wait for an election.
func TestADrainedNodeLeadsNothing(t *testing.T) {
	c := newCluster(t, 3)
	a := c.lead(0)
	a.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	a.node.Drain()
	if ready, reason := a.node.Ready(); ready || !slices.Contains(reason, "draining") {
		t.Errorf("ready: %v, %v", ready, reason)
	}
	for _, g := range a.core.Groups() {
		if g.Leader() == a.core.Host.NodeID() {
			t.Error("it still leads")
		}
	}
	c.stop(0)
	c.lead(1).shop().Redeem("MANY", "")
}

// Without it: a node that is cut off goes on answering by campaigns and products of long ago.
func TestPartitionedNodeEvaluatesNothing(t *testing.T) {
	c := newCluster(t, 3)
	c.lead(0)
	cut := c.nodes[2]
	begin := func(ctx context.Context) error {
		r := cut.redemption.NewRedemption(&cut.c, bootstraptest.Request(t, "ANY", ""))
		defer r.Release()
		return r.Begin(ctx)
	}
	ask := func() error {
		ctx, cancel := context.WithTimeout(c.ctx, 50*time.Millisecond)
		defer cancel()
		return begin(ctx)
	}
	cut.ok(begin(c.ctx))
	c.net.Isolate("c", "a", "b")
	c.until("it refuses", func() bool { return bootstraptest.KeyOf(ask()) == wire.KeyUnavailable })
	c.net.Heal()
	c.until("it answers again", func() bool { return ask() == nil })
}
