package retiredindex

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/bits-and-blooms/bloom/v3"

	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Ten bits and seven probes per hash give 0.8% false positives in a full filter. Each costs one seek.
const (
	bitsPerHash = 10
	probes      = 7
)

// filter is the Bloom filter of one slot. It is replaced when it is full, so a test probes only one.
type filter struct {
	bloom  *bloom.BloomFilter
	words  arena.Words
	hashes int // added so far
}

// newFilter returns an empty filter with room for a third more than n hashes.
func newFilter(n int) *filter { return filterOfWords((n+n/3)*bitsPerHash/64 + 1) }

func filterOfWords(n int) *filter {
	words := arena.NewWords(n)
	return &filter{bloom: bloom.FromWithM(words.Data, uint(64*n), probes), words: words}
}

func (f *filter) hasRoom(n int) bool {
	return f != nil && (f.hashes+n)*bitsPerHash <= 64*len(f.words.Data)
}

func (f *filter) add(hashes []hashEntry) {
	var key [4]byte

	for _, e := range hashes {
		binary.LittleEndian.PutUint32(key[:], e.hash)
		f.bloom.Add(key[:])
	}

	f.hashes += len(hashes)
}

func (f *filter) mayContain(hash uint32) bool {
	var key [4]byte
	binary.LittleEndian.PutUint32(key[:], hash)

	return f != nil && f.bloom.Test(key[:])
}

func (f *filter) free() {
	if f != nil {
		f.words.Free()
	}
}

// encode returns the number of hashes and then the words, each as a little-endian uint64.
func (f *filter) encode() []byte {
	b := binary.LittleEndian.AppendUint64(make([]byte, 0, 8+8*len(f.words.Data)), uint64(f.hashes))
	for _, word := range f.words.Data {
		b = binary.LittleEndian.AppendUint64(b, word)
	}

	return b
}

func decodeFilter(b []byte) (*filter, error) {
	if len(b) < 16 || len(b)%8 != 0 {
		return nil, fmt.Errorf("a filter of %d bytes", len(b))
	}

	f := filterOfWords(len(b)/8 - 1)
	f.hashes = int(binary.LittleEndian.Uint64(b))

	for i := range f.words.Data {
		f.words.Data[i] = binary.LittleEndian.Uint64(b[8+8*i:])
	}

	return f, nil
}

const hashBytes = 4

func appendHashes(dst []byte, entries []hashEntry) []byte {
	for _, e := range entries {
		dst = binary.LittleEndian.AppendUint32(dst, e.hash)
	}

	return dst
}

// addEncoded adds the result of appendHashes.
func (f *filter) addEncoded(hashes []byte) error {
	if len(hashes)%hashBytes != 0 {
		return fmt.Errorf("hashes of %d bytes", len(hashes))
	}

	for key := range slices.Chunk(hashes, hashBytes) {
		f.bloom.Add(key)
	}

	f.hashes += len(hashes) / hashBytes

	return nil
}
