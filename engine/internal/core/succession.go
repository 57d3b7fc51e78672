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

// Much of what the leader of the catalog does for all is decided outside the shards, by what it has
// read: which rows of an import fail, whether an order still earns its referrer a reward. Such a command
// may come to its shard when another node leads and has decided otherwise. So it is only applied while
// its leader was the newest:
//
//   - A new leader raises the fences of all projects to an entry of its own term before it reads
//     anything. Commands that were built by an older catalog are answered coupon.Stale from then on.
//   - Who has led builds none by a newer catalog: an entry of a later term is applied only after the
//     term is known, and then IsFormer says so.

// succession is how far that has come. Its zero value is ready for use.
type succession struct {
	mu   sync.Mutex // held while fences are raised; guards term
	term uint64     // in which they were
}

// succeed returns when nothing of an earlier leader can take effect any more. The error is ctx's.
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

// IsFormer returns an error if ctx is of work that this node did as the leader, and another one has
// stood for election since. Whoever asks has built the command already.
func (e *Core) IsFormer(ctx context.Context) error {
	if led := raftstore.LedTerm(ctx); led != 0 && led != e.CatLog.Term() {
		return fmt.Errorf("%w any more", raftstore.ErrNotLeader)
	}
	return nil
}
