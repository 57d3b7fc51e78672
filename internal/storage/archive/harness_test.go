package archive

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// journal is what is kept: record i is entry i-1.
type journal struct{ entries []Entry }

// newJournal makes n records, of which some share a trace.
func newJournal(rng *rand.Rand, n int) *journal {
	j := &journal{}
	numbers := map[uint16]uint32{}
	for i := range n {
		group := uint16(rng.IntN(5)) * 1000
		numbers[group]++
		size := 8 + rng.IntN(200)
		if rng.IntN(20) == 0 {
			size = initialReadBytes - 20 + rng.IntN(40)
		}
		rec := make([]byte, size)
		for k := range rec {
			rec[k] = byte(rng.Uint32())
		}
		binary.LittleEndian.PutUint64(rec, uint64(i)+1)
		e := Entry{Record: rec, Stamp: int64(1000 + i), Group: group, Number: numbers[group], Chain: rng.Uint64()}
		if rng.IntN(3) > 0 {
			e.Traces[0] = 1 + rng.Uint64N(uint64(n))
		}
		if rng.IntN(4) == 0 {
			e.Traces[1] = 1<<40 + rng.Uint64N(10)
		}
		j.entries = append(j.entries, e)
	}
	return j
}

func (j *journal) next(seq uint64, e *Entry) error {
	*e = j.entries[seq-1]
	e.Record = bytes.Clone(e.Record)
	return nil
}

func seqOf(rec []byte) uint64 {
	if len(rec) < 8 {
		return 0
	}
	return binary.LittleEndian.Uint64(rec)
}

func config(fsys vfs.FS) Config { return Config{FS: fsys, Dir: "data/history", Seq: seqOf} }

// layout selects the formats of the segments that a test writes.
type layout string

const (
	allPlain      layout = "plain"
	allCompressed layout = "compressed"
	alternating   layout = "mixed"
)

func (l layout) config(fsys vfs.FS) Config {
	cfg := config(fsys)

	switch l {
	case allCompressed:
		cfg.Compress = func() bool { return true }
	case alternating:
		var segments atomic.Int64
		cfg.Compress = func() bool { return segments.Add(1)%2 == 1 }
	}

	return cfg
}

func inEachLayout(t *testing.T, test func(*testing.T, layout)) {
	t.Parallel()

	for _, l := range []layout{allPlain, allCompressed, alternating} {
		t.Run(string(l), func(t *testing.T) {
			t.Parallel()
			test(t, l)
		})
	}
}

func mustOpen(t testing.TB, cfg Config) *Store {
	t.Helper()
	s, err := Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// check asks for every record in every way, and for some that are not there.
func (j *journal) check(t testing.TB, s *Store) {
	t.Helper()
	last := s.Durable()
	newest := map[uint64]uint64{}
	for seq := uint64(1); seq <= uint64(len(j.entries)); seq++ {
		e := &j.entries[seq-1]
		got, err := s.Record([]byte("x"), seq)
		byID, idErr := s.ByID(nil, e.Group, e.Number)
		if seq > last {
			if !errors.Is(err, ErrNotFound) || !errors.Is(idErr, ErrNotFound) {
				t.Fatalf("record %d of %d: %v, %v", seq, last, err, idErr)
			}
			continue
		}
		if err != nil || idErr != nil || string(got) != "x"+string(e.Record) || !bytes.Equal(byID, e.Record) {
			t.Fatalf("record %d: %v, %v, %d bytes", seq, err, idErr, len(got))
		}
		for _, trace := range e.Traces {
			newest[trace] = seq
		}
	}
	for trace := uint64(1); trace <= uint64(len(j.entries)); trace++ {
		j.checkTrace(t, s, trace, newest[trace])
	}
	for trace := uint64(1 << 40); trace < 1<<40+10; trace++ {
		j.checkTrace(t, s, trace, newest[trace])
	}
}

func (j *journal) checkTrace(t testing.TB, s *Store, trace, want uint64) {
	t.Helper()
	got, err := s.Newest(nil, trace, 1, nil)
	if want == 0 {
		if !errors.Is(err, ErrNotFound) {
			t.Fatalf("trace %d: %v", trace, err)
		}
		return
	}
	if err != nil || seqOf(got) != want {
		t.Fatalf("trace %d: record %d, %v; want %d", trace, seqOf(got), err, want)
	}
}

// verify reads a whole directory. It returns the last record.
func verify(fsys vfs.FS, dir string) (last uint64, err error) {
	names, err := segmentNames(fsys, dir)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	for _, name := range names {
		g, err := verifySegment(fsys, dir, name)
		if err != nil {
			return last, fmt.Errorf("history: %w", err)
		}
		if g.first != last+1 {
			return last, fmt.Errorf("%w: %s does not follow record %d", ErrDamaged, name, last)
		}
		last = g.last
	}
	return last, err
}
