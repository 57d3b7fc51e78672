package views

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"math/bits"
	"runtime"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// writeBuffer collects the encoded keys and values of the next commit and sorts them once.
// It holds no pointers and reuses its memory.
type writeBuffer struct {
	data    []byte // pairs, in arrival order
	entries []entry
	scratch []entry // for sort

	prefetched byte // keeps the compiler from removing the loads in prefetch
}

// entry locates a pair in data. It repeats the start of the key, so sorting rarely reads data.
type entry struct {
	prefix      [3]uint64
	from, until uint32
}

// pair is a key's length in one byte, the key, and its encoded value.
type pair []byte

func (p pair) split() (key, value []byte) { return p[1 : 1+p[0]], p[1+p[0]:] }

// add buffers a value. An empty encoding deletes the key, and the last value of a key wins.
func (w *writeBuffer) add(key []byte, v value) pair {
	from := w.appendKey(key)
	w.data = v.appendTo(w.data)
	w.appendEntry(from, key)
	return w.data[from:]
}

// set is add for a value that is already encoded.
func (w *writeBuffer) set(key, encoded []byte) {
	from := w.appendKey(key)
	w.data = append(w.data, encoded...)
	w.appendEntry(from, key)
}

func (w *writeBuffer) appendKey(key []byte) (from int) {
	from = len(w.data)
	w.data = append(append(withRoom(w.data), byte(len(key))), key...)
	return from
}

func (w *writeBuffer) appendEntry(from int, key []byte) {
	var b [24]byte
	copy(b[:], key)
	be := binary.BigEndian
	prefix := [...]uint64{be.Uint64(b[:]), be.Uint64(b[8:]), be.Uint64(b[16:])}
	w.entries = append(withRoom(w.entries), entry{prefix, uint32(from), uint32(len(w.data))})
}

// withRoom doubles a nearly full slice. append alone grows a large slice by a quarter at a time,
// which allocates five times its final size.
func withRoom[T any](s []T) []T {
	if cap(s)-len(s) > len(s)/64 {
		return s
	}
	return append(make([]T, 0, 2*cap(s)), s...)
}

func (w *writeBuffer) reset() { w.data, w.entries = w.data[:0], w.entries[:0] }

func (w *writeBuffer) split(e *entry) (key, value []byte) {
	return pair(w.data[e.from:e.until]).split()
}

// commit writes the buffer as one atomic batch and empties it.
func (w *writeBuffer) commit(db *pebble.DB) error {
	const batchHeader, entryOverhead = 16, 3
	b := db.NewBatchWithSize(batchHeader + len(w.data) + len(w.entries)*entryOverhead)
	err := w.each(func(key, value []byte) error {
		if len(value) == 0 {
			return b.Delete(key, nil)
		}
		return b.Set(key, value, nil)
	})
	if err == nil {
		err = b.Commit(pebble.NoSync)
	}
	w.reset()
	return errors.Join(err, b.Close())
}

// each calls write with the last value of every key, in key order.
func (w *writeBuffer) each(write func(key, value []byte) error) error {
	w.scratch = slices.Grow(w.scratch, len(w.entries))
	w.sort(w.entries)
	for i := range w.entries {
		yield(i)
		if i%prefetchKeys == 0 {
			w.prefetch(w.entries[i:min(i+prefetchKeys+1, len(w.entries))])
		}
		key, value := w.split(&w.entries[i])
		if i+1 < len(w.entries) {
			if next, _ := w.split(&w.entries[i+1]); bytes.Equal(key, next) {
				continue
			}
		}
		if err := write(key, value); err != nil {
			return err
		}
	}
	return nil
}

const prefetchKeys = 64

// prefetch loads scattered pairs into the CPU cache in one loop, so that the misses overlap.
func (w *writeBuffer) prefetch(entries []entry) {
	for i := range entries {
		w.prefetched += w.data[entries[i].from] + w.data[entries[i].until-1]
	}
}

// radixMin is the length below which a comparison sort is faster than a radix pass.
const radixMin = 13

// sort is an MSD radix sort that skips the bits common to all entries.
func (w *writeBuffer) sort(entries []entry) {
	word, shift, ok := leadingDigit(entries)
	if !ok {
		slices.SortFunc(entries, w.compare)
		return
	}
	var offsets [256]uint32
	for i := range entries {
		offsets[byte(entries[i].prefix[word]>>shift)]++
	}
	total := uint32(0)
	for digit, count := range &offsets {
		offsets[digit] = total
		total += count
	}
	unsorted := append(w.scratch, entries...)
	for i := range unsorted {
		digit := byte(unsorted[i].prefix[word] >> shift)
		entries[offsets[digit]] = unsorted[i]
		offsets[digit]++
	}
	if len(entries) > 8*yieldKeys {
		runtime.Gosched()
	}
	from := uint32(0)
	for _, until := range &offsets {
		if until-from > 1 {
			w.sort(entries[from:until])
		}
		from = until
	}
}

// leadingDigit locates the eight bits that start at the first difference between the prefixes.
// It returns false if the prefixes are equal or too few for a radix pass.
func leadingDigit(entries []entry) (word int, shift uint, ok bool) {
	if len(entries) < radixMin {
		return 0, 0, false
	}
	for word, first := range entries[0].prefix {
		var differing uint64
		for i := range entries {
			differing |= entries[i].prefix[word] ^ first
		}
		if differing != 0 {
			return word, uint(max(bits.Len64(differing)-8, 0)), true
		}
	}
	return 0, 0, false
}

// compare orders entries by key, then by arrival.
func (w *writeBuffer) compare(a, b entry) int {
	for i := range a.prefix {
		if a.prefix[i] != b.prefix[i] {
			return cmp.Compare(a.prefix[i], b.prefix[i])
		}
	}
	ka, _ := w.split(&a)
	kb, _ := w.split(&b)
	return cmp.Or(bytes.Compare(ka, kb), cmp.Compare(a.from, b.from))
}

// yieldKeys is the number of keys processed between yields: about 200 µs of work.
const yieldKeys = 1024

// yield lets requests run during a long loop over keys.
func yield(i int) {
	if i%yieldKeys == yieldKeys-1 {
		runtime.Gosched()
	}
}
