package views

import (
	"errors"
	"fmt"
	"sync/atomic"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable"

	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/sys/machine"
)

// Pebble tuning. Keys are scattered, so every flush overlaps all data on disk and write
// amplification dominates the cost.
const (
	// One memtable takes writes while the other flushes. At 32 MB, CPU cache misses make inserts a
	// third slower. Memtables grow on demand.
	memTableBytes = 8 << 20
	memTables     = 2
	// Each flush or ingested table adds a sublevel to L0. Pebble compacts L0 at half of
	// mergeFlushes sublevels and stalls writes at stopFlushes. A higher threshold rewrites the
	// level below less often, but a read has more tables to probe.
	mergeFlushes = 64
	stopFlushes  = 96
	// cacheBytes includes the memtables, which Pebble charges to its cache, leaving at least 32 MB
	// for blocks and filters.
	cacheBytes    = memTables*memTableBytes + 32<<20
	manifestBytes = 16 << 20
	// baseBytes matches the volume compacted from L0. tableBytes is small because a table's filter
	// is loaded whole.
	baseBytes  = 128 << 20
	tableBytes = 8 << 20
	// filterBitsPerKey gives 1% false positives. Most lookups are for absent heads.
	filterBitsPerKey = 10
)

// openStore opens the store, recreating it if it is corrupt or incompatible (V6). It sets v.layout.
func (v *Views) openStore() (*pebble.DB, error) {
	fs, dir := v.cfg.FS, v.storeDir()

	// A rebuild must not adopt the damaged store, even if deleting it failed.
	isRebuild := v.layout != layout{}
	v.layout = currentLayout()

	canServe := func(l layout) bool {
		return l == currentLayout() || !isRebuild && (l.hasReports() || v.cfg.DeferReports)
	}

	db, found, err := v.tryStore(dir, v.generation, canServe)
	if err == nil {
		v.layout = found
		return db, nil
	}
	if isSystemError(err) {
		return nil, fmt.Errorf("%s cannot be opened and was left unchanged: %w", dir, err)
	}
	v.log.Warn("views: the directory is unusable; rebuilding", "dir", dir, "error", err)
	v.rebuilds.Add(1)
	v.generation = v.newGeneration() // ignore late errors from the first attempt
	if err := fs.RemoveAll(dir); err != nil {
		return nil, fmt.Errorf("remove views: %w", err)
	}
	if db, found, err = v.tryStore(dir, v.generation, canServe); err == nil {
		v.layout = found
	}
	return db, err
}

// isSystemError reports errors that a rebuild would not fix, such as denied permission or a
// full disk. A missing file counts as corruption.
func isSystemError(err error) bool {
	var errno syscall.Errno
	return errors.As(err, &errno) && errno != syscall.ENOENT
}

// tryStore opens or creates a store, provided that its layout is acceptable.
func (v *Views) tryStore(dir string, generation int, accept func(layout) bool) (*pebble.DB, layout, error) {
	db, err := pebble.Open(dir, v.pebbleOptions(generation))
	if err != nil {
		return nil, layout{}, fmt.Errorf("open views: %w", err)
	}

	initial := layout{index: indexVersion, reports: noReports}
	if !v.cfg.IndexFirst || !accept(initial) {
		initial = currentLayout()
	}

	found, err := readLayout(db, len(v.cfg.Sources), initial)
	if err == nil && !accept(found) {
		err = errIncompatibleStore
	}
	if err == nil {
		err = writeLayout(db, len(v.cfg.Sources), found)
	}
	if err != nil {
		return nil, layout{}, errors.Join(err, db.Close())
	}

	return db, found, nil
}

// newGeneration returns an identifier for a store that is about to be opened.
func (v *Views) newGeneration() int {
	v.lastGeneration++

	return v.lastGeneration
}

