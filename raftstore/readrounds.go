package raftstore

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
)

// Rounds overlap, so that a caller does not wait for another's round trip. They start a fraction of a
// round trip apart, which bounds their cost under load.
const (
	roundsPerRoundTrip = 8
	roundSpacingMin    = 500 * time.Microsecond
	roundSpacingMax    = 20 * time.Millisecond

	// roundsMax bounds the rounds that wait for silent peers.
	roundsMax = 64
)

// readRounds lets concurrent callers share a read index. A round is valid only for callers that
// arrived before it started; later ones join the next.
type readRounds struct {
	compute func(context.Context) (uint64, error)
	slots   chan struct{} // semaphore for started rounds
	rounds  sync.WaitGroup

	// ctx cancels rounds when the group closes.
	ctx    context.Context
	cancel context.CancelFunc

	mu      sync.Mutex // guards the fields below
	closed  error      // nil while open
	next    *round     // has not started; nil without waiters
	newest  *round     // started last, or nil
	spacing time.Duration
}

type round struct {
	began time.Time

	done  chan struct{} // closed once the fields below are set
	index uint64
	err   error
}

func (r *readRounds) open(compute func(context.Context) (uint64, error)) {
	r.compute = compute
	r.slots = make(chan struct{}, roundsMax)
	r.spacing = roundSpacingMin
	r.ctx, r.cancel = context.WithCancel(context.Background())
}

// shut cancels running rounds and prevents new ones, so that they can be awaited.
func (r *readRounds) shut(cause error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.closed = cmp.Or(r.closed, cause)
	r.cancel()
}

// join returns a round that starts after the call.
func (r *readRounds) join() *round {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.closed != nil {
		failed := &round{done: make(chan struct{}), err: r.closed}
		close(failed.done)

		return failed
	}

	if r.next == nil {
		r.next = &round{done: make(chan struct{})}
		r.rounds.Add(1)

		go r.run(r.next, r.newest, r.spacing)
	}

	return r.next
}

func (r *readRounds) run(current, previous *round, spacing time.Duration) {
	defer r.rounds.Done()

	if previous != nil {
		sleep(previous.done, time.Until(previous.began.Add(spacing)))
	}

	r.slots <- struct{}{}
	defer func() { <-r.slots }()

	r.start(current)
	current.index, current.err = r.compute(r.ctx)
	r.finish(current)
}

func (r *readRounds) start(current *round) {
	r.mu.Lock()
	defer r.mu.Unlock()

	current.began = time.Now()
	r.next, r.newest = nil, current
}

func (r *readRounds) finish(current *round) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if current.err != nil && r.closed != nil {
		current.err = r.closed // report the cause of the cancellation
	}

	r.spacing = min(max(time.Since(current.began)/roundsPerRoundTrip, roundSpacingMin), roundSpacingMax)
	close(current.done)
}

func (r *round) wait(ctx context.Context) (uint64, error) {
	defer cpugate.Suspend(ctx).Resume()

	select {
	case <-r.done:
		return r.index, r.err
	case <-ctx.Done():
		return 0, fmt.Errorf("%w: %w", ErrNotProposed, ctx.Err())
	}
}
