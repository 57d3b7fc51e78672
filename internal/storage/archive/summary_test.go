package archive

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func traceOf(seq uint64) uint64 { return rand.NewPCG(seq, seq).Uint64() | 1 }

// summarized returns a store whose records are stamped with their sequence.
func summarized(t testing.TB, l layout, segments, records uint64, window int64) *Store {
	cfg := l.config(vfs.NewMem())
	cfg.SummaryMillis = window
	s := mustOpen(t, cfg)
	for i := range segments {
		err := s.Write((i+1)*records, func(seq uint64, e *Entry) error {
			*e = Entry{Record: binary.LittleEndian.AppendUint64(nil, seq), Stamp: int64(seq), Number: uint32(seq), Traces: [tracesMax]uint64{traceOf(seq)}}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func TestSummariesHideNoRecord(t *testing.T) { inEachLayout(t, testSummariesHideNoRecord) }

func testSummariesHideNoRecord(t *testing.T, l layout) {
	const segments, records = 9, 50_000 // more than the first summary holds
	written := summarized(t, l, segments, records, 3*records)
	for _, s := range []*Store{written, mustOpen(t, written.cfg)} {
		probed := 0
		for seq := uint64(1); seq <= segments*records; seq += 499 {
			if b, err := s.Newest(nil, traceOf(seq), 0, nil); err != nil || seqOf(b) != seq {
				t.Fatalf("record %d: got %d, %v", seq, seqOf(b), err)
			}
			if candidate(*s.summaries.Load(), segments-1, traceOf(seq<<32)) >= segments-3 {
				probed++
			}
		}
		if probed > 45 {
			t.Errorf("%d of 900 unknown traces reach a recent segment", probed)
		}
	}
}

func TestScanCrossesSegments(t *testing.T) { inEachLayout(t, testScanCrossesSegments) }

func testScanCrossesSegments(t *testing.T, l layout) {
	s := summarized(t, l, 3, 2, 0)
	var got []uint64
	collect := func(b []byte) error {
		got = append(got, seqOf(b))
		return nil
	}
	if err := s.Scan(1, 5, collect); err != nil || fmt.Sprint(got) != "[2 3 4 5]" {
		t.Errorf("got %v, %v", got, err)
	}
	if err := s.Scan(5, 7, collect); !errors.Is(err, ErrNotFound) {
		t.Errorf("beyond the end: %v", err)
	}
	if s.Before(3) != 2 || s.Before(4) != 4 {
		t.Errorf("Before(3) = %d, Before(4) = %d", s.Before(3), s.Before(4))
	}
}

func BenchmarkUnknownTrace(b *testing.B) {
	for _, segments := range []uint64{6, 60} {
		b.Run(fmt.Sprint("segments=", segments), func(b *testing.B) {
			s := summarized(b, allCompressed, segments, 85_000, 1<<40)
			for n := uint64(1 << 32); b.Loop(); n++ {
				if _, err := s.Newest(nil, traceOf(n), 0, nil); !errors.Is(err, ErrNotFound) {
					b.Fatal(err)
				}
			}
		})
	}
}
