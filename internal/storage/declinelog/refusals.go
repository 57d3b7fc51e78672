package declinelog

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// Config configures a Recorder. FS and Dir are required.
type Config struct {
	// FS and Dir locate the counter files. The Recorder needs exclusive use of Dir.
	FS  vfs.FS
	Dir string
	// Clock supplies timestamps. Nil means the system clock.
	Clock  clock.Clock
	Logger *slog.Logger
	// Registerer receives the metrics. It may be nil.
	Registerer prometheus.Registerer
	// Records is the ring's size; 0 means DefaultRecords. The unknown-code ring is a quarter of it.
	Records int
}

// Recorder records declines. It is safe for concurrent use.
type Recorder struct {
	clock    clock.Clock
	log      *slog.Logger
	names    *names
	counters *counters
	rings    *rings
	ringLog  *ringLog
	store    *store
	opened   int64

	stop    context.CancelFunc
	work    sync.WaitGroup
	failing atomic.Bool // the last flush failed; logged once
	closing sync.Once
	err     error // of Close
}

// Open loads or creates the counters in Dir and starts flushing periodically.
func Open(cfg Config) (*Recorder, error) {
	r, err := newRecorder(cfg)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(context.Background())
	r.stop = stop
	r.work.Go(func() { r.flushEvery(ctx, FlushInterval) })
	return r, nil
}

// newRecorder is Open without the goroutine that flushes.
func newRecorder(cfg Config) (*Recorder, error) {
	if cfg.Clock == nil {
		cfg.Clock = clock.System{}
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.Default()
	}
	if cfg.Records == 0 {
		cfg.Records = DefaultRecords
	}
	if cfg.FS == nil || cfg.Dir == "" || cfg.Records < 1 || cfg.Records > recordsMax {
		return nil, fmt.Errorf("refusals: a file system, a directory and 1 to %d records are required", recordsMax)
	}
	r := &Recorder{clock: cfg.Clock, log: cfg.Logger, names: newNames(), counters: newCounters(),
		opened: cfg.Clock.UnixMilli(), stop: func() {}}
	r.rings = newRings(cfg.Records, r.names.number(wire.KeyNotFound))
	r.ringLog = &ringLog{fs: cfg.FS, path: cfg.FS.PathJoin(cfg.Dir, ringLogName), rings: r.rings, names: r.names, since: r.opened}
	if err := r.ringLog.load(r.opened); err != nil {
		r.log.Warn("some recent declines could not be loaded", "error", err)
	}
	m := newMetrics(r)
	r.store = &store{fs: cfg.FS, dir: cfg.Dir, log: cfg.Logger, names: r.names, metrics: m, counters: r.counters,
		current: countMap{}, unsaved: countMap{}}
	if err := m.register(cfg.Registerer); err != nil {
		return nil, fmt.Errorf("refusals: %w", err)
	}
	if err := r.store.open(r.opened); err != nil {
		return nil, err
	}
	return r, nil
}

// Note counts a decline and stores it, unless it is an anonymous validation. It never blocks on I/O.
func (r *Recorder) Note(n Refusal) {
	if n.Time == 0 {
		n.Time = r.clock.UnixMilli()
	}
	key := r.names.number(n.Key)
	r.counters.add(newCounterKey(minuteOf(n.Time), n.Project, n.Campaign, key, n.Operation).withCause(causeNumber(n.Cause)))
	if n.Operation == Redemption || n.Operation == Validation && n.Customer != (coupon.ID{}) {
		r.rings.put(&n, key)
	}
}

// Erase durably removes the records of the customers for which erased returns true. After an error
// they may remain on disk until a retry or flush succeeds.
func (r *Recorder) Erase(erased func(customer coupon.ID) bool) error { return r.ringLog.erase(erased) }

// Opened returns when this run began, in Unix ms. Tickets are valid only within one run.
func (r *Recorder) Opened() int64 { return r.opened }

func (r *Recorder) flushEvery(ctx context.Context, every time.Duration) {
	t := time.NewTicker(every)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			r.flush()
		}
	}
}

// flush persists the counters and records. Failures are retried on every tick.
func (r *Recorder) flush() {
	began := time.Now()
	now := r.clock.UnixMilli()
	err := errors.Join(r.store.flush(now), r.ringLog.flush(now))
	r.store.metrics.flushed(time.Since(began), err)
	switch {
	case err != nil && !r.failing.Swap(true):
		r.log.Warn("failed to write decline counters; buffering in memory", "error", err)
	case err == nil && r.failing.Swap(false):
		r.log.Info("writing decline counters resumed")
	}
}

// Close flushes and stops the Recorder. Later declines are lost.
func (r *Recorder) Close() error {
	r.closing.Do(func() {
		r.stop()
		r.work.Wait()
		now := r.clock.UnixMilli()
		r.err = errors.Join(r.store.close(now), r.ringLog.close(now))
	})
	return r.err
}
