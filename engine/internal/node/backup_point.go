package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/internal/diskspace"
	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RestoreConfig says what a data directory is made from.
type RestoreConfig struct {
	FS vfs.FS // nil is the machine's file system
	// From is a backup, or a place in which BackupConfig keeps one: a directory or s3://BUCKET/PREFIX.
	From   string
	Bucket Bucket
	// Dir is the data directory to make. It must not exist.
	Dir string
	// At is the moment to restore; 0 is the newest. A backup that is not kept all the time has one. Up to a minute after its
	// end a backup gives its newest state, and BackupInfo.At says of when that is.
	At wire.Time
	// Cluster is the id of the one whose backup is meant, of a place that has several.
	Cluster string
	// Erasures are newer lists than the backup's: files, or directories they lie in.
	Erasures []string
	// OnBackup is told whose backup it is, before anything is written, and again if an older moment is restored since pieces
	// are damaged. nil: nobody wants to know.
	OnBackup func(*BackupInfo)
	// OnRoom is told before anything is written how much is free on the disk of Dir, and how much of that the restore takes. An
	// error ends it. nil: nobody wants to know.
	OnRoom func(free, takes uint64) error
	// KeepLogs leaves a backup that has several logs as it is. Without it they become one.
	KeepLogs bool
}

// LastStep has a restored directory with all that the backup has, before it can be opened.
type LastStep func(ctx context.Context, cfg *RestoreConfig, into *raftstore.Restoring, info *BackupInfo) error

func (cfg *RestoreConfig) tell(info *BackupInfo) {
	if cfg.OnBackup != nil {
		cfg.OnBackup(info)
	}
}

// askForRoom is asked when Dir was made, and nothing is in it.
func (cfg *RestoreConfig) askForRoom(bytes int64) error {
	disk := diskspace.New(cfg.FS, cfg.Dir, restoreSpare, "")
	if _, err := disk.Ask(bytes); err != nil || cfg.OnRoom == nil {
		return err
	}
	free, err := disk.Free()
	if err != nil {
		return nil // it is not known, as on a file system in memory
	}
	return cfg.OnRoom(free, uint64(max(bytes, 0)))
}

// BackupSpan is a time of which every moment can be restored.
type BackupSpan struct {
	From  wire.Time `json:"from"`
	Until wire.Time `json:"until"`
	// Cluster is the id of the one that was backed up; empty for a backup that has one moment.
	Cluster string `json:"cluster_id,omitempty"`
}

// BackupSpans lists what can be restored from a place. Of cfg it needs From.
func BackupSpans(ctx context.Context, cfg RestoreConfig) ([]BackupSpan, error) {
	cfg = cfg.withDefaults()
	var info BackupInfo
	if cfg.isWhole() {
		err := readJSON(cfg.FS, cfg.From, manifestFile, &info)
		return []BackupSpan{{From: info.At, Until: info.At}}, err
	}
	store, err := cfg.place()
	if err != nil {
		return nil, err
	}
	spans, err := backups.Spans(ctx, store)
	if err == nil && len(spans) == 0 {
		err = fmt.Errorf("%w: %s contains no complete backup", backups.ErrNone, store)
	}
	var all []BackupSpan
	for _, s := range spans {
		all = append(all, spanOf(s))
	}
	return all, err
}

func spanOf(s backups.Span) BackupSpan {
	return BackupSpan{wire.Time(s.From), wire.Time(s.Until), s.ClusterID}
}

func (cfg RestoreConfig) withDefaults() RestoreConfig {
	if cfg.FS == nil {
		cfg.FS = vfs.Default
	}
	return cfg
}

