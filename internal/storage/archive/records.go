package archive

import "bufio"

// recordSection reads the records of an open segment. There is one implementation for each format.
type recordSection interface {
	// bySequence appends a record of the segment to dst.
	bySequence(dst []byte, seq uint64, seqOf func([]byte) uint64) ([]byte, error)
	// byReference appends the record that an entry of the ID or trace index refers to.
	byReference(dst []byte, reference uint32, seqOf func([]byte) uint64) ([]byte, error)
	// from returns a cursor at a record of the segment, and the record's offset in a plain segment.
	from(seq uint64) (cursor recordCursor, plainOffset uint64, err error)
}

// recordCursor reads and verifies consecutive records.
type recordCursor interface {
	// next returns the next record, which is valid until the following call.
	next() ([]byte, error)
	// consumed returns the bytes that were taken from the input. It fails if they hold further records.
	consumed() (bytes uint64, err error)
}

// newCursor returns a cursor over a whole record section, whose first record is first.
func newCursor(f format, in *bufio.Reader, first uint64) recordCursor {
	if f == compressed {
		return &blockCursor{in: in, seq: first, decoders: new(decoderPool)}
	}

	return &frameCursor{in: in, seq: first}
}

// visitRecords visits the records from first, where the cursor must be, to last.
func visitRecords(cursor recordCursor, first, last uint64, visit func(seq uint64, record []byte) error) error {
	for seq := first; seq <= last; seq++ {
		record, err := cursor.next()
		if err != nil {
			return err
		}

		if err := visit(seq, record); err != nil {
			return err
		}
	}

	return nil
}

// recordEncoder lays out the record section of a new segment, and its index by sequence.
type recordEncoder interface {
	// add encodes the next record, and returns its reference for the other indexes.
	add(out *output, seq, plainOffset uint64, record []byte) (reference uint32, err error)
	// finish ends the section, and returns the entries of the index by sequence.
	finish(out *output) ([]entry, error)
}

func newRecordEncoder(f format, first uint64) recordEncoder {
	if f == compressed {
		return &blockEncoder{first: first}
	}

	return &frameEncoder{}
}
