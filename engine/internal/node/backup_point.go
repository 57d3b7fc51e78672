package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RestoreConfig configures a restore.
type RestoreConfig struct {
	FS vfs.FS // nil is the machine's file system
	// From is a one-time or continuous backup: a directory or s3://BUCKET/PREFIX.
	From   string
	Bucket Bucket
	// Dir is the data directory to create. It must be absent, empty, or an unfinished restore.
	Dir string
	// At is the time to restore; 0 means the latest. A one-time backup has only one restore point.
	// A time up to a minute after a continuous backup's end selects its latest state, reported in
	// BackupInfo.At.
	At wire.Time
	// Cluster selects a cluster ID if From holds several clusters' backups.
	Cluster string
	// Erasures names newer erasure lists, or directories that contain them. A one-off backup needs
	// one, unless WithoutErasures is set.
	Erasures []string
	// WithoutErasures accepts that a one-off backup brings back the customers and API keys that were
	// erased or revoked after it.
	WithoutErasures bool
	// Complete, if set, is the last step. It may open Dir with Config.Restoring. An error aborts the restore.
	Complete func(*opsapi.BackupInfo) error
	// Inputs names the files that Complete reads. The restore fails instead of deleting them.
	Inputs []string
	// OnBackup, if set, is called before writing, and again if corruption forces an earlier restore
	// point.
	OnBackup func(*opsapi.BackupInfo)
	// OnRoom, if set, is called before writing with the free and required space. An error aborts
	// the restore.
	OnRoom func(free, takes uint64) error
	// OnDemand leaves old archive segments in the backup, from which the server copies them while it
	// sells. From must stay readable until then. It has no effect on backups of v1.6.0 and earlier.
	OnDemand bool
}

// LastStep post-processes a fully restored directory before it is finalized.
type LastStep func(ctx context.Context, cfg *RestoreConfig, into *raftstore.Restoring, info *opsapi.BackupInfo) error

func (cfg *RestoreConfig) notify(info *opsapi.BackupInfo) {
	if cfg.OnBackup != nil {
		cfg.OnBackup(info)
	}
}

// checkSpace checks for free space before anything is copied to Dir.
func (cfg *RestoreConfig) checkSpace(bytes int64) error {
	disk := diskspace.New(cfg.FS, cfg.Dir, restoreSpare, "")
	if _, err := disk.Ask(bytes); err != nil || cfg.OnRoom == nil {
		return err
	}
	free, err := disk.Free()
	if err != nil {
		return nil // unknown, as on an in-memory file system
	}
	return cfg.OnRoom(free, uint64(max(bytes, 0)))
}

// BackupSpans lists the restorable time ranges at cfg.From.
func BackupSpans(ctx context.Context, cfg RestoreConfig) ([]opsapi.BackupSpan, error) {
	cfg = cfg.withDefaults()
	var info opsapi.BackupInfo
	if cfg.isSnapshotBackup() {
		err := readJSON(cfg.FS, cfg.From, manifestFile, &info)
		return []opsapi.BackupSpan{{From: info.At, Until: info.At}}, err
	}
	store, err := cfg.openStore()
	if err != nil {
		return nil, err
	}
	spans, err := backups.Spans(ctx, store)
	if err == nil && len(spans) == 0 {
		err = fmt.Errorf("%w: %s contains no complete backup", backups.ErrNone, store)
	}
	var all []opsapi.BackupSpan
	for _, s := range spans {
		all = append(all, spanOf(s))
	}
	return all, err
}

func spanOf(s backups.Span) opsapi.BackupSpan {
	return opsapi.BackupSpan{From: wire.Time(s.From), Until: wire.Time(s.Until), Cluster: s.ClusterID}
}

func (cfg RestoreConfig) withDefaults() RestoreConfig {
	if cfg.FS == nil {
		cfg.FS = vfs.Default
	}
	return cfg
}

func (cfg *RestoreConfig) openStore() (blobstore.Store, error) {
	store, err := OpenDestination(cfg.FS, cfg.From, cfg.Bucket)
	if err != nil || blobstore.IsBucket(cfg.From) {
		return store, err
	}
	info, err := cfg.FS.Stat(cfg.From)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w: the directory %s does not exist", backups.ErrNone, cfg.From)
	}
	if err == nil && !info.IsDir() {
		err = fmt.Errorf("%w: %s is not a directory", backups.ErrNone, cfg.From)
	}
	return store, err
}

