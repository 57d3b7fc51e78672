package archive

import (
	"bufio"
	"errors"
	"fmt"
	"io"
)

// initialReadBytes covers most records in a single read.
const initialReadBytes = 512

// plainRecords is the record section of a plain segment. The index by sequence has every record, and
// a reference is the offset of a record's frame.
type plainRecords struct {
	file        io.ReaderAt
	index       table
	first, last uint64
	end         uint64 // offset
	scanBytes   int    // the size of each read of a scan
}

func (p *plainRecords) bySequence(dst []byte, seq uint64, seqOf func([]byte) uint64) ([]byte, error) {
	offset, err := p.offsetOf(seq)
	if err != nil {
		return dst, err
	}

	return p.byReference(dst, offset, seqOf)
}

func (p *plainRecords) offsetOf(seq uint64) (uint32, error) {
	if seq == p.first {
		return headerBytes, nil
	}

	found, err := p.index.floor(seq)
	if err == nil && found.key != seq {
		err = damaged(fmt.Sprintf("no index entry for record %d", seq))
	}

	return found.value, err
}

// byReference needs seqOf because the checksum of a frame covers the sequence.
func (p *plainRecords) byReference(dst []byte, offset uint32, seqOf func([]byte) uint64) ([]byte, error) {
	withFrame, err := p.appendFrameAt(dst, uint64(offset))
	if err != nil {
		return dst, err
	}

	frame := withFrame[len(dst):]
	seq := seqOf(frame[frameBytes:])
	record, err := decodeFrame(frame, seq)
	if err != nil || seq < p.first || seq > p.last {
		return dst, errors.Join(err, damaged("sequence of a record"))
	}

	return append(withFrame[:len(dst)], record...), nil
}

func (p *plainRecords) appendFrameAt(dst []byte, offset uint64) ([]byte, error) {
	if offset < headerBytes || offset >= p.end {
		return nil, damaged("record offset")
	}

	start, guess := len(dst), int(min(initialReadBytes, p.end-offset))
	dst = append(dst, make([]byte, guess)...)
	if err := readFull(p.file, dst[start:], int64(offset)); err != nil {
		return nil, err
	}

	size, err := frameSize(dst[start:])
	if err != nil || offset+uint64(size) > p.end {
		return nil, errors.Join(err, damaged("end of a record"))
	}
	if size <= guess {
		return dst[:start+size], nil
	}

	dst = append(dst, make([]byte, size-guess)...)

	return dst, readFull(p.file, dst[start+guess:], int64(offset)+int64(guess))
}

func (p *plainRecords) from(seq uint64) (recordCursor, uint64, error) {
	offset, err := p.offsetOf(seq)
	if err != nil {
		return nil, 0, err
	}

	in, err := readSection(p.file, uint64(offset), p.end, p.scanBytes)

	return &frameCursor{in: in, seq: seq}, uint64(offset), err
}

// frameCursor reads framed records, from a plain segment or from a peer.
type frameCursor struct {
	in    *bufio.Reader
	seq   uint64 // of the next record
	bytes uint64
	frame []byte
}

func (c *frameCursor) next() (record []byte, err error) {
	if c.frame, err = readFrame(c.in, c.frame); err != nil {
		return nil, err
	}

	record, err = decodeFrame(c.frame, c.seq)
	c.seq++
	c.bytes += uint64(len(c.frame))

	return record, err
}

func (c *frameCursor) consumed() (uint64, error) { return c.bytes, nil }

// readFrame reads the next frame into buf.
func readFrame(in *bufio.Reader, buf []byte) ([]byte, error) {
	head, err := in.Peek(frameBytes)
	if err != nil {
		return buf, fmt.Errorf("read a record: %w", err)
	}

	size, err := frameSize(head)
	if err != nil {
		return buf, err
	}

	if cap(buf) < size {
		buf = make([]byte, size)
	}
	buf = buf[:size]
	_, err = io.ReadFull(in, buf)

	return buf, err
}

// frameEncoder writes the records of a plain segment.
type frameEncoder struct{ index []entry }

func (e *frameEncoder) add(out *output, seq, offset uint64, record []byte) (uint32, error) {
	e.index = append(e.index, entry{seq, uint32(offset)})
	out.buf = appendFrame(out.buf, seq, record)

	return uint32(offset), nil
}

func (e *frameEncoder) finish(*output) ([]entry, error) { return e.index, nil }