func (v *Views) pebbleOptions(generation int) *pebble.Options {
	background := &backgroundErrors{v: v, generation: generation}
	compactions := &compactionPace{sources: v.cfg.Sources}
	files := durable.ManifestFirstFS(durable.WriteBackFS(v.cfg.FS))
	o := &pebble.Options{
		FS:                          v.cfg.Background.Compactions(files, compactions.newCondition()),
		Logger:                      pebbleLog{v},
		FormatMajorVersion:          pebble.FormatNewest,
		BlockPropertyCollectors:     []func() pebble.BlockPropertyCollector{newMinuteCollector},
		MemTableSize:                memTableBytes,
		MemTableStopWritesThreshold: memTables,
		CacheSize:                   cacheBytes,
		MaxManifestFileSize:         manifestBytes,
		MaxOpenFiles:                machine.OpenTables(machine.Descriptors()),
		LBaseMaxBytes:               baseBytes,
		L0CompactionThreshold:       mergeFlushes,
		L0StopWritesThreshold:       stopFlushes,
		// The journal replaces the WAL, and flushes persist whole batches in order (V2).
		DisableWAL:                 true,
		CompactionConcurrencyRange: func() (int, int) { return 1, 1 },
		EventListener: &pebble.EventListener{
			FlushEnd:        background.flushed,
			BackgroundError: background.failed,
			DataCorruption: func(i pebble.DataCorruptionInfo) {
				v.damaged(background.generation, fmt.Errorf("%s: %w", i.Path, pebble.ErrCorruption))
			},
		},
	}
	o.AddEventListener(compactions.listener())
	// An ingestion that is queued behind a memtable is recorded in the WAL, which is disabled.
	o.Experimental.DisableIngestAsFlushable = func() bool { return true }
	// Row blocks are cheaper to write, and most keys are never read.
	o.Experimental.EnableColumnarBlocks = func() bool { return false }
	for i := range o.Levels {
		o.Levels[i].FilterPolicy = bloom.FilterPolicy(filterBitsPerKey)
		// Prefix compression suffices; more is not worth the CPU on two cores.
		o.Levels[i].Compression = func() *sstable.CompressionProfile { return sstable.NoCompression }
	}
	for i := range o.TargetFileSizes {
		o.TargetFileSizes[i] = tableBytes
	}
	return o
}

// backgroundErrors handles background failures, which Pebble would retry forever.
type backgroundErrors struct {
	v          *Views
	generation int
	flush      atomic.Pointer[error] // of the last flush
}

// flushed runs before failed, with the same error. An empty flush is reported as an error only
// here.
func (b *backgroundErrors) flushed(i pebble.FlushInfo) { b.flush.Store(&i.Err) }

// failed exits on a flush failure, which would stall the follower. Other failures trigger a rebuild
// (V6).
func (b *backgroundErrors) failed(err error) {
	if f := b.flush.Load(); f == nil || *f == nil || !errors.Is(err, *f) {
		b.v.damaged(b.generation, err)
		return
	}
	b.v.broken.Do(func() { close(b.v.storeBroken) })
	b.v.cfg.Exit(exitFailStop, fmt.Sprintf("views: flush: %v", err))
}

// closeStore flushes the memtables and closes the store.
func (v *Views) closeStore(db *pebble.DB) error {
	return errors.Join(v.flushStore(db), db.Close())
}

// flushStore makes all commits durable.
func (v *Views) flushStore(db *pebble.DB) error {
	flushed, err := db.AsyncFlush()
	if err == nil {
		select {
		case <-flushed:
		case <-v.storeBroken:
		}
	}
	return err
}

// pebbleLog is Pebble's logger. Fatalf must exit, since Pebble would continue unsafely after a
// failed manifest write.
type pebbleLog struct{ v *Views }

func (p pebbleLog) Infof(string, ...any) {}

func (p pebbleLog) Errorf(format string, args ...any) {
	p.v.log.Error("views: pebble: " + fmt.Sprintf(format, args...))
}

func (p pebbleLog) Fatalf(format string, args ...any) {
	p.v.cfg.Exit(exitFailStop, "views: pebble: "+fmt.Sprintf(format, args...))
}
