package raftstore

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// proposer packs commands into entries and proposes them (R13).
//
// A command passes these steps:
//
//	caller        joinLocked adds it to the last batch of the queue
//	caller        startLocked takes the first batch if nothing is in flight, and propose
//	              stamps and encodes it, and hands it to raft
//	raft          appends the entry to the log and syncs it
//	FSM           committed proposes the next batch, the Machine applies this one, and
//	              finish answers its callers
//	resultLoop    ends the batches that never came to the FSM
//
// It clocks itself. A caller that finds nothing in flight proposes its own command
// at once, on its own goroutine: no hand-over, no timer, the latency of one append.
// Commands that arrive meanwhile go into the next entry. The FSM goroutine proposes that
// one as soon as it has this one in its hands: the disk writes the next entry while
// this one is applied and answered. So batches are as large as the disk is slow.
//
// One entry is between its proposal and the FSM, and not two: raft's leader loop
// chooses at random between a new entry and a finished one, and appending the new one
// blocks it for an fsync, so every second answer would wait for a disk write that it
// does not need.
type proposer[R any] struct {
	cfg   GroupConfig
	met   *groupMetrics
	prog  *progress
	stamp func(last int64) (int64, error)
	// apply hands an entry to raft. It waits until raft's main loop takes it, which with
	// one entry on its way has nothing to write, and never for longer than the stall limit.
	apply func(entry []byte) raft.ApplyFuture

	// lastProposed is the batch in flight. The FSM goroutine compares its entry with
	// the one that it gets from raft.
	lastProposed atomic.Pointer[batch[R]]
	// results carries what was proposed to the result loop, which waits for its outcome.
	results     chan pendingResult[R]
	transfer    transferWatch
	forward     *forwarder[R] // nil where there are no other nodes
	resultsDone chan struct{} // closed when the result loop has ended
	notifiers   errands
	waves       *Waves // nil: commands wait for no others

	mu          sync.Mutex // guards the fields below
	leading     bool
	term        uint64
	closed      bool
	why         error       // it is closed
	inFlight    *batch[R]   // proposed and not known to be committed
	gathering   bool        // nothing is in flight, and the queue waits for the end of a wave
	unapplied   []*batch[R] // proposed and without a result: what is in flight, and what is being applied
	queue       []*batch[R]
	queuedCount int
	queuedBytes int
	lastSize    int // commands in the previous batch, to presize the next
	lastStamp   int64
	supported   uint32
	retry       *time.Timer   // proposes TermStart again
	idle        chan struct{} // closed when closed and nothing is in flight
}

// resultsMax is how many entries may have been applied before the result loop runs
// again. Beyond it a proposer waits for the result loop. Only the FSM goroutine does
// not: see committed.
const resultsMax = 64

// pendingResult is a proposed batch and where its outcome will come from.
type pendingResult[R any] struct {
	batch  *batch[R]
	future raft.ApplyFuture // nil: err tells
	err    error
}

func newProposer[R any](cfg GroupConfig, prog *progress, met *groupMetrics) *proposer[R] {
	return &proposer[R]{
		cfg: cfg, met: met, prog: prog,
		results:     make(chan pendingResult[R], resultsMax),
		resultsDone: make(chan struct{}),
		transfer:    transferWatch{now: time.Now},
		idle:        make(chan struct{}),
	}
}

// one proposes one command and waits for its answer.
func (p *proposer[R]) one(ctx context.Context, cmd []byte) (reply R, c Commit, err error) {
	if err := over(ctx); err != nil {
		return reply, c, err
	}
	if cmd == nil {
		cmd = []byte{} // nil marks what was withdrawn
	}
	p.mu.Lock()
	if err := p.admitLocked(1, commandOverhead+len(cmd), len(cmd)); err != nil {
		p.mu.Unlock()
		return reply, c, err
	}
	b, slot := p.joinLocked(ctx, cmd)
	inline := p.startLocked()
	p.mu.Unlock()
	p.launch(inline)
	if err := p.await(ctx, b, slot, 1); err != nil {
		return reply, c, err
	}
	return b.reply(slot), b.commit, nil
}

// admitLocked checks the bounds for count more commands of the given size, the
// largest of which has largest bytes.
func (p *proposer[R]) admitLocked(count, size, largest int) error {
	switch {
	case p.closed:
		return p.why
	case !p.leading && (p.forward == nil || count == 0): // a control entry is the leader's
		return ErrNotLeader
	case largest > p.cfg.MaxCommandBytes:
		return fmt.Errorf("%w: %d bytes", ErrTooLarge, largest)
	case p.queuedCount+count > p.cfg.MaxQueueCommands, p.queuedBytes+size > p.cfg.MaxQueueBytes:
		p.met.refused.Inc()
		return ErrQueueFull
	case len(p.queue) > 0 && p.queueAge() > p.cfg.MaxQueueAge:
		p.met.refused.Inc()
		return fmt.Errorf("%w: the oldest command has waited more than %v", ErrQueueFull, p.cfg.MaxQueueAge)
	}
	return nil
}

// queueAge is for how long the head of the queue could have gone on.
func (p *proposer[R]) queueAge() time.Duration {
	age := time.Since(p.queue[0].queuedAt)
	if p.forward == nil {
		return age
	}
	if p.forward.leaderless {
		return 0 // callers say how long they wait
	}
	return min(age, time.Since(p.forward.since))
}

