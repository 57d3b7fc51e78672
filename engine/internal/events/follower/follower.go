package follower

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

const (
	// defaultLanes sustains about 2,000 records a second at three round trips of 20 ms each.
	defaultLanes = 128
	// windowMax bounds the unfinished records of a follower.
	windowMax = 16384
)

// ErrLater is returned by a handler to pause its consumer without reporting a failure. See Pause.
var ErrLater = errors.New("deferred to a later round")

// Pause marks a handler's error as one that concerns the whole consumer. It ends the round, and later
// rounds handle one record at a time until one succeeds. Pause returns nil if err is nil.
func Pause(err error) error {
	if err == nil {
		return nil
	}

	return pauseError{err}
}

type pauseError struct{ error }

func (e pauseError) Unwrap() error { return e.error }

// Cursor reads a sequence of records, ahead of a stored checkpoint.
type Cursor interface {
	// Load reads the checkpoint. If it reports that another writer has replaced it, Rewind must follow.
	Load() (isReplaced bool, err error)
	// Rewind makes Next continue at the checkpoint.
	Rewind()
	// Next returns a bounded number of further records, and whether more follow them. It leaves out the
	// shards in skip, which is empty unless the consumer has a NotBefore.
	Next(skip map[int]bool) (refs []views.Ref, more bool, err error)
	// Advance moves the checkpoint over the records that Next has returned, up to the first unfinished
	// one. It may postpone storing it.
	Advance(ctx context.Context, unfinished []views.Ref) error
}

// Consumer selects, orders and handles records. Only Handle and Sync are called concurrently, and only Handle
// may retain its record.
type Consumer struct {
	// Wants filters records by their stored fields.
	Wants func(rec *journal.Record) bool
	// NotBefore, if set, returns the end of a record's configured delay in Unix milliseconds, or 0.
	// Until then, the rest of its journal waits as well.
	NotBefore func(rec *journal.Record) int64
	// Sync, if set, makes earlier writes readable. It runs before the keys of new records are computed,
	// and before a record that follows another with the same key.
	Sync func(ctx context.Context) error
	// Keys returns what a record's handler may read and change.
	Keys func(rec *journal.Record) ([]Key, error)
	// Handle applies a record's effects. After an error, the record is retried with backoff.
	Handle func(ctx context.Context, rec *journal.Record) error

	// Lanes, if set, bounds the records in flight.
	Lanes int
	// BatchSize is set if effects commit with the checkpoint. Cursor.Advance then runs after at most that
	// many records, and never beside a handler.
	BatchSize int
}

// Follower delivers the records of one cursor to one consumer. Its methods must not overlap.
type Follower struct {
	core     *core.Core
	cursor   Cursor
	consumer Consumer

	capacity  int // of the window
	startLane func(handler func())
	polls     <-chan time.Time // nil outside a Group

	backlog  backlog
	window   *window
	isStale  bool         // the backlog and the window must be read again from the checkpoint
	isPaused bool         // no record has succeeded since a handler paused the consumer
	dueSince atomic.Int64 // Unix milliseconds, of the oldest unfinished record; 0 if none is due

	// isCaughtUp is set while every record that was due at the last read has finished.
	isCaughtUp atomic.Bool
}

// New returns a follower that starts at the cursor's checkpoint.
func New(co *core.Core, cursor Cursor, consumer Consumer) *Follower {
	consumer.Lanes = cmp.Or(consumer.Lanes, defaultLanes)

	if consumer.NotBefore == nil {
		consumer.NotBefore = func(*journal.Record) int64 { return 0 }
	}
	if consumer.Sync == nil {
		consumer.Sync = func(context.Context) error { return nil }
	}

	return &Follower{
		core: co, cursor: cursor, consumer: consumer,
		capacity: windowMax, startLane: func(handler func()) { go handler() }, isStale: true,
	}
}

// Round handles the records that are due, or the oldest of a long backlog, and returns the first failure.
// No handler outlives it.
func (f *Follower) Round(ctx context.Context) error {
	r := newRound(f)

	for more := true; more; {
		if err := f.load(); err != nil {
			f.noteUnreadable()
			return err
		}

		more = r.run(ctx)
	}

	return cmp.Or(r.failure, ctx.Err())
}

// Idle resets the lag. Call it instead of Round while the consumer's settings suspend it.
func (f *Follower) Idle() { f.dueSince.Store(0) }

// Rewind makes the next round start at the checkpoint. Call it when the result of Wants or NotBefore changes.
func (f *Follower) Rewind() { f.isStale = true }

// load prepares to continue. No handler may be running.
func (f *Follower) load() error {
	isReplaced, err := f.cursor.Load()
	if err != nil {
		return err
	}

	if isReplaced || f.isStale {
		f.cursor.Rewind()
		f.backlog, f.window, f.isStale = backlog{}, newWindow(), false
	}

	f.tick()

	return nil
}

// tick makes new records, ended delays and due retries eligible.
func (f *Follower) tick() {
	f.backlog.reopen()
	f.window.tick()
}

// advance moves the checkpoint, and measures the lag from the oldest unfinished record.
func (f *Follower) advance(ctx context.Context) error {
	if oldest, exists := f.window.oldestDue(); exists {
		f.dueSince.Store(oldest)
	} else if f.backlog.isEmpty() {
		f.Idle()
		f.isCaughtUp.Store(true)
	}

	return f.cursor.Advance(ctx, f.backlog.appendRefs(f.window.refs()))
}

// noteUnreadable starts the lag at a record whose age is unknown.
func (f *Follower) noteUnreadable() { f.dueSince.CompareAndSwap(0, f.core.Clock.UnixMilli()) }
