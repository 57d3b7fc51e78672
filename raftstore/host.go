package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/storage/guardfs"
	"github.com/scrip-engine/scrip/internal/sys/loglimit"
	"github.com/scrip-engine/scrip/internal/sys/machine"
)

// Host owns the resources shared by a process's groups: the locked directory, the Pebble database,
// the watchdog and the synced marks. It allows one snapshot write at a time, to limit disk
// contention.
type Host struct {
	cfg       Config
	identity  identity
	failStop  *failStop
	lock      io.Closer
	db        *pebble.DB
	met       *metrics
	guard     *guardfs.Guard
	disk      vfs.FS     // Config.FS without the watchdog
	emergency vfs.FS     // may use reserved space when the disk is full
	slow      guardfs.Op // the operation the watchdog last warned about
	peers     *peers     // nil if standalone
	handlers  *handlers
	copies    transferLimiter
	logFiles  *logFiles
	erasing   sync.Mutex // held by EraseLog

	notes    syncNotes
	repeated loglimit.Lines
	// lossAccepted means that the caller accepted losing writes after Host.intactUntil (Unix ms). It
	// is set while the host and its groups open, which is sequential.
	lossAccepted    bool
	intactUntil     int64
	forceNewCluster bool          // see Forsake
	snapshotSlot    chan struct{} // holds one token while a snapshot is written
	waves           Waves
	stop            chan struct{}
	loops           sync.WaitGroup

	mu     sync.Mutex // guards the fields below
	closed bool
	left   bool // see Leave
	groups map[uint32]*groupHandle
}

// groupHandle is the host's non-generic view of a Group.
type groupHandle struct {
	cfg   GroupConfig
	watch *stallWatch
	// transfer is nil until the group is open.
	transfer  *transferWatch
	mark      *syncedMark
	log       *logStore
	snapshots *snapshotStore
	status    func() GroupStatus
	nodes     func() []string
	close     func() error
	leave     func()
	// openSnapshot makes a new snapshot and opens its file.
	openSnapshot func(context.Context) (io.ReadCloser, error)
}

// Pebble sizes are small, because recent entries are cached and most of the log is truncated before
// it is flushed.
const (
	logMemTableBytes = 16 << 20
	logMemTables     = 2
	logCacheBytes    = 8 << 20
	// Effectively disabled, since a write stall would block every group.
	logL0StopWrites = 1000
	// A short manifest opens fast.
	logManifestBytes = 16 << 20
	// Truncated ranges are dropped for good instead of waiting for a compaction.
	logDropDelay = 10 * time.Second
)

// Open locks and opens the data directory, creating it if necessary.
func Open(cfg Config) (*Host, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	h := &Host{
		cfg:          cfg,
		failStop:     newFailStop(cfg.Logger, cfg.Exit),
		guard:        guardfs.New(cfg.now),
		disk:         cfg.FS,
		snapshotSlot: make(chan struct{}, 1),
		stop:         make(chan struct{}),
		groups:       make(map[uint32]*groupHandle),
		handlers:     newHandlers(),
	}
	h.emergency = cfg.Disk.Emergency(cfg.FS, func() {
		cfg.Logger.Error("the disk is full: the log is using its reserved space; free disk space")
	})
	h.cfg.FS = h.guard.Watch(h.emergency)
	if h.met, err = newMetrics(cfg.Registerer); err != nil {
		return nil, fmt.Errorf("open host: register metrics: %w", err)
	}
	if err := h.openDir(); err != nil {
		return nil, errors.Join(fmt.Errorf("open host: %w", err), h.closeDir())
	}
	if cfg.Network != nil {
		if h.peers, err = openPeers(h); err != nil {
			return nil, errors.Join(fmt.Errorf("open host: %w", err), h.closeDir())
		}
	}
	h.loops.Add(2)
	go h.writeMarks()
	go h.watchStalls()
	return h, nil
}

func (h *Host) openDir() error {
	fs := h.cfg.FS
	if err := durable.MakeDir(fs, h.cfg.Dir); err != nil {
		return err
	}
	var err error
	if h.lock, err = fs.Lock(fs.PathJoin(h.cfg.Dir, "LOCK")); err != nil {
		return lockError(h.cfg.Dir, err)
	}
	if err := errors.Join(removeUnfinishedSnapshots(fs, fs.PathJoin(h.cfg.Dir, snapshotsDir)), h.cfg.Locked()); err != nil {
		return err
	}
	if h.forceNewCluster, err = applyForcedIdentity(fs, h.cfg.Dir); err != nil {
		return err
	}
	if h.identity, err = openIdentity(fs, h.cfg); err != nil {
		return err
	}
	for _, dir := range []string{"log", marksDir, snapshotsDir} {
		if err := durable.MakeDir(fs, fs.PathJoin(h.cfg.Dir, dir)); err != nil {
			return err
		}
	}
	if err := h.checkLog(fs.PathJoin(h.cfg.Dir, "log")); err != nil {
		return err
	}
	h.db, err = pebble.Open(fs.PathJoin(h.cfg.Dir, "log"), h.pebbleOptions())
	if pebble.IsCorruptionError(err) {
		if name := damagedSettings(fs, fs.PathJoin(h.cfg.Dir, "log")); name != "" {
			return fmt.Errorf("%w: %s has settings and no data: move it away, and start again: %w", ErrCorrupt, name, err)
		}
		return fmt.Errorf("%w: the log: %w", ErrCorrupt, err)
	}
	if err != nil {
		return fmt.Errorf("open log: %w", err)
	}
	return nil
}