// joinLocked puts a command into the last batch of the queue, or a new one. ctx is its caller's.
func (p *proposer[R]) joinLocked(ctx context.Context, cmd []byte) (*batch[R], int) {
	size := commandOverhead + len(cmd)
	var b *batch[R]
	if n := len(p.queue); n > 0 {
		b = p.queue[n-1]
	}
	if b == nil || b.kind != entryCommands || b.tell != nil || len(b.commands) >= p.cfg.MaxBatchCommands || b.bytes+size > p.cfg.MaxBatchBytes {
		b = newBatch[R](entryCommands)
		b.commands = make([][]byte, 0, p.lastSize)
		b.queuedAt = time.Now()
		p.queue = append(p.queue, b)
	}
	p.queuedCount++
	p.queuedBytes += size
	if p.forward != nil {
		b.waits.until(ctx)
		b.traceLocked(ctx)
	}
	return b, b.addLocked(cmd)
}

// startLocked puts the next batch in flight, if nothing is in flight, and closes it.
// The caller must launch what it returns.
func (p *proposer[R]) startLocked() *batch[R] {
	if p.inFlight != nil || p.forward != nil && !p.forward.wayLocked() {
		return nil
	}
	for len(p.queue) > 0 {
		b := p.popLocked()
		if b.kind == entryCommands && b.live == 0 || p.forward != nil && p.forward.lateLocked(b) {
			continue // all were withdrawn
		}
		p.inFlight = b
		if p.forward != nil && p.forward.bindLocked(b) {
			return nil // it is on its way to another node
		}
		p.unapplied = append(p.unapplied, b)
		return b
	}
	return nil
}

// startSubmittedLocked is startLocked for a command whose wave others may belong to.
func (p *proposer[R]) startSubmittedLocked() *batch[R] {
	if p.inFlight != nil || p.gathering {
		return nil
	}
	if p.gathering = p.waves.wait(p.startGathered); p.gathering {
		return nil
	}
	return p.startLocked()
}

// startGathered starts what has waited for the end of a wave.
func (p *proposer[R]) startGathered() {
	p.mu.Lock()
	p.gathering = false
	inline := p.startLocked()
	p.mu.Unlock()
	p.launch(inline)
}

// popLocked takes the first batch out of the queue and closes it.
func (p *proposer[R]) popLocked() *batch[R] {
	b := p.queue[0]
	n := copy(p.queue, p.queue[1:])
	p.queue[n] = nil
	p.queue = p.queue[:n]
	p.queuedCount -= b.live
	p.queuedBytes -= b.bytes
	p.lastSize = len(b.commands)
	b.closeLocked()
	return b
}

// launch proposes what startLocked returned.
func (p *proposer[R]) launch(b *batch[R]) {
	if b != nil {
		p.results <- p.propose(b)
	}
}

// propose stamps, encodes and proposes.
func (p *proposer[R]) propose(b *batch[R]) pendingResult[R] {
	stamp, err := p.nextStamp(b)
	if err != nil {
		if !errors.Is(err, ErrNotProposed) {
			err = fmt.Errorf("%w: %w", ErrNotProposed, err)
		}
		return pendingResult[R]{batch: b, err: err}
	}
	b.encode(stamp)
	if b.kind == entryCommands {
		p.met.batchCommands.Observe(float64(b.count()))
		p.met.batchBytes.Observe(float64(len(b.entry)))
		p.met.queueSeconds.Observe(time.Since(b.queuedAt).Seconds())
	}
	if b.trip == nil { // else it is known by its number
		p.lastProposed.Store(b) // after encode: the FSM goroutine compares entries
	}
	return pendingResult[R]{batch: b, future: p.apply(b.entry)}
}

// nextStamp is max(clock, last). A TermStart and a RaiseVersion are proposed also
// while the clock is refused: they let time stand still, but reads go on.
//
// What a TermStart carries may be below the last stamp, which changes nothing. A new leader may
// not know yet that time was turned back, and must not undo it.
func (p *proposer[R]) nextStamp(b *batch[R]) (int64, error) {
	p.mu.Lock()
	last := max(p.lastStamp, p.prog.stamp.Load())
	p.mu.Unlock()
	switch b.kind {
	case entryTurnBack:
		last = 0
	case entryTermStart:
		last = min(last, 1) // 0 is for a group without any
	}
	stamp, err := p.stamp(last)
	if err != nil && (b.kind == entryCommands || b.kind == entryTurnBack) {
		return 0, err
	}
	if err != nil || stamp < last {
		stamp = last
	}
	p.mu.Lock()
	p.lastStamp = stamp
	p.mu.Unlock()
	return stamp, nil
}

// await waits for the outcome of count commands from slot on.
func (p *proposer[R]) await(ctx context.Context, b *batch[R], slot, count int) error {
	select {
	case <-b.done:
		return b.err
	case <-ctx.Done():
		return p.abandon(ctx, b, slot, count)
	}
}

// abandon gives up waiting. Commands that are still in the queue are taken out of it: they
// are not proposed. The outcome of commands that were handed over is unknown, unless their
// result has just come.
func (p *proposer[R]) abandon(ctx context.Context, b *batch[R], slot, count int) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-b.done:
		return b.err
	default:
	}
	if b.closed {
		for i := slot; b.trip != nil && i < slot+count; i++ {
			b.left = append(b.left, i)
		}
		return fmt.Errorf("%w: %w", ErrUnknown, context.Cause(ctx))
	}
	for i := slot; i < slot+count; i++ {
		p.queuedBytes -= b.withdrawLocked(i)
		p.queuedCount--
	}
	return p.withdrawn(ctx)
}

// withdrawn says why a command left the queue without being proposed.
func (p *proposer[R]) withdrawn(ctx context.Context) error {
	if p.forward != nil && p.forward.leaderless {
		return fmt.Errorf("%w: %w", ErrNoLeader, context.Cause(ctx))
	}
	return fmt.Errorf("%w: %w", ErrWithdrawn, context.Cause(ctx))
}

// depth is what waits in the queue.
func (p *proposer[R]) depth() (commands, bytes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.queuedCount, p.queuedBytes
}
