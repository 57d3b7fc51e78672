package archive

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// newOrders returns a journal whose records repeat phrases, and fill a block with about 25.
func newOrders(rng *rand.Rand, n int) *journal {
	j := newJournal(rng, n)

	for i := range j.entries {
		e := &j.entries[i]
		for range rng.IntN(30) {
			e.Record = fmt.Appendf(e.Record, `{"product":"p-%d","quantity":%d},`, rng.IntN(50), rng.IntN(3))
		}
	}

	return j
}

// written returns a store with one segment up to each of the ends.
func (j *journal) written(t testing.TB, cfg Config, ends ...uint64) *Store {
	t.Helper()

	s := mustOpen(t, cfg)
	for _, end := range ends {
		if err := s.Write(end, j.next); err != nil {
			t.Fatal(err)
		}
	}

	return s
}

func (s *Store) fileOf(t testing.TB, i int) []byte {
	t.Helper()

	return contents(t, s.cfg.FS, s.cfg.FS.PathJoin(s.cfg.Dir, s.Segments()[i].Name))
}

func (j *journal) checkScan(t *testing.T, s *Store, after, upTo uint64) {
	t.Helper()

	seq := after
	err := s.Scan(after, upTo, func(record []byte) error {
		seq++
		if !bytes.Equal(record, j.entries[seq-1].Record) {
			return fmt.Errorf("record %d differs", seq)
		}

		return nil
	})
	if err != nil || seq != upTo {
		t.Fatalf("scan after %d ended at %d with %v, want %d", after, seq, err, upTo)
	}
}

// The digest is that of the file that v1.6.0 writes.
func TestDefaultFormatIsUnchanged(t *testing.T) {
	t.Parallel()

	j := newJournal(rand.New(rand.NewPCG(1, 2)), 1000)
	file := j.written(t, config(vfs.NewMem()), 100, 1000).fileOf(t, 1)

	const want = "ab674423a96cdf1c5c8b4f6d5f6dbc75db9e31c1ebde6d49b3d320c3086d253b"
	if got := fmt.Sprintf("%x", sha256.Sum256(file)); got != want {
		t.Errorf("digest = %s, want %s", got, want)
	}
}

// Random segment boundaries, formats and record sizes give the results of a plain store.
func TestFormatsAreEquivalent(t *testing.T) {
	t.Parallel()

	const records = 2500
	rng := suite.Rand(t)

	j := newOrders(rng, records)
	for _, size := range []int{blockBytes - 3, blockBytes, dictionaryBytes, RecordBytesMax} {
		record := make([]byte, size)
		for i := range record {
			record[i] = byte(rng.Uint32())
		}

		e := &j.entries[rng.IntN(records)]
		copy(record, e.Record[:8])
		e.Record = record
	}

	var ends []uint64
	for end := uint64(0); end < records; ends = append(ends, end) {
		end = min(end+1+rng.Uint64N(900), records)
	}

	cfg := config(vfs.NewMem())
	cfg.Compress = func() bool { return rng.IntN(4) > 0 }
	mixed, reference := j.written(t, cfg, ends...), j.written(t, config(vfs.NewMem()), ends...)

	j.check(t, mixed)

	for range 30 {
		after := rng.Uint64N(records)
		j.checkScan(t, mixed, after, after+1+rng.Uint64N(records-after))

		var got, want bytes.Buffer
		if err := errors.Join(mixed.Send(&got, after), reference.Send(&want, after)); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(got.Bytes(), want.Bytes()) {
			t.Fatalf("the transfer after record %d differs from that of a plain store", after)
		}
	}

	for i, info := range mixed.Segments() {
		digest, err := ReadSegment(info.Name, bytes.NewReader(mixed.fileOf(t, i)), nil)
		if err != nil || digest != info.Digest {
			t.Errorf("%s: digest = %x, %v; want %x", info.Name, digest, err, info.Digest)
		}
	}

	last := rng.Uint64N(records)
	if err := mixed.Truncate(last, func(_ uint64, record []byte, e *Entry) error { return j.ways(record, e) }); err != nil {
		t.Fatal(err)
	}
	if end, err := verify(cfg.FS, cfg.Dir); err != nil || end != last {
		t.Fatalf("intact up to %d, %v; want %d", end, err, last)
	}
	j.check(t, mixed)
}

