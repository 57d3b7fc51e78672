package raftstore

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/internal/sys/serial"
)

// proposer batches commands into entries and proposes them (R13):
//
//	caller      joinLocked adds the command to the last queued batch
//	caller      if nothing is in flight, startLocked takes the first batch, and
//	            propose stamps, encodes and submits it
//	raft        appends and syncs the entry
//	FSM         committed proposes the next batch, the Machine applies this one,
//	            and finish wakes its callers
//	resultLoop  fails batches that never reach the FSM
//
// Batching is self-clocking. When idle, a caller proposes inline, with no handoff or timer. Later
// commands join the next entry, which is written while the current one is applied. Batches
// therefore grow with disk latency.
//
// Only one entry is in flight. raft's leader loop picks at random between new and committed
// entries, so with two, half the responses would wait for an unrelated fsync.
type proposer[R any] struct {
	cfg   GroupConfig
	met   *groupMetrics
	prog  *progress
	stamp func(last int64) (int64, error)
	// apply submits an entry to raft. It blocks until the main loop, which is normally idle,
	// accepts it, for at most the stall limit.
	apply func(entry []byte) raft.ApplyFuture

	// lastProposed is the batch in flight. The FSM goroutine compares its entry with
	// the one that it gets from raft.
	lastProposed atomic.Pointer[batch[R]]
	// results passes proposed batches to resultLoop.
	results     chan pendingResult[R]
	transfer    transferWatch
	forward     *forwarder[R] // nil if standalone
	resultsDone chan struct{} // closed when the result loop has ended

	// handedOver is the batch in flight, on its way from the FSM goroutine to the one that proposes it.
	handedOver       atomic.Pointer[batch[R]]
	launchHandedOver func() // created once, because a closure allocates

	notifiers taskGroup
	waves     *Waves // nil disables waiting for waves

	mu          sync.Mutex // guards the fields below
	leading     bool
	term        uint64
	closed      bool
	closeErr    error
	inFlight    *batch[R]   // proposed, not yet known to be committed
	gathering   bool        // nothing is in flight, and the queue waits for the end of a wave
	unapplied   []*batch[R] // in flight or being applied
	queue       []*batch[R]
	queuedCount int
	queuedBytes int
	lastSize    int // commands in the previous batch, to presize the next
	lastStamp   int64
	supported   uint32
	retry       *time.Timer   // proposes TermStart again
	idle        chan struct{} // closed when closed and nothing is in flight
}

// resultsMax is the result loop's backlog, beyond which proposers block. The FSM goroutine never
// does; see launchFromFSM.
const resultsMax = 64

type pendingResult[R any] struct {
	batch  *batch[R]
	future raft.ApplyFuture // nil if err is set
	err    error
}

func newProposer[R any](cfg GroupConfig, prog *progress, met *groupMetrics) *proposer[R] {
	p := &proposer[R]{
		cfg: cfg, met: met, prog: prog,
		results:     make(chan pendingResult[R], resultsMax),
		resultsDone: make(chan struct{}),
		transfer:    transferWatch{now: time.Now},
		idle:        make(chan struct{}),
	}
	p.launchHandedOver = func() {
		serial.Unlabel()
		p.launch(p.handedOver.Swap(nil))
	}

	return p
}

