package crc32c

import (
	"encoding/binary"
	"hash/crc32"
)

var table = crc32.MakeTable(crc32.Castagnoli)

// Sum returns the checksum of the concatenated parts.
func Sum(parts ...[]byte) (sum uint32) {
	for _, p := range parts {
		sum = crc32.Update(sum, table, p)
	}
	return sum
}

// Add extends sum with more.
func Add(sum uint32, more []byte) uint32 { return crc32.Update(sum, table, more) }

// Put writes the checksum of the parts into the first four bytes of dst, little endian.
func Put(dst []byte, parts ...[]byte) { binary.LittleEndian.PutUint32(dst, Sum(parts...)) }
