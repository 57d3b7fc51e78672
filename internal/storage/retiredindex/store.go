package retiredindex

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable"

	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/storage/pace"
)

const (
	memTableBytes = 8 << 20
	// cacheBytes includes two memtables, which Pebble charges to its cache.
	cacheBytes = 2*memTableBytes + 8<<20
	// A pass over the slots adds one sublevel to L0, which overlaps the whole store. Pebble compacts L0 at
	// half of mergePasses sublevels, so most passes rewrite nothing. It stalls writes at stopPasses.
	mergePasses = 24
	stopPasses  = 48
	// A large base level needs few others below it.
	baseBytes  = 1 << 30
	tableBytes = 8 << 20
	// tableFilterBits spares most tables the lookup of a page.
	tableFilterBits = 10
	// openFilesMax leaves the descriptors to the log, the views and the archive.
	openFilesMax = 128

	positionBytes = 16
)

// load opens an existing store and reads its chains, or deletes it if it is damaged. The caller holds mu
// and the turn.
func (x *Index) load() error {
	if _, err := x.cfg.FS.Stat(x.cfg.Dir); errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	err := x.openStore()
	for chain := uint16(0); err == nil && chain < retired.Chains; chain++ {
		err = x.loadChain(chain)
	}

	switch {
	case err == nil:
		return nil
	case isSystemError(err):
		return errors.Join(fmt.Errorf("%s cannot be opened and was left unchanged: %w", x.cfg.Dir, err), x.unload())
	}

	return x.discard(err)
}

// isSystemError reports errors that a rebuild would not fix, such as denied permission or a full disk.
func isSystemError(err error) bool {
	errno, isErrno := errors.AsType[syscall.Errno](err)
	return isErrno && errno != syscall.ENOENT
}

func (x *Index) loadChain(number uint16) error {
	position, err := get(x.db, keyOf(number, kindPosition))
	if position == nil {
		return err
	}

	if len(position) != positionBytes {
		return fmt.Errorf("a position of %d bytes", len(position))
	}

	f, err := x.loadFilter(number)
	if err != nil {
		return err
	}

	c := &x.chains[number]
	c.stored = retired.Link{Seq: binary.LittleEndian.Uint64(position), Digest: binary.LittleEndian.Uint64(position[8:])}

	if c.stored == x.cfg.Journal.RetiredChain(number) {
		c.publish(c.stored.Seq, f)
	} else {
		c.publish(0, f)
	}

	return nil
}

func (x *Index) loadFilter(slot uint16) (*filter, error) {
	encoded, closer, err := x.db.Get(keyOf(slot, kindFilter))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}

	if err != nil {
		return nil, err
	}

	f, err := decodeFilter(encoded)
	if err := errors.Join(err, closer.Close()); err != nil {
		f.free()
		return nil, err
	}

	unsaved, err := get(x.db, keyOf(slot, kindUnsaved))
	if err := errors.Join(err, f.addEncoded(unsaved)); err != nil {
		f.free()
		return nil, err
	}

	return f, nil
}

func encodePosition(l retired.Link) []byte {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, l.Seq), l.Digest)
}

// unload closes the store. The caller holds mu and the turn.
func (x *Index) unload() (err error) {
	for i := range x.chains {
		x.chains[i].forget()
	}

	if x.db != nil {
		x.isClosing.Store(true)
		defer x.isClosing.Store(false)

		err = x.db.Close()
		x.db = nil
	}

	return err
}

// discard deletes a damaged store (I3). The caller holds mu and the turn.
func (x *Index) discard(cause error) error {
	// A damaged store may also fail to close.
	x.cfg.Logger.Warn("the index of retired codes is unusable; rebuilding", "dir", x.cfg.Dir, "error", errors.Join(cause, x.unload()))

	// The rename keeps a crash from leaving a part of the store in use.
	files, trash := x.cfg.FS, x.cfg.Dir+".old"
	if err := files.RemoveAll(trash); err != nil {
		return err
	}

	if err := files.Rename(x.cfg.Dir, trash); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	if err := durable.SyncDir(files, files.PathDir(x.cfg.Dir)); err != nil {
		return err
	}

	x.damage.Store(nil)

	return files.RemoveAll(trash)
}

// reportDamage has the store rebuilt, and returns err. It does not block.
func (x *Index) reportDamage(err error) error {
	if err != nil {
		x.damage.CompareAndSwap(nil, &err)
		x.signal()
	}

	return err
}

func (x *Index) openStore() (err error) {
	health, fail := context.WithCancelCause(context.Background())
	x.health = health

	handleError := func(err error) {
		fail(err)
		x.handleBackgroundError(err)
	}

	files := durable.ManifestFirstFS(durable.WriteBackFS(x.cfg.FS))
	options := &pebble.Options{
		FS:                         new(pace.Share).Compactions(files, x.mayRest),
		Logger:                     pebbleLog{&x.cfg},
		FormatMajorVersion:         pebble.FormatNewest,
		MemTableSize:               memTableBytes,
		CacheSize:                  cacheBytes,
		LBaseMaxBytes:              baseBytes,
		L0CompactionThreshold:      mergePasses,
		L0StopWritesThreshold:      stopPasses,
		MaxOpenFiles:               openFilesMax,
		DisableWAL:                 true, // the journal replaces it (I1)
		CompactionConcurrencyRange: func() (int, int) { return 1, 1 },
		EventListener: &pebble.EventListener{
			BackgroundError: handleError,
			DataCorruption:  func(info pebble.DataCorruptionInfo) { handleError(info.Details) },
		},
	}

	// Row blocks are cheaper to write, and most keys are never read.
	options.Experimental.EnableColumnarBlocks = func() bool { return false }

	for i := range options.Levels {
		options.Levels[i].FilterPolicy = bloom.FilterPolicy(tableFilterBits)
		options.Levels[i].Compression = func() *sstable.CompressionProfile { return sstable.NoCompression } // texts are random
	}

	for i := range options.TargetFileSizes {
		options.TargetFileSizes[i] = tableBytes
	}

	x.db, err = pebble.Open(x.cfg.Dir, options)

	return err
}

// flush makes all commits durable. The caller holds mu.
func (x *Index) flush() error {
	flushed, err := x.db.AsyncFlush()
	if err != nil {
		return err
	}

	select {
	case <-flushed:
		return nil
	case <-x.health.Done():
		return context.Cause(x.health)
	}
}

// handleBackgroundError exits after a failed write, which Pebble would retry forever.
func (x *Index) handleBackgroundError(err error) {
	if isSystemError(err) && !pebble.IsCorruptionError(err) {
		x.cfg.Exit(fmt.Sprintf("index of retired codes: %v", err))
		return
	}

	x.damage.CompareAndSwap(nil, &err)
	x.signal()
}

// get returns a copy of a value, or nil if there is none.
func get(db pebble.Reader, key []byte) ([]byte, error) {
	value, closer, err := db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}

	if err != nil {
		return nil, err
	}

	return bytes.Clone(value), closer.Close()
}

// pebbleLog is Pebble's logger. Fatalf must exit, since Pebble would continue unsafely.
type pebbleLog struct{ cfg *Config }

func (pebbleLog) Infof(string, ...any) {}

func (p pebbleLog) Errorf(format string, args ...any) {
	p.cfg.Logger.Error("index of retired codes: pebble: " + fmt.Sprintf(format, args...))
}

func (p pebbleLog) Fatalf(format string, args ...any) {
	p.cfg.Exit("index of retired codes: pebble: " + fmt.Sprintf(format, args...))
}

func (x *Index) mayRest() bool { return !x.isClosing.Load() }