// isSnapshotBackup reports whether From is a snapshot-only backup, with one restore point.
func (cfg *RestoreConfig) isSnapshotBackup() bool {
	if blobstore.IsBucket(cfg.From) {
		return false
	}
	_, err := cfg.FS.Stat(cfg.FS.PathJoin(cfg.From, manifestFile))
	return err == nil
}

// ErrNeedsErasures means that a one-off backup was to be restored without an erasure list.
var ErrNeedsErasures = errors.New("a one-off backup contains the customers and API keys that were erased or revoked after it")

// RestoreTo creates a data directory from any backup, with point-in-time restore for continuous
// backups. If a file is corrupt, it fails and leaves nothing or, if no time was requested, restores
// the latest point before the damage. After a crash, the directory does not open until the restore is
// repeated.
func RestoreTo(ctx context.Context, cfg RestoreConfig, last LastStep) (opsapi.BackupInfo, error) {
	restore := restorePoint
	if cfg = cfg.withDefaults(); cfg.isSnapshotBackup() {
		restore = restoreSnapshotBackup
	}

	info, err := restore(ctx, &cfg, last)
	if err != nil {
		return info, fmt.Errorf("restore %s into %s: %w", cfg.From, cfg.Dir, err)
	}

	return info, nil
}

// checkOneOff returns ErrNeedsErasures unless the restore has an erasure list or a waiver.
func (cfg *RestoreConfig) checkOneOff() error {
	if len(cfg.Erasures) == 0 && !cfg.WithoutErasures {
		return ErrNeedsErasures
	}

	return nil
}

// complete puts the copied directory into recovery mode, and runs the caller's last step.
func (cfg *RestoreConfig) complete(info *opsapi.BackupInfo) error {
	if err := writeJSON(cfg.FS, cfg.Dir, recoveryFile, info); err != nil || cfg.Complete == nil {
		return err
	}

	return cfg.Complete(info)
}

func restoreSnapshotBackup(ctx context.Context, cfg *RestoreConfig, last LastStep) (info opsapi.BackupInfo, err error) {
	if err := readJSON(cfg.FS, cfg.From, manifestFile, &info); err != nil {
		return info, err
	}

	if cfg.At != 0 && cfg.At != info.At {
		return info, fmt.Errorf("the backup has a single restore point, %s: omit --to, or restore from a continuous backup", info.At)
	}

	if err := cfg.checkOneOff(); err != nil {
		return info, err
	}

	err = cfg.intoDir(func(*restoreDir) error {
		if err := restoreSnapshots(ctx, cfg, &info, last); err != nil {
			return err
		}

		return cfg.complete(&info)
	})

	return info, err
}

func restorePoint(ctx context.Context, cfg *RestoreConfig, last LastStep) (info opsapi.BackupInfo, err error) {
	store, err := cfg.openStore()
	if err != nil {
		return info, err
	}

	point, err := backups.Find(ctx, store, int64(cfg.At), cfg.Cluster)
	if err == nil && point.OneOff {
		err = cfg.checkOneOff()
	}
	if err != nil {
		return info, err
	}

	err = cfg.intoDir(func(dir *restoreDir) (err error) {
		if info, err = restoreNearest(ctx, cfg, dir, store, point, last); err != nil {
			return err
		}

		return cfg.complete(&info)
	})

	return info, err
}

// restoreNearest restores point or, after finding damage, the nearest one without it.
func restoreNearest(ctx context.Context, cfg *RestoreConfig, dir *restoreDir, store blobstore.Store, point *backups.Point, last LastStep) (opsapi.BackupInfo, error) {
	for {
		info, err := restoreAt(ctx, cfg, store, point, last)

		broken := new(backups.BrokenError)
		if !errors.As(err, &broken) {
			return info, err
		}

		nearest, failed := point.Without(ctx, broken)
		if failed != nil || nearest == nil {
			return info, errors.Join(err, failed)
		}

		if err := dir.clear(); err != nil {
			return info, err
		}

		point = nearest
	}
}

