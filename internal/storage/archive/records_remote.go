package archive

import (
	"errors"
	"fmt"
	"sync/atomic"
)

// remoteRecords is the record section of a segment without a readable file. The local index resolves
// every lookup to a sequence, so the other copy may have any boundaries and format.
type remoteRecords struct {
	fetch       func(after uint64, bytes int, visit func(seq uint64, record []byte) error) error
	format      format
	index       table // by sequence
	first, last uint64
	blocks      *blockCache
	moved       *atomic.Bool // of the index file
}

func (r *remoteRecords) bySequence(dst []byte, seq uint64, _ func([]byte) uint64) ([]byte, error) {
	b := r.blocks.find(r, seq)
	if b == nil {
		var err error
		if b, err = r.fetchBlock(seq, blockBytes); err != nil {
			return dst, err
		}

		r.blocks.add(r, b)
	}

	return append(dst, b.records[seq-b.first]...), nil
}

func (r *remoteRecords) byReference(dst []byte, reference uint32, seqOf func([]byte) uint64) ([]byte, error) {
	seq, err := sequenceAt(r.format, r.index, r.first, r.last, reference)
	if err != nil {
		return dst, err
	}

	return r.bySequence(dst, seq, seqOf)
}

// from reports the offset of the first record, since those of the others are unknown.
func (r *remoteRecords) from(seq uint64) (recordCursor, uint64, error) {
	return &remoteCursor{section: r, seq: seq}, headerBytes, nil
}

// fetchBlock returns about the given bytes of the segment's records, starting with seq.
func (r *remoteRecords) fetchBlock(seq uint64, bytes int) (*block, error) {
	if r.fetch == nil {
		return nil, unavailable(errors.New("no other copy is configured"))
	}

	b := &block{first: seq}

	var ends []int

	err := r.fetch(seq-1, bytes, func(next uint64, record []byte) error {
		if want := seq + uint64(len(ends)); next <= r.last && next == want {
			b.content = append(b.content, record...)
			ends = append(ends, len(b.content))
		}

		return nil
	})
	if len(ends) == 0 && r.moved.Load() {
		return nil, errMoved
	}
	if len(ends) == 0 {
		return nil, unavailable(errors.Join(fmt.Errorf("record %d was not received", seq), err))
	}

	start := 0
	for _, end := range ends {
		b.records = append(b.records, b.content[start:end])
		start = end
	}

	return b, nil
}

// remoteCursor reads consecutive records of a remoteRecords, without caching them.
type remoteCursor struct {
	section *remoteRecords
	seq     uint64 // of the next record
	block   *block
}

func (c *remoteCursor) next() (record []byte, err error) {
	if c.block == nil || !c.block.contains(c.seq) {
		if c.block, err = c.section.fetchBlock(c.seq, remoteScanBytes); err != nil {
			return nil, err
		}
	}

	record = c.block.records[c.seq-c.block.first]
	c.seq++

	return record, nil
}

func (c *remoteCursor) consumed() (uint64, error) { return 0, errors.ErrUnsupported }
