package history

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"sort"

	"github.com/scrip-engine/scrip/internal/crc32c"
)

// A table maps keys to record offsets. Sorted {key u64, offset u32} entries fill 4 KiB pages: 341
// entries and a CRC that also covers the page number. The first key of each page follows, with its
// own CRC. These keys stay in memory, so a lookup reads one page, or two at a boundary.
const (
	pageBytes    = 4096
	entryBytes   = 12
	pageEntries  = (pageBytes - 4) / entryBytes
	pageChecksum = pageBytes - 4
)

// entry maps a key to a record offset.
type entry struct {
	key    uint64
	offset uint32
}

func pagesOf(entries uint64) uint64 { return (entries + pageEntries - 1) / pageEntries }

// appendTable sorts the entries and appends pages and first keys.
func appendTable(dst []byte, entries []entry) []byte {
	slices.SortFunc(entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.offset, b.offset))
	})
	le := binary.LittleEndian
	var firstKeys []byte
	for page := 0; page*pageEntries < len(entries); page++ {
		at := len(dst)
		part := entries[page*pageEntries : min(len(entries), (page+1)*pageEntries)]
		firstKeys = le.AppendUint64(firstKeys, part[0].key)
		for _, e := range part {
			dst = le.AppendUint32(le.AppendUint64(dst, e.key), e.offset)
		}
		dst = append(dst, make([]byte, at+pageChecksum-len(dst))...)
		dst = le.AppendUint32(dst, pageSum(dst[at:], uint64(page)))
	}
	dst = append(dst, firstKeys...)
	return le.AppendUint32(dst, crc32c.Sum(firstKeys))
}

func pageSum(page []byte, number uint64) uint32 {
	var n [8]byte
	binary.LittleEndian.PutUint64(n[:], number)
	return crc32c.Sum(n[:], page[:pageChecksum])
}

type table struct {
	file      io.ReaderAt
	at        uint64
	entries   uint64
	firstKeys []uint64
}

func openTable(file io.ReaderAt, p tableExtent) (t table, err error) {
	t = table{file: file, at: p.at, entries: p.entries, firstKeys: make([]uint64, pagesOf(p.entries))}
	b := make([]byte, len(t.firstKeys)*8+4)
	if _, err := file.ReadAt(b, int64(p.firstKeys)); err != nil {
		return t, err
	}
	if body := b[:len(b)-4]; binary.LittleEndian.Uint32(b[len(body):]) != crc32c.Sum(body) {
		return t, damaged("first keys")
	}
	for i := range t.firstKeys {
		t.firstKeys[i] = binary.LittleEndian.Uint64(b[8*i:])
	}
	if !slices.IsSorted(t.firstKeys) {
		return t, damaged("order of the first keys")
	}
	return t, nil
}

// page reads and verifies one page, into buf.
func (t *table) page(n int, buf *[pageBytes]byte) ([]byte, error) {
	if _, err := t.file.ReadAt(buf[:], int64(t.at)+int64(n)*pageBytes); err != nil {
		return nil, err
	}
	if binary.LittleEndian.Uint32(buf[pageChecksum:]) != pageSum(buf[:], uint64(n)) {
		return nil, damaged(fmt.Sprintf("page %d of an index", n))
	}
	count := min(t.entries-uint64(n)*pageEntries, pageEntries)
	return buf[:count*entryBytes], nil
}

// find appends the offsets for key in record order.
func (t *table) find(key uint64, offsets []uint32) ([]uint32, error) {
	first := sort.Search(len(t.firstKeys), func(i int) bool { return t.firstKeys[i] >= key })
	var buf [pageBytes]byte
	for n := first - 1; n < len(t.firstKeys) && (n < first || t.firstKeys[n] <= key); n++ {
		if n < 0 {
			continue
		}
		page, err := t.page(n, &buf)
		if err != nil {
			return offsets, err
		}
		count := len(page) / entryBytes
		i := sort.Search(count, func(i int) bool { return binary.LittleEndian.Uint64(page[i*entryBytes:]) >= key })
		for ; i < count && binary.LittleEndian.Uint64(page[i*entryBytes:]) == key; i++ {
			offsets = append(offsets, binary.LittleEndian.Uint32(page[i*entryBytes+8:]))
		}
	}
	return offsets, nil
}

// memory is what the table keeps in memory, in bytes.
func (t *table) memory() int64 { return int64(len(t.firstKeys)) * 8 }
