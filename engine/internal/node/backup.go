package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// ReplicaDir holds raftstore's files in a data directory or backup.
	ReplicaDir = "replica"
	// SpoolDir holds the input of jobs, in a data directory and in a backup.
	SpoolDir = "spool"
	// manifestFile is written last and marks a backup as complete.
	manifestFile = "backup.json"
	// recoveryFile marks a restored directory until an operator leaves recovery mode (P2).
	recoveryFile = "recovery.json"
	// restoredFile replaces recoveryFile after recovery, so that reconciliation remains possible.
	restoredFile = "restored.json"

	// restoreSpare is the extra space needed to open a restored directory.
	restoreSpare = 32 << 20
)

// Backup writes a full online backup to dir: a local directory that must not exist, or
// s3://BUCKET/PREFIX. A standalone node pauses writes while taking snapshots, so that all groups
// are consistent; reads and declines continue.
//
// The backup contains the cluster secret, so protect it like the data. An error is a *wire.Error
// with the outcome not done.
func (n *Node) Backup(ctx context.Context, dir string) (opsapi.BackupInfo, error) {
	began := time.Now()
	write := n.backup
	if n.usesContinuousFormat(dir) {
		write = n.backupOnce
	}
	info, err := write(ctx, dir)
	if err != nil {
		n.Log.Error("backup failed", "dir", dir, "error", err)
		err = n.removePartialBackup(dir, err)
		return info, n.backupError(dir, err)
	}
	n.Log.Info("backup written", "dir", dir, "at", info.At, "bytes", info.Bytes, "seconds", time.Since(began).Seconds())
	n.recordBackup(ctx, &info)
	return info, nil
}

func (n *Node) backup(ctx context.Context, dir string) (info opsapi.BackupInfo, err error) {
	switch _, err := n.Settings.FS.Stat(dir); {
	case err == nil:
		return opsapi.BackupInfo{}, errBackupExists
	case !errors.Is(err, fs.ErrNotExist):
		return opsapi.BackupInfo{}, err
	}
	if err := durable.MakeDir(n.Settings.FS, dir); err != nil {
		return opsapi.BackupInfo{}, err
	}
	copiedViews := n.viewsForBackup()
	defer n.releaseViews(copiedViews)

	if err := n.Gate.Close(ctx); err != nil {
		return opsapi.BackupInfo{}, err
	}
	open := sync.OnceFunc(n.Gate.Open)
	defer open()
	at := wire.Time(n.Clock.UnixMilli())
	archived := n.archivedNow()
	held, err := n.Uploads.Hold() // a job that ends after the snapshots removes its file
	if err != nil {
		return opsapi.BackupInfo{}, err
	}
	defer func() { err = errors.Join(err, held.Close()) }()
	use, err := n.requestBackupSpace(dir, checkpoint.TotalBytes(copiedViews.Files))
	if err != nil {
		return opsapi.BackupInfo{}, err
	}
	to := use.FS(n.Settings.FS)
	groups, err := n.Host.Backup(ctx, to, to.PathJoin(dir, ReplicaDir), open)
	if err != nil {
		return opsapi.BackupInfo{}, err
	}
	info = describe(dir, groups)
	info.At, info.Cluster, info.Of = at, n.Host.ClusterID(), n.backupLabel()
	if info.Spool, err = held.CopyTo(to, to.PathJoin(dir, SpoolDir)); err != nil {
		return info, err
	}
	for _, f := range info.Spool {
		info.Bytes += f.Bytes
	}
	if err := n.copyHistory(&info, to, dir, archived); err != nil {
		return info, err
	}
	if err := saveViews(copiedViews, to, dir, &info); err != nil {
		return info, err
	}
	secret, err := durable.ReadFile(n.FS, n.FS.PathJoin(n.Settings.Dir, SecretFile))
	if err != nil {
		return info, err
	}
	if err := durable.WritePrivateFile(n.Settings.FS, n.Settings.FS.PathJoin(dir, SecretFile), secret); err != nil {
		return info, err
	}
	if info.Erasures, err = n.Erasures.copyTo(n.Settings.FS, dir, n.Shards); err != nil {
		return info, err
	}
	return info, writeJSON(n.Settings.FS, dir, manifestFile, &info)
}

