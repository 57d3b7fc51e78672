package node

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
)

// Backups and snapshot transfers carry a checkpoint of the views (docs/adr/0087). It only saves work: if
// it cannot be taken or installed, the receiver builds the views from the journal.

const (
	// ViewsDir holds the stores that are derived from the journal, in a data directory.
	ViewsDir = "views"
	// outgoingDir holds the checkpoints that are being sent, in ViewsDir.
	outgoingDir = "outgoing"

	// copiedEntriesMin is the number of records and codes from which views are copied. Fewer are indexed
	// in about a second.
	copiedEntriesMin = 100_000
)

// viewsCopies is the state of copies to and from this node.
type viewsCopies struct {
	stores atomic.Pointer[[]checkpoint.Store] // nil until they are open
	taken  atomic.Int64                       // numbers the checkpoints

	received atomic.Bool // since the start

	receiving sync.Mutex
	isOpening bool // the stores may be open; guarded by receiving
}

func viewsInbox(fsys vfs.FS, dataDir string) *checkpoint.Inbox {
	return &checkpoint.Inbox{FS: fsys, Dir: fsys.PathJoin(dataDir, ViewsDir)}
}

// PrepareViews must precede opening the stores in ViewsDir. It deletes what earlier copies have left, and
// prevents further ones to this node.
func (n *Node) PrepareViews() error {
	n.viewsCopies.receiving.Lock()
	defer n.viewsCopies.receiving.Unlock()

	n.viewsCopies.isOpening = true

	outgoing := n.FS.PathJoin(n.Settings.Dir, ViewsDir, outgoingDir)
	if err := errors.Join(viewsInbox(n.FS, n.Settings.Dir).Discard(), n.FS.RemoveAll(outgoing)); err != nil {
		return fmt.Errorf("delete unfinished copies of the views: %w", err)
	}

	return nil
}

// ShareViews offers open stores to backups and peers. A receiver installs them in this order.
func (n *Node) ShareViews(stores []checkpoint.Store) {
	n.viewsCopies.stores.Store(&stores)
	n.Host.HandleFetch(core.RPCViews, n.sendViews)
}

var errNoRoomForCheckpoint = errors.New("the disk is too full to keep a checkpoint")

// checkpointViews returns a checkpoint, which is empty after an error or if the views are not worth copying.
func (n *Node) checkpointViews() (checkpoint.Checkpoint, error) {
	stores := n.viewsCopies.stores.Load()
	if stores == nil {
		return checkpoint.Checkpoint{}, nil
	}

	state := n.Shards[0].State
	isSmall := state.LastSeq()+uint64(state.Memory().Codes) < copiedEntriesMin

	switch {
	case isSmall && !n.Settings.CopySmallViews:
		return checkpoint.Checkpoint{}, nil
	case n.Disk.Low.Load():
		return checkpoint.Checkpoint{}, errNoRoomForCheckpoint
	}

	dir := n.FS.PathJoin(n.Settings.Dir, ViewsDir, outgoingDir, fmt.Sprint(n.viewsCopies.taken.Add(1)))

	return checkpoint.Take(n.FS, dir, n.Host.ClusterID()+"/"+n.Host.NodeID(), *stores)
}

// releaseViews deletes a checkpoint. If it cannot, the next start does.
func (n *Node) releaseViews(copied checkpoint.Checkpoint) {
	if err := copied.Close(); err != nil {
		n.Log.Warn("cannot delete a checkpoint of the views", "error", err)
	}
}
