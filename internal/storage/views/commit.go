package views

import (
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// Writing a commit to the store is a quarter of a follower's work. Under load it runs on a goroutine of
// its own, while the follower projects the next records (docs/adr/0092). Only one commit is in progress
// at a time. Its values stay in the caches and the nursery until it ends, so only iterators wait for it.

// A task is work that runs beside its owner.
type task interface {
	isDone() bool
	wait()
}

// goroutineTask is closed when its goroutine ends.
type goroutineTask chan struct{}

func (t goroutineTask) isDone() bool {
	select {
	case <-t:
		return true
	default:
		return false
	}
}

func (t goroutineTask) wait() { <-t }

// backgroundCommit is the state of a projector's latest commit on another goroutine.
type backgroundCommit struct {
	buffer writeBuffer // belongs to the task until it is done
	mark   watermark
	err    error // set before the task is done
	task   task  // nil once the commit was awaited

	waited time.Duration // by awaitCommit, since the follower last reset it
}

// commit atomically writes all changes and the watermark. A crash may lose the newest commits,
// whose records are then projected again.
func (p *projector) commit() error {
	if err := p.awaitCommit(); err != nil {
		return err
	}

	p.flush()

	if err := p.write(&p.buffer); err != nil {
		return err
	}

	p.committed(p.mark)

	return nil
}

// startCommit is commit, except that the write is left to the task that start returns. No other commit
// may be in progress.
func (p *projector) startCommit(start func(write func() error) task) {
	p.flush()

	c := &p.background
	c.buffer, p.buffer = p.buffer, c.buffer
	c.mark = p.mark

	c.task = start(func() error {
		c.err = p.write(&c.buffer)
		return c.err
	})
}

// isCommitting reports whether awaitCommit would block.
func (p *projector) isCommitting() bool {
	return p.background.task != nil && !p.background.task.isDone()
}

// awaitCommit waits for the commit in progress, if any. After an error, the projector is unusable.
func (p *projector) awaitCommit() error {
	c := &p.background
	if c.task == nil {
		return c.err
	}

	began := time.Now()
	c.task.wait()
	c.task, c.waited = nil, c.waited+time.Since(began)

	if c.err == nil {
		p.committed(c.mark)
	}

	return c.err
}

// flush moves all changes and the watermark to the buffer.
func (p *projector) flush() {
	for _, c := range p.all {
		c.flush(&p.buffer)
	}

	p.nursery.flush()

	if p.mark.seq > 0 {
		p.buffer.add(watermarkKey(p.shard), &p.mark)
		eachIndexStamp(p.shard, indexStamp{version: p.indexVersion, seq: p.mark.seq}, func(key []byte, stamp value) { p.buffer.add(key, stamp) })
	}

	p.records = 0
}

// write empties a buffer into the store.
func (p *projector) write(buffer *writeBuffer) error {
	if p.ingester != nil {
		return p.ingester.commit(p.db, buffer)
	}

	return buffer.commit(p.db)
}

// committed releases the flushed values.
func (p *projector) committed(mark watermark) {
	p.written = mark
	p.nursery.committed()

	for _, c := range p.all {
		c.committed()
	}
}

// committedStore is a projector's store for iterators, which must include the commit in progress.
type committedStore struct {
	pebble.Reader

	projector *projector
}

// NewIter satisfies pebble.Reader.
func (s committedStore) NewIter(options *pebble.IterOptions) (*pebble.Iterator, error) {
	if err := s.projector.awaitCommit(); err != nil {
		return nil, err
	}

	return s.Reader.NewIter(options)
}

// commit writes the projected records. If more are about to follow, it may return before they are in the
// store. The caller holds a read lock of Views.mu.
func (f *follower) commit(expectsMore bool) error {
	if err := f.p.awaitCommit(); err != nil {
		return err
	}

	f.committing.Store(f.p.mark.seq)

	// A second read lock keeps the store open until the write ends. Waiting for it could deadlock.
	if expectsMore && f.v.mu.TryRLock() {
		f.p.startCommit(func(write func() error) task {
			done := make(goroutineTask)
			go f.finishCommit(f.p.mark, write, done)

			return done
		})

		return nil
	}

	if err := f.p.commit(); err != nil {
		return err
	}

	f.publish(f.p.written, true)

	return nil
}

// finishCommit runs the write of a commit, and releases its read lock of Views.mu.
func (f *follower) finishCommit(mark watermark, write func() error, done goroutineTask) {
	defer f.v.mu.RUnlock()
	defer close(done)

	f.commitMeter.Start()
	defer f.commitMeter.Stop()

	if err := write(); err != nil {
		f.v.damaged(f.v.generation, err)
		return
	}

	f.publish(mark, true)
}
