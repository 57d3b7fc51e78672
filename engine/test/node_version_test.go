package test

import (
	"errors"
	"math"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
)

// Without it: what an upgraded node can do would stop those that are not upgraded yet, and a majority
// with them.
func TestNewFeaturesWaitForAllNodes(t *testing.T) {
	supports := uint32(catalog.NewestVersion - 1)
	c := newCluster(t, 3, func(cfg *Config) { nodeConfig(cfg).Supports = supports })
	f := func(i int, want error) {
		t.Helper()
		if err := c.nodes[i].core.RequireFormat(c.ctx, catalog.NewestVersion); !errors.Is(err, want) {
			t.Errorf("node %d: %v, want %v", i, err, want)
		}
		// A kind that nobody knows yet: whoever adds it finds it refused until the upgrade is over.
		next := shard.AppendHeader(nil, &shard.Header{Kind: math.MaxUint8})
		if want == nil {
			want = core.ErrInvalidCommand
		}
		if _, err := c.nodes[i].core.Propose(c.ctx, c.nodes[i].core.Shards[0], next); !errors.Is(err, want) {
			t.Errorf("node %d: a new kind: %v, want %v", i, err, want)
		}
	}
	supports = catalog.NewestVersion
	for i := range c.nodes {
		c.stop(i)
		c.start(i)
		f(i, core.ErrOlderNodes)
	}
	leader := c.lead(0) // after the restarts, each group may have another leader
	for _, g := range leader.core.Groups() {
		leader.ok(g.RaiseVersion(c.ctx, catalog.NewestVersion))
	}
	for i, w := range c.nodes {
		w.ok(w.core.CatLog.WaitApplied(c.ctx, c.leader().core.CatLog.Status().Applied))
		f(i, nil)
	}
}

// Without it: a server that is alone could not use what its new version brings.
func TestStandaloneServerUpgradesOnDemand(t *testing.T) {
	const f = feature.ProjectMembers

	w := newWorld(t, 1, func(cfg *Config) { nodeConfig(cfg).Supports = f.Format() - 1 })
	w.reopen()
	w.wantFeature(f, featureState{isAvailable: true})

	w.ok(w.core.Require(t.Context(), f))
	w.wantFeature(f, featureState{isAvailable: true, isActive: true})
}

func TestAvailableFeaturesFollowMembership(t *testing.T) {
	const f = feature.ScopedTokens

	supports := f.Format() - 1
	c := newCluster(t, 1, func(cfg *Config) { nodeConfig(cfg).Supports = supports })
	c.nodes[0].wantFeature(f, featureState{})

	c.stop(0)
	supports = f.Format()
	c.start(0).wantFeature(f, featureState{isAvailable: true})

	c.add()
	first := c.lead(0)
	first.wantFeature(f, featureState{})

	for _, g := range first.core.Groups() {
		first.ok(g.RaiseVersion(c.ctx, f.Format()))
	}

	first.wantFeature(f, featureState{isAvailable: true, isActive: true})
}

type featureState struct{ isAvailable, isActive bool }

func (w *world) wantFeature(f feature.Feature, want featureState) {
	w.t.Helper()

	if got := w.core.Features().Has(f); got != want.isAvailable {
		w.t.Errorf("format %d: available = %t, want %t", f.Format(), got, want.isAvailable)
	}

	if got := w.core.CatLog.ActiveVersion() >= f.Format(); got != want.isActive {
		w.t.Errorf("format %d: active = %t, want %t", f.Format(), got, want.isActive)
	}
}
