package core

import (
	"context"
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/raftstore"
)

// Host is a *raftstore.Host. With the concrete type in Core, every package of the engine would compile
// Pebble's generic code again (docs/adr/0032).
type Host interface {
	NodeID() string
	ClusterID() string
	Joined() bool
	Status() raftstore.HostStatus
	Settled() error
	BeginWave() raftstore.Wave

	Fail(reason string)
	Failed() bool
	Leave()
	Close() error

	Nodes() []string
	Ask(ctx context.Context, node string, kind uint8, request []byte) ([]byte, error)
	Handle(kind uint8, f func(ctx context.Context, from string, request []byte) ([]byte, error))
	Fetch(ctx context.Context, node string, kind uint8, request []byte, w io.Writer) error
	HandleFetch(kind uint8, f func(ctx context.Context, from string, request []byte, w io.Writer) error)

	Copies() (all []raftstore.Copying)
	SetCopyRate(bytesPerSecond int64)
	Slowly(ctx context.Context, node, subject string, w io.Writer) (slow io.Writer, done func())

	PebbleFS() vfs.FS
	Backup(ctx context.Context, dst vfs.FS, dir string, taken func()) (raftstore.BackupInfo, error)
	EraseLog(ctx context.Context) error
}

// RaftHost returns the concrete type of h, for the packages that require it.
func RaftHost(h Host) *raftstore.Host { return h.(*raftstore.Host) }
