package archive

import (
	"errors"
	"fmt"
	"sort"
)

// SequenceOf returns the sequence of the record that ByID reads. It needs only the index, so it works
// while remote records are unavailable.
func (s *Store) SequenceOf(group uint16, number uint32) (seq uint64, err error) {
	err = s.read(func(all []*segment) error {
		g := segmentWithID(all, group, number)
		if g == nil {
			return ErrNotFound
		}

		references, err := g.index[byID].find(idKey(group, number), nil)
		if err == nil && len(references) == 0 {
			return ErrNotFound
		}

		if err == nil {
			seq, err = sequenceAt(g.format, g.index[bySeq], g.first, g.last, references[len(references)-1])
		}
		if err != nil {
			return s.observe(g, fmt.Errorf("segment %s: %w", g.name, err))
		}

		return nil
	})

	return seq, err
}

// segmentWithID returns the only segment that can have an ID, or nil.
func segmentWithID(all []*segment, group uint16, number uint32) *segment {
	if group >= Groups {
		return nil
	}

	i := sort.Search(len(all), func(i int) bool { return all[i].groups[group] >= number })
	if i == len(all) {
		return nil
	}

	return all[i]
}

// sequenceAt resolves a reference of a segment's ID or trace index, given its index by sequence. In a
// plain segment the reference is an offset, and offsets ascend with sequences.
func sequenceAt(f format, index table, first, last uint64, reference uint32) (seq uint64, err error) {
	if f == compressed {
		return first + uint64(reference), nil
	}

	count := int(last - first + 1)

	i := sort.Search(count, func(i int) bool {
		found, failure := index.floor(first + uint64(i))
		err = errors.Join(err, failure)

		return failure != nil || found.value >= reference
	})
	if err == nil && i == count {
		err = damaged("record offset")
	}

	return first + uint64(i), err
}
