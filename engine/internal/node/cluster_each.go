package node

import (
	"context"
	"maps"
	"slices"
	"sync"
)

// eachNode runs one goroutine per node, so that an unresponsive node blocks no other. The zero
// value is ready to use. It is not safe for concurrent use.
type eachNode struct {
	running sync.WaitGroup
	of      map[string]*nodeWork // by the node's id
}

// nodeWork is one node's worker. It is replaced when the node's record changes.
type nodeWork struct {
	note   Note
	cancel context.CancelFunc
	ended  bool          // cancel was called
	over   chan struct{} // closed when the worker exits
}

// list starts and cancels workers to match the given nodes. A replacement waits for its
// predecessor, whose stale steps could otherwise undo its own.
func (e *eachNode) list(ctx context.Context, notes []Note, work func(context.Context, Note)) {
	maps.DeleteFunc(e.of, func(_ string, w *nodeWork) bool {
		if !w.ended && slices.Contains(notes, w.note) {
			return false
		}
		w.cancel()
		w.ended = true
		select {
		case <-w.over:
			return true
		default:
			return false // its successor must wait for it
		}
	})
	for _, o := range notes {
		before := e.of[o.Node]
		if before != nil && !before.ended {
			continue
		}
		if e.of == nil {
			e.of = map[string]*nodeWork{}
		}
		ctx, cancel := context.WithCancel(ctx)
		w := &nodeWork{note: o, cancel: cancel, over: make(chan struct{})}
		e.of[o.Node] = w
		e.running.Go(func() {
			defer close(w.over)
			if before != nil {
				<-before.over
			}
			if ctx.Err() == nil {
				work(ctx, o)
			}
		})
	}
}

// wait blocks until all workers exit. Cancel their context first.
func (e *eachNode) wait() { e.running.Wait() }
