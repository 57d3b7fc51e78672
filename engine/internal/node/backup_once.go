package node

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// A one-time backup of a cluster, of remote segments, or to a bucket, uses the continuous format and
// stops at its first restore point. The log aligns all groups' snapshots, so writes need not pause.

// backupOnce writes a one-time backup to an empty destination.
func (n *Node) backupOnce(ctx context.Context, to string) (info opsapi.BackupInfo, err error) {
	store, err := OpenDestination(n.Settings.FS, to, n.Settings.Backup.Bucket)
	if err != nil {
		return info, err
	}
	if there, err := store.List(ctx, ""); err != nil || len(there) > 0 {
		return info, errors.Join(errBackupExists, err)
	}
	k, err := n.writeOnce(ctx, store)
	if k != nil {
		err = errors.Join(err, k.Close())
	}
	if err != nil {
		return info, err
	}
	point, err := backups.Find(ctx, store, backups.Latest, "")
	if err != nil {
		return info, err
	}
	info = opsapi.BackupInfo{Dir: to, At: wire.Time(point.At), Bytes: point.Bytes, Erasures: n.Erasures.customers()}
	for _, g := range k.Groups() {
		info.Groups = append(info.Groups, opsapi.BackupGroup{Name: g.Name, Index: g.Index, Time: wire.Time(g.Stamp)})
	}
	return info, nil
}

func (n *Node) writeOnce(ctx context.Context, store blobstore.Store) (Keeper, error) {
	cfg, err := keeperConfig(n, store)
	if err != nil {
		return nil, err
	}
	cfg.Keep, cfg.OneOff = 0, true
	k, err := backups.Open(ctx, cfg)
	if err != nil {
		return nil, err
	}
	k.Wait()
	return k, k.Round(ctx)
}

func (n *Node) usesContinuousFormat(to string) bool {
	mayHaveRemoteSegments := n.remote.location != nil ||
		slices.ContainsFunc(n.Shards, func(g *core.ShardGroup) bool { return g.History.LastRemote() > 0 })

	return blobstore.IsBucket(to) || !n.IsStandalone() || mayHaveRemoteSegments
}
