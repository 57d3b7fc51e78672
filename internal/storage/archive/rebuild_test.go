package archive

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// source supplies the journal in runs of seven, except one record.
func (f *archiveFixture) source(lacks uint64) Source {
	return func(after uint64, visit func(uint64, []byte) error) error {
		for seq := after + 1; seq <= min(after+7, uint64(len(f.entries))); seq++ {
			if seq == lacks {
				return ErrDamaged
			}
			if err := visit(seq, f.entries[seq-1].Record); err != nil {
				return err
			}
		}

		return nil
	}
}

func (f *archiveFixture) repairer(sources ...Source) *Repairer {
	return &Repairer{Sources: sources, Index: f.indexer}
}

func (f *archiveFixture) directory(archived uint64) Directory {
	return Directory{FS: f.cfg.FS, Dir: f.cfg.Dir, Archived: archived, Digest: f.entries[archived-1].Chain, Thorough: true}
}

// flipBit damages the first record or block of a segment, and returns the file's new content.
func (f *archiveFixture) flipBit(name string) []byte {
	content := f.content(name)
	content[headerBytes+frameBytes] ^= 1
	f.ok(durable.WriteFile(f.cfg.FS, f.path(name), bytes.Clone(content)))
	f.ok(f.store.files.evict(name))

	return content
}

func (f *archiveFixture) listing() []string {
	names, err := f.cfg.FS.List(f.cfg.Dir)
	f.ok(err)

	return slices.Sorted(slices.Values(names))
}

func TestRepairCombinesDamagedSources(t *testing.T) {
	inEachLayout(t, testRepairCombinesDamagedSources)
}

func testRepairCombinesDamagedSources(t *testing.T, l layout) {
	f, name := newArchiveFixture(t, l, 20, 40, 60), segmentName(21, 40)
	intact, flipped := f.content(name), f.flipBit(name)

	f.ok(f.repairer(f.source(25), f.source(33)).RepairSegment(f.store, name))

	f.check(t, f.store)
	if !bytes.Equal(f.content(name), intact) {
		t.Error("the rebuilt segment differs from the original")
	}
	if !bytes.Equal(f.content(name+damagedSuffix), flipped) {
		t.Error("the damaged file was not kept")
	}
}

func TestFailedRepairChangesNothing(t *testing.T) { inEachLayout(t, testFailedRepairChangesNothing) }

func testFailedRepairChangesNothing(t *testing.T, l layout) {
	f, name := newArchiveFixture(t, l, 20, 40), segmentName(21, 40)
	other := newArchiveFixture(t, l, 40)
	other.entries[39].Chain++
	f.flipBit(name)
	before := f.listing()

	for cause, r := range map[string]*Repairer{
		"no source":       f.repairer(),
		"common damage":   f.repairer(f.source(30), f.source(30)),
		"another journal": other.repairer(other.source(0)),
	} {
		t.Run(cause, func(t *testing.T) {
			if err := r.RepairSegment(f.store, name); !errors.Is(err, ErrDamaged) {
				t.Errorf("error = %v, want ErrDamaged", err)
			}
			if got := f.listing(); !slices.Equal(got, before) {
				t.Errorf("files = %v, want %v", got, before)
			}

			// In a compressed segment, the record shares the damaged block.
			isReadable := !f.store.Segments()[1].Compressed
			if _, err := f.store.Record(nil, 22); isReadable && err != nil {
				t.Errorf("an intact record of the segment: %v", err)
			}
		})
	}
}

func TestRepairDirectory(t *testing.T) { inEachLayout(t, testRepairDirectory) }

func testRepairDirectory(t *testing.T, l layout) {
	first, second, third := segmentName(1, 20), segmentName(21, 40), segmentName(41, 60)
	for name, c := range map[string]struct {
		flipped, removed  []string
		archived, wantEnd uint64
	}{
		"intact":              {nil, nil, 40, 60},
		"both ends":           {[]string{first}, []string{third}, 60, 60},
		"adjacent":            {[]string{second}, []string{first}, 40, 60},
		"everything":          {nil, []string{first, second, third}, 60, 60},
		"across the snapshot": {[]string{second}, nil, 30, 30},
		"after the snapshot":  {nil, []string{second}, 20, 20},
	} {
		t.Run(name, func(t *testing.T) {
			f := newArchiveFixture(t, l, 20, 40, 60)
			for _, name := range c.flipped {
				f.flipBit(name)
			}
			for _, name := range c.removed {
				f.ok(f.cfg.FS.Remove(f.path(name)))
			}

			_, err := f.repairer(f.source(c.archived + 1)).RepairDirectory(f.directory(c.archived))
			f.ok(err)

			s := mustOpen(t, f.cfg)
			if s.Durable() != c.wantEnd {
				t.Errorf("durable = %d, want %d", s.Durable(), c.wantEnd)
			}
			f.check(t, s)
		})
	}
}

func TestRepairSurvivesPowerLoss(t *testing.T) { inEachLayout(t, testRepairSurvivesPowerLoss) }

func testRepairSurvivesPowerLoss(t *testing.T, l layout) {
	f := newArchiveFixture(t, l, 20, 40, 60)
	f.flipBit(segmentName(21, 40))
	repairer, d := f.repairer(f.source(0)), f.directory(60)

	crashes := &photographer{mem: f.cfg.FS.(*vfs.MemFS), rng: suite.Rand(t), store: f.store.Durable}
	d.FS = errorfs.Wrap(crashes.mem, crashes)
	_, err := repairer.RepairDirectory(d)
	f.ok(err)

	for i, crash := range crashes.taken {
		t.Run(fmt.Sprint("point ", i), func(t *testing.T) {
			d.FS = crash.fs
			if _, err := repairer.RepairDirectory(d); err != nil {
				t.Fatal(err)
			}

			if last, err := verify(crash.fs, d.Dir); err != nil || last != 60 {
				t.Errorf("intact up to %d, %v; want 60", last, err)
			}
		})
	}
}

func TestConcurrentRepairReadsAndWrites(t *testing.T) {
	inEachLayout(t, testConcurrentRepairReadsAndWrites)
}

func testConcurrentRepairReadsAndWrites(t *testing.T, l layout) {
	f, name := newArchiveFixture(t, l, 20, 60), segmentName(1, 20)
	f.ok(f.store.Truncate(20, f.indexer))

	var work sync.WaitGroup
	defer work.Wait()

	work.Go(func() {
		for end := uint64(22); end <= 60; end += 2 {
			if err := f.store.Write(end, f.next); err != nil {
				t.Error(err)
			}
		}
	})
	work.Go(func() {
		for range 2000 {
			got, err := f.store.Record(nil, 5)
			if !isDamage(err) && !bytes.Equal(got, f.entries[4].Record) {
				t.Errorf("a read returned neither the record nor damage: %v", err)
			}
		}
	})

	for range 2 * keptVersionsMax {
		f.flipBit(name)
		f.ok(f.repairer(f.source(0)).RepairSegment(f.store, name))
	}
	work.Wait()

	if f.store.Durable() != 60 {
		t.Errorf("durable = %d, want 60", f.store.Durable())
	}
	f.check(t, f.store)
}
