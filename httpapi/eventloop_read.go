package httpapi

import (
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/uring"
)

// readBatch holds requests that were read with one system call.
type readBatch struct {
	loop  *eventLoop
	size  int
	conns [readBatchMax]*fastConn
	ops   [readBatchMax]uring.Op
	data  [readBatchMax][batchedReadBytes]byte

	work  func()       // serve
	wave  engine.Wave  // of several requests
	ended atomic.Bool  // wave was ended
	next  atomic.Int32 // index of the next request to serve
	left  atomic.Int32 // requests that are not served yet
	slow  *time.Timer  // calls onSlow
	help  bool         // a second goroutine serves; used by onSlow only
	users atomic.Int32 // who may still look at the batch; the last one puts it back
}

func newReadBatch(l *eventLoop) *readBatch {
	b := &readBatch{loop: l}
	b.work = b.serve
	b.slow = time.AfterFunc(time.Hour, b.onSlow)
	b.slow.Stop()
	return b
}

// read reads from the connections that have sent something, and has their requests served.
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
		b.conns[b.size], b.ops[b.size] = c, uring.Op{FD: c.fd, Buf: b.data[b.size][:]}
		if b.size++; b.size == readBatchMax {
			l.serve(b)
			b = l.batches.Get().(*readBatch)
		}
	}
	l.serve(b)
}

// serve reads the batch and has one goroutine serve it. That is quickest as long as no
// handler waits for a lock, the disk or another node. See onSlow for when some do.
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
		b.wave = l.server.engine.BeginWave()
	}
	b.ended.Store(false)
	b.users.Store(2) // the goroutine that serves, and the timer, which may be first
	b.slow.Reset(l.server.loops.spreadAfter)
	l.crew.Go(b.work)
}

// serveOn serves the batch on so many more goroutines.
func (b *readBatch) serveOn(goroutines int) {
	b.users.Add(int32(goroutines))
	for range goroutines {
		b.loop.crew.Go(b.work)
	}
}

// serve takes one request after the other, until all are taken.
func (b *readBatch) serve() {
	defer b.release()
	buf := b.loop.server.getBuffer()
	defer b.loop.server.putBuffer(buf)
	for {
		i := int(b.next.Add(1)) - 1
		if i >= b.size {
			return
		}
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

// onSlow is called when some requests of a batch still wait after spreadAfter. Either a handler
// waits, or another program has had the processor for as long, which happens all the time on a busy
// machine. So one more goroutine goes on with the batch. Only if that is held up too, requests get a
// goroutine each, which costs a tenth of the processor's time.
func (b *readBatch) onSlow() {
	if b.ended.CompareAndSwap(false, true) {
		defer b.wave.End() // others are not to wait as well
	}
	rest := b.size - int(b.next.Load())
	if rest > 0 && !b.help {
		b.help = true
		b.serveOn(1)
		b.slow.Reset(b.loop.server.loops.spreadAfter)
		return
	}
	if rest > 0 {
		b.loop.spread.Store(b.loop.server.loops.spreadBatches)
		b.serveOn(rest)
	}
	b.release()
}

func (b *readBatch) release() {
	if b.users.Add(-1) == 0 {
		clear(b.conns[:b.size])
		b.wave = engine.Wave{}
		b.size = 0
		b.loop.batches.Put(b)
	}
}
