package extsort

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
)

// cursor is a position in a run, between a record's header and its value. Values are read on
// demand, so that only one is in memory.
type cursor struct {
	in         *bufio.Reader
	bytesLeft  int64 // after the current record
	header     [headerBytes]byte
	key        Key
	valueBytes int
}

// queue holds the unfinished runs, with the smallest key last.
type queue []*cursor

// advance reads a cursor's next header and inserts the cursor, unless its run has ended.
func (q *queue) advance(c *cursor) error {
	if c.bytesLeft == 0 {
		return nil
	}

	if _, err := io.ReadFull(c.in, c.header[:]); err != nil {
		return readError(err)
	}
	for i := range c.key {
		c.key[i] = binary.LittleEndian.Uint64(c.header[8*i:])
	}
	c.valueBytes = int(binary.LittleEndian.Uint32(c.header[8*len(c.key):]))
	c.bytesLeft -= int64(headerBytes + c.valueBytes)

	at, _ := slices.BinarySearchFunc(*q, c, func(a, b *cursor) int { return slices.Compare(b.key[:], a.key[:]) })
	*q = slices.Insert(*q, at, c)

	return nil
}

func merge(runs []*io.SectionReader, yield func(Key, []byte) error) error {
	var q queue
	for _, run := range runs {
		if err := q.advance(&cursor{in: bufio.NewReaderSize(run, bufferBytes), bytesLeft: run.Size()}); err != nil {
			return err
		}
	}

	var value []byte
	for len(q) > 0 {
		c := q[len(q)-1]
		q = q[:len(q)-1]

		value = slices.Grow(value[:0], c.valueBytes)[:c.valueBytes]
		if _, err := io.ReadFull(c.in, value); err != nil {
			return readError(err)
		}
		if err := yield(c.key, value); err != nil {
			return err
		}
		if err := q.advance(c); err != nil {
			return err
		}
	}

	return nil
}

// readError does not wrap err, because callers would take an io.EOF for the end of the records.
func readError(err error) error { return fmt.Errorf("read a sorted run: %v", err) }
