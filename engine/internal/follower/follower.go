package follower

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

const (
	// defaultLanes sustains about 2,000 records a second at three round trips of 20 ms each.
	defaultLanes = 128
	// recordsMax bounds a batch. A round ends once it has handled as many.
	recordsMax = 4096
)

// ErrLater is returned by a handler to retry a record in the next round without reporting a failure.
var ErrLater = errors.New("deferred to a later round")

// Cursor is a position in a sequence of records.
type Cursor interface {
	// Next returns a bounded number of records after the position, and whether more follow them.
	Next() (refs []views.Ref, more bool, err error)
	// Advance moves over the result of Next for as long as pass returns true, and may store a checkpoint.
	Advance(ctx context.Context, pass func(views.Ref) bool) error
}

// Consumer selects, orders and handles records. Only Handle and Sync are called concurrently, and only Handle
// may retain its record.
type Consumer struct {
	// Wants filters records by their stored fields.
	Wants func(rec *shard.Record) bool
	// NotBefore, if set, returns the end of a record's configured delay in Unix milliseconds, or 0.
	// Until then, the rest of its journal waits as well.
	NotBefore func(rec *shard.Record) int64
	// Sync, if set, makes earlier writes readable. It runs before a batch, and before a record that
	// had to wait for another.
	Sync func(ctx context.Context) error
	// Keys returns what a record's handler may read and change.
	Keys func(rec *shard.Record) ([]Key, error)
	// Handle applies a record's effects. After an error, the record is retried in the next round.
	Handle func(ctx context.Context, rec *shard.Record) error

	// Lanes and BatchSize, if set, bound the records in flight and between calls of Cursor.Advance.
	Lanes, BatchSize int
}

// Follower delivers the records of one cursor to one consumer. Its rounds must not overlap.
type Follower struct {
	core     *core.Core
	cursor   Cursor
	consumer Consumer

	startLane func(handler func())

	finished map[views.Ref]bool // records that the cursor has yet to pass
	stalled  bool               // the last batch was left unfinished
	dueSince atomic.Int64       // Unix milliseconds, of the oldest unfinished record; 0 if none is due
}

// New returns a follower that starts at the cursor's checkpoint.
func New(co *core.Core, cursor Cursor, consumer Consumer) *Follower {
	consumer.Lanes = cmp.Or(consumer.Lanes, defaultLanes)
	consumer.BatchSize = cmp.Or(consumer.BatchSize, recordsMax)

	if consumer.NotBefore == nil {
		consumer.NotBefore = func(*shard.Record) int64 { return 0 }
	}
	if consumer.Sync == nil {
		consumer.Sync = func(context.Context) error { return nil }
	}

	return &Follower{core: co, cursor: cursor, consumer: consumer, startLane: func(handler func()) { go handler() }}
}

// Round handles the records that are due, or the oldest of a long backlog.
func (f *Follower) Round(ctx context.Context) error {
	for handled := 0; handled < recordsMax && ctx.Err() == nil; {
		b, err := f.nextBatch(ctx)
		if err != nil {
			f.dueSince.CompareAndSwap(0, f.core.Clock.UnixMilli()) // an unreadable record has no known age
			return err
		}

		err = f.runLanes(ctx, b.tasks)
		f.stalled = err != nil
		if errors.Is(err, ErrLater) {
			err = nil
		}

		if err := errors.Join(err, f.cursor.Advance(ctx, f.pass)); err != nil || f.stalled {
			return err
		}

		if !b.more {
			f.Idle()
			return nil
		}

		handled += len(b.tasks)
	}

	return ctx.Err()
}

// Idle resets the lag. Call it instead of Round while the consumer's settings suspend it.
func (f *Follower) Idle() { f.dueSince.Store(0) }

// pass reports whether a record is finished, and forgets it, so that a rewound cursor delivers it again.
func (f *Follower) pass(ref views.Ref) bool {
	isFinished := f.finished[ref]
	delete(f.finished, ref)

	return isFinished
}
