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

	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// BackupInfo says what a backup holds, or what a data directory was restored to.
type BackupInfo struct {
	Dir string `json:"dir"`
	// Cluster is the id of the one that was backed up, and Of by what a person knows it: its projects, machine and data
	// directory. Both are empty where an older version has written the backup.
	Cluster string `json:"cluster_id,omitempty"`
	Of      string `json:"of,omitempty"`
	// At is the instant that every group stands at: what was acknowledged before
	// is in it, what was asked for later is not.
	At wire.Time `json:"at"`
	// Until is how far the backup goes on from there: another restore can have that, too. 0: no further.
	Until wire.Time `json:"until,omitempty"`
	// Beyond is how far pieces of the backup go that cannot be restored, since others are missing or damaged.
	// 0: there are none.
	Beyond wire.Time     `json:"beyond,omitempty"`
	Bytes  int64         `json:"bytes"`
	Groups []BackupGroup `json:"groups"`
	// Spool has the files that the jobs which were under way go on with.
	Spool []jobs.SpoolFile `json:"spool,omitempty"`
	// History says how far each shard's journal was archived: what the snapshots do not hold.
	History []BackupHistory `json:"history,omitempty"`
	// Erasures is the length of the list of customers who were ever forgotten: the
	// backup's, or the restored directory's.
	Erasures int `json:"erasures,omitempty"`
	// Joined is how many logs of the backup a restore has made one; 0 for none. NotJoined says why it has kept several, though
	// it was not asked to.
	Joined    int    `json:"joined_logs,omitempty"`
	NotJoined string `json:"not_joined,omitempty"`
}

// BackupGroup is one group of a backup.
type BackupGroup struct {
	Name  string    `json:"name"`
	Index uint64    `json:"index"`
	Time  wire.Time `json:"time"` // replicated time of the snapshots
}

const (
	// ReplicaDir holds what raftstore keeps, in a data directory and in a backup.
	ReplicaDir = "replica"
	// SpoolDir holds the input of jobs, in a data directory and in a backup.
	SpoolDir = "spool"
	// manifestFile is written last: a directory without it is no backup.
	manifestFile = "backup.json"
	// recoveryFile stands in a restored data directory until an operator has said
	// that it may serve (P2).
	recoveryFile = "recovery.json"
	// restoredFile is what recoveryFile is called once that was said: a list can still be compared with the directory.
	restoredFile = "restored.json"

	// restoreSpare is what a restored directory needs beside the backup's bytes, to be
	// opened.
	restoreSpare = 32 << 20
)

// Backup writes a copy of everything into dir, a directory of this machine that
// must not exist, or s3://BUCKET/PREFIX, while requests go on. Of a node that is alone
// the snapshots of all groups are of one instant: changes wait for it at the gate, for as
// long as the snapshots take to be written; reads and refusals do not wait. The cluster's
// secret is part of a backup; keep it as safe as the data. An error is a *wire.Error of the
// family not done.
func (e *Node) Backup(ctx context.Context, dir string) (BackupInfo, error) {
	began := time.Now()
	write := e.backup
	if e.inPlace(dir) {
		write = e.backupOnce
	}
	info, err := write(ctx, dir)
	if err != nil {
		e.Log.Error("backup failed", "dir", dir, "error", err)
		err = e.giveRoomBack(dir, err)
		return info, e.backupError(dir, err)
	}
	e.Log.Info("backup written", "dir", dir, "at", info.At, "bytes", info.Bytes, "seconds", time.Since(began).Seconds())
	e.noteBackup(ctx, &info)
	return info, nil
}

func (e *Node) backup(ctx context.Context, dir string) (info BackupInfo, err error) {
	switch _, err := e.Settings.FS.Stat(dir); {
	case err == nil:
		return BackupInfo{}, errBackupThere
	case !errors.Is(err, fs.ErrNotExist):
		return BackupInfo{}, err
	}
	if err := durable.MakeDir(e.Settings.FS, dir); err != nil {
		return BackupInfo{}, err
	}
	if err := e.Gate.Close(ctx); err != nil {
		return BackupInfo{}, err
	}
	open := sync.OnceFunc(e.Gate.Open)
	defer open()
	at := wire.Time(e.Clock.UnixMilli())
	archived := e.archivedNow()
	held, err := e.Uploads.Hold() // a job that ends after the snapshots removes its file
	if err != nil {
		return BackupInfo{}, err
	}
	defer func() { err = errors.Join(err, held.Close()) }()
	use, err := e.askForBackup(dir)
	if err != nil {
		return BackupInfo{}, err
	}
	to := use.FS(e.Settings.FS)
	groups, err := e.Host.Backup(ctx, to, to.PathJoin(dir, ReplicaDir), open)
	if err != nil {
		return BackupInfo{}, err
	}
	info = describe(dir, groups)
	info.At, info.Cluster, info.Of = at, e.Host.ClusterID(), e.knownAs()
	if info.Spool, err = held.CopyTo(to, to.PathJoin(dir, SpoolDir)); err != nil {
		return info, err
	}
	for _, f := range info.Spool {
		info.Bytes += f.Bytes
	}
	if err := e.copyHistory(&info, to, dir, archived); err != nil {
		return info, err
	}
	secret, err := durable.ReadFile(e.FS, e.FS.PathJoin(e.Settings.Dir, SecretFile))
	if err != nil {
		return info, err
	}
	if err := durable.WritePrivateFile(e.Settings.FS, e.Settings.FS.PathJoin(dir, SecretFile), secret); err != nil {
		return info, err
	}
	if info.Erasures, err = e.Erasures.copyTo(e.Settings.FS, dir, e.Shards); err != nil {
		return info, err
	}
	return info, writeJSON(e.Settings.FS, dir, manifestFile, &info)
}

