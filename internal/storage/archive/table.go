package archive

import (
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"sort"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A table is an index of a segment: pages of sorted entries (page.go), and then the first key of each
// page, with their own CRC. These keys stay in memory, so a lookup reads one page, or two at a boundary.
type table struct {
	file      io.ReaderAt
	format    format
	at        uint64
	entries   uint64
	firstKeys []uint64
}

// appendTable appends the pages and first keys of sorted entries. It returns the number of pages.
func appendTable(dst []byte, f format, entries []entry) (_ []byte, pages uint64) {
	dst = slices.Grow(dst, (len(entries)/pageEntries+2)*pageBytes)

	var firstKeys []byte
	for count := 0; len(entries) > 0; entries = entries[count:] {
		firstKeys = binary.LittleEndian.AppendUint64(firstKeys, entries[0].key)
		dst, count = appendPage(dst, f, pages, entries)
		pages++
	}

	dst = append(dst, firstKeys...)

	return binary.LittleEndian.AppendUint32(dst, crc32c.Sum(firstKeys)), pages
}

func openTable(file io.ReaderAt, f format, p tableExtent) (t table, err error) {
	t = table{file: file, format: f, at: p.at, entries: p.entries, firstKeys: make([]uint64, p.pages())}

	b := make([]byte, len(t.firstKeys)*8+checksumBytes)
	if _, err := file.ReadAt(b, int64(p.firstKeys)); err != nil {
		return t, err
	}
	if err := checkSection("first keys", b); err != nil {
		return t, err
	}

	for i := range t.firstKeys {
		t.firstKeys[i] = binary.LittleEndian.Uint64(b[8*i:])
	}
	if !slices.IsSorted(t.firstKeys) {
		return t, damaged("order of the first keys")
	}

	return t, nil
}

// visitPage reads one page into buf, verifies it, and visits its entries until visit returns false.
func (t *table) visitPage(n int, buf *[pageBytes]byte, visit func(entry) bool) error {
	if _, err := t.file.ReadAt(buf[:], int64(t.at)+int64(n)*pageBytes); err != nil {
		return err
	}
	if binary.LittleEndian.Uint32(buf[pageChecksum:]) != pageSum(buf[:], uint64(n)) {
		return damaged(fmt.Sprintf("page %d of an index", n))
	}

	if t.format == compressed {
		return visitVarintEntries(buf[:], visit)
	}

	visitFixedEntries(buf[:], min(t.entries-uint64(n)*pageEntries, pageEntries), visit)

	return nil
}

// visitAll visits every entry in key order.
func (t *table) visitAll(visit func(entry)) error {
	var buf [pageBytes]byte
	visitAndContinue := func(e entry) bool {
		visit(e)

		return true
	}

	for n := range t.firstKeys {
		if err := t.visitPage(n, &buf, visitAndContinue); err != nil {
			return err
		}
	}

	return nil
}

// find appends the values for key in record order.
func (t *table) find(key uint64, values []uint32) ([]uint32, error) {
	collect := func(e entry) bool {
		if e.key == key {
			values = append(values, e.value)
		}

		return e.key <= key
	}

	// The page before the first one that starts with the key may end with it.
	first, _ := slices.BinarySearch(t.firstKeys, key)

	var buf [pageBytes]byte
	for n := max(first-1, 0); n < len(t.firstKeys) && t.firstKeys[n] <= key; n++ {
		if err := t.visitPage(n, &buf, collect); err != nil {
			return values, err
		}
	}

	return values, nil
}

// floor returns the last entry with a key up to the given one. A table without one is damaged.
func (t *table) floor(key uint64) (found entry, err error) {
	n := sort.Search(len(t.firstKeys), func(i int) bool { return t.firstKeys[i] > key }) - 1
	if n < 0 {
		return found, damaged(fmt.Sprintf("no index entry up to %d", key))
	}

	var buf [pageBytes]byte
	err = t.visitPage(n, &buf, func(e entry) bool {
		if e.key <= key {
			found = e
		}

		return e.key < key
	})

	return found, err
}

// memory is what the table keeps in memory, in bytes.
func (t *table) memory() int64 { return int64(len(t.firstKeys)) * 8 }
