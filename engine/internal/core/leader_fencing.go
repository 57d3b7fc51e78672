package core

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// The catalog leader makes some decisions outside the shards, such as which import rows fail or
// whether an order earns a referral reward. Its commands could arrive after a new leader has
// decided differently. Two rules prevent that:
//
//   - A new leader raises all project fences to an entry of its own term before reading anything.
//     Commands built from an older catalog then get coupon.Stale.
//   - A former leader cannot build commands from a newer catalog: it learns of a term before
//     applying that term's entries, and CheckLeaderTerm then fails.

// succession tracks the fencing of former leaders. The zero value is ready to use.
type succession struct {
	mu   sync.Mutex // held while fences are raised; guards term
	term uint64     // last term fenced
}

// fenceFormerLeaders blocks until commands of former leaders can no longer apply, or ctx is done.
func (co *Core) fenceFormerLeaders(ctx context.Context) error {
	s, term := &co.succession, raftstore.LedTerm(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.term != term {
		err := co.fenceAll(ctx)
		if err == nil {
			s.term = term
			break
		}
		if _, due := co.LogLimiter.Due("succession", time.Now()); due && ctx.Err() == nil {
			co.Log.Warn("leader tasks are waiting for the shards", "error", err)
		}
		select {
		case <-time.After(fenceRetry):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return ctx.Err()
}

// fenceAll raises the fences of all projects to the newest entry of the catalog.
func (co *Core) fenceAll(ctx context.Context) error {
	v := co.Catalog.View()
	projects := v.Projects()
	if len(projects) == 0 {
		return nil
	}
	replies := make([]shard.Reply, len(projects))
	for _, g := range co.Shards {
		cmds := make([][]byte, len(projects))
		for i, p := range projects {
			q := shard.Fence{Scope: shard.FenceProject, Ordinal: p.Ordinal, Index: v.Index()}
			cmds[i] = shard.AppendFence(co.Command(&Call{}, journal.KindFence, FirstSlot(g.Index, len(co.Shards)), Identity{}, 0), &q)
		}
		if _, err := co.ProposeAll(ctx, g, cmds, replies); err != nil {
			return err
		}
		for _, r := range replies {
			if r.Outcome != coupon.OK {
				return &OutcomeError{Outcome: r.Outcome}
			}
		}
	}
	return nil
}

// CheckLeaderTerm fails if ctx belongs to leader work of an earlier term. Call it after building the
// command.
func (co *Core) CheckLeaderTerm(ctx context.Context) error {
	if leaderTerm := raftstore.LedTerm(ctx); leaderTerm != 0 && leaderTerm != co.CatLog.Term() {
		return fmt.Errorf("%w any more", raftstore.ErrNotLeader)
	}
	return nil
}
