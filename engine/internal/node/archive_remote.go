package node

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// A segment is remote if this node has only its index (docs/adr/0088-remote-segments.md). Its records
// are read from the first of these that applies:
//
//   - its object in the archive location
//   - the backup from which this directory was restored on demand (archive_origin.go)
//   - a peer (archive_peers.go)
//
// archive_placement.go decides which segments are remote.

// remoteReadTimeout bounds the wait of a request for one source.
const remoteReadTimeout = 3 * time.Second

// remoteArchive reads and moves a node's remote segments. It is safe for concurrent use.
type remoteArchive struct {
	node     *Node
	location blobstore.Vault // nil if there is none

	origin  atomic.Pointer[archiveOrigin] // nil if there is none
	demands chan segmentDemand

	locationReads, otherReads breaker
	hasFailedRead             atomic.Bool            // since readers were last woken
	lastPeer                  atomic.Pointer[string] // the last one that had what was asked

	changed chan struct{} // wakes the placement
	placing sync.Mutex    // serializes its passes
	// repairedBytes were copied for lost objects, and not yet offset by drops. It is guarded by placing.
	repairedBytes int64

	mu         sync.Mutex       // guards the fields below
	lost       map[string]bool  // objects that are missing or damaged
	unreadable map[string]error // see archive_unreadable.go
	listedAt   time.Time        // of the last search for lost objects; zero if one is due
	placingErr error            // of the last pass
}

func newRemoteArchive(n *Node) *remoteArchive {
	return &remoteArchive{
		node: n, demands: make(chan segmentDemand), changed: make(chan struct{}, 1),
		lost: map[string]bool{}, unreadable: map[string]error{},
	}
}

// readsOf returns the remote reads of a shard's history.
func (r *remoteArchive) readsOf(g *core.ShardGroup) archive.Remote {
	reads := archive.Remote{Records: func(after uint64, bytes int, visit func(uint64, []byte) error) error {
		return r.noteRead(r.otherReads.do(func() error { return r.readRecords(g, after, bytes, visit) }))
	}}

	if r.location != nil {
		reads.ReadObject = func(object string, b []byte, at int64) error { return r.noteRead(r.readObject(object, b, at)) }
	}

	return reads
}

func (r *remoteArchive) noteRead(err error) error {
	if err != nil {
		r.hasFailedRead.Store(true)
	}

	return err
}

func (r *remoteArchive) readRecords(g *core.ShardGroup, after uint64, bytes int, visit func(uint64, []byte) error) error {
	if r.origin.Load() != nil {
		return r.demand(g, after+1)
	}

	return r.askPeers(g, after, bytes, visit)
}

func (r *remoteArchive) readObject(object string, b []byte, at int64) error {
	if r.isLost(object) {
		return r.lostError(object)
	}

	err := r.locationReads.do(func() error { return r.readFromLocation(r.node.Running, object, b, at) })
	if err == nil && r.isLost(object) {
		return r.lostError(object)
	}

	return err
}

func (r *remoteArchive) lostError(object string) error {
	return fmt.Errorf("%s is missing or damaged in %s", object, r.location)
}

// markLost makes the placement copy an object's segment from elsewhere, and search for other lost ones.
func (r *remoteArchive) markLost(object string, cause error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.lost[object] {
		return
	}

	r.lost[object], r.listedAt = true, time.Time{}
	wake(r.changed)

	if _, due := r.node.LogLimiter.Due("archive location", time.Now()); due {
		r.node.Log.Error("the archive location has lost a segment; restoring it from a peer or the backup",
			"location", r.location.String(), "object", object, "error", cause.Error())
	}
}

func (r *remoteArchive) markIntact(object string) {
	r.mu.Lock()
	defer r.mu.Unlock()

	delete(r.lost, object)
}

func (r *remoteArchive) isLost(object string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()

	return r.lost[object]
}

// isInLocation reports whether this node can read a remote segment from the archive location.
func (r *remoteArchive) isInLocation(s *archive.Info) bool {
	return s.Object != "" && r.location != nil && !r.isLost(s.Object)
}

// A breaker lets one call at a time through to a source that has failed, and rejects the others at once.
// Otherwise requests for old orders would pile up during an outage, and delay new orders.
type breaker struct {
	failure   atomic.Pointer[error]
	isProbing atomic.Bool
}

func (b *breaker) do(call func() error) error {
	if failure := b.err(); failure != nil {
		if !b.isProbing.CompareAndSwap(false, true) {
			return failure
		}
		defer b.isProbing.Store(false)
	}

	return b.record(call())
}

func (b *breaker) record(err error) error {
	if err == nil {
		b.failure.Store(nil)
	} else {
		b.failure.Store(&err)
	}

	return err
}

// err returns the error of the last call.
func (b *breaker) err() error {
	if failure := b.failure.Load(); failure != nil {
		return *failure
	}

	return nil
}
