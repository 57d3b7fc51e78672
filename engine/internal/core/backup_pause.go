package core

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/scrip-engine/scrip/internal/tracing"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// gate pauses all writes while a backup takes its snapshots, so that they are consistent across
// groups. The zero value is open.
type gate struct {
	mu       sync.Mutex
	active   int
	waiting  int
	reopened chan struct{} // not nil while closed; closed when the gate opens
	drained  chan struct{} // closed when in-flight writes have drained
}

// Enter blocks until the gate is open or ctx is done.
func (g *gate) Enter(ctx context.Context) error {
	for {
		g.mu.Lock()
		shut := g.reopened
		if shut == nil {
			g.active++
			g.mu.Unlock()
			return nil
		}
		if g.waiting >= gateWaitersMax {
			g.mu.Unlock()
			return fmt.Errorf("%w: a backup is taking snapshots", raftstore.ErrQueueFull)
		}
		g.waiting++
		g.mu.Unlock()
		if err := g.wait(ctx, shut); err != nil {
			return fmt.Errorf("%w: waiting for the snapshots of a backup: %w", raftstore.ErrNotProposed, err)
		}
	}
}

// gateWaitersMax bounds blocked writes, which hold concurrency slots that reads and declines need
// (P10).
const gateWaitersMax = 512

// wait returns when the gate opens or ctx ends.
func (g *gate) wait(ctx context.Context, opens <-chan struct{}) (err error) {
	select {
	case <-opens:
	case <-ctx.Done():
		err = ctx.Err()
	}
	g.mu.Lock()
	g.waiting--
	g.mu.Unlock()
	return err
}

func (g *gate) Leave() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.active--; g.active == 0 && g.drained != nil {
		close(g.drained)
		g.drained = nil
	}
}

// Close blocks new writes and waits for in-flight ones. On error, this call does not leave the gate
// closed.
func (g *gate) Close(ctx context.Context) error {
	g.mu.Lock()
	if g.reopened != nil {
		g.mu.Unlock()
		return ErrBackupBusy
	}
	g.reopened = make(chan struct{})
	empty := make(chan struct{})
	if g.active == 0 {
		close(empty)
	} else {
		g.drained = empty
	}
	g.mu.Unlock()
	select {
	case <-empty:
		return nil
	case <-ctx.Done():
		g.Open()
		return ctx.Err()
	}
}

func (g *gate) Open() {
	g.mu.Lock()
	defer g.mu.Unlock()
	close(g.reopened)
	g.reopened, g.drained = nil, nil
}

// ErrInvalidCommand means that a command failed verification. It was not proposed, since committing it
// would stop the group.
var ErrInvalidCommand = fmt.Errorf("%w: command exceeds its limits", raftstore.ErrNotProposed)

func (co *Core) Propose(ctx context.Context, g *ShardGroup, cmd []byte) (shard.Reply, error) {
	if err := co.enter(ctx, g, cmd); err != nil {
		return shard.Reply{}, err
	}
	defer co.Gate.Leave()
	ctx, span := tracing.Start(ctx, tracing.Commit)
	r, _, err := g.Log.Propose(ctx, cmd)
	tracing.End(span, err)
	return r, err
}

// Submit is an asynchronous Propose. On success, to receives the result and must leave the gate.
func (co *Core) Submit(ctx context.Context, g *ShardGroup, cmd []byte, to raftstore.Waiter[shard.Reply]) error {
	if err := co.enter(ctx, g, cmd); err != nil {
		return err
	}
	ctx, span := tracing.Start(ctx, tracing.Commit)
	if span != nil {
		to = tracedWaiter{to, span}
	}
	err := g.Log.Submit(ctx, cmd, to)
	if err != nil {
		tracing.End(span, err)
		co.Gate.Leave()
	}
	return err
}

// enter verifies cmd and enters the gate.
func (co *Core) enter(ctx context.Context, g *ShardGroup, cmd []byte) error {
	if err := co.verifyCommand(ctx, cmd); err != nil {
		return err
	}
	if err := co.awaitArchiver(ctx, g, cmd); err != nil {
		return err
	}
	return co.Gate.Enter(ctx)
}

// verifyCommand returns an error if cmd is malformed or unreadable by older nodes.
func (co *Core) verifyCommand(ctx context.Context, cmd []byte) error {
	if need := shard.Since(cmd); need > 1 {
		if err := co.VersionFor(ctx, need); err != nil {
			return err
		}
	}
	if err := shard.Verify(cmd); err != nil {
		co.Log.Error("command cannot be encoded for the log", "error", err)
		return ErrInvalidCommand
	}
	return nil
}

func (co *Core) ProposeAll(ctx context.Context, g *ShardGroup, cmds [][]byte, replies []shard.Reply) (raftstore.Commit, error) {
	for _, cmd := range cmds {
		if err := co.verifyCommand(ctx, cmd); err != nil {
			return raftstore.Commit{}, err
		}
	}
	if err := co.awaitArchiver(ctx, g, cmds...); err != nil {
		return raftstore.Commit{}, err
	}
	if err := co.Gate.Enter(ctx); err != nil {
		return raftstore.Commit{}, err
	}
	defer co.Gate.Leave()
	ctx, span := tracing.Start(ctx, tracing.Commit)
	commit, err := g.Log.ProposeAll(ctx, cmds, replies)
	tracing.End(span, err)
	return commit, err
}

var ErrBackupBusy = errors.New("another backup is in progress")
