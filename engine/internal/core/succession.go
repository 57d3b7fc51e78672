package core

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/coupon"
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
//     applying that term's entries, and IsFormer then fails.

// succession tracks the fencing of former leaders. The zero value is ready to use.
type succession struct {
	mu   sync.Mutex // held while fences are raised; guards term
	term uint64     // last term fenced
}

// succeed blocks until commands of former leaders can no longer apply, or ctx is done.
func (e *Core) succeed(ctx context.Context) error {
	s, term := &e.succession, raftstore.LedTerm(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.term != term {
		err := e.fenceAll(ctx)
		if err == nil {
			s.term = term
			break
		}
		if _, due := e.Seldom.Due("succession", time.Now()); due && ctx.Err() == nil {
			e.Log.Warn("leader tasks are waiting for the shards", "error", err)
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
func (e *Core) fenceAll(ctx context.Context) error {
	v := e.Catalog.View()
	projects := v.Projects()
	if len(projects) == 0 {
		return nil
	}
	replies := make([]shard.Reply, len(projects))
	for _, g := range e.Shards {
		cmds := make([][]byte, len(projects))
		for i, p := range projects {
			q := shard.Fence{Scope: shard.FenceProject, Ordinal: p.Ordinal, Index: v.Index()}
			cmds[i] = shard.AppendFence(e.Command(&Call{}, shard.KindFence, FirstSlot(g.Index, len(e.Shards)), Identity{}, 0), &q)
		}
		if _, err := e.ProposeAll(ctx, g, cmds, replies); err != nil {
			return err
		}
		for _, r := range replies {
			if r.Outcome != coupon.OK {
				return &Refusal{r.Outcome}
			}
		}
	}
	return nil
}

// IsFormer fails if ctx belongs to leader work of an earlier term. Call it after building the
// command.
func (e *Core) IsFormer(ctx context.Context) error {
	if led := raftstore.LedTerm(ctx); led != 0 && led != e.CatLog.Term() {
		return fmt.Errorf("%w any more", raftstore.ErrNotLeader)
	}
	return nil
}
