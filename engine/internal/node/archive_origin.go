package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// A restore with RestoreConfig.OnDemand leaves old segments in its backup, the origin, from which the
// server copies them. A backup cannot be read record by record, so a read has its segment copied next.

const (
	// originFile names the origin until the archive no longer depends on it.
	originFile = "archive-origin.json"
	// demandWait bounds the wait of a read for the copy of its segment, which continues afterwards.
	demandWait = 10 * time.Second
)

// archiveOrigin is the content of originFile.
type archiveOrigin struct {
	From    string    `json:"from"`
	Bucket  Bucket    `json:"bucket"`
	At      wire.Time `json:"at"`
	Cluster string    `json:"cluster_id"`
}

// leavesOldSegments reports whether a restore of that many groups is on demand. Merging several logs
// reads all their records.
func (cfg *RestoreConfig) leavesOldSegments(groups int) bool { return cfg.OnDemand && groups == 2 }

// recordOrigin writes originFile if the restore has left segments in the backup.
func (cfg *RestoreConfig) recordOrigin(info *opsapi.BackupInfo) (err error) {
	if info.OnDemandBytes == 0 {
		return nil
	}

	origin := archiveOrigin{From: cfg.From, Bucket: cfg.Bucket, At: info.At, Cluster: info.Cluster}
	if cfg.FS == vfs.Default && !blobstore.IsBucket(cfg.From) {
		// The server may have another working directory.
		if origin.From, err = filepath.Abs(cfg.From); err != nil {
			return err
		}
	}

	return writeJSON(cfg.FS, cfg.Dir, originFile, &origin)
}

// addIndex is like addFile for the index of a segment.
func (cfg *RestoreConfig) addIndex(folder, name string, index io.Reader) error {
	if !fs.ValidPath(folder) || path.Dir(folder) != HistoryDir {
		return errors.New("invalid file name for a data directory")
	}

	archive := archive.Directory{FS: cfg.FS, Dir: cfg.FS.PathJoin(cfg.Dir, folder)}
	if err := durable.MakeDir(archive.FS, archive.Dir); err != nil {
		return err
	}

	return archive.AddIndex(name, index)
}

// loadOrigin reads originFile, if there is one, and starts serving demands. A start can read old records.
func (r *remoteArchive) loadOrigin() error {
	origin := new(archiveOrigin)

	err := readJSON(r.node.FS, r.node.Settings.Dir, originFile, origin)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	r.origin.Store(origin)
	r.node.GoWork(r.serveDemands)

	return nil
}

// forgetOrigin is called once no segment is missing.
func (r *remoteArchive) forgetOrigin() error {
	origin := r.origin.Load()
	if origin == nil {
		return nil
	}

	if err := durable.Remove(r.node.FS, r.node.Settings.Dir, originFile); err != nil {
		return err
	}

	r.origin.Store(nil)
	r.node.Log.Info("the archive is complete, and no longer depends on the restored backup", "backup", origin.From)

	return nil
}

// segmentDemand requests the copy of the segment with a record.
type segmentDemand struct {
	shard  *core.ShardGroup
	seq    uint64
	result chan<- error
}

// demand waits until the segment with a record is local.
func (r *remoteArchive) demand(g *core.ShardGroup, seq uint64) error {
	ctx, cancel := context.WithTimeout(r.node.Running, demandWait)
	defer cancel()

	result := make(chan error, 1)
	demands := r.demands

	for {
		select {
		case demands <- segmentDemand{g, seq, result}:
			demands = nil
		case err := <-result:
			return err
		case <-ctx.Done():
			return fmt.Errorf("record %d is still being copied from the backup", seq)
		}
	}
}

// serveDemands is a worker, so that no copy outlives the archive.
func (r *remoteArchive) serveDemands(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case d := <-r.demands:
			d.result <- r.ensureLocal(ctx, d.shard, d.seq)
		}
	}
}

// backupCopy reads a shard's archive in a backup of either format.
type backupCopy struct {
	openSegment func(archive.Info) (io.ReadCloser, error)
	records     archive.Source
}

func (o *archiveOrigin) open(ctx context.Context, fsys vfs.FS, g *core.ShardGroup) (backupCopy, error) {
	cfg := RestoreConfig{FS: fsys, From: o.From, Bucket: o.Bucket}

	if cfg.isSnapshotBackup() {
		files := archive.Directory{FS: fsys, Dir: archiveDir(fsys, o.From, g)}
		openSegment := func(s archive.Info) (io.ReadCloser, error) { return fsys.Open(fsys.PathJoin(files.Dir, s.Name)) }

		return backupCopy{openSegment, directorySource(files)}, nil
	}

	store, err := cfg.openStore()
	if err != nil {
		return backupCopy{}, err
	}

	archive := backups.OpenArchiveCopy(ctx, store, int64(o.At), o.Cluster, HistoryName(g))

	return backupCopy{archive.OpenSegment, archive.Records}, nil
}
