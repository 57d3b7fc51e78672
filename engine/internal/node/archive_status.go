package node

import (
	"cmp"
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// ArchiveStatus returns the state of the archive from memory.
func (n *Node) ArchiveStatus() opsapi.ArchiveStatus {
	r := n.remote
	status := opsapi.ArchiveStatus{LimitBytes: n.Settings.Archive.limitBytes(), Location: n.Settings.Archive.To}

	var elsewhere int64
	status.LocationBytes, elsewhere = r.remoteBytes()

	if r.reliesOnPeers() {
		status.PeerBytes = elsewhere
	} else {
		status.MissingBytes = elsewhere
	}

	for _, g := range n.Shards {
		status.LocalBytes += g.History.Stats().Bytes
	}

	if origin := r.origin.Load(); origin != nil {
		status.Origin = origin.From
	}

	if err := r.failure(); err != nil {
		status.Error = strings.ReplaceAll(err.Error(), "\n", "; ")
		status.Cause = cmp.Or(blobstore.Cause(err), causeOutsideLocation)

		if n.Views.ViewsStalled() {
			status.Error += ". Indexing waits for an old record, so requests for recent orders can fail too"
		}
	}

	return status
}

// remoteBytes returns the size of the records of remote segments.
func (r *remoteArchive) remoteBytes() (inLocation, elsewhere int64) {
	for _, g := range r.node.Shards {
		for _, s := range g.History.Segments() {
			switch {
			case !s.Remote:
			case r.isInLocation(&s):
				inLocation += s.RecordBytes()
			default:
				elsewhere += s.RecordBytes()
			}
		}
	}

	return inLocation, elsewhere
}

// causeOutsideLocation is the cause of an error that no store has reported.
const causeOutsideLocation = "segment not copied"

func (r *remoteArchive) failure() error {
	_, readErr := r.firstUnreadable()

	r.mu.Lock()
	defer r.mu.Unlock()

	return cmp.Or(readErr, r.placingErr, r.otherReads.err())
}

// errArchiveIncomplete is constant, since the leader logs every change of a node's trouble.
var errArchiveIncomplete = errors.New("it is still copying the archive")

// isComplete reports whether this node can read every segment without its peers, and so may vote. An
// object that a peer has named counts only once this node has seen it.
func (r *remoteArchive) isComplete() bool {
	inLocation, elsewhere := r.remoteBytes()

	return elsewhere == 0 && (inLocation == 0 || !r.lastListing().IsZero())
}
