package follower

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/views"
)

const (
	// pollInterval is how often a round that is still running looks for new records and due retries.
	pollInterval = 200 * time.Millisecond
	// turnPolls and turnAttempts bound a round, so that its worker's other tasks get their turn.
	turnPolls    = 5
	turnAttempts = 4096
	// readyMax is how many ready tasks suffice, and how many records are admitted at a time.
	readyMax = 256
)

// round is the state of one call of Follower.Round.
type round struct {
	*Follower

	running  map[*task]int // the value of pollCount at its start
	outcomes chan outcome

	pollCount, attempts int
	finished            int // in this batch

	isEnding     bool // no further task starts
	isUnreadable bool // no record is admitted before the next poll
	failure      error
}

type outcome struct {
	task *task
	err  error
}

func newRound(f *Follower) *round {
	return &round{Follower: f, running: map[*task]int{}, outcomes: make(chan outcome, f.consumer.Lanes)}
}

// run handles records until none is in flight, and reports whether another batch should follow.
func (r *round) run(ctx context.Context) (more bool) {
	r.finished = 0

	for {
		r.fill(ctx)
		r.start(ctx)

		if len(r.running) == 0 && r.room(ctx) == 0 {
			break
		}

		r.await(ctx)
	}

	if !r.isStale {
		r.report(r.advance(ctx))
	}

	isBatchFull := r.finished > 0 && r.finished == r.consumer.BatchSize

	return isBatchFull && r.failure == nil && r.mayStart(ctx)
}

// report keeps the round's first failure.
func (r *round) report(err error) { r.failure = cmp.Or(r.failure, err) }

// mayStart reports whether the round takes on more work. It goes on past its turn while it has to wait for
// a slow record anyway.
func (r *round) mayStart(ctx context.Context) bool {
	if r.isEnding || ctx.Err() != nil {
		return false
	}

	return r.pollCount < turnPolls && r.attempts < turnAttempts || r.hasSlowTask()
}

func (r *round) hasSlowTask() bool {
	for _, startedAt := range r.running {
		if r.pollCount-startedAt >= turnPolls {
			return true
		}
	}

	return false
}

// room returns how many records can be admitted now.
func (r *round) room(ctx context.Context) int {
	hasEnough := len(r.window.ready) >= readyMax
	if hasEnough || r.isUnreadable || r.backlog.isEmpty() || !r.mayStart(ctx) {
		return 0
	}

	if r.consumer.BatchSize > 0 {
		return r.consumer.BatchSize - r.finished - r.window.len()
	}

	return min(readyMax, r.capacity-r.window.len())
}

func (r *round) fill(ctx context.Context) {
	room := r.room(ctx)
	if room == 0 {
		return
	}

	if err := r.admit(ctx, room); err != nil {
		r.isUnreadable = true
		r.noteUnreadable()
		r.report(err)
	}
}

// start gives the oldest ready tasks the free lanes.
func (r *round) start(ctx context.Context) {
	lanes := r.consumer.Lanes
	if r.isPaused {
		lanes = 1
	}

	for len(r.running) < lanes && len(r.window.ready) > 0 && r.mayStart(ctx) {
		// Customers may have been merged while the task waited.
		if next := r.window.ready[0]; next.needsSync && len(r.mergedKeys(next.keys)) > 0 {
			r.window.extendKeys(r.mergedKeys)
			continue
		}

		t := r.window.take()
		ref, needsSync := t.ref, t.needsSync
		r.running[t] = r.pollCount
		r.attempts++

		r.startLane(func() { r.outcomes <- outcome{t, r.handle(ctx, ref, needsSync)} })
	}
}

var errPanicked = errors.New("the worker panicked")

// handle processes one record. A panic fails only that record: every leader and every restart would meet it again,
// and stop all checkouts.
func (f *Follower) handle(ctx context.Context, ref views.Ref, needsSync bool) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%w: %v\n%s", errPanicked, cause, debug.Stack())
		}
	}()

	if needsSync {
		if err := f.consumer.Sync(ctx); err != nil {
			return err
		}
	}

	rec, err := Stored(f.core, ref)
	if err != nil {
		return err
	}

	return f.consumer.Handle(ctx, rec)
}

// await takes an outcome or a poll. It blocks only if there are no records to admit meanwhile.
func (r *round) await(ctx context.Context) {
	if len(r.outcomes) == 0 && r.room(ctx) > 0 {
		select {
		case <-r.polls:
			r.poll(ctx)
		default:
		}

		return
	}

	select {
	case <-r.polls:
		r.poll(ctx)
	case done := <-r.outcomes:
		r.settle(done)

		for range len(r.outcomes) {
			r.settle(<-r.outcomes)
		}
	}
}

func (r *round) settle(done outcome) {
	delete(r.running, done.task)

	isLater := errors.Is(done.err, ErrLater)
	if !isLater {
		r.report(done.err)
	}

	switch {
	case done.err == nil:
		r.window.finish(done.task)
		r.finished++
		r.isPaused = r.isPaused && r.isEnding // a task that began before the pause does not end it
	case isLater || errors.As(done.err, new(pauseError)):
		r.window.retry(done.task)
		r.isPaused, r.isEnding = true, true
	default:
		r.window.fail(done.task)
	}
}

// poll moves the checkpoint and looks for new work, without waiting for the tasks in flight.
func (r *round) poll(ctx context.Context) {
	r.pollCount++
	r.isUnreadable = false

	if r.consumer.BatchSize == 0 && !r.isStale && ctx.Err() == nil {
		r.report(r.advance(ctx))

		if isReplaced, err := r.cursor.Load(); isReplaced || err != nil {
			r.isStale, r.isEnding = true, true
			r.report(err)
		}
	}

	r.tick()
}
