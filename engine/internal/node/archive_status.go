package node

import (
	"cmp"
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/internal/blobstore"
)

// ArchiveStatus describes where a node reads its archive. The four sizes add up to that of the archive.
type ArchiveStatus struct {
	// LocalBytes is on this node's disk, including the indexes of all segments.
	LocalBytes int64 `json:"local_bytes"`
	// LocationBytes is read from the archive location.
	LocationBytes int64 `json:"location_bytes"`
	// PeerBytes is read from other nodes, by a non-voter that keeps only a cache.
	PeerBytes int64 `json:"peer_bytes"`
	// MissingBytes is still to be copied to this node, and is read from a peer or a backup until then.
	MissingBytes int64 `json:"missing_bytes"`

	// LimitBytes is the configured size of the local archive, or 0 if it has none.
	LimitBytes int64 `json:"limit_bytes,omitempty"`
	// Location is the archive location, or empty.
	Location string `json:"location,omitempty"`
	// Origin is the backup from which a restore on demand is still being completed, or empty.
	Origin string `json:"origin,omitempty"`
	// Error explains why remote segments cannot be read, copied or uploaded now, or is empty.
	Error string `json:"error,omitempty"`
	// Cause is a short form of Error that names no segment, such as "AccessDenied" or "timeout".
	Cause string `json:"cause,omitempty"`
}

// ArchiveStatus returns the state of the archive from memory.
func (n *Node) ArchiveStatus() ArchiveStatus {
	r := n.remote
	status := ArchiveStatus{LimitBytes: n.Settings.Archive.limitBytes(), Location: n.Settings.Archive.To}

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
