package core

import (
	"github.com/scrip-engine/scrip/internal/sys/tracing"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// tracedWaiter ends the commit span of a submitted command before it passes on the result.
type tracedWaiter struct {
	next raftstore.Waiter[shard.Reply]
	span tracing.Span
}

// OnResult implements raftstore.Waiter.
func (w tracedWaiter) OnResult(reply shard.Reply, commit raftstore.Commit, err error) {
	tracing.End(w.span, err)
	w.next.OnResult(reply, commit, err)
}
