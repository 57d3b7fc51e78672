package listindex

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// block holds the distinct values of one class in a segment, in ascending order. Each is encoded as
//
//	length of the prefix shared with the previous value (uvarint)
//	length of the rest (uvarint), and the rest
//	number of rows minus one (byte), and the rows (one byte each)
type block struct {
	class Class
	data  []byte

	// These let a search skip the block.
	lengths  byteSet // modulo 256
	alphabet byteSet
	trigrams []byte // a Bloom filter with one hash function
}

type byteSet [256 / wordBits]uint64

func (s *byteSet) add(b byte)      { s[b/wordBits] |= 1 << (b % wordBits) }
func (s *byteSet) has(b byte) bool { return s[b/wordBits]&(1<<(b%wordBits)) != 0 }

// The trigram filter takes an eighth of a block's size. Random IDs, the worst case, set half of its bits.
const (
	trigramBytes   = 3
	filterDivisor  = 8
	filterBytesMin = 32
)

// newBlock encodes cells, which are distinct and sorted by value.
func newBlock(class Class, cells []cell) block {
	var data, previous []byte

	for len(cells) > 0 {
		value, count := cells[0].value, 1
		for count < len(cells) && bytes.Equal(cells[count].value, value) {
			count++
		}

		shared := sharedPrefix(previous, value)
		data = binary.AppendUvarint(data, uint64(shared))
		data = binary.AppendUvarint(data, uint64(len(value)-shared))
		data = append(data, value[shared:]...)

		data = append(data, byte(count-1))
		for _, c := range cells[:count] {
			data = append(data, c.row)
		}

		previous, cells = value, cells[count:]
	}

	b := block{class: class, data: slices.Clone(data)}
	b.summarize()

	return b
}

func sharedPrefix(a, b []byte) (n int) {
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}

	return n
}

func (b *block) summarize() {
	b.trigrams = make([]byte, max(len(b.data)/filterDivisor, filterBytesMin))

	for r := (blockReader{rest: b.data}); r.next(); {
		b.lengths.add(byte(len(r.value)))

		for i := r.shared; i < len(r.value); i++ {
			b.alphabet.add(r.value[i])

			if start := i + 1 - trigramBytes; start >= 0 {
				index, mask := b.trigramBit(r.value[start:])
				b.trigrams[index] |= mask
			}
		}
	}
}

// trigramBit locates the filter's bit for the first three bytes of text.
func (b *block) trigramBit(text []byte) (index uint64, mask byte) {
	const goldenRatio = 0x9e3779b1

	hash := (uint32(text[0])<<16 | uint32(text[1])<<8 | uint32(text[2])) * goldenRatio
	bit := uint64(hash) * uint64(len(b.trigrams)*8) >> 32

	return bit / 8, 1 << (bit % 8)
}

// mayContain returns false only if no value contains text.
func (b *block) mayContain(text []byte) bool {
	for _, c := range text {
		if !b.alphabet.has(c) {
			return false
		}
	}

	for ; len(text) >= trigramBytes; text = text[1:] {
		if index, mask := b.trigramBit(text); b.trigrams[index]&mask == 0 {
			return false
		}
	}

	return true
}

// mayHave returns false only if no value equals text.
func (b *block) mayHave(text []byte) bool {
	return b.lengths.has(byte(len(text))) && b.mayContain(text)
}

// blockReader decodes a block's values in order.
type blockReader struct {
	rest []byte

	value  []byte // overwritten by next
	shared int    // length of the prefix that value shares with its predecessor
	rows   []byte
}

func (r *blockReader) next() bool {
	data := r.rest
	if len(data) == 0 {
		return false
	}

	shared, n := binary.Uvarint(data)
	length, m := binary.Uvarint(data[n:])
	data = data[n+m:]

	r.shared = int(shared)
	r.value = append(r.value[:shared], data[:length]...)

	count := int(data[length]) + 1
	data = data[length+1:]
	r.rows, r.rest = data[:count], data[count:]

	return true
}