func TestCompressedSegmentIsSmallAndDeterministic(t *testing.T) {
	t.Parallel()

	j := newOrders(suite.Rand(t), 2000)
	plainFile := j.written(t, config(vfs.NewMem()), 2000).fileOf(t, 0)
	first := j.written(t, allCompressed.config(vfs.NewMem()), 2000).fileOf(t, 0)
	second := j.written(t, allCompressed.config(vfs.NewMem()), 2000).fileOf(t, 0)

	if len(first) > len(plainFile)/2 {
		t.Errorf("size = %d, want at most half of %d", len(first), len(plainFile))
	}
	if !bytes.Equal(first, second) {
		t.Error("H3: the files differ")
	}
}

// A block of a sale's small records has hundreds, and the ID index spans pages.
func TestCompressedIndexesSpanPages(t *testing.T) {
	t.Parallel()

	j := newJournal(suite.Rand(t), 2500)
	for i := range j.entries {
		e := &j.entries[i]
		e.Record, e.Traces = e.Record[:8], [tracesMax]uint64{7}
	}

	s := j.written(t, allCompressed.config(vfs.NewMem()), 2500)
	j.check(t, s)

	oldest, err := s.Newest(nil, 7, 0, func(record []byte) bool { return seqOf(record) == 1 })
	if err != nil || seqOf(oldest) != 1 {
		t.Errorf("found record %d, %v; want 1", seqOf(oldest), err)
	}
}

func TestDamageInEverySection(t *testing.T) {
	t.Parallel()

	const records = 400
	j := newOrders(suite.Rand(t), records)
	s := j.written(t, allCompressed.config(vfs.NewMem()), records)
	g, intact := (*s.segments.Load())[0], s.fileOf(t, 0)

	type section struct {
		name string
		at   uint64
	}
	sections := []section{{"header", 0}}

	err := g.index[bySeq].visitAll(func(e entry) {
		sections = append(sections,
			section{fmt.Sprint("header of block ", e.key), uint64(e.value)},
			section{fmt.Sprint("data of block ", e.key), uint64(e.value) + blockHeaderBytes})
	})
	if err != nil || len(sections) < 7 {
		t.Fatalf("%d sections, %v; want at least three blocks", len(sections), err)
	}

	for i, table := range g.tables {
		sections = append(sections, section{fmt.Sprint("pages ", i), table.at}, section{fmt.Sprint("first keys ", i), table.firstKeys})
	}
	sections = append(sections, section{"groups", g.groupsAt}, section{"filter", g.filterAt},
		section{"footer", uint64(len(intact) - compressed.footerBytes())}, section{"", uint64(len(intact))})

	for i, current := range sections[:len(sections)-1] {
		t.Run(current.name, func(t *testing.T) {
			end := sections[i+1].at

			for _, at := range []uint64{current.at, (current.at + end) / 2, end - 1} {
				flipped := bytes.Clone(intact)
				flipped[at] ^= 1

				for kind, content := range map[string][]byte{"flipped": flipped, "truncated": intact[:at]} {
					damage(t, j, content, kind, int(at))

					if _, err := ReadSegment(g.name, bytes.NewReader(content), nil); !errors.Is(err, ErrDamaged) {
						t.Errorf("%s at %d: error = %v, want ErrDamaged", kind, at, err)
					}
				}
			}
		})
	}
}

// A repair combines copies, so damage must not hide the other blocks.
func TestDamagedBlockSparesTheOthers(t *testing.T) {
	t.Parallel()

	j := newOrders(suite.Rand(t), 600)
	intact := j.written(t, allCompressed.config(vfs.NewMem()), 600)

	start, err := (*intact.segments.Load())[0].index[bySeq].floor(400)
	if err != nil {
		t.Fatal(err)
	}

	file := intact.fileOf(t, 0)
	file[start.value+blockHeaderBytes+20] ^= 1

	var reports atomic.Int64
	cfg := config(vfs.NewMem())
	cfg.OnDamage = func(string) { reports.Add(1) }
	put(t, cfg.FS, cfg.Dir+"/"+segmentName(1, 600), file)
	s := mustOpen(t, cfg)

	if _, err := s.Record(nil, 400); !errors.Is(err, ErrDamaged) || reports.Load() != 1 {
		t.Errorf("error = %v with %d reports, want ErrDamaged with 1", err, reports.Load())
	}
	j.checkScan(t, s, 0, start.key-1)
	j.checkScan(t, s, 500, 600)

	var sent bytes.Buffer
	if err := s.Send(&sent, 0); !errors.Is(err, ErrDamaged) {
		t.Errorf("send: error = %v, want ErrDamaged", err)
	}

	offer, err := ReadOffer(&sent)
	if err != nil {
		t.Fatal(err)
	}

	received := uint64(0)
	err = offer.Records(&sent, 0, func(seq uint64, _ []byte) error {
		received = seq

		return nil
	})
	if !errors.Is(err, io.EOF) || received != start.key-1 {
		t.Errorf("received up to %d, %v; want %d", received, err, start.key-1)
	}
}

