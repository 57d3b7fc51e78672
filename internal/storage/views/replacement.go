package views

import (
	"errors"
	"fmt"
	"runtime"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/journal"
)

// replacement is a store of the current layout that is built while an outdated one serves.
type replacement struct {
	db         *pebble.DB
	generation int
	shards     []*backfill
}

// backfill projects one journal into a replacement.
type backfill struct {
	p       *projector
	journal journalReader
	rec     journal.Record
}

// openReplacement creates a replacement, or resumes the one that an earlier attempt left. The journals
// must have finished replaying.
func (v *Views) openReplacement() (*replacement, error) {
	r := &replacement{generation: v.newGeneration()}
	dir := v.path(replacementDir)

	var err error
	if r.db, _, err = v.tryStore(dir, r.generation, func(l layout) bool { return l == currentLayout() }); err != nil {
		return nil, err
	}

	for i, src := range v.cfg.Sources {
		b := &backfill{journal: journalReader{src: src}}

		b.p, err = v.resumeProjector(r.db, dir, i)
		if err == nil {
			err = b.p.mark.verify(src, &b.rec)
		}
		if err != nil {
			return nil, errors.Join(err, r.db.Close())
		}

		r.shards = append(r.shards, b)
	}

	return r, nil
}

// step advances each shard by some records, but not beyond its follower. It returns the number of
// records that remain.
func (r *replacement) step(followers []*follower) (remaining uint64, err error) {
	for i, b := range r.shards {
		target := followers[i].projected.Load()

		if err := b.advance(min(target, b.p.mark.seq+stepRecords)); err != nil {
			return 0, err
		}

		remaining += target - min(target, b.p.mark.seq)
	}

	return remaining, nil
}

// commit writes the buffered records of all shards.
func (r *replacement) commit() error {
	for _, b := range r.shards {
		if err := b.p.commit(); err != nil {
			return err
		}
	}

	return nil
}

// advance projects the records up to last, and loads part of the existence filter.
func (b *backfill) advance(last uint64) error {
	if err := b.p.exists.scan(b.p.db); err != nil {
		return err
	}

	for b.p.mark.seq < last {
		if err := b.projectNext(); err != nil {
			return err
		}

		if b.p.mark.seq%yieldRecords == 0 {
			runtime.Gosched()
		}
	}

	return nil
}

// projectNext projects the next record, or one batch of it.
func (b *backfill) projectNext() error {
	seq := b.p.mark.seq + 1
	if !b.journal.read(seq, &b.rec) {
		return fmt.Errorf("%w: shard %d, record %d", errJournalRead, b.p.shard, seq)
	}

	isFull := seq%fullCheckRecords == 0 && b.p.full()
	if isFull || startsBatch(&b.rec) {
		if err := b.p.commit(); err != nil {
			return err
		}
	}

	whole, err := b.p.apply(&b.rec)
	if whole && err == nil {
		b.p.advanceTo(&b.rec)
	}

	return err
}
