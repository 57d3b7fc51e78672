package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// A request reads state only after one barrier across all logs, unless the shard verifies that state
// when it applies the command (docs/adr/0065). The route policy of httpapi and the methods of
// engine.Engine enclose each request in BeginRequest and EndRequest, so features need no code for this.

// barrierWaitMax bounds the wait of a request without a deadline, such as an upload.
const barrierWaitMax = 10 * time.Second

// passedBarrier is the context key of a request that has passed the barrier of one node.
type passedBarrier struct{ node *Core }

// BeginRequest waits for the barrier. With the returned context, Barrier returns at once.
func (co *Core) BeginRequest(ctx context.Context, c *Call) (context.Context, error) {
	if co.IsStandalone() || c.Stale {
		return ctx, nil
	}

	wait := ctx
	if _, hasDeadline := ctx.Deadline(); !hasDeadline {
		bounded, cancel := context.WithTimeout(ctx, barrierWaitMax)
		defer cancel()

		wait = bounded
	}

	if err := co.Barrier(wait, c); err != nil {
		return ctx, err
	}

	return context.WithValue(ctx, passedBarrier{co}, true), nil
}

// ContinueRequest returns ctx as a new context for a request. If the previous one had passed the
// barrier, so has the result.
func (co *Core) ContinueRequest(ctx, previous context.Context) context.Context {
	if !co.HasPassedBarrier(previous) {
		return ctx
	}

	return context.WithValue(ctx, passedBarrier{co}, true)
}

// EndRequest returns a request's error, once every change that its response can show is fenced.
func (co *Core) EndRequest(ctx context.Context, c *Call, result error) error {
	if result != nil && !IsClientError(result) {
		return result
	}

	if co.AwaitFences(ctx, c) != nil {
		return Fail(c, wire.KeyOutcomeUnknown, unconfirmedChange) // the request may have written
	}

	return result
}

// HasPassedBarrier reports whether ctx comes from a BeginRequest that waited.
func (co *Core) HasPassedBarrier(ctx context.Context) bool {
	return ctx.Value(passedBarrier{co}) != nil
}

// Barrier returns once this node has applied every write that was acknowledged before the request
// arrived (P1). For background work, which has no request, that is the time of this call.
func (co *Core) Barrier(ctx context.Context, c *Call) error {
	var err error

	switch {
	case co.IsStandalone():
		err = co.AwaitConcurrent(ctx) // it has applied every acknowledged write, but may be closed
	case !co.HasPassedBarrier(ctx):
		err = co.awaitAllLogs(ctx)
	}

	switch {
	case err == nil:
		return nil
	case co.Host.Failed():
		return failedNodeError(c)
	}

	return Replication(c, err)
}

// TryBarrier is Barrier for a method without a context. It reports whether state may have advanced.
func (co *Core) TryBarrier() bool {
	const timeout = 2 * time.Second

	ctx, cancel := context.WithTimeout(co.Running, timeout)
	defer cancel()

	return !co.IsStandalone() && co.awaitAllLogs(ctx) == nil
}

// AwaitConcurrent waits for the shard entries that are committed by now, even after the barrier. Use it
// to find the result of a concurrent request.
func (co *Core) AwaitConcurrent(ctx context.Context) error {
	for _, g := range co.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return err
		}
	}

	return nil
}

// awaitAllLogs queries the logs concurrently. They can have different leaders.
func (co *Core) awaitAllLogs(ctx context.Context) error {
	const usualLogs = 2

	reads := append(make([]raftstore.PendingRead, 0, usualLogs), co.CatLog.BeginRead())
	for _, g := range co.Shards {
		reads = append(reads, g.Log.BeginRead())
	}

	for _, read := range reads {
		if _, err := read.Wait(ctx); err != nil {
			return err
		}
	}

	return nil
}
