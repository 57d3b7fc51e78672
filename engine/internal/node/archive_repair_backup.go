package node

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

// RepairArchive verifies the archive in cfg.Dir, whose server must be stopped, and rebuilds damaged
// and missing segments from the backup at cfg.From. No write is lost, and damaged files are kept. It
// returns the paths of the repaired segments, also after an error.
func RepairArchive(ctx context.Context, cfg RestoreConfig) (repaired []string, err error) {
	cfg = cfg.withDefaults()

	secret, err := cfg.readSecret(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("%s is not a data directory: %w", cfg.Dir, err)
	}

	lock, err := raftstore.LockDir(cfg.FS, cfg.FS.PathJoin(cfg.Dir, ReplicaDir))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()

	for index := 0; ; index++ {
		g := &core.ShardGroup{Index: index}
		stored, err := storedArchive(cfg.FS, cfg.Dir, g)
		if isPastLastShard := index > 0 && errors.Is(err, fs.ErrNotExist); isPastLastShard {
			return repaired, nil
		}
		if err != nil {
			return repaired, err
		}

		sources, err := cfg.archiveSources(ctx, g, secret)
		if err != nil {
			return repaired, err
		}

		stored.Thorough = true
		repairer := archive.Repairer{Sources: sources, Index: recordIndexer(&core.Core{Secret: coupon.NewSecret(secret)})}
		names, err := repairer.RepairDirectory(stored)
		for _, name := range names {
			repaired = append(repaired, cfg.FS.PathJoin(stored.Dir, name))
		}
		if err != nil {
			return repaired, fmt.Errorf("repair from %s: %w", cmp.Or(cfg.From, "the log alone, without a backup"), err)
		}
	}
}

// archiveSources returns the copies of a shard's archive in the backup.
func (cfg *RestoreConfig) archiveSources(ctx context.Context, g *core.ShardGroup, secret catalog.Secret) ([]archive.Source, error) {
	if cfg.From == "" {
		return nil, nil
	}

	if cfg.isSnapshotBackup() {
		theirs, err := cfg.readSecret(cfg.From)
		if err != nil {
			return nil, err
		}

		files := archive.Directory{FS: cfg.FS, Dir: archiveDir(cfg.FS, cfg.From, g)}

		return []archive.Source{directorySource(files)}, cfg.checkSameCluster(secret, theirs)
	}

	store, err := cfg.openStore()
	if err != nil {
		return nil, err
	}

	point, err := backups.Find(ctx, store, int64(cfg.At), cfg.Cluster)
	if err != nil {
		return nil, err
	}

	theirs, err := parseSecret(point.Secret)
	if err := errors.Join(err, cfg.checkSameCluster(secret, theirs)); err != nil {
		return nil, err
	}

	return point.ArchiveSources(ctx, HistoryName(g))
}

func directorySource(files archive.Directory) archive.Source {
	return func(after uint64, visit func(uint64, []byte) error) error {
		send := func(w io.Writer) error { return files.Send(w, after) }

		return receiveOffer(send, func(offer archive.Offer, records io.Reader) error { return offer.Records(records, after, visit) })
	}
}

func (cfg *RestoreConfig) checkSameCluster(ours, theirs catalog.Secret) error {
	if ours != theirs {
		return fmt.Errorf("%s is the backup of another cluster: its secret differs from that of %s", cfg.From, cfg.Dir)
	}

	return nil
}

func (cfg *RestoreConfig) readSecret(dir string) (catalog.Secret, error) {
	text, err := durable.ReadFile(cfg.FS, cfg.FS.PathJoin(dir, SecretFile))
	if err != nil {
		return catalog.Secret{}, err
	}

	return parseSecret(text)
}

func parseSecret(text []byte) (secret catalog.Secret, err error) {
	err = secret.UnmarshalText(bytes.TrimSpace(text))

	return secret, err
}
