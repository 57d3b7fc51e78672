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
	errBackupThere = errors.New("it already exists")
)

// backupError is the answer for a backup that did not come about. All are of the
// family not done: a backup changes nothing of what is kept, and what it has left
// in its directory is no backup without the manifest.
func (e *Node) backupError(dir string, err error) *wire.Error {
	c := &core.Call{}
	text := "backup into " + dir + ": " + err.Error()
	switch {
	case errors.Is(err, errBackupThere):
		out := core.Fail(c, wire.KeyDuplicateFound, text)
		out.ResourceID, out.ResourceType = dir, "backup"
		return out
	case errors.Is(err, core.ErrBackupBusy):
		return core.Fail(c, wire.KeyTooManyRequests, text)
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return core.Fail(c, wire.KeyDiskFull, text)
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.ENOTDIR), errors.Is(err, syscall.EROFS):
		return core.Field(c, wire.KeyInvalidQueryParams, "to", text)
	case errors.Is(err, context.Canceled) && e.Draining.Load():
		return core.Fail(c, wire.KeyDraining, text)
	case errors.Is(err, raftstore.ErrCorrupt):
		out := core.Fail(c, wire.KeyInternalError, text)
		out.Outcome = wire.NotDone
		return out
	}
	return core.Fail(c, wire.KeyUnavailable, text)
}

// errNotRestored: the directory lacks nothing that a list could bring back.
var errNotRestored = errors.New("it was not restored from a backup: send the redemptions to the server, which deduplicates them by key and order")
