package node

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/sys/loglimit"
	"github.com/scrip-engine/scrip/raftstore"
)

// A nearly full disk affects only writes, which are rejected below the watermark. Large writers
// check for space first so that they do not cross it. A reserve file holds part of the watermark so
// that the log can always be written and reopened.

// diskWatch polls free disk space.
type diskWatch struct {
	Space    *diskspace.Disk
	Mark     uint64
	log      *slog.Logger
	logLimit loglimit.Lines
	Low      atomic.Bool
	Free     atomic.Uint64
	// LowForJobs pauses jobs while redemptions continue.
	LowForJobs atomic.Bool
	// Known means that Free has been read at least once.
	Known atomic.Bool
	gone  atomic.Bool // the data directory vanished; see WatchDisk
	// Scarce means that less than half the watermark is free. Rebuildable data is not written.
	Scarce atomic.Bool
}

// diskPollInterval is far less than the time needed to consume the watermark at peak load.
const diskPollInterval = time.Second

// reserveFile holds a part of the watermark for the log.
const reserveFile = "reserve"

func (d *diskWatch) Init(fs vfs.FS, dir string, mark uint64, log *slog.Logger) {
	d.Mark, d.log = mark, log
	d.Space = diskspace.New(fs, dir, mark, fs.PathJoin(dir, reserveFile))
	d.Refresh()
}

func (d *diskWatch) Refresh() {
	free, err := d.Space.Free()
	if err != nil {
		if _, due := d.logLimit.Due("unknown", time.Now()); due && !errors.Is(err, vfs.ErrUnsupported) {
			d.log.Warn("cannot determine free disk space", "error", err)
		}
		return
	}
	d.Free.Store(free)
	d.Known.Store(true)
	d.Scarce.Store(free < d.Mark/2)
	d.LowForJobs.Store(free < d.Space.JobsLeave())
	low := free < d.Mark
	changed := low != d.Low.Swap(low)
	switch {
	case changed && !low:
		d.log.Info("disk space recovered; accepting writes", "free_bytes", free, "watermark_bytes", d.Mark)
	case low:
		if _, due := d.logLimit.Due("low", time.Now()); due {
			d.log.Warn("the disk is nearly full: writes are rejected with disk_full unless enough other nodes have space",
				"free_bytes", free, "watermark_bytes", d.Mark)
		}
	}
}

// IsFull reports whether writes are rejected for lack of disk space. In a cluster that depends on
// whether the nodes with space form a quorum.
func (n *Node) IsFull() bool {
	if c := n.Stamper.Compared.Load(); c != nil {
		return c.full
	}
	return n.Disk.Low.Load()
}

// IsFullForJobs is IsFull for jobs, which leave space to redemptions.
func (n *Node) IsFullForJobs() bool {
	if c := n.Stamper.Compared.Load(); c != nil {
		return c.fullForJobs
	}
	return n.Disk.LowForJobs.Load()
}

// hasQuorumWithSpace reports whether the nodes that are not low form a majority of voters.
func (n *Node) hasQuorumWithSpace(all []clockSample, low func(*clockSample) bool) bool {
	if !n.Nodes.catalogOpen.Load() {
		return true // no writes are served yet
	}
	missing := NewMajority(n.CatLog.Members().All)
	for i := range all {
		if !low(&all[i]) {
			missing.Has(all[i].node)
		}
	}
	return missing.Reached()
}

// WatchDisk monitors free space and the data directory. If the directory vanishes, writes to open
// files would succeed but be lost, so the node rejects all writes. It does not exit, because a
// supervisor would restart it on an empty disk.
func (n *Node) WatchDisk(ctx context.Context) {
	n.Disk.watch(ctx, func() {
		_, err := n.Settings.FS.Stat(n.Settings.FS.PathJoin(n.Settings.Dir, ReplicaDir))
		if !errors.Is(err, fs.ErrNotExist) || ctx.Err() != nil || n.Disk.gone.Swap(true) {
			return
		}
		n.Log.Error(goneReason+": all writes are rejected. Stop this node and restore its data before restarting", "data", n.Settings.Dir)
		n.Host.Leave()
	})
}

const goneReason = "the data directory was deleted, or its disk is not mounted any more"

func (d *diskWatch) watch(ctx context.Context, poll func()) {
	t := time.NewTicker(diskPollInterval)
	defer t.Stop()
	for {
		if err := d.Space.Hold(); err != nil {
			if _, due := d.logLimit.Due("reserve", time.Now()); due {
				d.log.Warn("cannot reserve disk space for the log", "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			d.Refresh()
			poll()
		}
	}
}

// tidy cleans up after the directory is locked and before it is opened.
func (n *Node) tidy() error {
	n.Log.Info("starting", "version", n.Settings.Version, "data", n.Settings.Dir)
	err := n.removeUnfinished()
	n.Disk.Refresh()
	return err
}

// removeUnfinished removes temporary files left by a crash, which could keep the log from opening
// on a full disk.
func (n *Node) removeUnfinished() error {
	join := n.Settings.FS.PathJoin
	dirs := []string{join(n.Settings.Dir, SpoolDir)}
	shards := join(n.Settings.Dir, HistoryDir)
	names, err := n.Settings.FS.List(shards)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, name := range names {
		dirs = append(dirs, join(shards, name))
	}
	for _, dir := range dirs {
		names, err := n.Settings.FS.List(dir)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for _, name := range names {
			if !strings.HasSuffix(name, ".part") && !strings.HasSuffix(name, ".new") {
				continue
			}
			if err := n.Settings.FS.Remove(join(dir, name)); err != nil {
				return err
			}
			n.Log.Info("removed incomplete files left by a crash", "file", join(dir, name))
		}
	}
	return nil
}

// requestBackupSpace requests space for a backup in the existing directory dir. Only the data disk has a
// watermark.
func (n *Node) requestBackupSpace(dir string, viewsBytes int64) (*diskspace.Use, error) {
	status := n.CatLog.Status()
	bytes := viewsBytes + snapshotAndLog(&status)
	for _, g := range n.Shards {
		status := g.Log.Status()
		bytes += snapshotAndLog(&status) + g.History.Stats().Bytes
	}
	ours, err := n.Settings.FS.Stat(n.Settings.Dir)
	if err != nil {
		return nil, err
	}
	dirInfo, err := n.Settings.FS.Stat(dir)
	if err != nil {
		return nil, err
	}
	if ours.DeviceID() == dirInfo.DeviceID() {
		return n.Disk.Space.Ask(bytes)
	}
	return diskspace.New(n.Settings.FS, dir, 0, "").Ask(bytes)
}

// snapshotAndLog estimates the size of a group's next snapshot.
func snapshotAndLog(s *raftstore.GroupStatus) int64 {
	bytes := s.LogBytes
	if len(s.Snapshots) > 0 {
		bytes += s.Snapshots[0].Bytes
	}
	return bytes
}

// removePartialBackup removes a partial backup if err means that the disk is full.
func (n *Node) removePartialBackup(dir string, err error) error {
	if !diskspace.IsFull(err) || blobstore.IsBucket(dir) {
		return err
	}
	return errors.Join(err, n.Settings.FS.RemoveAll(dir))
}
