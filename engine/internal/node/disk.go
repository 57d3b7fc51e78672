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

	"github.com/scrip-engine/scrip/internal/diskspace"
	"github.com/scrip-engine/scrip/internal/loglimit"
	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/raftstore"
)

// A nearly full disk affects only writes, which are rejected below the watermark. Large writers
// check for space first so that they do not cross it. A reserve file holds part of the watermark so
// that the log can always be written and reopened.

// diskWatch polls free disk space.
type diskWatch struct {
	Room *diskspace.Disk
	Mark uint64
	log  *slog.Logger
	said loglimit.Lines
	Low  atomic.Bool
	Free atomic.Uint64
	// LowForJobs pauses jobs while redemptions continue.
	LowForJobs atomic.Bool
	// Known means that Free has been read at least once.
	Known atomic.Bool
	gone  atomic.Bool // the data directory vanished; see WatchDisk
	// Scarce means that less than half the watermark is free. Rebuildable data is not written.
	Scarce atomic.Bool
}

// diskLookEvery is far less than the time needed to consume the watermark at peak load.
const diskLookEvery = time.Second

// reserveFile holds a part of the watermark for the log.
const reserveFile = "reserve"

func (d *diskWatch) Init(fs vfs.FS, dir string, mark uint64, log *slog.Logger) {
	d.Mark, d.log = mark, log
	d.Room = diskspace.New(fs, dir, mark, fs.PathJoin(dir, reserveFile))
	d.Look()
}

func (d *diskWatch) Look() {
	free, err := d.Room.Free()
	if err != nil {
		if _, due := d.said.Due("unknown", time.Now()); due && !errors.Is(err, vfs.ErrUnsupported) {
			d.log.Warn("cannot determine free disk space", "error", err)
		}
		return
	}
	d.Free.Store(free)
	d.Known.Store(true)
	d.Scarce.Store(free < d.Mark/2)
	d.LowForJobs.Store(free < d.Room.JobsLeave())
	low := free < d.Mark
	changed := low != d.Low.Swap(low)
	switch {
	case changed && !low:
		d.log.Info("disk space recovered; accepting writes", "free_bytes", free, "watermark_bytes", d.Mark)
	case low:
		if _, due := d.said.Due("low", time.Now()); due {
			d.log.Warn("the disk is nearly full: writes are rejected with disk_full unless enough other nodes have space",
				"free_bytes", free, "watermark_bytes", d.Mark)
		}
	}
}

// IsFull reports whether writes are rejected for lack of disk space. In a cluster that depends on
// whether the nodes with space form a quorum.
func (e *Node) IsFull() bool {
	if c := e.Stamper.Compared.Load(); c != nil {
		return c.full
	}
	return e.Disk.Low.Load()
}

// IsFullForJobs is IsFull for jobs, which leave space to redemptions.
func (e *Node) IsFullForJobs() bool {
	if c := e.Stamper.Compared.Load(); c != nil {
		return c.fullForJobs
	}
	return e.Disk.LowForJobs.Load()
}

// goesOnWith reports whether the nodes that are not low form a majority of voters.
func (e *Node) goesOnWith(all []clockOf, low func(*clockOf) bool) bool {
	if !e.Nodes.catalogOpen.Load() {
		return true // no writes are served yet
	}
	missing := NewMajority(e.CatLog.Members().All)
	for i := range all {
		if !low(&all[i]) {
			missing.Has(all[i].node)
		}
	}
	return missing.None()
}

// WatchDisk monitors free space and the data directory. If the directory vanishes, writes to open
// files would succeed but be lost, so the node rejects all writes. It does not exit, because a
// supervisor would restart it on an empty disk.
func (e *Node) WatchDisk(ctx context.Context) {
	e.Disk.watch(ctx, func() {
		_, err := e.Settings.FS.Stat(e.Settings.FS.PathJoin(e.Settings.Dir, ReplicaDir))
		if !errors.Is(err, fs.ErrNotExist) || ctx.Err() != nil || e.Disk.gone.Swap(true) {
			return
		}
		e.Log.Error(goneReason+": all writes are rejected. Stop this node and restore its data before restarting", "data", e.Settings.Dir)
		e.Host.Leave()
	})
}

const goneReason = "the data directory was deleted, or its disk is not mounted any more"

func (d *diskWatch) watch(ctx context.Context, look func()) {
	t := time.NewTicker(diskLookEvery)
	defer t.Stop()
	for {
		if err := d.Room.Hold(); err != nil {
			if _, due := d.said.Due("reserve", time.Now()); due {
				d.log.Warn("cannot reserve disk space for the log", "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			d.Look()
			look()
		}
	}
}

// tidy cleans up after the directory is locked and before it is opened.
func (e *Node) tidy() error {
	e.Log.Info("starting", "version", e.Settings.Version, "data", e.Settings.Dir)
	err := e.removeUnfinished()
	e.Disk.Look()
	return err
}

// removeUnfinished removes temporary files left by a crash, which could keep the log from opening
// on a full disk.
func (e *Node) removeUnfinished() error {
	join := e.Settings.FS.PathJoin
	dirs := []string{join(e.Settings.Dir, SpoolDir)}
	shards := join(e.Settings.Dir, HistoryDir)
	names, err := e.Settings.FS.List(shards)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, name := range names {
		dirs = append(dirs, join(shards, name))
	}
	for _, dir := range dirs {
		names, err := e.Settings.FS.List(dir)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for _, name := range names {
			if !strings.HasSuffix(name, ".part") && !strings.HasSuffix(name, ".new") {
				continue
			}
			if err := e.Settings.FS.Remove(join(dir, name)); err != nil {
				return err
			}
			e.Log.Info("removed incomplete files left by a crash", "file", join(dir, name))
		}
	}
	return nil
}

// askForBackup requests space for a backup in the existing directory dir. Only the data disk has a
// watermark.
func (e *Node) askForBackup(dir string) (*diskspace.Use, error) {
	status := e.CatLog.Status()
	bytes := snapshotAndLog(&status)
	for _, g := range e.Shards {
		status := g.Log.Status()
		bytes += snapshotAndLog(&status) + g.History.Stats().Bytes
	}
	ours, err := e.Settings.FS.Stat(e.Settings.Dir)
	if err != nil {
		return nil, err
	}
	theirs, err := e.Settings.FS.Stat(dir)
	if err != nil {
		return nil, err
	}
	if ours.DeviceID() == theirs.DeviceID() {
		return e.Disk.Room.Ask(bytes)
	}
	return diskspace.New(e.Settings.FS, dir, 0, "").Ask(bytes)
}

// snapshotAndLog estimates the size of a group's next snapshot.
func snapshotAndLog(s *raftstore.GroupStatus) int64 {
	bytes := s.LogBytes
	if len(s.Snapshots) > 0 {
		bytes += s.Snapshots[0].Bytes
	}
	return bytes
}

// giveRoomBack removes a partial backup if err means that the disk is full.
func (e *Node) giveRoomBack(dir string, err error) error {
	if !diskspace.IsFull(err) || objects.IsBucket(dir) {
		return err
	}
	return errors.Join(err, e.Settings.FS.RemoveAll(dir))
}
