package migrate

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/raftstore"
)

var errClusterWithLogs = errors.New("this node is in a cluster with several logs, which only a single server can merge; nothing was merged. " +
	"With the previous version, remove all nodes but one (scrip cluster remove). Upgrade that one, and let the others join it with " +
	"empty directories. See docs/operations/upgrades.md, Several logs")

// Source is a single server that has replayed its catalog, and has opened nothing else.
type Source struct {
	Node   *node.Node
	Domain *domain.Service
}

// MergeLogs merges the logs of a directory that has several, or finishes an interrupted merge. It must
// precede the opening of the directory. withSource opens the directory for the duration of a call to merge.
func (d *Directory) MergeLogs(withSource func(merge func(Source) error) error) (err error) {
	if needed, err := d.needsMerge(); !needed {
		return err
	}

	lock, err := d.lockMerge()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()

	hasSeveral, err := d.hasSeveralLogs()
	if hasSeveral {
		err = withSource(d.mergeSource)
	}
	if errors.Is(err, node.ErrMember) {
		return errClusterWithLogs
	}
	if err == nil {
		err = d.finishReplacement()
	}
	if err != nil {
		return fmt.Errorf("merge the logs of %s: %w", d.Path, err)
	}

	return nil
}

// requireOneLog rejects what MergeLogs cannot see: the catalog that an empty node has received.
func (m *Migration) requireOneLog(context.Context) error {
	if cluster := m.node.Catalog.View().Cluster(); cluster != nil && cluster.Shards > 1 {
		return errClusterWithLogs
	}

	return nil
}

// mergeSource writes the merged directories, and commits to them.
func (d *Directory) mergeSource(from Source) (err error) {
	n := from.Node
	m := &merger{dir: d, catalog: n.Catalog.View()}

	// The host must stop applying entries and taking snapshots before the state is freed.
	defer func() { err = errors.Join(err, n.Host.Close(), m.release()) }()

	count := int(m.catalog.Cluster().Shards)
	n.Log.Info("merging the logs of the data directory into one", "logs", count)

	if err := d.discardAttempt(); err != nil {
		return err
	}

	groups, err := m.openLogs(from, count)
	if err != nil {
		return err
	}

	lock, err := d.takeOver(n)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()

	if err := m.writeReplica(n.Running, groups); err != nil {
		return errors.Join(err, d.discardAttempt())
	}

	return d.retireReplica()
}

// openLogs replays the logs, and returns the final status of all groups.
func (m *merger) openLogs(from Source, count int) ([]raftstore.GroupStatus, error) {
	n := from.Node
	n.Secret = m.catalog.Cluster().Derived()

	for i := range count {
		if err := m.openLog(from, count); err != nil {
			return nil, fmt.Errorf("log %d: %w", i, err)
		}
	}

	return n.Host.Status().Groups, n.Host.Settled()
}

// openLog adds the next of count logs.
func (m *merger) openLog(from Source, count int) error {
	g := &core.ShardGroup{Index: len(m.logs)}
	if err := from.Domain.OpenHistory(g); err != nil {
		return err
	}

	log, err := raftstore.OpenGroup(core.RaftHost(from.Node.Host),
		raftstore.GroupConfig{ID: groupID(g), Name: g.Name(), MaxCommandBytes: domain.CommandBytesMax}, m.add(g, count))
	if err != nil {
		return err
	}

	if err := from.Node.AwaitGroup(log.Status(), log); err != nil {
		return err
	}

	if err := from.Node.DropLostHistory(g); err != nil {
		return err
	}

	return domain.CheckHistory(g)
}

// takeOver closes the logs, which must not see the state that a merge leaves, and keeps their lock.
func (d *Directory) takeOver(n *node.Node) (io.Closer, error) {
	if err := n.Host.Close(); err != nil {
		return nil, err
	}

	return raftstore.LockDir(d.FS, d.join(node.ReplicaDir))
}

// writeReplica writes the merged groups to mergedReplicaDir, as a restore would.
func (m *merger) writeReplica(ctx context.Context, groups []raftstore.GroupStatus) error {
	if err := m.checkSpace(); err != nil {
		return err
	}

	into, err := raftstore.BeginRestore(m.dir.FS, m.dir.join(mergedReplicaDir))
	if err != nil {
		return err
	}

	for i := range groups {
		into.AddGroup(&groups[i])
	}

	if err = m.merge(ctx, into); err == nil {
		err = into.Finish()
	}

	return errors.Join(err, into.Close())
}
