package follower

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// backlog holds the records that the cursor has returned and the window has yet to admit. That is at most
// one page for each shard.
type backlog struct {
	refs []views.Ref
	// delayed holds the rest of the shards in isDelayed, whose next record is not yet due.
	delayed   []views.Ref
	isDelayed map[int]bool

	isAtEnd  bool // the cursor had no further records
	isSynced bool // Consumer.Sync has run since refs were read
}

func (b *backlog) isEmpty() bool { return len(b.refs) == 0 && b.isAtEnd }

func (b *backlog) appendRefs(dst []views.Ref) []views.Ref {
	return slices.Concat(dst, b.delayed, b.refs)
}

// reopen makes the follower check the delayed records and the cursor again.
func (b *backlog) reopen() {
	if len(b.delayed) > 0 {
		b.refs, b.isSynced = append(b.delayed, b.refs...), false
	}

	b.delayed, b.isDelayed, b.isAtEnd = nil, nil, false
}

// delay sets aside the records of a shard.
func (b *backlog) delay(index int) {
	b.refs = slices.DeleteFunc(b.refs, func(ref views.Ref) bool {
		if ref.Shard == index {
			b.delayed = append(b.delayed, ref)
		}

		return ref.Shard == index
	})

	if b.isDelayed == nil {
		b.isDelayed = map[int]bool{}
	}
	b.isDelayed[index] = true
}

// read fills an exhausted backlog.
func (b *backlog) read(cursor Cursor) error {
	refs, more, err := cursor.Next(b.isDelayed)
	if err != nil {
		return err
	}

	b.refs, b.isAtEnd, b.isSynced = refs, !more, false

	return nil
}

// admit takes up to limit records from the backlog, and adds the wanted ones to the window. A record that
// fails stays first, because without its keys no later one can be ordered.
func (f *Follower) admit(ctx context.Context, limit int) error {
	b := &f.backlog

	if len(b.refs) == 0 {
		if err := b.read(f.cursor); err != nil {
			return err
		}
	}

	var scanner domain.RecordScanner

	for ; limit > 0 && len(b.refs) > 0; limit-- {
		ref := b.refs[0]

		rec, err := Scan(&scanner, f.core, ref)

		switch {
		case err != nil:
		case !f.consumer.Wants(rec):
		case f.consumer.NotBefore(rec) > f.core.Clock.UnixMilli():
			b.delay(ref.Shard)
			continue
		default:
			err = f.schedule(ctx, ref, rec)
		}

		if err != nil {
			return err
		}

		b.refs = b.refs[1:]
	}

	return nil
}

func (f *Follower) schedule(ctx context.Context, ref views.Ref, rec *journal.Record) error {
	f.isCaughtUp.Store(false)

	dueSince := max(rec.Stamp, f.consumer.NotBefore(rec))
	if f.window.len() == 0 {
		f.dueSince.Store(dueSince)
	}

	if !f.backlog.isSynced {
		if err := f.consumer.Sync(ctx); err != nil {
			return err
		}

		f.backlog.isSynced = true
		f.window.markSynced()
	}

	keys, err := f.consumer.Keys(rec)
	if err != nil {
		return err
	}

	f.window.add(&task{ref: ref, keys: keys, dueSince: dueSince})

	return nil
}
