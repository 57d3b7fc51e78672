package httpapi

import (
	"sync"

	"github.com/scrip-engine/scrip/httpapi/internal/uring"
)

// writeBatcher sends responses for many connections in one system call. Producers enqueue without
// waiting, and run flushes continuously, so batches grow with load and a lone response waits only
// for a wakeup.
type writeBatcher struct {
	ring batchIO // used by run only
	wake chan struct{}
	done chan struct{}

	mu   sync.Mutex
	next *writeBatch // guarded by mu
}

// writeBatch holds responses concatenated in data.
type writeBatch struct {
	writes []pendingWrite
	data   []byte
	ops    []uring.Op
}

// pendingWrite is a response ending at offset end of the batch's data. The producer holds the
// connection's write lock and run releases it, so the connection cannot close before the send.
type pendingWrite struct {
	to   *fastConn
	end  int
	last bool
}

const (
	// batchedWriteBytes is the largest response copied into a batch.
	batchedWriteBytes = 16 << 10
	// writeBatchRetainedMax is the largest buffer retained between batches.
	writeBatchRetainedMax = 1 << 20
)

func (w *writeBatcher) open(ring batchIO) {
	w.wake, w.done, w.next = make(chan struct{}, 1), make(chan struct{}), new(writeBatch)
	w.ring = ring
}

// stop ends run. All responses must have been sent.
func (w *writeBatcher) stop() { close(w.done) }

// add enqueues a copy of a response.
func (w *writeBatcher) add(c *fastConn, head, body []byte, last bool) {
	w.mu.Lock()
	b := w.next
	b.data = append(append(b.data, head...), body...)
	b.writes = append(b.writes, pendingWrite{c, len(b.data), last})
	first := len(b.writes) == 1
	w.mu.Unlock()
	if first {
		w.wake <- struct{}{} // does not block: run took the last signal before it took the last batch
	}
}

func (w *writeBatcher) run() {
	next := new(writeBatch)
	for {
		select {
		case <-w.wake:
		case <-w.done:
			return
		}
		w.mu.Lock()
		b := w.next
		w.next = next
		w.mu.Unlock()
		b.send(w.ring)
		if next = b; cap(b.data) > writeBatchRetainedMax {
			next = new(writeBatch)
		}
	}
}

// send writes the batch and passes each connection its unsent remainder.
func (b *writeBatch) send(ring batchIO) {
	begin := 0
	for _, w := range b.writes {
		b.ops = append(b.ops, uring.Op{FD: w.to.fd, Buf: b.data[begin:w.end]})
		begin = w.end
	}
	ring.Send(b.ops)
	for i, w := range b.writes {
		op := &b.ops[i]
		w.to.afterWrite(op.Buf[op.N:], fatalSocketError(op.Err), w.last)
	}
	clear(b.writes)
	b.writes, b.ops, b.data = b.writes[:0], b.ops[:0], b.data[:0]
}