func describe(dir string, from raftstore.BackupInfo) BackupInfo {
	info := BackupInfo{Dir: dir, At: wire.Time(from.UnixMilli)}
	for _, g := range from.Groups {
		info.Bytes += g.Bytes
		info.Groups = append(info.Groups, BackupGroup{Name: g.Name, Index: g.Index, Time: wire.Time(g.Stamp)})
	}
	return info
}

func restore(ctx context.Context, cfg *RestoreConfig, last LastStep) (info BackupInfo, err error) {
	fsys, backup, dir, erasures := cfg.FS, cfg.From, cfg.Dir, cfg.Erasures
	manifest, err := durable.ReadFile(fsys, fsys.PathJoin(backup, manifestFile))
	if err != nil {
		return info, err
	}
	if err := json.Unmarshal(manifest, &info); err != nil {
		return info, fmt.Errorf("%s: %w", manifestFile, err)
	}
	secret, err := durable.ReadFile(fsys, fsys.PathJoin(backup, SecretFile))
	if err != nil {
		return info, err
	}
	undo, err := makeEmpty(fsys, dir)
	if err != nil {
		return info, err
	}
	defer func() {
		if err != nil { // the next try needs it as it was
			err = errors.Join(err, undo())
		}
	}()
	cfg.tell(&info)
	if err := cfg.askForRoom(info.Bytes); err != nil {
		return info, err
	}
	// The marker comes first: a directory that is half restored must not serve.
	if err := writeJSON(fsys, dir, recoveryFile, &info); err != nil {
		return info, err
	}
	// A copy: Pebble's file system in memory may spoil what it was given to write.
	if err := durable.WritePrivateFile(fsys, fsys.PathJoin(dir, SecretFile), secret); err != nil {
		return info, err
	}
	if info.Erasures, err = restoreErasures(fsys, backup, dir, secret, erasures); err != nil {
		return info, err
	}
	if err := jobs.RestoreSpool(fsys, fsys.PathJoin(backup, SpoolDir), fsys.PathJoin(dir, SpoolDir), info.Spool); err != nil {
		return info, err
	}
	if err := restoreHistory(fsys, backup, dir, &info); err != nil {
		return info, err
	}
	_, err = raftstore.Restore(fsys, fsys.PathJoin(backup, ReplicaDir), fsys, fsys.PathJoin(dir, ReplicaDir),
		func(into *raftstore.Restoring) error { return last(ctx, cfg, into, &info) })
	return info, err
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
func (e *Node) OpenRecovery() error {
	path := e.FS.PathJoin(e.Settings.Dir, recoveryFile)
	b, err := durable.ReadFile(e.FS, path)
	if errors.Is(err, fs.ErrNotExist) {
		if e.Settings.Reconcile {
			return e.wasRestored()
		}
		return nil
	}
	if err != nil {
		return err
	}
	info := new(BackupInfo)
	if err := json.Unmarshal(b, info); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	e.Recovery = info
	if !e.Settings.EndRecovery {
		e.Log.Warn("restored from a backup: writes are rejected until you leave recovery mode", "at", info.restoredTo())
	}
	return nil
}

// wasRestored returns an error if the directory never was in recovery.
func (e *Node) wasRestored() error {
	_, err := e.FS.Stat(e.FS.PathJoin(e.Settings.Dir, restoredFile))
	if errors.Is(err, fs.ErrNotExist) {
		return errNotRestored
	}
	return err
}

// EndRecovery takes the marker away, once nothing can give out an id that was lost.
func (e *Node) EndRecovery() error {
	if e.Recovery == nil {
		return nil
	}
	if e.Settings.Reconcile {
		e.Recovery = nil // of this process; the next finds the marker
		return nil
	}
	e.Log.Info("left recovery mode", "restored_to", e.Recovery.restoredTo())
	if err := e.FS.Rename(e.FS.PathJoin(e.Settings.Dir, recoveryFile), e.FS.PathJoin(e.Settings.Dir, restoredFile)); err != nil {
		return err
	}
	e.Recovery = nil
	return durable.SyncDir(e.FS, e.Settings.Dir)
}
