package raftstore

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// BackupInfo is the manifest of a backup. It is written last: a directory without
// one is not a backup.
type BackupInfo struct {
	Format    int           `json:"format"`
	ID        string        `json:"id"`
	ClusterID string        `json:"cluster_id"`
	NodeID    string        `json:"node_id"` // the source node
	UnixMilli int64         `json:"unix_milli"`
	Groups    []BackupGroup `json:"groups"`
}

// BackupGroup describes a group's snapshot in a backup, verified as it was copied.
type BackupGroup struct {
	ID      uint32 `json:"id"`
	Name    string `json:"name"`
	File    string `json:"file"`
	Index   uint64 `json:"index"`
	Term    uint64 `json:"term"`
	Stamp   int64  `json:"stamp"` // replicated time, Unix ms
	Version uint32 `json:"version"`
	Bytes   int64  `json:"bytes"`
}

const (
	backupFormat       = 1
	backupManifest     = "BACKUP"
	backupManifestSize = 16 << 20
)

// backupFile frames the manifest with a checksum.
type backupFile struct {
	Backup json.RawMessage `json:"backup"`
	Sum    uint32          `json:"crc32c"`
}

// Backup writes a new snapshot of every open group to dir on dst, which must be absent or empty.
// Groups keep running, and the backup includes everything acknowledged before the call.
//
// Each group is captured at a different moment. For a consistent cut, stop proposing until taken is
// called, which happens after all snapshots are taken and before they are copied. taken may be nil.
func (h *Host) Backup(ctx context.Context, dst vfs.FS, dir string, taken func()) (BackupInfo, error) {
	info := BackupInfo{
		Format: backupFormat, ID: "b-" + randomHex(), ClusterID: h.identity.ClusterID, NodeID: h.identity.NodeID,
		UnixMilli: time.Now().UnixMilli(), Groups: []BackupGroup{},
	}
	if err := makeEmptyDir(dst, dir); err != nil {
		return info, fmt.Errorf("backup: %w", err)
	}
	if err := h.backupGroups(ctx, &info, dst, dir, taken); err != nil {
		return info, err
	}
	raw, err := json.Marshal(info)
	if err != nil {
		return info, fmt.Errorf("backup: %w", err)
	}
	if raw, err = json.Marshal(backupFile{raw, crc32c.Sum(raw)}); err != nil {
		return info, fmt.Errorf("backup: %w", err)
	}
	if err := durable.WriteFile(dst, dst.PathJoin(dir, backupManifest), raw); err != nil {
		return info, fmt.Errorf("backup: %w", err)
	}
	return info, nil
}

// backupGroups opens a new snapshot of every group, then copies them. An open snapshot stays
// readable even if superseded.
func (h *Host) backupGroups(ctx context.Context, info *BackupInfo, dst vfs.FS, dir string, taken func()) (err error) {
	type source struct {
		m  *groupHandle
		in io.ReadCloser
	}
	var sources []source
	defer func() {
		for _, s := range sources {
			err = errors.Join(err, s.in.Close())
		}
	}()
	for _, m := range h.groupHandles() {
		if m.openSnapshot == nil {
			continue
		}
		in, err := m.openSnapshot(ctx)
		if err != nil {
			return fmt.Errorf("backup group %s: %w", m.cfg.Name, err)
		}
		sources = append(sources, source{m, in})
	}
	if taken != nil {
		taken()
	}
	for _, s := range sources {
		g, err := backupGroup(s.m, s.in, dst, dir)
		if err != nil {
			return fmt.Errorf("backup group %s: %w", s.m.cfg.Name, err)
		}
		info.Groups = append(info.Groups, g)
	}
	return nil
}

func backupGroup(m *groupHandle, src io.Reader, dst vfs.FS, dir string) (BackupGroup, error) {
	name := fmt.Sprintf("%08x%s", m.cfg.ID, snapshotSuffix)
	h, n, err := copySnapshot(src, dst, dst.PathJoin(dir, name))
	if err != nil {
		return BackupGroup{}, err
	}
	return BackupGroup{
		ID: m.cfg.ID, Name: m.cfg.Name, File: name,
		Index: h.Index, Term: h.Term, Stamp: h.Stamp, Version: h.Version, Bytes: n,
	}, nil
}

// copySnapshot copies and verifies a snapshot. It syncs the file but not its directory.
func copySnapshot(src io.Reader, dst vfs.FS, path string) (h snapshotHeader, n int64, err error) {
	h, body, err := openSnapshot(src)
	if err != nil {
		return h, 0, err
	}
	n, err = writeSnapshot(dst, path, &h, bufio.NewReader(body))
	return h, n, err
}

func writeSnapshot(dst vfs.FS, path string, h *snapshotHeader, body io.WriterTo) (n int64, err error) {
	f, err := dst.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	w, err := newSnapshotWriter(f, h)
	if err != nil {
		return 0, err
	}
	if _, err := body.WriteTo(w); err != nil {
		return 0, err
	}
	if err := errors.Join(w.finish(), f.Sync()); err != nil {
		return 0, err
	}
	st, err := f.Stat()
	if err != nil {
		return 0, err
	}
	return st.Size(), nil
}

// ReadBackup reads a backup's manifest and verifies all its files.
func ReadBackup(fs vfs.FS, dir string) (BackupInfo, error) {
	var info BackupInfo
	raw, err := durable.ReadFileStart(fs, fs.PathJoin(dir, backupManifest), backupManifestSize)
	if err != nil {
		return info, fmt.Errorf("read backup: %w", err)
	}
	var file backupFile
	if err := json.Unmarshal(raw, &file); err != nil || crc32c.Sum(file.Backup) != file.Sum {
		return info, fmt.Errorf("%w: the backup's manifest does not verify", ErrCorrupt)
	}
	if err := json.Unmarshal(file.Backup, &info); err != nil {
		return info, fmt.Errorf("%w: the backup's manifest: %w", ErrCorrupt, err)
	}
	if info.Format > backupFormat {
		return info, fmt.Errorf("%w: backup format %d", ErrBinaryTooOld, info.Format)
	}
	for _, g := range info.Groups {
		if err := verifyBackupGroup(fs, dir, g); err != nil {
			return info, fmt.Errorf("backup of group %s: %w", g.Name, err)
		}
	}
	return info, nil
}

func verifyBackupGroup(fs vfs.FS, dir string, g BackupGroup) error {
	f, err := fs.Open(fs.PathJoin(dir, g.File))
	if err != nil {
		return err
	}
	h, err := verifySnapshot(f)
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if h.Group != g.ID || h.Index != g.Index || h.Term != g.Term || h.Stamp != g.Stamp {
		return fmt.Errorf("%w: %s is not the snapshot that the manifest names", ErrCorrupt, g.File)
	}
	return nil
}

// makeEmptyDir creates dir, or accepts one that is empty.
func makeEmptyDir(fs vfs.FS, dir string) error {
	names, err := fs.List(dir)
	if err != nil && !oserror.IsNotExist(err) {
		return err
	}
	if len(names) > 0 {
		return fmt.Errorf("%s is not empty", dir)
	}
	return durable.MakeDir(fs, dir)
}

// VerifySnapshot verifies and describes a snapshot, buffering one block at a time.
func VerifySnapshot(r io.Reader) (BackupGroup, error) {
	h, err := verifySnapshot(r)
	return BackupGroup{ID: h.Group, Index: h.Index, Term: h.Term, Stamp: h.Stamp, Version: h.Version}, err
}
