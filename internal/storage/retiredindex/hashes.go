package retiredindex

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// A key for each code would make compactions several times as costly. A slot's hashes are therefore stored in
// buckets, and a lookup reads a whole one: 5 KB among 52 million codes.
const (
	buckets        = 16
	hashEntryBytes = 6
)

// hashEntry is stored as a 28-bit hash above a 20-bit ordinal.
type hashEntry struct{ hash, ordinal uint32 }

func bucketOf(hash uint32) uint8 { return uint8(hash % buckets) }

func (e hashEntry) appendTo(dst []byte) []byte {
	dst = binary.BigEndian.AppendUint32(dst, e.hash<<4|e.ordinal>>16)
	return binary.BigEndian.AppendUint16(dst, uint16(e.ordinal))
}

func decodeHashEntry(b []byte) hashEntry {
	high := binary.BigEndian.Uint32(b)
	return hashEntry{hash: high >> 4, ordinal: high&0xf<<16 | uint32(binary.BigEndian.Uint16(b[4:]))}
}

// putHashes adds the entries of a commit that ends with the batch in record seq.
func putHashes(write *pebble.Batch, slot uint16, seq uint64, entries []hashEntry) error {
	var values [buckets][]byte

	for _, e := range entries {
		value := &values[bucketOf(e.hash)]
		*value = e.appendTo(*value)
	}

	for bucket, value := range values {
		if len(value) == 0 {
			continue
		}

		if err := write.Set(hashesKey(slot, uint8(bucket), seq), value, nil); err != nil {
			return err
		}
	}

	return nil
}

// eachHash visits the entries of a slot's buckets in [from, to).
func eachHash(db pebble.Reader, slot uint16, from, to uint8, visit func(hashEntry)) error {
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: bucketPrefix(slot, from), UpperBound: bucketPrefix(slot, to)})
	if err != nil {
		return err
	}

	for ok := it.First(); ok; ok = it.Next() {
		value, err := it.ValueAndErr()
		if err == nil && len(value)%hashEntryBytes != 0 {
			err = errors.New("an incomplete hash entry")
		}

		if err != nil {
			return errors.Join(err, it.Close())
		}

		for entry := range slices.Chunk(value, hashEntryBytes) {
			visit(decodeHashEntry(entry))
		}
	}

	return it.Close()
}
