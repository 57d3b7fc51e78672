package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
)

// Log is a *raftstore.Group. With the concrete type in Core, every package of the engine would compile
// all of its methods again (docs/adr/0032).
type Log[R any] interface {
	logState

	Propose(ctx context.Context, cmd []byte) (R, raftstore.Commit, error)
	ProposeAll(ctx context.Context, cmds [][]byte, replies []R) (raftstore.Commit, error)
	Submit(ctx context.Context, cmd []byte, to raftstore.Waiter[R]) error
}

// logState is the part of Log that does not depend on its replies.
type logState interface {
	RaftGroup

	ActiveVersion() uint32
	Age() (time.Duration, bool)
	Applied() uint64
	LastStamp() int64
	Term() uint64

	BeginRead() raftstore.PendingRead
	ReadIndex(ctx context.Context) (uint64, error)
	WaitApplied(ctx context.Context, index uint64) error
	WaitReady(ctx context.Context) error

	Lead(ctx context.Context) (context.Context, context.CancelFunc, error)
	TurnBack(ctx context.Context) error

	Snapshot(ctx context.Context) (raftstore.SnapshotInfo, error)
	MarkDigest(ctx context.Context) (index uint64, err error)
	DigestAt(ctx context.Context, index uint64) (raftstore.Digest, error)
}
