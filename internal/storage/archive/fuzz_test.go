package archive

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// Whatever lies on the disk under a segment's name is an error or is read; it never
// ends the process, and nothing is allocated by numbers that the file does not bear out.
func FuzzSegment(f *testing.F) {
	j := newJournal(rand.New(rand.NewPCG(3, 4)), 4)
	name := config(nil).Dir + "/" + segmentName(1, 4)

	isIntact := map[string]bool{}
	for _, l := range []layout{allPlain, allCompressed} {
		fsys := vfs.NewMem()
		if err := mustOpen(f, l.config(fsys)).Write(4, j.next); err != nil {
			f.Fatal(err)
		}

		whole := contents(f, fsys, name)
		isIntact[string(whole)] = true
		f.Add(whole)
		f.Add(whole[:headerBytes+footerBytes])
	}

	f.Fuzz(func(t *testing.T, b []byte) {
		mem := vfs.NewMem()
		put(t, mem, name, b)
		last, verifyErr := verify(mem, config(mem).Dir)
		s, err := Open(config(mem))
		if err != nil {
			if verifyErr == nil {
				t.Fatalf("verified up to %d, but does not open: %v", last, err)
			}
			return
		}
		defer func() { _ = s.Close() }()
		for seq := uint64(1); seq <= 4; seq++ {
			e := &j.entries[seq-1]
			_, recordErr := s.Record(nil, seq)
			_, idErr := s.ByID(nil, e.Group, e.Number)
			_, traceErr := s.Newest(nil, e.Traces[0]+e.Traces[1], 1, nil)
			if isIntact[string(b)] && (recordErr != nil || idErr != nil || traceErr != nil && e.Traces != [2]uint64{}) && e.Traces[0]*e.Traces[1] == 0 {
				t.Fatalf("record %d: %v, %v, %v", seq, recordErr, idErr, traceErr)
			}
		}
	})
}

// The checksum is made to match, so that the input reaches the decompressor.
func FuzzBlock(f *testing.F) {
	dictionary := bytes.Repeat([]byte("an order with lines, "), 50)
	encoder, err := newEncoder(dictionary)
	if err != nil {
		f.Fatal(err)
	}

	for _, record := range [][]byte{{1}, dictionary[3:400], make([]byte, RecordBytesMax)} {
		content := append(binary.AppendUvarint(nil, uint64(len(record))), record...)
		f.Add(appendBlock(nil, &block{first: 1, content: content}, encoder))
	}

	f.Fuzz(func(t *testing.T, input []byte) {
		stored := bytes.Clone(input)
		if len(stored) >= checksumBytes {
			crc32c.Put(stored, stored[checksumBytes:])
		}

		var b block
		err := b.decode(stored, dictionary, new(decoderPool))
		if err != nil && !errors.Is(err, ErrDamaged) {
			t.Fatalf("error = %v, want ErrDamaged", err)
		}
		if err == nil && (len(b.records) == 0 || len(b.content) > contentBytesMax) {
			t.Fatalf("decoded %d records in %d bytes", len(b.records), len(b.content))
		}
	})
}

func FuzzCompressedPage(f *testing.F) {
	seed, _ := appendPage(nil, compressed, 0, []entry{{1, 2}, {1, 3}, {1 << 63, 1 << 31}})
	f.Add(seed)

	f.Fuzz(func(t *testing.T, input []byte) {
		page := make([]byte, pageBytes)
		copy(page, input)

		visited := 0
		err := visitVarintEntries(page, func(entry) bool {
			visited++

			return true
		})

		if want := int(binary.LittleEndian.Uint16(page)); err == nil && visited != want {
			t.Fatalf("visited %d entries, want %d", visited, want)
		}
		if err != nil && !errors.Is(err, ErrDamaged) {
			t.Fatalf("error = %v, want ErrDamaged", err)
		}
	})
}
