package archive

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"testing/iotest"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// archiveFixture is an open store with the records of a journal.
type archiveFixture struct {
	*journal
	t     *testing.T
	cfg   Config
	store *Store
}

// newArchiveFixture writes one segment up to each of the ends.
func newArchiveFixture(t *testing.T, l layout, ends ...uint64) *archiveFixture {
	t.Helper()

	f := &archiveFixture{t: t, journal: newJournal(suite.Rand(t), int(ends[len(ends)-1])), cfg: l.config(vfs.NewCrashableMem())}
	f.cfg.SummaryMillis = 1000
	f.store = mustOpen(t, f.cfg)
	for _, end := range ends {
		f.ok(f.store.Write(end, f.next))
	}

	return f
}

func (f *archiveFixture) ok(err error) {
	f.t.Helper()

	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *archiveFixture) path(name string) string { return f.cfg.FS.PathJoin(f.cfg.Dir, name) }

func (f *archiveFixture) content(name string) []byte {
	f.t.Helper()

	b, err := durable.ReadFile(f.cfg.FS, f.path(name))
	f.ok(err)

	return b
}

func (f *archiveFixture) indexer(_ uint64, record []byte, e *Entry) error {
	return f.next(seqOf(record), e)
}

func TestReadSegmentVisitsEveryRecord(t *testing.T) {
	inEachLayout(t, testReadSegmentVisitsEveryRecord)
}

func testReadSegmentVisitsEveryRecord(t *testing.T, l layout) {
	f, name := newArchiveFixture(t, l, 10, 1000), segmentName(11, 1000)

	matching := 0
	digest, err := ReadSegment(name, bytes.NewReader(f.content(name)), func(seq uint64, record []byte) error {
		if bytes.Equal(record, f.entries[seq-1].Record) {
			matching++
		}

		return nil
	})
	f.ok(err)

	if want := f.entries[999].Chain; matching != 990 || digest != want {
		t.Errorf("%d records with digest %x, want 990 with %x", matching, digest, want)
	}
}

func TestReadSegmentDetectsDamage(t *testing.T) { inEachLayout(t, testReadSegmentDetectsDamage) }

func testReadSegmentDetectsDamage(t *testing.T, l layout) {
	name := segmentName(1, 5)
	intact := newArchiveFixture(t, l, 5).content(name)

	// The step is below the size of the smallest section.
	for at := 0; at < len(intact); at += 11 {
		flipped := bytes.Clone(intact)
		flipped[at] ^= 1

		for kind, content := range map[string][]byte{"flipped": flipped, "truncated": intact[:at]} {
			if _, err := ReadSegment(name, bytes.NewReader(content), nil); !errors.Is(err, ErrDamaged) {
				t.Fatalf("%s at %d: error = %v, want ErrDamaged", kind, at, err)
			}
		}
	}
}

func TestInterruptedDownloadIsNoDamage(t *testing.T) {
	inEachLayout(t, testInterruptedDownloadIsNoDamage)
}

func testInterruptedDownloadIsNoDamage(t *testing.T, l layout) {
	name := segmentName(1, 5)
	start := bytes.NewReader(newArchiveFixture(t, l, 5).content(name)[:100])

	_, err := ReadSegment(name, io.MultiReader(start, iotest.ErrReader(io.ErrUnexpectedEOF)), nil)
	if !errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, ErrDamaged) {
		t.Errorf("error = %v, want only the read error", err)
	}
}
