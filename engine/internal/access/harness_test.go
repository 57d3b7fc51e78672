package access

import (
	"cmp"
	"context"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// world is a base with people, and nothing else.
type world struct {
	*bootstraptest.World
	access *Service
	cfg    config
}

// config is what a test sets.
type config struct {
	Registerer prometheus.Registerer
	PublicURL  string
	Mail       Mailer
	ShowMails  bool
	Defaults   string
	Supports   uint32 // as with bootstraptest.Older
}

func (c *config) base(b *bootstrap.Config) {
	b.Registerer, b.PublicURL, b.Supports = c.Registerer, c.PublicURL, cmp.Or(c.Supports, b.Supports)
	b.Defaults = c.Defaults
}

func newWorld(t testing.TB, shards int, change ...func(*config)) *world {
	t.Helper()
	w := new(world)
	for _, f := range change {
		f(&w.cfg)
	}
	w.World = bootstraptest.New(t, shards, w.cfg.base)
	w.begin()
	return w
}

// cluster is several nodes with people.
type cluster struct {
	*bootstraptest.Cluster
	nodes []*world
}

func newCluster(t testing.TB, nodes int, change ...func(*config)) *cluster {
	t.Helper()
	var cfg config
	for _, f := range change {
		f(&cfg)
	}
	c := &cluster{Cluster: bootstraptest.NewCluster(t, nodes, cfg.base)}
	for _, n := range c.Nodes {
		w := &world{World: n, cfg: cfg}
		w.begin()
		c.nodes = append(c.nodes, w)
	}
	return c
}

// begin makes the part anew for a directory that was opened.
func (w *world) begin() {
	w.access = New(w.Base, publications.New(w.Base), nil, fixedProgram{}, w.cfg.Mail, w.cfg.ShowMails)
	hooks := &w.Domain.Hooks
	hooks.Guesses, hooks.Team, hooks.Mail = w.access, w.access, w.access
	w.access.Events = echoTracker{w.World}
	w.Core.Host.Handle(core.RPCGossip, w.access.HandleGossip)
	w.Lead(w.access.Lead())
	w.access.Begin()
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

// fixedProgram returns the same loyalty program for every card.
type fixedProgram struct {
	loyaltyPrograms

	program *wire.WalletProgram
}

func (f fixedProgram) WalletProgram(context.Context, *core.Call, *tables.CodeView) (*wire.WalletProgram, error) {
	return f.program, nil
}

// echoTracker resolves an event's customer without storing the event.
type echoTracker struct{ *bootstraptest.World }

func (w echoTracker) TrackEvent(ctx context.Context, c core.Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	who, err := w.Customers.Customer(ctx, w.Call, req.Customer.ID)
	if err != nil {
		return nil, err
	}
	return &wire.CustomEventAnswer{Type: req.Event, Customer: wire.CustomEventPerson{ID: who.ID, SourceID: who.SourceID}}, nil
}