// damagedSettings returns the path of an unreadable Pebble OPTIONS file, or "". Pebble rewrites it
// at startup, so restoring a backup would lose data needlessly.
func damagedSettings(fs vfs.FS, dir string) string {
	names, err := fs.List(dir)
	if err != nil {
		return ""
	}
	skip := &pebble.ParseHooks{SkipUnknown: func(string, string) bool { return true }}
	for _, name := range names {
		if !strings.HasPrefix(name, "OPTIONS-") {
			continue
		}
		path := fs.PathJoin(dir, name)
		if text, err := durable.ReadFile(fs, path); err != nil || new(pebble.Options).Parse(string(text), skip) != nil {
			return path
		}
	}
	return ""
}

func (h *Host) pebbleOptions() *pebble.Options {
	h.logFiles = &logFiles{FS: durable.ManifestFirstFS(h.fatalFS(guardfs.Any)), sleep: time.Sleep}
	o := &pebble.Options{
		FS:     h.cfg.Background.Compactions(h.logFiles, h.logFiles.newPacingCondition()),
		Logger: pebbleLog{h.failStop},
		// distinguishes a torn WAL tail from corruption
		FormatMajorVersion:          pebble.FormatNewest,
		MemTableSize:                logMemTableBytes,
		MemTableStopWritesThreshold: logMemTables,
		CacheSize:                   logCacheBytes,
		L0CompactionThreshold:       4,
		L0StopWritesThreshold:       logL0StopWrites,
		MaxManifestFileSize:         logManifestBytes,
		MaxOpenFiles:                machine.OpenTables(machine.Descriptors()),
		FlushDelayDeleteRange:       logDropDelay,
		EventListener: &pebble.EventListener{
			WALCreated: func(i pebble.WALCreateInfo) {
				h.notes.file.Store(uint64(i.FileNum))
				h.logFiles.filled.Store(0)
			},
			BackgroundError: func(err error) { h.failStop.fail("pebble: background error: %v", err) },
			DataCorruption: func(i pebble.DataCorruptionInfo) {
				h.failStop.fail("disk corruption in %s: restarting will not help, restore the newest backup: %v", i.Path, i.Details)
			},
		},
	}
	o.ApplyCompressionSettings(func() pebble.DBCompressionSettings { return pebble.DBCompressionNone })
	return o
}

// Failed reports whether the host has fail-stopped. If so, no in-memory state may be served.
func (h *Host) Failed() bool { return h.failStop.failed.Load() }

// BeginWave marks the arrival of several requests. Commands submitted before the wave ends share a
// log entry if possible.
func (h *Host) BeginWave() Wave { return h.waves.Begin() }

// Fail triggers a fail-stop, for other users of the disk that can no longer trust it.
func (h *Host) Fail(reason string) { h.failStop.fail("%s", reason) }

// NodeID returns the data directory's stable node ID.
func (h *Host) NodeID() string { return h.identity.NodeID }

// ClusterID returns the data directory's cluster ID.
func (h *Host) ClusterID() string { return h.identity.ClusterID }

// Joined reports whether the directory was created to join an existing cluster. If so, open its
// groups with GroupConfig.Join.
func (h *Host) Joined() bool { return h.identity.Joined }

// Close closes open groups in descending ID order and releases the directory (R7).
func (h *Host) Close() error {
	h.mu.Lock()
	if h.closed {
		h.mu.Unlock()
		return nil
	}
	h.closed = true
	var ids []uint32
	for id := range h.groups {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	slices.Reverse(ids)
	var closers []func() error
	for _, id := range ids {
		if c := h.groups[id].close; c != nil {
			closers = append(closers, c)
		}
	}
	h.mu.Unlock()

	h.StopAnswering()
	var errs []error
	for _, c := range closers {
		errs = append(errs, c())
	}
	if h.peers != nil {
		errs = append(errs, h.peers.close())
	}
	close(h.stop)
	h.loops.Wait()
	errs = append(errs, h.closeDir())
	return errors.Join(errs...)
}

func (h *Host) closeDir() error {
	var errs []error
	if h.db != nil {
		errs = append(errs, h.db.Close())
	}
	if h.lock != nil {
		if err := h.cfg.Disk.HoldAgain(); err != nil { // the next start tries again
			h.cfg.Logger.Warn("cannot reserve disk space for the log", "error", err)
		}
		errs = append(errs, h.lock.Close())
	}
	return errors.Join(errs...)
}

// reserve reserves a group's id.
func (h *Host) reserve(m *groupHandle) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return ErrClosed
	}
	if h.left {
		return ErrRemoved
	}
	if _, taken := h.groups[m.cfg.ID]; taken {
		return fmt.Errorf("group %d is already open", m.cfg.ID)
	}
	h.groups[m.cfg.ID] = m
	return nil
}

// register replaces a reservation with the opened group.
func (h *Host) register(m *groupHandle) {
	h.mu.Lock()
	h.groups[m.cfg.ID] = m
	left := h.left
	h.mu.Unlock()
	if left {
		m.leave()
	}
}

func (h *Host) unregister(id uint32) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.groups, id)
}

func (h *Host) groupHandles() []*groupHandle {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := make([]*groupHandle, 0, len(h.groups))
	for _, m := range h.groups {
		out = append(out, m)
	}
	slices.SortFunc(out, func(a, b *groupHandle) int { return int(a.cfg.ID) - int(b.cfg.ID) })
	return out
}

// writeMarks periodically flushes the synced marks.
func (h *Host) writeMarks() {
	defer h.loops.Done()
	tick := time.NewTicker(h.cfg.MarkInterval)
	defer tick.Stop()
	for {
		select {
		case <-h.stop:
			return
		case <-tick.C:
		}
		for _, m := range h.groupHandles() {
			if h.failStop.failed.Load() {
				return
			}
			if m.mark == nil {
				continue
			}
			if err := m.mark.flush(); err != nil {
				h.failStop.fail("group %d: %v", m.cfg.ID, err)
			}
		}
	}
}
