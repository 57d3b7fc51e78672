package node

import (
	"context"
	"errors"
	"io/fs"
	"syscall"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

var (
	errBackupExists = errors.New("it already exists")
)

// backupError maps a backup failure to an API error. The outcome is always not done: no data
// changed, and a partial backup has no manifest.
func (n *Node) backupError(dir string, err error) *wire.Error {
	c := &core.Call{}
	text := "backup into " + dir + ": " + err.Error()
	switch {
	case errors.Is(err, errBackupExists):
		out := core.Fail(c, wire.KeyDuplicateFound, text)
		out.ResourceID, out.ResourceType = dir, "backup"
		return out
	case errors.Is(err, core.ErrBackupBusy):
		return core.Fail(c, wire.KeyTooManyRequests, text)
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return core.Fail(c, wire.KeyDiskFull, text)
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.ENOTDIR), errors.Is(err, syscall.EROFS):
		return core.Field(c, wire.KeyInvalidQueryParams, "to", text)
	case errors.Is(err, context.Canceled) && n.Draining.Load():
		return core.Fail(c, wire.KeyDraining, text)
	case errors.Is(err, raftstore.ErrCorrupt):
		out := core.Fail(c, wire.KeyInternalError, text)
		out.Outcome = wire.NotDone
		return out
	}
	return core.Fail(c, wire.KeyUnavailable, text)
}

// errNotRestored means that there is nothing to reconcile.
var errNotRestored = errors.New("it was not restored from a backup: send the redemptions to the server, which deduplicates them by key and order")
