package people

import (
	"cmp"
	"context"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/base"
	"github.com/scrip-engine/scrip/engine/internal/base/basetest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// world is a base with people, and nothing else.
type world struct {
	*basetest.World
	people *People
	cfg    config
}

// config is what a test sets.
type config struct {
	Registerer prometheus.Registerer
	PublicURL  string
	Mail       Mailer
	ShowMails  bool
	Supports   uint32 // as with basetest.Older
}

func (c *config) base(b *base.Config) {
	b.Registerer, b.PublicURL, b.Supports = c.Registerer, c.PublicURL, cmp.Or(c.Supports, b.Supports)
}

func newWorld(t testing.TB, shards int, change ...func(*config)) *world {
	t.Helper()
	w := new(world)
	for _, f := range change {
		f(&w.cfg)
	}
	w.World = basetest.New(t, shards, w.cfg.base)
	w.begin()
	return w
}

// cluster is several nodes with people.
type cluster struct {
	*basetest.Cluster
	nodes []*world
}

func newCluster(t testing.TB, nodes int, change ...func(*config)) *cluster {
	t.Helper()
	var cfg config
	for _, f := range change {
		f(&cfg)
	}
	c := &cluster{Cluster: basetest.NewCluster(t, nodes, cfg.base)}
	for _, n := range c.Nodes {
		w := &world{World: n, cfg: cfg}
		w.begin()
		c.nodes = append(c.nodes, w)
	}
	return c
}

// begin makes the part anew for a directory that was opened.
func (w *world) begin() {
	w.people = New(w.Base, handout.New(w.Base), w.cfg.Mail, w.cfg.ShowMails)
	above := &w.Domain.Hooks
	above.UnknownCode, above.WrongGuess, above.Goodwill, above.DropMailsTo = w.people.UnknownCode, w.people.WrongGuess, w.people.GiveGoodwill, w.people.DropMailsTo
	w.people.Program = func(context.Context, *core.Call, *shard.CodeView) (*wire.WalletProgram, error) { return nil, nil }
	w.people.Track = func(ctx context.Context, c core.Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
		who, err := w.Customers.Customer(ctx, w.Call, req.Customer.ID)
		if err != nil {
			return nil, err
		}
		return &wire.CustomEventAnswer{Type: req.Event, Customer: wire.CustomEventPerson{ID: who.ID, SourceID: who.SourceID}}, nil
	}
	w.Core.Host.Handle(core.RPCGossip, w.people.HandleGossip)
	w.Lead(w.people.Lead())
	w.people.Begin()
}

// lead has a node lead every group, and returns it.
func (c *cluster) lead(i int) *world {
	c.Lead(i)
	return c.nodes[i]
}

// reopen closes the directory and opens it again.
func (w *world) reopen() {
	w.Helper()
	w.Close()
	w.Open()
	w.begin()
}
