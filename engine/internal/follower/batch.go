package follower

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

// task is a record to handle. It holds only a reference, so that large orders do not enlarge a batch.
type task struct {
	ref      views.Ref
	dueSince int64 // Unix milliseconds

	blockers   int // unfinished tasks that must precede it
	dependents []*task
	needsSync  bool
}

// batch is a run of records, each of which depends on the previous one with any of its keys.
type batch struct {
	tasks  []*task
	newest map[Key]*task
	more   bool // further records may be due
}

func (b *batch) add(t *task, keys []Key) {
	for _, key := range keys {
		if previous := b.newest[key]; previous != nil && previous != t {
			previous.dependents = append(previous.dependents, t)
			t.blockers++
			t.needsSync = true
		}

		b.newest[key] = t
	}

	b.tasks = append(b.tasks, t)
}

// nextBatch selects the unfinished records that are due. Keys are computed anew for each batch, so they
// reflect every merge that precedes its records.
func (f *Follower) nextBatch(ctx context.Context) (*batch, error) {
	refs, more, err := f.cursor.Next()
	if err != nil {
		return nil, err
	}
	f.retainFinished(refs)

	size := f.consumer.BatchSize
	if f.stalled {
		size = 1 // a lasting failure then costs one attempt per round
	}

	b := &batch{newest: map[Key]*task{}, more: more}
	delayedShards := map[int]bool{}

	var scanner domain.RecordScanner

	for _, ref := range refs {
		if f.finished[ref] || delayedShards[ref.Shard] {
			continue
		}
		if len(b.tasks) == size {
			b.more = true
			break
		}

		rec, err := Scan(&scanner, f.core, ref)

		switch {
		case err != nil:
		case !f.consumer.Wants(rec):
			f.finished[ref] = true
		case f.consumer.NotBefore(rec) > f.core.Clock.UnixMilli():
			delayedShards[ref.Shard], b.more = true, false
		default:
			err = f.schedule(ctx, b, ref, rec)
		}

		if err != nil {
			return b.truncated(err)
		}
	}

	return b, nil
}

// truncated ends a batch before a record that cannot be scheduled. The batch that starts with it fails.
func (b *batch) truncated(cause error) (*batch, error) {
	if len(b.tasks) == 0 {
		return nil, cause
	}

	b.more = true

	return b, nil
}

func (f *Follower) schedule(ctx context.Context, b *batch, ref views.Ref, rec *shard.Record) error {
	t := &task{ref: ref, dueSince: max(rec.Stamp, f.consumer.NotBefore(rec))}

	if len(b.tasks) == 0 {
		f.dueSince.Store(t.dueSince)

		if err := f.consumer.Sync(ctx); err != nil {
			return err
		}
	}

	keys, err := f.consumer.Keys(rec)
	if err != nil {
		return err
	}

	b.add(t, keys)

	return nil
}

// retainFinished forgets the records outside refs, which another leader's checkpoint may have passed.
func (f *Follower) retainFinished(refs []views.Ref) {
	retained := make(map[views.Ref]bool, len(refs))

	for _, ref := range refs {
		if f.finished[ref] {
			retained[ref] = true
		}
	}

	f.finished = retained
}