func restoreAt(ctx context.Context, cfg *RestoreConfig, store blobstore.Store, point *backups.Point, last LastStep) (info opsapi.BackupInfo, err error) {
	info = opsapi.BackupInfo{Dir: cfg.From, Cluster: point.ClusterID, Of: point.Of, At: wire.Time(point.At), Beyond: wire.Time(point.Beyond), Bytes: point.Bytes}
	if point.Until > point.At {
		info.Until = wire.Time(point.Until)
	}
	cfg.notify(&info)
	if cfg.leavesOldSegments(len(point.Groups)) {
		info.OnDemandBytes = point.OmittableBytes()
	}
	if err := cfg.checkSpace(info.Bytes - info.OnDemandBytes); err != nil {
		return info, err
	}
	if err := durable.WritePrivateFile(cfg.FS, cfg.FS.PathJoin(cfg.Dir, SecretFile), point.Secret); err != nil {
		return info, err
	}
	if err := restoreLogs(ctx, cfg, point, &info, last); err != nil {
		return info, err
	}
	if err := restorePointViews(ctx, cfg, point, &info); err != nil {
		return info, err
	}
	info.Erasures, err = restoreNewestErasures(ctx, cfg, store, point.Secret)
	return info, err
}

// restoreLogs restores the groups and their auxiliary files.
func restoreLogs(ctx context.Context, cfg *RestoreConfig, point *backups.Point, info *opsapi.BackupInfo, last LastStep) error {
	into, err := raftstore.BeginRestore(cfg.FS, cfg.FS.PathJoin(cfg.Dir, ReplicaDir))
	if err != nil {
		return err
	}
	cut := raftstore.Cut{Until: point.At, Root: CatalogGroup, From: catalogIndexOf}
	groups, err := []raftstore.RestoredGroup(nil), point.Restore(ctx, into, cut)
	if err == nil {
		err = restoreFiles(ctx, cfg, point, info)
	}
	if err == nil {
		groups, err = into.End(cut)
	}
	for i, g := range groups {
		info.Groups = append(info.Groups, opsapi.BackupGroup{Name: point.Groups[i].Name, Index: g.Index, Time: wire.Time(g.Stamp)})
	}
	if err == nil {
		err = last(ctx, cfg, into, info)
	}
	if err == nil {
		err = into.Finish()
	}
	return errors.Join(err, into.Close())
}

func restoreFiles(ctx context.Context, cfg *RestoreConfig, point *backups.Point, info *opsapi.BackupInfo) error {
	if !cfg.leavesOldSegments(len(point.Groups)) {
		return point.FilesInParallel(ctx, cfg.addFile)
	}

	if err := point.FilesOrIndexes(ctx, cfg.addFile, cfg.addIndex); err != nil {
		return err
	}

	info.OnDemandBytes = point.OmittableBytes()

	return cfg.recordOrigin(info)
}

// catalogIndexOf returns the catalog index at which a shard command was evaluated.
func catalogIndexOf(cmd []byte) uint64 {
	var h shard.Header
	if _, err := shard.DecodeHeader(cmd, &h); err != nil {
		return 0 // the first startup reports the error
	}
	return h.CatalogIndex
}

func (cfg *RestoreConfig) addFile(folder, name string, r io.Reader) error {
	if !fs.ValidPath(folder) || !fs.ValidPath(name) || cfg.FS.PathBase(name) != name {
		return errors.New("invalid file name for a data directory")
	}
	dir := cfg.FS.PathJoin(cfg.Dir, folder)
	if err := durable.MakeDir(cfg.FS, dir); err != nil {
		return err
	}
	f, err := cfg.FS.Create(cfg.FS.PathJoin(dir, name), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	_, err = io.CopyBuffer(struct{ io.Writer }{f}, struct{ io.Reader }{r}, make([]byte, copyBytes))
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close(), durable.SyncDir(cfg.FS, dir))
}

const copyBytes = 64 << 10

// restoreNewestErasures merges the destination's latest erasure list, which may postdate the
// restore point, with cfg.Erasures.
func restoreNewestErasures(ctx context.Context, cfg *RestoreConfig, store blobstore.Store, secret []byte) (int, error) {
	list, err := backups.Erasures(ctx, store)
	if err != nil {
		return 0, err
	}
	if list != nil {
		if err := durable.WritePrivateFile(cfg.FS, cfg.FS.PathJoin(cfg.Dir, erasuresFile), list); err != nil {
			return 0, err
		}
	}
	return restoreErasures(cfg.FS, cfg.Dir, cfg.Dir, secret, cfg.Erasures)
}
