package httpapi

import (
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/httpapi/internal/uring"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
	"github.com/scrip-engine/scrip/raftstore"
)

// readBatch holds requests that were read with one system call.
type readBatch struct {
	loop  *eventLoop
	size  int
	conns [readBatchMax]*fastConn
	ops   [readBatchMax]uring.Op
	data  [readBatchMax][batchedReadBytes]byte

	work  func()         // the serve method, bound once
	timed func()         // the serveTimed method, bound once
	wave  raftstore.Wave // set only for multiple requests
	ended atomic.Bool    // wave was ended
	next  atomic.Int32   // index of the next request to serve
	left  atomic.Int32   // requests that are not served yet
	slow  *time.Timer    // calls onSlow
	help  bool           // a helper was started; used by onSlow only
	refs  atomic.Int32   // reference count; the batch is pooled at zero
}

func newReadBatch(l *eventLoop) *readBatch {
	b := &readBatch{loop: l}
	b.work, b.timed = b.serve, b.serveTimed
	b.slow = time.AfterFunc(time.Hour, b.onSlow)
	b.slow.Stop()
	return b
}

// read reads ready connections and dispatches their requests.
func (l *eventLoop) read(all []readySocket) {
	l.mu.Lock()
	for i, r := range all {
		l.ready[i] = l.conns[r.fd]
	}
	l.mu.Unlock()
	b := l.batches.Get().(*readBatch)
	for i, r := range all {
		c := l.ready[i]
		l.ready[i] = nil
		if c == nil || !c.claim(r.ended) {
			continue
		}
		b.conns[b.size], b.ops[b.size] = c, uring.Op{FD: c.fd, Buf: b.data[b.size][:batchedReadBytes-len(c.received)]}
		if b.size++; b.size == readBatchMax {
			l.serve(b)
			b = l.batches.Get().(*readBatch)
		}
	}
	l.serve(b)
}

// serve reads the batch and serves it on one goroutine, which is fastest unless a handler blocks.
// See onSlow.
func (l *eventLoop) serve(b *readBatch) {
	if b.size == 0 {
		l.batches.Put(b)
		return
	}
	l.server.loops.reads.Add(int64(b.size))
	l.ring.Recv(b.ops[:b.size])
	b.next.Store(0)
	b.left.Store(int32(b.size))
	if l.spread.Load() > 0 {
		l.spread.Add(-1)
		b.serveOn(b.size)
		return
	}
	b.help = false
	if b.size > 1 {
		b.wave = l.server.engine.Redemption.BeginWave()
	}
	b.ended.Store(false)
	b.refs.Store(2) // the worker and the timer, which may fire first
	l.workers.Go(b.timed)
}

func (b *readBatch) serveOn(goroutines int) {
	b.refs.Add(int32(goroutines))
	for range goroutines {
		b.loop.workers.Go(b.work)
	}
}

// serveTimed starts the timer only once the goroutine runs, because more goroutines do not help a
// batch that waits for a CPU.
func (b *readBatch) serveTimed() {
	b.slow.Reset(b.loop.server.loops.spreadAfter)
	b.serve()
}

func (b *readBatch) serve() {
	defer b.release()
	buf := b.loop.server.getBuffer()
	defer b.loop.server.putBuffer(buf)
	for {
		i := int(b.next.Add(1)) - 1
		if i >= b.size {
			return
		}
		if next := i + 1; next < b.size {
			prefetch.Value(b.conns[next])
			prefetch.Slice(b.data[next][:b.ops[next].N])
		}
		prefetch.Value(b.conns[i].timedConn)
		b.conns[i].serveRead(buf, &b.ops[i])
		if b.left.Add(-1) == 0 {
			if b.ended.CompareAndSwap(false, true) {
				b.wave.End()
			}
			if b.slow.Stop() {
				b.release() // for the timer
			}
		}
	}
}

// onSlow runs when a batch is unfinished after spreadAfter. The cause may be a blocked handler or
// mere preemption, so it first adds one goroutine. Only if that stalls too does each request get
// its own, which costs 10% more CPU.
func (b *readBatch) onSlow() {
	if b.ended.CompareAndSwap(false, true) {
		defer b.wave.End() // avoid delaying other requests
	}
	rest := b.size - int(b.next.Load())
	if rest > 0 && !b.help {
		b.help = true
		b.refs.Add(1)
		b.loop.workers.Go(b.timed)
		return
	}
	if rest > 0 {
		b.loop.spread.Store(b.loop.server.loops.spreadBatches)
		b.serveOn(rest)
	}
	b.release()
}

func (b *readBatch) release() {
	if b.refs.Add(-1) == 0 {
		clear(b.conns[:b.size])
		b.wave = raftstore.Wave{}
		b.size = 0
		b.loop.batches.Put(b)
	}
}
