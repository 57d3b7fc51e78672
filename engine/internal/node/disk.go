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

// A disk that is nearly full costs changes and nothing else. Below the watermark nobody
// is promised anything that has to be written; what writes much asks for room first, so
// that it does not take the watermark; and a part of it is held by a file for the log,
// which has to be written whatever happens, and to be opened by the next start.

// diskWatch looks at the free space once in a while.
type diskWatch struct {
	Room *diskspace.Disk
	Mark uint64
	log  *slog.Logger
	said loglimit.Lines
	Low  atomic.Bool
	Free atomic.Uint64
	// LowForJobs: redemptions go on, and jobs wait.
	LowForJobs atomic.Bool
	// Known: free was read at least once.
	Known atomic.Bool
	gone  atomic.Bool // the data directory: see WatchDisk
	// Scarce: half of the watermark is gone. What can be built again waits.
	Scarce atomic.Bool
}

// diskLookEvery is far below the time in which a full rate of redemptions writes
// the watermark's worth of log.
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

// IsFull reports that changes are refused for want of room. Whichever node of a cluster is asked, all
// write the change: so it counts whether those that have room are enough to go on when the disks of the
// others are full to the end.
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

// goesOnWith reports whether the nodes with room are more than half of the voters. low says which have none.
func (e *Node) goesOnWith(all []clockOf, low func(*clockOf) bool) bool {
	if !e.Nodes.catalogOpen.Load() {
		return true // nobody asks for a change yet
	}
	missing := NewMajority(e.CatLog.Members().All)
	for i := range all {
		if !low(&all[i]) {
			missing.Has(all[i].node)
		}
	}
	return missing.None()
}

// WatchDisk looks at the free space, and at the data directory. Once that is gone, open files take all that is written to them for a
// long time, and nobody will ever read it. So the node refuses every change. It does not end: a supervisor would start it again, as a
// new shop on an empty disk.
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

// tidy is called when the directory is locked, and nothing of it is open yet.
func (e *Node) tidy() error {
	e.Log.Info("starting", "version", e.Settings.Version, "data", e.Settings.Dir)
	err := e.removeUnfinished()
	e.Disk.Look()
	return err
}

// removeUnfinished removes what a crash has left of writing files under another name.
// On a full disk the log could not be opened beside an upload of a gigabyte.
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

// askForBackup asks for the room of a backup in dir, which is there. Another disk than
// the data's has no watermark: it may be filled.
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

// snapshotAndLog is how large the next snapshot of a group may be.
func snapshotAndLog(s *raftstore.GroupStatus) int64 {
	bytes := s.LogBytes
	if len(s.Snapshots) > 0 {
		bytes += s.Snapshots[0].Bytes
	}
	return bytes
}

// giveRoomBack removes a backup that found no room: what there is of it is no backup,
// and in everybody's way.
func (e *Node) giveRoomBack(dir string, err error) error {
	if !diskspace.IsFull(err) || objects.IsBucket(dir) {
		return err
	}
	return errors.Join(err, e.Settings.FS.RemoveAll(dir))
}
