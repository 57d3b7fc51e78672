package raftstore

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"

	"github.com/cespare/xxhash/v2"
)

// Digest is a checksum of a Machine's state at Index. Different sums for one index mean that
// replicas have diverged.
type Digest struct {
	Index uint64
	Sum   uint64 // xxhash64 of what Snapshot.WriteTo writes
	Bytes int64  // bytes hashed
}

// ErrNoDigest means that this node skipped the digest because it was starting or busy with a
// snapshot. Retry with a new MarkDigest.
var ErrNoDigest = errors.New("this node did not sum up its state there")

// MarkDigest appends an entry at which every node hashes its state in the background. Only the
// leader may call it.
func (g *Group[R]) MarkDigest(ctx context.Context) (index uint64, err error) {
	if err := g.host.failStop.err(); err != nil {
		return 0, err
	}
	c, err := g.prop.controlAt(ctx, entryRaiseVersion, 0)
	return c.Index, err
}

// DigestAt waits for this node's digest at an index returned by MarkDigest.
func (g *Group[R]) DigestAt(ctx context.Context, index uint64) (Digest, error) {
	if err := g.WaitApplied(ctx, index); err != nil {
		return Digest{}, err
	}
	return g.digests.wait(ctx, index)
}

// digests computes one digest at a time, and none while the host writes or loads a snapshot,
// because a Machine allows only one live Snapshot.
type digests struct {
	slot     chan struct{}   // the host's snapshot semaphore
	stop     <-chan struct{} // closed when the group closes
	replayed uint64          // entries replayed at startup, up to this index, are skipped
	running  sync.WaitGroup

	mu      sync.Mutex    // guards the fields below
	started uint64        // index of the latest digest started
	last    Digest        // latest completed
	changed chan struct{} // closed and replaced when a digest finishes
}

// begin is called by the FSM goroutine right after it applies the entry.
func (d *digests) begin(index uint64, cut func() (Snapshot, error)) {
	if index <= d.replayed {
		return
	}
	select {
	case d.slot <- struct{}{}:
	default:
		return
	}
	state, err := cut()
	if err != nil {
		<-d.slot
		return
	}
	d.mu.Lock()
	d.started = index
	d.mu.Unlock()
	d.running.Go(func() {
		w := digestWriter{sum: xxhash.New(), stop: d.stop}
		_, err := state.WriteTo(&w)
		state.Release()
		<-d.slot
		d.end(Digest{Index: index, Sum: w.sum.Sum64(), Bytes: w.bytes}, err)
	})
}

func (d *digests) end(digest Digest, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err != nil {
		d.started = 0
	} else {
		d.last = digest
	}
	close(d.changed)
	d.changed = make(chan struct{})
}

func (d *digests) wait(ctx context.Context, index uint64) (Digest, error) {
	for {
		d.mu.Lock()
		started, last, changed := d.started, d.last, d.changed
		d.mu.Unlock()
		switch {
		case last.Index == index:
			return last, nil
		case started != index:
			return Digest{}, fmt.Errorf("%w: entry %d", ErrNoDigest, index)
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return Digest{}, ctx.Err()
		case <-d.stop:
			return Digest{}, ErrClosed
		}
	}
}

// digestWriter yields after each block, like snapshotWriter.
type digestWriter struct {
	sum   *xxhash.Digest
	bytes int64
	stop  <-chan struct{}
}

func (w *digestWriter) Write(p []byte) (int, error) {
	select {
	case <-w.stop:
		return 0, ErrClosed
	default:
	}
	n := len(p)
	for len(p) > 0 {
		part := p[:min(len(p), snapshotBlockBytesMax)]
		_, _ = w.sum.Write(part) // never fails
		w.bytes += int64(len(part))
		p = p[len(part):]
		runtime.Gosched()
	}
	return n, nil
}