// place opens what is there to be read.
func (cfg *RestoreConfig) place() (objects.Store, error) {
	store, err := OpenPlace(cfg.FS, cfg.From, cfg.Bucket)
	if err != nil || objects.IsBucket(cfg.From) {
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

// isWhole reports a backup that has one moment.
func (cfg *RestoreConfig) isWhole() bool {
	if objects.IsBucket(cfg.From) {
		return false
	}
	_, err := cfg.FS.Stat(cfg.FS.PathJoin(cfg.From, manifestFile))
	return err == nil
}

// RestoreTo makes a data directory from any kind of backup, and at a moment of one that is kept all the time. It verifies every
// file. If one is damaged it leaves nothing, or gives the newest moment before it, where no moment was named.
func RestoreTo(ctx context.Context, cfg RestoreConfig, last LastStep) (info BackupInfo, err error) {
	if cfg = cfg.withDefaults(); cfg.isWhole() {
		return restoreWhole(ctx, &cfg, last)
	}
	if info, err = restorePoint(ctx, &cfg, last); err != nil {
		return info, fmt.Errorf("restore %s into %s: %w", cfg.From, cfg.Dir, err)
	}
	return info, nil
}

// restoreWhole restores a backup that has one moment.
func restoreWhole(ctx context.Context, cfg *RestoreConfig, last LastStep) (info BackupInfo, err error) {
	if cfg.At != 0 {
		if err := readJSON(cfg.FS, cfg.From, manifestFile, &info); err != nil {
			return info, err
		}
		if info.At != cfg.At {
			return info, fmt.Errorf("the backup %s has a single restore point, %s: omit --to, or restore from a continuous backup", cfg.From, info.At)
		}
	}
	if info, err = restore(ctx, cfg, last); err != nil {
		return info, fmt.Errorf("restore %s into %s: %w", cfg.From, cfg.Dir, err)
	}
	return info, nil
}

func restorePoint(ctx context.Context, cfg *RestoreConfig, last LastStep) (info BackupInfo, err error) {
	store, err := cfg.place()
	if err != nil {
		return info, err
	}
	point, err := backups.Find(ctx, store, int64(cfg.At), cfg.Cluster)
	for err == nil {
		if info, err = restoreAt(ctx, cfg, store, point, last); err == nil {
			return info, nil
		}
		broken := new(backups.BrokenError)
		if !errors.As(err, &broken) {
			break
		}
		nearest, failed := point.Without(ctx, broken)
		if failed != nil || nearest == nil {
			return info, errors.Join(err, failed)
		}
		point, err = nearest, nil
	}
	return info, err
}

func restoreAt(ctx context.Context, cfg *RestoreConfig, store objects.Store, point *backups.Point, last LastStep) (info BackupInfo, err error) {
	undo, err := makeEmpty(cfg.FS, cfg.Dir)
	if err != nil {
		return info, err
	}
	defer func() {
		if err != nil { // the next try needs it as it was
			err = errors.Join(err, undo())
		}
	}()
	info = BackupInfo{Dir: cfg.From, Cluster: point.ClusterID, Of: point.Of, At: wire.Time(point.At), Beyond: wire.Time(point.Beyond), Bytes: point.Bytes}
	if point.Until > point.At {
		info.Until = wire.Time(point.Until)
	}
	cfg.tell(&info)
	if err := cfg.askForRoom(info.Bytes); err != nil {
		return info, err
	}
	// The marker comes first: a directory that is half restored must not serve.
	if err := writeJSON(cfg.FS, cfg.Dir, recoveryFile, &info); err != nil {
		return info, err
	}
	if err := durable.WritePrivateFile(cfg.FS, cfg.FS.PathJoin(cfg.Dir, SecretFile), point.Secret); err != nil {
		return info, err
	}
	if err := restoreLogs(ctx, cfg, point, &info, last); err != nil {
		return info, err
	}
	if info.Erasures, err = restoreNewestErasures(ctx, cfg, store, point.Secret); err != nil {
		return info, err
	}
	return info, writeJSON(cfg.FS, cfg.Dir, recoveryFile, &info)
}

// historyAge is less than the age of every record that is archived, and more than the time between a
// file of records and the log that speaks of it.
const historyAge = 12 * time.Hour

// restoreLogs writes the groups and what lies beside their logs.
func restoreLogs(ctx context.Context, cfg *RestoreConfig, point *backups.Point, info *BackupInfo, last LastStep) error {
	into, err := raftstore.BeginRestore(cfg.FS, cfg.FS.PathJoin(cfg.Dir, ReplicaDir))
	if err != nil {
		return err
	}
	cut := raftstore.Cut{Until: point.At, Root: CatalogGroup, From: catalogIndexOf}
	groups, err := []raftstore.RestoredGroup(nil), point.Restore(ctx, into, cut)
	if err == nil {
		err = point.Files(ctx, point.At-historyAge.Milliseconds(), cfg.addFile)
	}
	if err == nil {
		groups, err = into.End(cut)
	}
	for i, g := range groups {
		info.Groups = append(info.Groups, BackupGroup{Name: point.Groups[i].Name, Index: g.Index, Time: wire.Time(g.Stamp)})
	}
	if err == nil {
		err = last(ctx, cfg, into, info)
	}
	if err == nil {
		err = into.Finish()
	}
	return errors.Join(err, into.Close())
}

// catalogIndexOf is how much of the catalog a command of a shard knows.
func catalogIndexOf(cmd []byte) uint64 {
	var h shard.Header
	if _, err := shard.DecodeHeader(cmd, &h); err != nil {
		return 0 // the first start finds out, and says what is wrong
	}
	return h.CatalogIndex
}

// addFile writes a file of a folder of the data directory.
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

// restoreNewestErasures writes the list of the place, which is newer than the moment, with those that
// were given.
func restoreNewestErasures(ctx context.Context, cfg *RestoreConfig, store objects.Store, secret []byte) (int, error) {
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
