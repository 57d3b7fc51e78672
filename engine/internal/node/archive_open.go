package node

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard/tables"
)

// startupRepairPauseMax limits the backoff of a starting node whose peers lack a segment or are down.
const startupRepairPauseMax = 30 * time.Second

func archiveDir(fsys vfs.FS, dataDir string, g *core.ShardGroup) string {
	return fsys.PathJoin(dataDir, HistoryDir, HistoryName(g))
}

// storedArchive describes a shard's archive and what its newest snapshot needs of it. Later records
// are in that snapshot or the log. The error is fs.ErrNotExist if the shard was never opened.
func storedArchive(fsys vfs.FS, dataDir string, g *core.ShardGroup) (archive.Directory, error) {
	d := archive.Directory{FS: fsys, Dir: archiveDir(fsys, dataDir, g)}

	err := raftstore.ReadNewestSnapshot(fsys, fsys.PathJoin(dataDir, ReplicaDir), FirstShardGroup+uint32(g.Index), func(state io.Reader) (err error) {
		d.Archived, d.Digest, err = tables.SnapshotArchived(state)

		return err
	})

	return d, err
}

// OpenArchive sets g.History, after repairing what would keep the shard from starting. Call it for
// the shards in order. It supplies the location and the format in cfg.
func (n *Node) OpenArchive(g *core.ShardGroup, cfg archive.Config) (err error) {
	if g.Index == 0 {
		if err := n.remote.loadOrigin(); err != nil {
			return err
		}
	}

	stored, snapshotErr := storedArchive(n.FS, n.Settings.Dir, g)
	cfg.FS, cfg.Dir = stored.FS, stored.Dir
	cfg.OnDamage = func(name string) { n.archiveHealth.suspect(archiveSegment{g, name}) }
	cfg.Compress = func() bool { return !n.Settings.PlainSegments }
	cfg.Remote = n.remote.readsOf(g)

	if snapshotErr != nil && !errors.Is(snapshotErr, fs.ErrNotExist) {
		// The needed records are unknown. Opening the log handles the unreadable snapshots.
		g.History, err = archive.Open(cfg)
	} else {
		g.History, err = n.openRepaired(g, cfg, stored)
	}
	if err != nil {
		return err
	}

	n.openArchives.Add(1)

	return nil
}

func (n *Node) openRepaired(g *core.ShardGroup, cfg archive.Config, stored archive.Directory) (*archive.Store, error) {
	h, err := archive.Open(cfg)
	if err == nil && h.Durable() >= stored.Archived {
		return h, nil
	}
	if err == nil {
		err = errors.Join(fmt.Errorf("records %d to %d are missing", h.Durable()+1, stored.Archived), h.Close())
	}

	n.Log.Warn("the archive cannot be opened; trying to repair it", "shard", g.Index, "error", err)
	err = n.repairBeforeStart(g, func() error {
		repaired, err := n.peerRepairer(n.Running, g).RepairDirectory(stored)
		for _, name := range repaired {
			n.reportRepair(archiveSegment{g, name})
		}

		return n.withArchiveRemedy(err)
	})
	if err != nil {
		return nil, err
	}

	n.Log.Info("the archive is repaired", "shard", g.Index)

	return archive.Open(cfg)
}

// ReadArchiveAtStartup runs a repeatable read of an open archive, and repairs the segments on which
// it fails. Opening an archive does not verify its records.
func (n *Node) ReadArchiveAtStartup(g *core.ShardGroup, read func() error) error {
	err := read()
	for left := g.History.Stats().Segments; left > 0 && errors.Is(err, archive.ErrDamaged); left-- {
		for _, s := range n.archiveHealth.takeSuspects() {
			repair := func() error { return n.ensureIntact(n.Running, s, unthrottled) }
			if err := n.repairBeforeStart(g, repair); err != nil {
				return err
			}
		}

		err = read()
	}

	return err
}

// repairBeforeStart keeps a cluster member trying until it is stopped, as it waits for a leader. Its
// peers may start later, or need its intact segments.
func (n *Node) repairBeforeStart(g *core.ShardGroup, repair func() error) error {
	attempt := func() (struct{}, error) {
		err := repair()
		if !errors.Is(err, archive.ErrDamaged) || len(n.Others()) == 0 {
			err = backoff.Permanent(err)
		}

		return struct{}{}, err
	}

	report := func(err error, _ time.Duration) {
		n.ReportWaiting("other nodes: none has supplied the damaged part of the archive of " + g.Name() + ". The log names the repair command")
		n.Log.Error("the archive is not repaired yet; retrying", "shard", g.Index, "error", err)
	}

	delays := &backoff.ExponentialBackOff{InitialInterval: PollInterval, Multiplier: 2, MaxInterval: startupRepairPauseMax}
	_, err := backoff.Retry(n.Running, attempt, backoff.WithBackOff(delays), backoff.WithMaxElapsedTime(0), backoff.WithNotify(report))

	if stopped := backoff.AsRetryError(err); stopped != nil && !errors.Is(err, backoff.ErrPermanent) {
		return errors.Join(stopped.LastErr, n.Running.Err())
	}

	return backoff.LastError(err)
}

// withArchiveRemedy adds instructions to an error that reports damage.
func (n *Node) withArchiveRemedy(err error) error {
	if !errors.Is(err, archive.ErrDamaged) {
		return err
	}

	return fmt.Errorf("%w. %s", err, n.archiveRemedy())
}

// archiveRemedy names the command that repairs this node's archive from a backup.
func (n *Node) archiveRemedy() string {
	command := fmt.Sprintf("scrip archive repair --data %s --from %s", n.Settings.Dir, cmp.Or(n.Settings.Backup.To, "BACKUP"))
	if len(n.Others()) == 0 {
		return "If you have no backup, omit --from to use local data. With the server stopped, run: " + command
	}

	return "If no other node has an intact copy, stop this one and run: " + command
}
