package archive

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A block holds consecutive records of a compressed segment:
//
//	CRC of the rest u32 | compressed bytes u32 | content bytes u32 | plain offset u32 | first u64 |
//	zstd frame
//
// Its content is each record's length, as a uvarint, and the record. The first block of a segment is
// larger, and the start of its content is the dictionary of all others (docs/adr/0086).
const (
	blockHeaderBytes = 24

	// A block ends with the record that fills its content to this size.
	blockBytes      = 16 << 10
	dictionaryBytes = 128 << 10

	contentBytesMax = dictionaryBytes + binary.MaxVarintLen32 + RecordBytesMax
	// compressedBytesMax allows for the framing of content that does not compress.
	compressedBytesMax = contentBytesMax + 1<<10

	dictionaryID = 1
	// windowBytes lets every match of a block reach the start of the dictionary.
	windowBytes = 2 * dictionaryBytes
	// decoderSlackBytes of spare capacity let zstd use its faster copy loop.
	decoderSlackBytes = 64
)

// block is a decompressed block.
type block struct {
	first       uint64 // sequence of its first record
	plainOffset uint64 // where that record would start in a plain segment
	content     []byte
	records     [][]byte // alias content
}

func (b *block) contains(seq uint64) bool {
	return seq >= b.first && seq-b.first < uint64(len(b.records))
}

// plainOffsetOf returns where a record of the block would start in a plain segment.
func (b *block) plainOffsetOf(seq uint64) uint64 {
	offset := b.plainOffset
	for _, record := range b.records[:seq-b.first] {
		offset += frameBytes + uint64(len(record))
	}

	return offset
}

// dictionary returns the dictionary that the first block of a segment defines. It aliases the block.
func (b *block) dictionary() []byte { return b.content[:min(len(b.content), dictionaryBytes)] }

// newEncoder returns an encoder for the blocks that use a dictionary, or for a first block if it is nil.
func newEncoder(dictionary []byte) (*zstd.Encoder, error) {
	options := []zstd.EOption{
		zstd.WithEncoderLevel(zstd.SpeedFastest),
		zstd.WithEncoderConcurrency(1),
		zstd.WithWindowSize(windowBytes),
		zstd.WithEncoderCRC(false),
	}
	if dictionary != nil {
		options = append(options, zstd.WithEncoderDictRaw(dictionaryID, dictionary))
	}

	return zstd.NewWriter(nil, options...)
}

// appendBlock compresses the content of b, and appends the stored block.
func appendBlock(dst []byte, b *block, encoder *zstd.Encoder) []byte {
	start := len(dst)
	dst = append(dst, make([]byte, blockHeaderBytes)...)
	dst = encoder.EncodeAll(b.content, dst)

	le, stored := binary.LittleEndian, dst[start:]
	le.PutUint32(stored[4:], uint32(len(stored)-blockHeaderBytes))
	le.PutUint32(stored[8:], uint32(len(b.content)))
	le.PutUint32(stored[12:], uint32(b.plainOffset))
	le.PutUint64(stored[16:], b.first)
	crc32c.Put(stored, stored[checksumBytes:])

	return dst
}

// readStoredBlock reads the next stored block into buf, without verifying it.
func readStoredBlock(in *bufio.Reader, buf []byte) ([]byte, error) {
	header, err := in.Peek(blockHeaderBytes)
	if err != nil {
		return buf, fmt.Errorf("read a block: %w", err)
	}

	compressedBytes := binary.LittleEndian.Uint32(header[4:])
	if compressedBytes > compressedBytesMax {
		return buf, damaged("length of a block")
	}

	size := blockHeaderBytes + int(compressedBytes)
	buf = slices.Grow(buf[:0], size)[:size]
	_, err = io.ReadFull(in, buf)

	return buf, err
}

// decode verifies and decompresses a stored block into b, reusing its memory.
func (b *block) decode(stored, dictionary []byte, decoders *decoderPool) error {
	le := binary.LittleEndian
	if len(stored) < blockHeaderBytes || le.Uint32(stored) != crc32c.Sum(stored[checksumBytes:]) {
		return damaged("checksum of a block")
	}

	contentBytes := le.Uint32(stored[8:])
	if contentBytes == 0 || contentBytes > contentBytesMax {
		return damaged("content length of a block")
	}

	b.plainOffset = uint64(le.Uint32(stored[12:]))
	b.first = le.Uint64(stored[16:])

	content, err := decoders.decompress(b.content, stored[blockHeaderBytes:], dictionary, int(contentBytes))
	if err != nil {
		return err
	}
	b.content = content

	return b.splitRecords()
}

func (b *block) splitRecords() error {
	b.records = b.records[:0]

	for rest := b.content; len(rest) > 0; {
		size, prefix := binary.Uvarint(rest)
		if prefix <= 0 || size == 0 || size > RecordBytesMax || size > uint64(len(rest)-prefix) {
			return damaged("length of a record")
		}

		end := prefix + int(size)
		b.records = append(b.records, rest[prefix:end:end])
		rest = rest[end:]
	}

	return nil
}

// decoderPool holds idle decoders. They run no goroutines, so they need not be closed. The zero value
// is ready.
type decoderPool struct{ idle sync.Pool }

// decompress returns exactly size bytes in buf, or a larger buffer. It stops at that buffer's
// capacity, whatever the frame claims.
func (p *decoderPool) decompress(buf, frame, dictionary []byte, size int) ([]byte, error) {
	decoder, err := p.acquire(dictionary)
	if err != nil {
		return nil, err
	}
	defer p.idle.Put(decoder)

	content, err := decoder.DecodeAll(frame, slices.Grow(buf[:0], size+decoderSlackBytes))
	if err != nil {
		return nil, damaged("compressed data: " + err.Error())
	}
	if len(content) != size {
		return nil, damaged("content length of a block")
	}

	return content, nil
}

func (p *decoderPool) acquire(dictionary []byte) (decoder *zstd.Decoder, err error) {
	decoder, isIdle := p.idle.Get().(*zstd.Decoder)
	if !isIdle {
		decoder, err = zstd.NewReader(nil,
			zstd.WithDecoderConcurrency(1), zstd.WithDecodeAllCapLimit(true), zstd.WithDecoderMaxMemory(contentBytesMax))
		if err != nil {
			return nil, err
		}
	}

	return decoder, decoder.ResetWithOptions(nil, zstd.WithDecoderDictRaw(dictionaryID, dictionary))
}
