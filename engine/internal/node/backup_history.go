package node

import (
	"errors"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// A backup includes the history that its snapshots omit. Segments are immutable, so they are copied
// after writes resume; records archived meanwhile are still in the snapshot.

// archivedNow returns each shard's archived position. The write gate must be closed.
func (n *Node) archivedNow() []opsapi.BackupHistory {
	all := make([]opsapi.BackupHistory, len(n.Shards))
	for i, g := range n.Shards {
		all[i].Name = HistoryName(g)
		all[i].Sealed, _ = g.State.Archived()
	}
	return all
}

// copyHistory copies and verifies every segment up to what was archived.
func (n *Node) copyHistory(info *opsapi.BackupInfo, to vfs.FS, dir string, archived []opsapi.BackupHistory) error {
	for _, h := range archived {
		if h.Sealed == 0 {
			continue
		}
		var err error
		h.Bytes, _, err = archive.Copy(n.FS, n.FS.PathJoin(n.Settings.Dir, HistoryDir, h.Name),
			to, to.PathJoin(dir, HistoryDir, h.Name), h.Sealed)
		if errors.Is(err, archive.ErrDamaged) {
			wake(n.archiveHealth.scanNow)
			return n.withArchiveRemedy(err)
		}
		if err != nil {
			return err
		}
		info.History = append(info.History, h)
		info.Bytes += h.Bytes
	}
	return nil
}

// restoreHistory copies and verifies what the manifest names.
func restoreHistory(cfg *RestoreConfig, info *opsapi.BackupInfo) (err error) {
	for _, h := range info.History {
		from := archive.Directory{FS: cfg.FS, Dir: cfg.FS.PathJoin(cfg.From, HistoryDir, h.Name)}
		to := archive.Directory{FS: cfg.FS, Dir: cfg.FS.PathJoin(cfg.Dir, HistoryDir, h.Name)}

		if cfg.leavesOldSegments(len(info.Groups)) {
			info.OnDemandBytes, err = from.CopyIndexes(&to, h.Sealed)
		} else {
			_, _, err = archive.Copy(from.FS, from.Dir, to.FS, to.Dir, h.Sealed)
		}
		if err != nil {
			return err
		}
	}

	return cfg.recordOrigin(info)
}

// omittableBytes estimates what a restore of a snapshot backup leaves in it.
func (cfg *RestoreConfig) omittableBytes(info *opsapi.BackupInfo) int64 {
	if len(info.History) == 0 || !cfg.leavesOldSegments(len(info.Groups)) {
		return 0
	}

	return max(0, info.History[0].Bytes-archive.SegmentBytesMax)
}
