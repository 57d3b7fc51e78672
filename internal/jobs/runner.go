package jobs

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/internal/sys/loglimit"
)

// Config configures a Runner.
type Config struct {
	Host Host
	FS   vfs.FS
	// Dir is the spool directory, which the runner creates and owns.
	Dir string
	// Rand defaults to crypto/rand, which is required for codes of real value.
	Rand       io.Reader
	Clock      clock.Clock           // defaults to the system clock
	Logger     *slog.Logger          // nil for none
	Registerer prometheus.Registerer // nil for none
	// Copies replicates the spool. It is nil on a single node.
	Copies Copies
	// Disk admits uploads by free space. Nil means unlimited.
	Disk *diskspace.Disk
	// AtOnce is the job concurrency, from 2 to 32, or 0 for AtOnceDefault.
	AtOnce int
}

// Runner runs jobs. It is safe for concurrent use.
type Runner struct {
	cfg         Config
	logLimiter  loglimit.Lines
	usedReserve sync.Map // ordinals of canceled jobs that used the disk reserve
	waits       sync.Map // job ID → reason it is stalled
	random      *lockedReader
	met         *metrics

	// inherited lists the files present at startup.
	inherited []string

	wake    chan struct{} // capacity 1
	life    context.Context
	stop    context.CancelFunc
	working sync.Mutex // held by Work

	mu      sync.Mutex
	closed  bool // guarded by mu
	uploads int  // guarded by mu; in progress

	reading sync.Mutex // serializes ContentDigest

	copying sync.Mutex
	copies  map[string]*replicaState // by name; guarded by copying

	// shardSlots holds a semaphore of size chunksInFlight per shard (J5). The first Wake sets it.
	shardSlots []chan struct{}

	// chunking applies to new jobs.
	chunking chunking
	// Tests override these limits.
	rejectsDetailed, rejectsStored int64
	// backoffMin is overridden by tests.
	backoffMin time.Duration
}

// ErrClosed means that the runner is closed and nothing was done.
var ErrClosed = errors.New("jobs: the runner is closed")

// New opens the spool. No job runs and no file is removed until both Work and Wake are called.
func New(cfg Config) (*Runner, error) {
	if cfg.Rand == nil {
		cfg.Rand = rand.Reader
	}
	if cfg.Clock == nil {
		cfg.Clock = clock.System{}
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.AtOnce == 0 {
		cfg.AtOnce = AtOnceDefault
	}
	if cfg.AtOnce < concurrencyMin || cfg.AtOnce > concurrencyMax {
		return nil, fmt.Errorf("jobs: %d jobs at once are not between %d and %d", cfg.AtOnce, concurrencyMin, concurrencyMax)
	}
	met, err := newMetrics(cfg.Registerer)
	if err != nil {
		return nil, fmt.Errorf("jobs: %w", err)
	}
	r := &Runner{
		cfg: cfg, met: met, random: &lockedReader{in: cfg.Rand}, copies: make(map[string]*replicaState),
		wake:       make(chan struct{}, 1),
		chunking:   chunking{Version: chunkingVersion, Codes: coupon.ImportChunkCodesMax, Bytes: chunkBytesMax},
		backoffMin: backoffMin, rejectsDetailed: rejectsDetailedBytesMax, rejectsStored: rejectsKeptBytesMax,
	}
	if r.inherited, err = openSpool(cfg.FS, cfg.Dir); err != nil {
		return nil, fmt.Errorf("jobs: open spool: %w", err)
	}
	r.life, r.stop = context.WithCancel(context.Background())
	return r, nil
}

// Wake makes the runner check for jobs, without blocking. Call it after each new job. The first
// call must wait until the catalog and shards reflect all acknowledged writes, or needed files are
// removed as orphans.
func (r *Runner) Wake() {
	select {
	case r.wake <- struct{}{}:
	default: // already signaled
	}
}

// Work runs jobs until ctx is done or the runner closes, then waits for them to stop. It may be
// called again, but on only one node at a time.
func (r *Runner) Work(ctx context.Context) {
	r.working.Lock()
	defer r.working.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(r.life, cancel)()
	if r.life.Err() == nil {
		r.loop(ctx)
	}
}

// Close interrupts all jobs and waits for them to stop. The next runner resumes them.
func (r *Runner) Close() {
	r.mu.Lock()
	r.closed = true
	r.mu.Unlock()
	r.stop()
	r.working.Lock() // wait for Work
	defer r.working.Unlock()
}

type lockedReader struct {
	mu sync.Mutex
	in io.Reader // guarded by mu
}

func (l *lockedReader) Read(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.in.Read(b)
}
