package archive

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// counting counts the files that are open for reading.
type counting struct {
	vfs.FS
	open, most atomic.Int64
}

func (c *counting) Open(name string, o ...vfs.OpenOption) (vfs.File, error) {
	f, err := c.FS.Open(name, o...)
	if err != nil {
		return nil, err
	}
	for n := c.open.Add(1); ; {
		most := c.most.Load()
		if n <= most || c.most.CompareAndSwap(most, n) {
			return &counted{File: f, of: c}, nil
		}
	}
}

type counted struct {
	vfs.File
	of *counting
}

func (f *counted) Close() error {
	f.of.open.Add(-1)
	return f.File.Close()
}

// Without it: every segment takes a descriptor for ever, and after some months the
// process may open no more files, or not start.
func TestOpenSegmentsAreLimited(t *testing.T) { inEachLayout(t, testOpenSegmentsAreLimited) }

func testOpenSegmentsAreLimited(t *testing.T, l layout) {
	const segments, each = 5 * openFilesMax, 3
	j := newJournal(suite.Rand(t), segments*each)
	disk := &counting{FS: vfs.NewMem()}
	s, err := Open(l.config(disk))
	if err != nil {
		t.Fatal(err)
	}
	for i := range uint64(segments) {
		if err := s.Write((i+1)*each, j.next); err != nil {
			t.Fatal(err)
		}
	}
	var readers sync.WaitGroup
	for range 2 * openFilesMax { // more than there are places
		readers.Go(func() { j.check(t, s) })
	}
	readers.Wait()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	j.check(t, mustOpen(t, l.config(disk)))
	// The directory itself is opened beside the segments, to be listed.
	if most := disk.most.Load(); most > openFilesMax+1 {
		t.Errorf("%d files of %d segments were open", most, segments)
	}
	if left := disk.open.Load(); left > openFilesMax {
		t.Errorf("%d files are open", left)
	}
}
