package views

import (
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/journal"
)

// snapshot is a consistent view for one query. It owns the lists and iterators that it opens.
type snapshot struct {
	v    *Views
	s    *pebble.Snapshot
	asOf int64
	// behind is set if the snapshot lags a journal.
	behind bool
	lists  []*list
	iters  []*pebble.Iterator
	marks  []watermark // by shard
}

// read runs a query on a snapshot, blocking store replacement meanwhile.
func (v *Views) read(query func(*snapshot) error) error {
	return v.readWith(withOwnOrders, (*snapshot).open, query)
}

// readHistory is read for the history of a customer at checkout. It sets none of asOf, behind and marks,
// which saves a lookup per shard.
func (v *Views) readHistory(query func(*snapshot) error) error {
	open := func(sn *snapshot) error {
		sn.s = sn.v.db.NewSnapshot()
		return nil
	}

	return v.readWith(withoutOwnOrders, open, query)
}

func (v *Views) readWith(exposed exposure, open, query func(*snapshot) error) error {
	v.commitExposed(exposed)

	v.mu.RLock()
	defer v.mu.RUnlock()

	return v.readLocked(open, query)
}

// readLocked runs a query. The caller holds v.mu.
func (v *Views) readLocked(open, query func(*snapshot) error) error {
	if v.closed {
		return ErrClosed
	}
	if v.db == nil {
		return ErrNotReady
	}
	for _, f := range v.followers {
		switch {
		case f.isReady():
		case v.cfg.Scarce():
			return ErrNoRoom
		default:
			return ErrNotReady
		}
	}
	sn := &snapshot{v: v}
	err := open(sn)
	if err == nil {
		err = query(sn)
	}
	err = errors.Join(err, sn.close())
	if pebble.IsCorruptionError(err) || errors.Is(err, errFormat) {
		v.damaged(v.generation, err)
		return errors.Join(ErrNotReady, err)
	}
	return err
}

// open takes the snapshot. asOf is the lowest watermark of the lagging shards; an idle, fully
// indexed shard does not hold it back.
func (sn *snapshot) open() error {
	last := make([]uint64, len(sn.v.followers))
	for i, f := range sn.v.followers {
		last[i] = f.src.LastSeq()
	}
	sn.s = sn.v.db.NewSnapshot()
	sn.marks = make([]watermark, len(last))
	for i := range sn.marks {
		m := &sn.marks[i]
		if err := get(sn.s, watermarkKey(i), m); err != nil {
			return err
		}
		switch {
		case m.seq < last[i]:
			upTo, err := sn.upTo(i, m)
			if err != nil {
				return err
			}
			if !sn.behind || upTo < sn.asOf {
				sn.behind, sn.asOf = true, upTo
			}
		case !sn.behind:
			sn.asOf = max(sn.asOf, m.stamp)
		}
	}
	return nil
}

// upTo returns the time up to which a lagging shard is complete. With nothing indexed, that is just
// before its first record, since 0 would mean complete.
func (sn *snapshot) upTo(shardAt int, m *watermark) (int64, error) {
	if m.seq > 0 {
		return m.stamp, nil
	}
	var first journal.Record
	err := sn.record(shardAt, 1, &first)
	return first.Stamp - 1, err
}

func (sn *snapshot) close() error {
	var errs []error
	for _, l := range sn.lists {
		errs = append(errs, l.close())
	}
	for _, it := range sn.iters {
		errs = append(errs, it.Close())
	}
	return errors.Join(append(errs, sn.s.Close())...)
}

// value decodes a key into v, leaving v zero if it is absent.
func (sn *snapshot) value(key []byte, v value) error { return get(sn.s, key, v) }

// iter is an iterator that closes with the snapshot.
func (sn *snapshot) iter(from, until []byte) (*pebble.Iterator, error) {
	it, err := sn.s.NewIter(&pebble.IterOptions{LowerBound: from, UpperBound: until})
	if err == nil {
		sn.iters = append(sn.iters, it)
	}
	return it, err
}

// lacksList reports, without allocating, that a list is certainly empty.
func (sn *snapshot) lacksList(shard int, s scope, c class) bool {
	return sn.v.followers[shard].exists.Load().lacksLists(s, c)
}

func (sn *snapshot) list(shard int, s scope, c class) (*list, error) {
	l := &list{r: sn.s, prefix: appendList(nil, shard, s, c)}
	var err error
	if !sn.lacksList(shard, s, c) {
		err = sn.value(append(slices.Clip(l.prefix), partHead), &l.head)
	}
	if err == nil {
		sn.lists = append(sn.lists, l)
	}
	return l, err
}

// record reads a journal record that the snapshot covers.
func (sn *snapshot) record(shard int, seq uint64, rec *journal.Record) error {
	if !sn.v.followers[shard].src.Record(seq, rec) {
		return ErrNotReady // the shard is being replaced
	}
	return nil
}
