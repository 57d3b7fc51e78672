package views

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Source exposes a shard's journal and immutable state. *shard.Shard implements it. Methods must be
// safe to call concurrently with Apply and hold locks only to copy.
type Source interface {
	// LastSeq is the sequence of the newest record.
	LastSeq() uint64
	// Record reads the record with a sequence. Its tail may alias the journal.
	Record(seq uint64, rec *journal.Record) bool
	// Event reads the record with a public id.
	Event(id coupon.ID, rec *journal.Record) bool
	// Place locates a code by shard-wide ordinal.
	Place(ordinal uint32) (slot uint16, inSlot uint32, ok bool)
	// EachCode yields n codes starting at a shard-wide ordinal. ok is false if there are fewer.
	EachCode(first uint32, n int, yield func(code []byte)) (ok bool)
	// Look loads a code by location, to find its issuing record. It sets l.Err if it cannot.
	Look(q *shard.Query, l *shard.Look)
	// Campaign returns a campaign's defaults for issued cards.
	Campaign(ordinal uint32) (tables.CampaignInfo, bool)
}

var _ Source = (*shard.Shard)(nil)

// Config configures Views. FS, Dir and Sources are required.
type Config struct {
	// FS is used for all I/O.
	FS  vfs.FS
	Dir string
	// Sources are the node's shards, in their order. They outlive the Views.
	Sources []Source
	// NewItemReader returns a reader for one of the Sources. Without it, promotions have no Results.
	NewItemReader func(shard int) ItemReader

	// Scarce reports low disk space, which pauses the followers. It may be nil.
	Scarce func() bool
	// HasRoom reports whether the disk can take more bytes. An upgrade, which builds a second store,
	// waits for room. It may be nil.
	HasRoom func(bytes uint64) bool

	// DeferReports keeps a store in service whose reports are of another version. While they are rebuilt,
	// WaitFor succeeds, but Rollup, Spans, ByCampaign, EachCampaign, Liability, Takings and EachResult
	// return ErrNotReady; see WaitForReports. By default, such a store is discarded.
	DeferReports bool
	// IndexFirst defers the reports of a new store likewise. Its index is then complete sooner, but the
	// journals are projected twice. It requires DeferReports.
	IndexFirst bool
	// Replayed means that the Sources have finished replaying their logs. A store that is ahead of them
	// is then rebuilt. By default, it waits for them.
	Replayed bool
	// AlwaysBusy batches and throttles the projection whenever a journal grows, as by default only under
	// load. It makes a process that a profiler slows down do the work of a loaded one.
	AlwaysBusy bool
	// Background paces compactions together with the node's other background work. It may be nil.
	Background *pace.Share

	Logger     *slog.Logger          // default: none
	Registerer prometheus.Registerer // may be nil
	// Exit terminates the process after a Pebble write failure. The default is os.Exit.
	Exit func(code int, reason string)
}

// exitFailStop is the exit code for storage failures.
const exitFailStop = 70

// Query errors. The query did not run and may be retried.
var (
	// ErrNotReady means that a shard is still replaying up to the watermark, or that the view is
	// catching up after a crash or rebuild.
	ErrNotReady = errors.New("views: not ready")
	// ErrNoRoom wraps ErrNotReady while disk space is low (Config.Scarce).
	ErrNoRoom = fmt.Errorf("%w: low disk space", ErrNotReady)
	// ErrClosed is returned after Close.
	ErrClosed = errors.New("views: closed")
)

// Views holds a node's read models. It is safe for concurrent use.
type Views struct {
	cfg       Config
	log       *slog.Logger
	lock      io.Closer
	followers []*follower
	rebuilds  atomic.Int64
	damage    chan damage   // rebuild requests; capacity 1
	flushDue  chan struct{} // capacity 1
	stop      context.CancelFunc
	running   context.Context
	work      sync.WaitGroup
	metrics   *collector
	upgrade   upgradeState

	lastGeneration int // see newGeneration

	broken      sync.Once
	storeBroken chan struct{} // closed after a write failure, to end waits on the store

	// mu is read-locked to use db and write-locked to replace it.
	mu         sync.RWMutex
	db         *pebble.DB // nil while there is none; guarded by mu
	generation int        // of db; guarded by mu
	layout     layout     // of db; guarded by mu
	replaced   bool       // db is in replacementDir; guarded by mu
	closed     bool       // guarded by mu
}

