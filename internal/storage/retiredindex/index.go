package retiredindex

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// Journal is the source of an Index. Its methods must be safe for concurrent use.
type Journal interface {
	// LastRetirement returns the sequence of the newest batch, without blocking.
	LastRetirement() uint64
	// RetiredChain returns the head of a chain.
	RetiredChain(chain uint16) retired.Link
	// ReadBatch returns the encoded batch of a record, which may be archived.
	ReadBatch(seq uint64) ([]byte, error)
}

// Config configures an Index. All fields are required.
type Config struct {
	FS      vfs.FS
	Dir     string
	Journal Journal
	Logger  *slog.Logger

	// IsDiskScarce reports low disk space, which stops the index from growing.
	IsDiskScarce func() bool
	// Exit terminates the process after a write failure.
	Exit func(reason string)
}

var (
	errClosed  = errors.New("the index is closed")
	errBusy    = errors.New("the index is being rebuilt")
	errNoSpace = errors.New("the disk is almost full")
)

// Index is the index of one shard's retired codes. It is safe for concurrent use.
type Index struct {
	cfg Config

	turn     chan struct{} // holds a token while a goroutine writes
	waiting  atomic.Int32  // callers of TryCatchUp
	wake     chan struct{}
	notified uint64 // LastRetirement at the last Notify; belongs to its caller

	isAwaited atomic.Bool // a reader has needed a chain during this round of CatchUpAll
	isClosing atomic.Bool // Pebble is waiting for its compaction, in order to close

	damage atomic.Pointer[error] // the first since the store was opened

	// mu is read-locked to use db. Changing the fields takes both mu and the turn.
	mu     sync.RWMutex
	db     *pebble.DB // nil until the first batch
	isOpen bool
	health context.Context // of db; canceled by its first background error

	chains [retired.Chains]chain
}

// chain is the state of one chain in memory.
type chain struct {
	// stored is the last batch in the store. It belongs to the goroutine that has the turn.
	stored retired.Link

	mu sync.RWMutex
	// upTo is stored.Seq once that is verified (I2), and 0 before.
	upTo   uint64
	filter *filter // nil without hashes

	// Scans in order of creation read a slot's ordinals in order, so its last page is the next one too.
	cached atomic.Pointer[cachedPage]
}

type cachedPage struct {
	upTo    uint64
	number  uint32
	content []byte
}

var _ retired.Index = (*Index)(nil)

// New returns an Index whose reads fail until Open.
func New(cfg Config) *Index {
	return &Index{cfg: cfg, turn: make(chan struct{}, 1), wake: make(chan struct{}, 1)}
}

// Open loads the store, if there is one. The journal must be complete.
func (x *Index) Open() error {
	defer x.takeTurn()()

	x.mu.Lock()
	defer x.mu.Unlock()

	if err := x.load(); err != nil {
		return err
	}

	x.isOpen = true

	return nil
}

// Close closes the store and frees the filters. Later reads fail.
func (x *Index) Close() (err error) {
	defer x.takeTurn()()

	x.mu.Lock()
	defer x.mu.Unlock()

	x.isOpen = false

	// The next start indexes again what is not flushed.
	if x.db != nil && x.damage.Load() == nil && !x.cfg.IsDiskScarce() {
		err = x.flush()
	}

	return errors.Join(err, x.unload())
}

// Checkpoint creates a copy of the store in a new directory, or nothing if there is no store.
func (x *Index) Checkpoint(dir string) error {
	x.mu.RLock()
	defer x.mu.RUnlock()

	if x.db == nil {
		return nil
	}

	if err := x.flush(); err != nil {
		return err
	}

	return x.db.Checkpoint(dir)
}

func (x *Index) takeTurn() (release func()) {
	x.turn <- struct{}{}
	return x.releaseTurn
}

func (x *Index) releaseTurn() { <-x.turn }

func (c *chain) position() uint64 {
	c.mu.RLock()
	defer c.mu.RUnlock()

	return c.upTo
}

// publish makes readers use the store up to a batch, with a filter that covers it.
func (c *chain) publish(upTo uint64, f *filter) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if f != c.filter {
		c.filter.free()
	}

	c.upTo, c.filter = upTo, f
}

// forget empties the chain in memory.
func (c *chain) forget() {
	c.stored = retired.Link{}
	c.publish(0, nil)
	c.cached.Store(nil)
}
