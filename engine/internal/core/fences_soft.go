package core

import (
	"context"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A soft fence rejects only checkouts that skipped the barrier. A change is acknowledged, or shown in
// a response, only once the shards have such a fence. Otherwise a later checkout on a lagging node
// could miss it. After a crash, the first request that sees the change raises its fence.

const unconfirmedChange = "A shard has not confirmed a pending change yet"

// IsFenced reports whether a checkout can rely on fences instead of the barrier to read v.
func (co *Core) IsFenced(v catalog.View, project uint32) bool {
	index, importing := v.SoftFence(project)

	return !importing && co.hasSoftFence(project, index)
}

// AwaitFences returns once every change to the caller's project that this node has applied is fenced.
func (co *Core) AwaitFences(ctx context.Context, c *Call) error {
	if c.Stale || co.IsStandalone() {
		return nil
	}

	v, project := co.Catalog.View(), c.Caller.Project
	index, _ := v.SoftFence(project)

	for _, pending := range v.PendingFences() {
		if co.isOwed(v, pending, project) {
			index = max(index, pending.Index)
		}
	}

	if co.raiseSoftFence(ctx, project, index) != nil {
		return Fail(c, wire.KeyUnavailable, unconfirmedChange)
	}

	return nil
}

// isOwed reports whether f belongs to the project, and a shard lacks it.
func (co *Core) isOwed(v catalog.View, f catalog.Fence, project uint32) bool {
	owner, campaign := f.Ordinal, uint32(0)
	if f.Scope == catalog.CampaignFence {
		owner, campaign = v.Campaign(f.Ordinal).Project, f.Ordinal
	}

	for _, g := range co.Shards {
		if owner == project && g.State.Fence(project, campaign) < f.Index {
			return true
		}
	}

	return false
}

// fenceOwnChange raises the soft fence of a change that the caller has committed, if it has one.
func (co *Core) fenceOwnChange(ctx context.Context, c *Call) error {
	if co.IsStandalone() {
		return nil
	}

	index, _ := co.Catalog.View().SoftFence(c.Caller.Project)
	if co.raiseSoftFence(ctx, c.Caller.Project, index) != nil {
		return Fail(c, wire.KeyOutcomeUnknown, savedButUnconfirmed)
	}

	return nil
}

func (co *Core) hasSoftFence(project uint32, index uint64) bool {
	for _, g := range co.Shards {
		if g.State.SoftFence(project) < index {
			return false
		}
	}

	return true
}

// raiseSoftFence proposes a fence unless the shards have it. Concurrent calls share a log entry.
func (co *Core) raiseSoftFence(ctx context.Context, project uint32, index uint64) error {
	if co.hasSoftFence(project, index) {
		return nil
	}

	fence := shard.Fence{Scope: shard.FenceSoft, Ordinal: project, Index: index}

	for _, g := range co.Shards {
		if err := co.raiseShard(ctx, new(Call), g, &fence); err != nil {
			return err
		}
	}

	return nil
}
