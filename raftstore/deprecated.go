package raftstore

import (
	"context"
	"errors"
)

// Frozen is the former name of Snapshot.
//
// Deprecated: Use Snapshot.
type Frozen = Snapshot

// ImageInfo is the former name of SnapshotInfo.
//
// Deprecated: Use SnapshotInfo.
type ImageInfo = SnapshotInfo

// ImageFiles is the former name of SnapshotFiles.
//
// Deprecated: Use SnapshotFiles.
const ImageFiles = SnapshotFiles

// Image is the former name of Snapshot.
//
// Deprecated: Use Snapshot.
func (g *Group[R]) Image(ctx context.Context) (ImageInfo, error) { return g.Snapshot(ctx) }

// IsNotProposed reports whether the operation certainly did not happen.
//
// Deprecated: Use errors.Is with ErrNotProposed.
func IsNotProposed(err error) bool { return errors.Is(err, ErrNotProposed) }

// Proof records that this node was the leader in Term and had applied every entry up to Index.
//
// Deprecated: Use Group.ReadIndex.
type Proof struct {
	Term  uint64
	Index uint64
}

// Prove confirms that this node is the leader and has applied every entry acknowledged before
// the call.
//
// Deprecated: Use ReadIndex, which also works on followers.
func (g *Group[R]) Prove(ctx context.Context) (Proof, error) {
	g.met.readIndexes.Inc()
	for {
		term := g.Term()
		index, err := g.reads.index(ctx)
		if err != nil {
			return Proof{}, err
		}
		// After an election, the confirmation could belong to either term.
		if g.Term() == term {
			return Proof{Term: term, Index: index}, nil
		}
	}
}
