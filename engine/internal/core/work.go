package core

import (
	"context"
)

// GoWork runs f in a goroutine whose context is cancelled on Close.
func (e *Core) GoWork(f func(ctx context.Context)) {
	e.Work.Go(func() { f(e.Running) })
}

// LeaderWork runs f each time this node becomes catalog leader. f must return promptly when its
// context is cancelled on loss of leadership. A standalone node uses GoWork.
func (e *Core) LeaderWork(f func(ctx context.Context)) {
	if e.IsAlone() {
		e.GoWork(f)
		return
	}
	e.Work.Go(func() {
		for {
			ctx, end, err := e.CatLog.Lead(e.Running)
			if err != nil {
				return // the engine is closed
			}
			if e.succeed(ctx) == nil {
				f(ctx)
			}
			<-ctx.Done() // f may return early
			end()
		}
	})
}
