package archive

import (
	"encoding/binary"
	"math"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// An index page has 4 KiB: sorted entries, zeros, and a CRC that also covers the page number.
//
//	plain       341 entries, or the rest: key u64 | value u32
//	compressed  count u16, and for each entry: key minus the previous one, uvarint | value, uvarint
const (
	pageBytes    = 4096
	pageChecksum = pageBytes - checksumBytes

	entryBytes  = 12
	pageEntries = pageChecksum / entryBytes

	pageCountBytes      = 2
	varintEntryBytesMax = binary.MaxVarintLen64 + binary.MaxVarintLen32
	// pageEntriesMin is the fewest entries in a full page of either format.
	pageEntriesMin = (pageChecksum - pageCountBytes) / varintEntryBytesMax
)

// entry is a key and its value in an index. The segment's recordSection interprets the value.
type entry struct {
	key   uint64
	value uint32
}

// pagesOf returns the pages of a plain table.
func pagesOf(entries uint64) uint64 { return (entries + pageEntries - 1) / pageEntries }

func pageSum(page []byte, number uint64) uint32 {
	var n [8]byte
	binary.LittleEndian.PutUint64(n[:], number)

	return crc32c.Sum(n[:], page[:pageChecksum])
}

// appendPage appends a page with as many of the entries as fit, and returns their count.
func appendPage(dst []byte, f format, number uint64, entries []entry) (_ []byte, count int) {
	start := len(dst)
	if f == compressed {
		dst, count = appendVarintEntries(dst, entries)
	} else {
		dst, count = appendFixedEntries(dst, entries)
	}

	dst = append(dst, make([]byte, start+pageChecksum-len(dst))...)

	return binary.LittleEndian.AppendUint32(dst, pageSum(dst[start:], number)), count
}

func appendFixedEntries(dst []byte, entries []entry) (_ []byte, count int) {
	count = min(len(entries), pageEntries)
	for _, e := range entries[:count] {
		dst = binary.LittleEndian.AppendUint64(dst, e.key)
		dst = binary.LittleEndian.AppendUint32(dst, e.value)
	}

	return dst, count
}

func appendVarintEntries(dst []byte, entries []entry) (_ []byte, count int) {
	start := len(dst)
	dst = append(dst, make([]byte, pageCountBytes)...)

	previous := uint64(0)
	for ; count < len(entries) && len(dst)-start+varintEntryBytesMax <= pageChecksum; count++ {
		e := entries[count]
		dst = binary.AppendUvarint(dst, e.key-previous)
		dst = binary.AppendUvarint(dst, uint64(e.value))
		previous = e.key
	}
	binary.LittleEndian.PutUint16(dst[start:], uint16(count))

	return dst, count
}

// visitFixedEntries visits the entries of a plain page until visit returns false.
func visitFixedEntries(page []byte, count uint64, visit func(entry) bool) {
	le := binary.LittleEndian
	for rest := page[:count*entryBytes]; len(rest) > 0; rest = rest[entryBytes:] {
		if !visit(entry{le.Uint64(rest), le.Uint32(rest[8:])}) {
			return
		}
	}
}

// visitVarintEntries visits the entries of a compressed page until visit returns false.
func visitVarintEntries(page []byte, visit func(entry) bool) error {
	rest, key := page[pageCountBytes:pageChecksum], uint64(0)

	for range binary.LittleEndian.Uint16(page) {
		delta, deltaBytes := binary.Uvarint(rest)
		if deltaBytes <= 0 {
			return damaged("key of an index entry")
		}

		value, valueBytes := binary.Uvarint(rest[deltaBytes:])
		if valueBytes <= 0 || value > math.MaxUint32 {
			return damaged("value of an index entry")
		}

		key += delta
		rest = rest[deltaBytes+valueBytes:]

		if !visit(entry{key, uint32(value)}) {
			break
		}
	}

	return nil
}
