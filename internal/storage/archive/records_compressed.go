package archive

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"runtime"

	"github.com/klauspost/compress/zstd"
)

// blocksPerYield limits the writer to about a millisecond of compression at a time.
const blocksPerYield = 8

// compressedRecords is the record section of a compressed segment. The index by sequence has the first
// record of each block, and a reference is a record's position in the segment.
type compressedRecords struct {
	file  io.ReaderAt
	index table
	first uint64
	end   uint64 // offset

	scanBytes int // the size of each read of a scan

	// First blocks have their own cache, so that other reads do not evict the dictionaries.
	firstBlocks, blocks *blockCache
	decoders            *decoderPool
}

func (c *compressedRecords) byReference(dst []byte, position uint32, seqOf func([]byte) uint64) ([]byte, error) {
	return c.bySequence(dst, c.first+uint64(position), seqOf)
}

func (c *compressedRecords) bySequence(dst []byte, seq uint64, _ func([]byte) uint64) ([]byte, error) {
	b, err := c.blockWith(seq)
	if err != nil {
		return dst, err
	}

	return append(dst, b.records[seq-b.first]...), nil
}

func (c *compressedRecords) blockWith(seq uint64) (*block, error) {
	if b := c.blocks.find(c, seq); b != nil {
		return b, nil
	}

	firstBlock, err := c.firstBlock()
	if err != nil || firstBlock.contains(seq) {
		return firstBlock, err
	}

	// A block seldom exceeds blockBytes once it is compressed, so this is one read.
	cursor, err := c.seek(seq, firstBlock.dictionary(), blockBytes)
	if err != nil {
		return nil, err
	}
	c.blocks.add(c, cursor.block)

	return cursor.block, nil
}

func (c *compressedRecords) firstBlock() (*block, error) {
	if b := c.firstBlocks.find(c, c.first); b != nil {
		return b, nil
	}

	cursor, err := c.seek(c.first, nil, dictionaryBytes)
	if err != nil {
		return nil, err
	}
	c.firstBlocks.add(c, cursor.block)

	return cursor.block, nil
}

func (c *compressedRecords) from(seq uint64) (recordCursor, uint64, error) {
	var dictionary []byte
	if seq != c.first {
		firstBlock, err := c.firstBlock()
		if err != nil {
			return nil, 0, err
		}
		dictionary = firstBlock.dictionary()
	}

	cursor, err := c.seek(seq, dictionary, c.scanBytes)
	if err != nil {
		return nil, 0, err
	}

	return cursor, cursor.block.plainOffsetOf(seq), nil
}

// seek returns a cursor at a record, with its block loaded. The segment's first record needs no
// dictionary.
func (c *compressedRecords) seek(seq uint64, dictionary []byte, bufferBytes int) (*blockCursor, error) {
	start, err := c.locate(seq)
	if err != nil {
		return nil, err
	}

	in, err := readSection(c.file, uint64(start.value), c.end, bufferBytes)
	if err != nil {
		return nil, err
	}

	cursor := &blockCursor{in: in, seq: start.key, dictionary: dictionary, decoders: c.decoders}
	if err := cursor.loadBlock(); err != nil {
		return nil, err
	}
	if !cursor.block.contains(seq) {
		return nil, damaged(fmt.Sprintf("no block with record %d", seq))
	}
	cursor.seq = seq

	return cursor, nil
}

// locate returns the first sequence and the offset of the block with a record.
func (c *compressedRecords) locate(seq uint64) (entry, error) {
	if seq == c.first {
		return entry{seq, headerBytes}, nil
	}

	return c.index.floor(seq)
}

// blockCursor reads the records of consecutive blocks.
type blockCursor struct {
	in         *bufio.Reader
	seq        uint64 // of the next record
	dictionary []byte // nil before the first block of a segment
	decoders   *decoderPool
	bytes      uint64

	block  *block // reused for the next one
	stored []byte
}

func (c *blockCursor) next() ([]byte, error) {
	if c.block == nil || !c.block.contains(c.seq) {
		if err := c.loadBlock(); err != nil {
			return nil, err
		}
	}

	record := c.block.records[c.seq-c.block.first]
	c.seq++

	return record, nil
}

// loadBlock reads the next block, which must start with the next record.
func (c *blockCursor) loadBlock() (err error) {
	switch {
	case c.block == nil:
		c.block = new(block)
	case c.dictionary == nil:
		c.dictionary = bytes.Clone(c.block.dictionary())
	}

	if c.stored, err = readStoredBlock(c.in, c.stored); err != nil {
		return err
	}
	c.bytes += uint64(len(c.stored))

	if err := c.block.decode(c.stored, c.dictionary, c.decoders); err != nil {
		return fmt.Errorf("record %d: %w", c.seq, err)
	}
	if c.block.first != c.seq {
		return damaged(fmt.Sprintf("a block starts with record %d instead of %d", c.block.first, c.seq))
	}

	return nil
}

func (c *blockCursor) consumed() (uint64, error) {
	if c.block != nil && c.block.contains(c.seq) {
		return 0, damaged("records after the last one")
	}

	return c.bytes, nil
}

// blockEncoder writes the records of a compressed segment.
type blockEncoder struct {
	first   uint64
	index   []entry
	pending block
	encoder *zstd.Encoder // with the dictionary; nil until the first block is written
}

func (e *blockEncoder) add(out *output, seq, plainOffset uint64, record []byte) (uint32, error) {
	if e.endsBefore(record) {
		if err := e.writePending(out); err != nil {
			return 0, err
		}
	}

	b := &e.pending
	if len(b.content) == 0 {
		b.first, b.plainOffset = seq, plainOffset
	}
	b.content = binary.AppendUvarint(b.content, uint64(len(record)))
	b.content = append(b.content, record...)

	return uint32(seq - e.first), nil
}

// endsBefore reports whether a record belongs in a new block.
func (e *blockEncoder) endsBefore(record []byte) bool {
	size := len(e.pending.content)
	if isFirstBlock := len(e.index) == 0; isFirstBlock {
		return size >= dictionaryBytes
	}

	// Reading a small record should not decompress a large one.
	isLarge := len(record) >= blockBytes

	return size >= blockBytes || isLarge
}

// writePending writes a block that further records follow.
func (e *blockEncoder) writePending(out *output) (err error) {
	if err := e.write(out); err != nil {
		return err
	}

	if isFirstBlock := len(e.index) == 1; isFirstBlock {
		e.encoder, err = newEncoder(bytes.Clone(e.pending.dictionary()))
	}
	e.pending.content = e.pending.content[:0]

	if len(e.index)%blocksPerYield == 0 {
		runtime.Gosched() // yield to redemptions
	}

	return err
}

func (e *blockEncoder) write(out *output) (err error) {
	encoder := e.encoder
	if encoder == nil {
		if encoder, err = newEncoder(nil); err != nil {
			return err
		}
	}

	e.index = append(e.index, entry{e.pending.first, uint32(out.offset())})
	out.buf = appendBlock(out.buf, &e.pending, encoder)

	return nil
}

func (e *blockEncoder) finish(out *output) ([]entry, error) {
	err := e.write(out)

	return e.index, err
}
