package node

import (
	"context"
	"maps"
	"slices"
	"sync"
)

// nodeWorkers runs one goroutine per node, so that an unresponsive node blocks no other. The zero
// value is ready to use. It is not safe for concurrent use.
type nodeWorkers struct {
	running sync.WaitGroup
	byNode  map[string]*nodeWork // by the node's id
}

// nodeWork is one node's worker. It is replaced when the node's record changes.
type nodeWork struct {
	record MemberRecord
	cancel context.CancelFunc
	ended  bool          // cancel was called
	done   chan struct{} // closed when the worker exits
}

// sync starts and cancels workers to match the given nodes. A replacement waits for its
// predecessor, whose stale steps could otherwise undo its own.
func (n *nodeWorkers) sync(ctx context.Context, records []MemberRecord, work func(context.Context, MemberRecord)) {
	maps.DeleteFunc(n.byNode, func(_ string, w *nodeWork) bool {
		if !w.ended && slices.Contains(records, w.record) {
			return false
		}
		w.cancel()
		w.ended = true
		select {
		case <-w.done:
			return true
		default:
			return false // its successor must wait for it
		}
	})
	for _, o := range records {
		before := n.byNode[o.Node]
		if before != nil && !before.ended {
			continue
		}
		if n.byNode == nil {
			n.byNode = map[string]*nodeWork{}
		}
		ctx, cancel := context.WithCancel(ctx)
		w := &nodeWork{record: o, cancel: cancel, done: make(chan struct{})}
		n.byNode[o.Node] = w
		n.running.Go(func() {
			defer close(w.done)
			if before != nil {
				<-before.done
			}
			if ctx.Err() == nil {
				work(ctx, o)
			}
		})
	}
}

// wait blocks until all workers exit. Cancel their context first.
func (n *nodeWorkers) wait() { n.running.Wait() }