// Open locks the directory, creating it if needed, and starts following the sources.
func Open(cfg Config) (*Views, error) {
	if cfg.FS == nil || cfg.Dir == "" || len(cfg.Sources) == 0 {
		return nil, errors.New("open views: FS, Dir and Sources are required")
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Scarce == nil {
		cfg.Scarce = func() bool { return false }
	}
	if cfg.Exit == nil {
		cfg.Exit = func(code int, reason string) {
			cfg.Logger.Error(reason)
			os.Exit(code)
		}
	}
	v := &Views{cfg: cfg, log: cfg.Logger, damage: make(chan damage, 1), storeBroken: make(chan struct{})}
	v.flushDue = make(chan struct{}, 1)
	v.upgrade.done = make(chan struct{})
	v.running, v.stop = context.WithCancel(context.Background())
	for i, src := range cfg.Sources {
		v.followers = append(v.followers, newFollower(v, i, src))
	}
	if err := v.open(); err != nil {
		v.stop()
		return nil, errors.Join(fmt.Errorf("open views: %w", err), v.closeFiles())
	}
	for _, f := range v.followers {
		if _, err := f.ready(); err != nil {
			f.fail(err)
		}
	}
	v.work.Add(2 + len(v.followers))
	go v.runRebuilds()
	go v.runFlushes()
	for _, f := range v.followers {
		go f.follow()
	}
	return v, nil
}

func (v *Views) open() (err error) {
	if err := durable.MakeDir(v.cfg.FS, v.cfg.Dir); err != nil {
		return err
	}
	if v.lock, err = v.cfg.FS.Lock(v.cfg.FS.PathJoin(v.cfg.Dir, "LOCK")); err != nil {
		return fmt.Errorf("%s is in use: %w", v.cfg.Dir, err)
	}
	if err := v.promoteReplacement(); err != nil {
		return err
	}
	if v.db, err = v.openStore(); err != nil {
		return err
	}
	v.metrics = newCollector(v)
	if v.cfg.Registerer != nil {
		if err := v.cfg.Registerer.Register(v.metrics); err != nil {
			return fmt.Errorf("register metrics: %w", err)
		}
	}
	return nil
}

// Close stops the followers, waits for running queries and unlocks the directory. It is idempotent.
func (v *Views) Close() error {
	v.stop()
	v.work.Wait()
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.closed {
		return nil
	}
	v.closed = true
	if v.cfg.Registerer != nil {
		v.cfg.Registerer.Unregister(v.metrics)
	}
	for _, f := range v.followers {
		f.announce()
	}
	return v.closeFiles()
}

// closeFiles closes what open opened, in reverse.
func (v *Views) closeFiles() error {
	var errs []error
	switch {
	case v.db == nil:
	case v.cfg.Scarce(): // skip the flush to leave space for the log
		errs = append(errs, v.db.Close())
	default:
		errs = append(errs, v.closeStore(v.db))
	}
	v.db = nil
	if v.replaced {
		errs = append(errs, v.promoteReplacement())
	}
	if v.lock != nil {
		errs = append(errs, v.lock.Close())
	}
	return errors.Join(errs...)
}

// Notify signals that a shard's journal may have grown. It neither blocks nor allocates, so Apply
// may call it.
func (v *Views) Notify(shard int) {
	select {
	case v.followers[shard].wake <- struct{}{}:
	default: // already signaled
	}
}

// Watermark returns the sequence and replicated time of a shard's last indexed record, or zeros.
func (v *Views) Watermark(shard int) (seq uint64, stamp int64) {
	f := v.followers[shard]
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.published.seq, f.published.stamp
}

// Paused reports whether indexing has stopped for lack of disk space.
func (v *Views) Paused() bool { return v.cfg.Scarce() }

// WaitFor blocks until the views are ready and cover a shard's record. It fails with the context's
// error, ErrClosed or ErrNoRoom.
func (v *Views) WaitFor(ctx context.Context, shard int, seq uint64) error {
	err := v.followers[shard].wait(ctx, seq, func(f *follower) bool { return f.verified && f.published.seq >= seq })
	for _, f := range v.followers {
		if err == nil {
			err = f.wait(ctx, endOfJournal, func(f *follower) bool { return f.caughtUp })
		}
	}
	return err
}

// wait requests a commit at seq and blocks until done, called with f.mu held, returns true.
func (f *follower) wait(ctx context.Context, seq uint64, done func(*follower) bool) error {
	f.mu.Lock()
	yes := done(f)
	f.mu.Unlock()
	if yes {
		return nil
	}
	defer cpugate.Suspend(ctx).Resume()
	f.waiting.Add(1)
	defer f.waiting.Add(-1)
	f.interruptPause()
	for {
		f.mu.Lock()
		yes, changed := done(f), f.changed
		if !yes {
			f.wanted = min(f.wanted, seq)
		}
		f.mu.Unlock()
		if yes {
			return nil
		}
		if f.v.cfg.Scarce() {
			return ErrNoRoom
		}
		select {
		case <-changed:
		case <-f.v.running.Done():
			return ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