// proposeOne proposes a command and waits for its reply.
func (p *proposer[R]) proposeOne(ctx context.Context, cmd []byte) (reply R, c Commit, err error) {
	if err := checkDeadline(ctx); err != nil {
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

// admitLocked checks the limits for count more commands totaling size bytes.
func (p *proposer[R]) admitLocked(count, size, largest int) error {
	switch {
	case p.closed:
		return p.closeErr
	case !p.leading && (p.forward == nil || count == 0): // control entries are not forwarded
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

// queueAge returns how long the head of the queue has waited while there was a leader.
func (p *proposer[R]) queueAge() time.Duration {
	age := time.Since(p.queue[0].queuedAt)
	if p.forward == nil {
		return age
	}
	if p.forward.leaderless {
		return 0 // callers' deadlines bound the wait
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
	if b == nil || b.kind != entryCommands || b.respond != nil || len(b.commands) >= p.cfg.MaxBatchCommands || b.bytes+size > p.cfg.MaxBatchBytes {
		b = newBatch[R](entryCommands)
		b.commands = make([][]byte, 0, p.lastSize)
		b.queuedAt = time.Now()
		p.queue = append(p.queue, b)
	}
	p.queuedCount++
	p.queuedBytes += size
	if p.forward != nil {
		b.deadline.extend(ctx)
		b.traceLocked(ctx)
	}
	return b, b.addLocked(cmd)
}

// startLocked puts the next batch in flight, if nothing is in flight, and closes it.
// The caller must launch what it returns.
func (p *proposer[R]) startLocked() *batch[R] {
	if p.inFlight != nil || p.forward != nil && !p.forward.canSubmitLocked() {
		return nil
	}
	for len(p.queue) > 0 {
		b := p.popLocked()
		if b.kind == entryCommands && b.live == 0 || p.forward != nil && p.forward.expireLocked(b) {
			continue // all were withdrawn
		}
		p.inFlight = b
		if p.forward != nil && p.forward.bindLocked(b) {
			return nil // forwarded to the leader
		}
		p.unapplied = append(p.unapplied, b)
		return b
	}
	return nil
}

// startSubmittedLocked is like startLocked but first lets the current wave end.
func (p *proposer[R]) startSubmittedLocked() *batch[R] {
	if p.inFlight != nil || p.gathering {
		return nil
	}
	if p.gathering = p.waves.wait(p.startGathered); p.gathering {
		return nil
	}
	return p.startLocked()
}

// startGathered starts the batch that waited for a wave.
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
	if b.submission == nil { // otherwise matched by batch number
		p.lastProposed.Store(b) // after encode: the FSM goroutine compares entries
	}
	return pendingResult[R]{batch: b, future: p.apply(b.entry)}
}

// nextStamp returns max(clock, last). TermStart and RaiseVersion proceed without advancing time if
// the clock is rejected, so reads keep working.
//
// TermStart may harmlessly carry a lower stamp, because a new leader may not have applied a
// TurnBack yet and must not undo it.
func (p *proposer[R]) nextStamp(b *batch[R]) (int64, error) {
	p.mu.Lock()
	last := max(p.lastStamp, p.prog.stamp.Load())
	p.mu.Unlock()
	switch b.kind {
	case entryTurnBack:
		last = 0
	case entryTermStart:
		last = min(last, 1) // 0 means that the group has no stamp yet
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
	defer cpugate.Suspend(ctx).Resume()
	select {
	case <-b.done:
		return b.err
	case <-ctx.Done():
		return p.abandon(ctx, b, slot, count)
	}
}

// abandon stops waiting. Queued commands are withdrawn. Submitted ones have an unknown outcome,
// unless the result has just arrived.
func (p *proposer[R]) abandon(ctx context.Context, b *batch[R], slot, count int) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-b.done:
		return b.err
	default:
	}
	if b.closed {
		for i := slot; b.submission != nil && i < slot+count; i++ {
			b.abandoned = append(b.abandoned, i)
		}
		return fmt.Errorf("%w: %w", ErrUnknown, context.Cause(ctx))
	}
	for i := slot; i < slot+count; i++ {
		p.queuedBytes -= b.withdrawLocked(i)
		p.queuedCount--
	}
	return p.withdrawn(ctx)
}

// withdrawn returns the error for a withdrawn command.
func (p *proposer[R]) withdrawn(ctx context.Context) error {
	if p.forward != nil && p.forward.leaderless {
		return fmt.Errorf("%w: %w", ErrNoLeader, context.Cause(ctx))
	}
	return fmt.Errorf("%w: %w", ErrWithdrawn, context.Cause(ctx))
}

func (p *proposer[R]) depth() (commands, bytes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.queuedCount, p.queuedBytes
}
