package core

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// ErrInvalidCommand means that a command failed verification. It was not proposed, since committing it
// would stop the group.
var ErrInvalidCommand = fmt.Errorf("%w: command exceeds its limits", raftstore.ErrNotProposed)

// Propose commits cmd to g's Raft log and returns the shard's reply.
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
	if err := co.RequireFormat(ctx, shard.Since(cmd)); err != nil {
		return err
	}

	verifier, pooled := co.verifiers.Get().(*shard.Verifier)
	if !pooled {
		verifier = new(shard.Verifier)
	}
	defer co.verifiers.Put(verifier)

	if err := verifier.Verify(cmd); err != nil {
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