func describe(dir string, from raftstore.BackupInfo) opsapi.BackupInfo {
	info := opsapi.BackupInfo{Dir: dir, At: wire.Time(from.UnixMilli)}
	for _, g := range from.Groups {
		info.Bytes += g.Bytes
		info.Groups = append(info.Groups, opsapi.BackupGroup{Name: g.Name, Index: g.Index, Time: wire.Time(g.Stamp)})
	}
	return info
}

// restoreSnapshots copies a snapshot-only backup into the empty cfg.Dir. info is its manifest.
func restoreSnapshots(ctx context.Context, cfg *RestoreConfig, info *opsapi.BackupInfo, last LastStep) error {
	fsys, backup, dir := cfg.FS, cfg.From, cfg.Dir
	secret, err := durable.ReadFile(fsys, fsys.PathJoin(backup, SecretFile))
	if err != nil {
		return err
	}
	cfg.notify(info)
	if err := cfg.checkSpace(info.Bytes - cfg.omittableBytes(info)); err != nil {
		return err
	}
	// Pebble's in-memory FS may modify the buffer it writes, so it must get a copy.
	if err := durable.WritePrivateFile(fsys, fsys.PathJoin(dir, SecretFile), secret); err != nil {
		return err
	}
	if info.Erasures, err = restoreErasures(fsys, backup, dir, secret, cfg.Erasures); err != nil {
		return err
	}
	if err := jobs.RestoreSpool(fsys, fsys.PathJoin(backup, SpoolDir), fsys.PathJoin(dir, SpoolDir), info.Spool); err != nil {
		return err
	}
	if err := restoreHistory(cfg, info); err != nil {
		return err
	}
	if err := restoreSavedViews(ctx, cfg, info); err != nil {
		return err
	}
	_, err = raftstore.Restore(fsys, fsys.PathJoin(backup, ReplicaDir), fsys, fsys.PathJoin(dir, ReplicaDir),
		func(into *raftstore.Restoring) error { return last(ctx, cfg, into, info) })
	return err
}

func readJSON(fsys vfs.FS, dir, name string, v any) error {
	b, err := durable.ReadFile(fsys, fsys.PathJoin(dir, name))
	if err == nil {
		err = json.Unmarshal(b, v)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

func writeJSON(fsys vfs.FS, dir, name string, v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	return durable.WritePrivateFile(fsys, fsys.PathJoin(dir, name), append(b, '\n'))
}

// OpenRecovery reads the marker of a restored directory.
func (n *Node) OpenRecovery() error {
	if err := n.rejectUnfinishedRestore(); err != nil {
		return err
	}

	path := n.FS.PathJoin(n.Settings.Dir, recoveryFile)
	b, err := durable.ReadFile(n.FS, path)
	if errors.Is(err, fs.ErrNotExist) {
		if n.Settings.Reconcile {
			return n.wasRestored()
		}
		return nil
	}
	if err != nil {
		return err
	}
	info := new(opsapi.BackupInfo)
	if err := json.Unmarshal(b, info); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	n.Recovery = info
	if !n.Settings.EndRecovery {
		n.Log.Warn("restored from a backup: writes are rejected until you leave recovery mode", "at", restoredTo(info))
	}
	return nil
}

// wasRestored returns an error if the directory never was in recovery.
func (n *Node) wasRestored() error {
	_, err := n.FS.Stat(n.FS.PathJoin(n.Settings.Dir, restoredFile))
	if errors.Is(err, fs.ErrNotExist) {
		return errNotRestored
	}
	return err
}

// EndRecovery clears the recovery marker. Call it only once lost IDs can no longer be reissued.
func (n *Node) EndRecovery() error {
	if n.Recovery == nil {
		return nil
	}
	if n.Settings.Reconcile {
		n.Recovery = nil // for this process only; the marker stays
		return nil
	}
	n.Log.Info("left recovery mode", "restored_to", restoredTo(n.Recovery))
	if err := n.FS.Rename(n.FS.PathJoin(n.Settings.Dir, recoveryFile), n.FS.PathJoin(n.Settings.Dir, restoredFile)); err != nil {
		return err
	}
	n.Recovery = nil
	return durable.SyncDir(n.FS, n.Settings.Dir)
}
