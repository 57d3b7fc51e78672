package archive

import (
	"errors"
	"fmt"
	"io/fs"
	"iter"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const (
	// damagedSuffix marks a segment that was replaced. It is kept for diagnosis.
	damagedSuffix = ".damaged"
	// stagedSuffix marks a replacement whose digest is not confirmed yet.
	stagedSuffix = ".staged"
)

// A Source visits consecutive records of another copy of the journal, starting right after a
// sequence. It may stop at any record, and must stop if visit returns an error.
type Source func(after uint64, visit func(seq uint64, record []byte) error) error

// A Repairer rebuilds segments from the records of other copies, whose segment boundaries and
// indexes may differ. It changes nothing unless the rebuilt records have the expected digest.
type Repairer struct {
	// Sources take over from each other, so each record needs only one intact copy.
	Sources []Source
	Index   Indexer
}

// gap is a range of records to rebuild.
type gap struct {
	previous *segment // the intact segment before it
	last     uint64
	digest   uint64 // of the journal up to last
	format   format // of the rebuilt segments
}

// origin stands in for the predecessor of the first segment.
func origin() *segment { return &segment{groups: make([]uint32, Groups)} }

// staging is a set of rebuilt segments under temporary names.
type staging struct {
	fs    vfs.FS
	dir   string
	names []string // final names, in order
}

func stagedName(i int) string { return fmt.Sprint(i, stagedSuffix) }

func (s *staging) path(i int) string { return s.fs.PathJoin(s.dir, stagedName(i)) }

// commit moves the damaged files aside and gives the rebuilt ones their names. A crash in between
// leaves a gap, which is repaired again.
func (s *staging) commit(damaged ...string) error {
	for _, name := range damaged {
		if err := setAside(s.fs, s.dir, name, damagedSuffix); err != nil {
			return err
		}
	}

	for i, name := range s.names {
		if err := s.fs.Rename(s.path(i), s.fs.PathJoin(s.dir, name)); err != nil {
			return err
		}
	}

	return durable.SyncDir(s.fs, s.dir)
}

// discard removes the temporary files, including an unfinished one.
func (s *staging) discard() (err error) {
	for i := range len(s.names) + 1 {
		if failed := s.fs.Remove(s.path(i)); !errors.Is(failed, fs.ErrNotExist) {
			err = errors.Join(err, failed)
		}
	}

	return err
}

// stage rebuilds the records of a gap, which may be empty.
func (r *Repairer) stage(fsys vfs.FS, dir string, missing gap) (*staging, error) {
	if err := durable.MakeDir(fsys, dir); err != nil {
		return nil, err
	}

	staged := &staging{fs: fsys, dir: dir}
	if missing.last <= missing.previous.last {
		return staged, nil
	}

	if err := r.write(staged, missing); err != nil {
		err = fmt.Errorf("%w: records %d to %d in %s cannot be rebuilt: %w", ErrDamaged, missing.previous.last+1, missing.last, dir, err)

		return nil, errors.Join(err, staged.discard())
	}

	return staged, nil
}

func (r *Repairer) write(staged *staging, missing gap) error {
	end, chain := missing.previous.last, missing.previous.chain
	groups := groupsAfter([]*segment{missing.previous})

	pull, stop := iter.Pull2(r.records(end))
	defer stop()

	next := func(_ uint64, e *Entry) error {
		record, err, _ := pull() // the sequence ends only with an error
		if err != nil {
			return err
		}

		err = r.Index(chain, record, e)
		e.Record, chain = record, e.Chain

		return err
	}

	for end < missing.last {
		upTo := min(missing.last, end+SegmentRecordsMax)
		head := header{format: missing.format, first: end + 1, chainBefore: chain}
		last, err := writeSegment(staged.fs, staged.path(len(staged.names)), head, upTo, groups, next, func() {})
		if err != nil {
			return err
		}

		staged.names = append(staged.names, segmentName(end+1, last))
		end = last
	}

	if chain != missing.digest {
		return errors.New("the copy belongs to another journal")
	}

	return nil
}

var errEnoughRecords = errors.New("no more records are needed")

// records yields the records after a sequence, and then an error for the first that no source has.
func (r *Repairer) records(after uint64) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		var failures []error // one for each source that lacks the next record
		wanted := true

		visit := func(seq uint64, record []byte) error {
			after, failures = seq, nil
			if wanted = yield(record, nil); !wanted {
				return errEnoughRecords
			}

			return nil
		}

		for current := 0; len(failures) < len(r.Sources); {
			before := after
			err := r.Sources[current](after, visit)
			if !wanted {
				return
			}

			if err != nil || after == before {
				failures = append(failures, err)
				current = (current + 1) % len(r.Sources)
			}
		}

		yield(nil, errors.Join(fmt.Errorf("no intact copy of record %d is available", after+1), errors.Join(failures...)))
	}
}