// A misdirected write leaves a block with a valid checksum in the wrong place.
func TestMisplacedBlockIsDamage(t *testing.T) {
	t.Parallel()

	encoder, err := newEncoder(nil)
	if err != nil {
		t.Fatal(err)
	}

	stored := appendBlock(nil, &block{first: 7, content: []byte{1, 'a'}}, encoder)
	cursor := newCursor(compressed, bufio.NewReader(bytes.NewReader(stored)), 6)

	if record, err := cursor.next(); !errors.Is(err, ErrDamaged) {
		t.Errorf("record = %q, %v; want ErrDamaged", record, err)
	}
}

func TestDecompressionIsBounded(t *testing.T) {
	t.Parallel()

	encoder, err := newEncoder(nil)
	if err != nil {
		t.Fatal(err)
	}
	stored := appendBlock(nil, &block{first: 1, content: bytes.Repeat([]byte{1}, 4*contentBytesMax)}, encoder)

	for _, claimed := range []uint32{0, 2, contentBytesMax, 4 * contentBytesMax} {
		binary.LittleEndian.PutUint32(stored[8:], claimed)
		crc32c.Put(stored, stored[checksumBytes:])

		if err := new(block).decode(stored, nil, new(decoderPool)); !errors.Is(err, ErrDamaged) {
			t.Errorf("claiming %d bytes: error = %v, want ErrDamaged", claimed, err)
		}
	}
}

func TestReadsPerLookup(t *testing.T) {
	t.Parallel()

	var reads atomic.Int64
	fsys := errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileReadAt && strings.HasSuffix(op.Path, segmentSuffix) {
			reads.Add(1)
		}

		return nil
	}))

	j := newOrders(rand.New(rand.NewPCG(1, 2)), 1000)
	s := j.written(t, allCompressed.config(fsys), 1000)

	bySequence := func(seq uint64) ([]byte, error) { return s.Record(nil, seq) }
	byNumber := func(seq uint64) ([]byte, error) { return s.ByID(nil, j.entries[seq-1].Group, j.entries[seq-1].Number) }

	for _, step := range []struct {
		name  string
		read  func(uint64) ([]byte, error)
		seq   uint64
		reads int64
	}{
		{"without the dictionary", bySequence, 500, 3},
		{"by sequence", bySequence, 600, 2},
		{"by ID", byNumber, 700, 3},
		{"cached block", bySequence, 700, 0},
	} {
		reads.Store(0)

		record, err := step.read(step.seq)
		if err != nil || seqOf(record) != step.seq || reads.Load() != step.reads {
			t.Errorf("%s: record %d in %d reads, %v; want %d in %d", step.name, seqOf(record), reads.Load(), err, step.seq, step.reads)
		}
	}
}

func TestBlockCacheIsBounded(t *testing.T) {
	t.Parallel()

	for size, want := range map[int]int{1: cachedBlocksMax, RecordBytesMax: cachedBytesMax/RecordBytesMax - 1} {
		var cache blockCache
		owner := new(compressedRecords)

		for seq := range uint64(2 * cachedBlocksMax) {
			cache.add(owner, &block{first: seq, content: make([]byte, size), records: make([][]byte, 1)})
			if cache.find(owner, 0) == nil {
				t.Fatalf("blocks of %d bytes: the most recently used one was evicted", size)
			}
		}

		if len(cache.blocks) != want {
			t.Errorf("blocks of %d bytes: %d are cached, want %d", size, len(cache.blocks), want)
		}
		if cache.find(new(compressedRecords), 0) != nil {
			t.Error("found the block of another segment")
		}
	}
}

// A directory that v1.6.0 can open must stay so.
func TestRepairCompressesOnlyBesideCompressedSegments(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		f := newArchiveFixture(t, l, 20, 40, 60)
		f.flipBit(segmentName(21, 40))

		_, err := f.repairer(f.source(0)).RepairDirectory(f.directory(60))
		f.ok(err)

		if got, want := mustOpen(t, f.cfg).Segments()[1].Compressed, l != allPlain; got != want {
			t.Errorf("compressed = %t, want %t", got, want)
		}
	})
}

func BenchmarkRecord(b *testing.B) {
	const records = 50_000
	rng := rand.New(rand.NewPCG(1, 2))
	j := newOrders(rng, records)

	for _, l := range []layout{allPlain, allCompressed} {
		b.Run(string(l), func(b *testing.B) {
			s := j.written(b, l.config(vfs.NewMem()), records)

			for b.Loop() {
				if _, err := s.Record(nil, 1+rng.Uint64N(records)); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
