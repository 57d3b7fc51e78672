package node

import (
	"context"
	"errors"
	"io"
	"path"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// viewsFile holds the stream of a checkpoint, in a snapshot-only backup.
const viewsFile = "views.checkpoint"

// viewsForBackup returns a checkpoint, which may be empty. Call it before taking the snapshots, so that
// no restore point is older.
func (n *Node) viewsForBackup() checkpoint.Checkpoint {
	copied, err := n.checkpointViews()
	if err != nil {
		n.Log.Warn("the backup has no views, so a restore builds them", "error", err)
	}

	return copied
}

// viewsFolders implements backups.Config.Views.
func (n *Node) viewsFolders() (stores []backups.Folder, release func()) {
	copied := n.viewsForBackup()

	for _, f := range copied.Files {
		if len(stores) == 0 || stores[len(stores)-1].Name != f.Store {
			stores = append(stores, backups.Folder{Name: f.Store})
		}

		store := &stores[len(stores)-1]
		store.Files = append(store.Files, backups.File{
			Name:   f.Name,
			Object: backups.ViewsFolder + f.ID,
			Bytes:  f.Bytes,
			Open:   func() (io.ReadCloser, error) { return copied.Open(f) },
		})
	}

	return stores, func() { n.releaseViews(copied) }
}

// saveViews adds a checkpoint to a snapshot-only backup.
func saveViews(copied checkpoint.Checkpoint, to vfs.FS, dir string, info *opsapi.BackupInfo) error {
	if len(copied.Files) == 0 {
		return nil
	}

	file, err := to.Create(to.PathJoin(dir, viewsFile), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	if err = copied.Send(durable.WriteBack(file), nil); err == nil {
		err = file.Sync()
	}

	info.ViewsBytes = checkpoint.TotalBytes(copied.Files)
	info.Bytes += info.ViewsBytes

	return errors.Join(err, file.Close())
}

// readSavedViews passes the stream in a snapshot-only backup to read.
func readSavedViews(cfg *RestoreConfig, read func(io.Reader) error) error {
	file, err := cfg.FS.Open(cfg.FS.PathJoin(cfg.From, viewsFile))
	if err != nil {
		return err
	}

	return errors.Join(read(file), file.Close())
}

// restoreSavedViews installs the views of a snapshot-only backup.
func restoreSavedViews(ctx context.Context, cfg *RestoreConfig, info *opsapi.BackupInfo) error {
	return restoreViews(ctx, cfg, info, func(inbox *checkpoint.Inbox) error {
		return readSavedViews(cfg, func(r io.Reader) error {
			_, err := inbox.Receive(r)
			return err
		})
	})
}

// restorePointViews installs the views of a continuous backup.
func restorePointViews(ctx context.Context, cfg *RestoreConfig, point *backups.Point, info *opsapi.BackupInfo) error {
	var files []checkpoint.File

	for _, store := range point.Views {
		for _, f := range store.Files {
			files = append(files, checkpoint.File{Store: store.Name, Name: f.Name, ID: path.Base(f.Object), Bytes: f.Bytes})
		}
	}

	info.ViewsBytes = checkpoint.TotalBytes(files)

	open := func(f checkpoint.File) (io.ReadCloser, error) { return point.OpenObject(ctx, backups.ViewsFolder+f.ID) }

	return restoreViews(ctx, cfg, info, func(inbox *checkpoint.Inbox) error { return inbox.Install(files, open) })
}

// restoreViews runs install, and records its failure in info. The first start then builds the views.
func restoreViews(ctx context.Context, cfg *RestoreConfig, info *opsapi.BackupInfo, install func(*checkpoint.Inbox) error) error {
	if info.ViewsBytes == 0 {
		return nil
	}

	inbox := viewsInbox(cfg.FS, cfg.Dir)

	err := install(inbox)
	if err == nil || ctx.Err() != nil {
		return err
	}

	info.ViewsError = err.Error()

	return cfg.FS.RemoveAll(inbox.Dir)
}
