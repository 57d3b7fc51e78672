package core

import (
	"context"
)

// GoWork runs f in a goroutine whose context is cancelled on Close.
func (co *Core) GoWork(f func(ctx context.Context)) {
	co.Work.Go(func() { f(co.Running) })
}

// LeaderWork runs f each time this node becomes catalog leader. f must return promptly when its
// context is cancelled on loss of leadership. A standalone node uses GoWork.
func (co *Core) LeaderWork(f func(ctx context.Context)) {
	if co.IsStandalone() {
		co.GoWork(f)
		return
	}
	co.Work.Go(func() {
		for {
			ctx, end, err := co.CatLog.Lead(co.Running)
			if err != nil {
				return // the engine is closed
			}
			if co.fenceFormerLeaders(ctx) == nil {
				f(ctx)
			}
			<-ctx.Done() // f may return early
			end()
		}
	})
}
