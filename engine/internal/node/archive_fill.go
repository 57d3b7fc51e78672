package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/backups"
)

// ensureLocal copies the segment with a record to this node, unless it is there.
func (r *remoteArchive) ensureLocal(ctx context.Context, g *core.ShardGroup, seq uint64) error {
	r.node.archiveHealth.repairing.Lock()
	defer r.node.archiveHealth.repairing.Unlock()

	if s, _ := g.History.SegmentWith(seq); s.Remote {
		return r.fill(ctx, g, &s)
	}

	return nil
}

// fill makes a remote segment local. The caller holds archiveHealth.repairing.
func (r *remoteArchive) fill(ctx context.Context, g *core.ShardGroup, s *archive.Info) error {
	if _, err := r.node.Disk.Space.Ask(s.Bytes); err != nil {
		return err
	}

	copies, failures := r.backupCopies(ctx, g)

	// Copying a file is several times cheaper than rebuilding it from records.
	err := r.fillFromFile(ctx, g, s, copies)
	if err != nil && ctx.Err() != nil {
		return ctx.Err()
	}

	if err != nil {
		if rebuildErr := r.fillFromRecords(ctx, g, s, copies); rebuildErr != nil {
			return r.fillError(s, errors.Join(failures, err), rebuildErr)
		}
	}

	r.markIntact(s.Object)
	r.node.WakeReaders(g.Index)

	return nil
}

// fillError starts with the remedy. It wraps nothing and avoids the word "damaged", since the sources are
// usually just unreachable.
func (r *remoteArchive) fillError(s *archive.Info, ofFiles, ofRecords error) error {
	advice := "it needs a node or a backup that has it"

	switch origin := r.origin.Load(); {
	case s.Object != "" && r.location == nil:
		advice = "it is in an archive location, so set --archive-to again, or --backup-to to the backup that has it"
	case origin != nil:
		advice = fmt.Sprintf("it needs the restored backup %s; if that has moved, edit %s and restart", origin.From, originFile)
	}

	rebuild := strings.TrimPrefix(ofRecords.Error(), archive.ErrDamaged.Error()+": ")

	return fmt.Errorf("segment %s cannot be copied: %s (%s; %s)", s.Name, advice, ofFiles.Error(), rebuild)
}

// backupCopies returns the origin and the continuous backup, as far as they can be opened.
func (r *remoteArchive) backupCopies(ctx context.Context, g *core.ShardGroup) (all []backupCopy, err error) {
	if origin := r.origin.Load(); origin != nil {
		var restored backupCopy
		if restored, err = origin.open(ctx, r.node.Settings.FS, g); err == nil {
			all = append(all, restored)
		}
	}

	if r.node.BackupState.Store != nil {
		continuous := r.continuousCopy(ctx, g)
		all = append(all, backupCopy{continuous.OpenSegment, continuous.Records})
	}

	return all, err
}

func (r *remoteArchive) continuousCopy(ctx context.Context, g *core.ShardGroup) *backups.ArchiveCopy {
	return backups.OpenArchiveCopy(ctx, r.node.BackupState.Store, backups.Latest, r.node.Host.ClusterID(), HistoryName(g))
}

func (r *remoteArchive) fillFromFile(ctx context.Context, g *core.ShardGroup, s *archive.Info, copies []backupCopy) error {
	fillFrom := func(file io.ReadCloser, err error) error {
		if err != nil {
			return err
		}

		return errors.Join(g.History.Fill(s.Name, file), file.Close())
	}

	var sources []func() error

	if r.isInLocation(s) {
		sources = append(sources, func() error { return fillFrom(r.location.Get(ctx, s.Object)) })
	}

	sources = append(sources, func() error {
		return r.fromAnyPeer(func(peer string) error { return r.fillFromPeer(ctx, g, s, peer) })
	})

	for _, backup := range copies {
		sources = append(sources, func() error { return fillFrom(backup.openSegment(*s)) })
	}

	var failures error

	for _, source := range sources {
		err := source()
		if now, _ := g.History.SegmentWith(s.First); err == nil || !now.Remote {
			return nil
		}

		failures = errors.Join(failures, err)
	}

	return failures
}

// fillFromRecords rebuilds a segment from copies with other boundaries.
func (r *remoteArchive) fillFromRecords(ctx context.Context, g *core.ShardGroup, s *archive.Info, copies []backupCopy) error {
	r.node.writtenByAll(ctx, g, s.Last)

	repairer := r.node.peerRepairer(ctx, g)
	for _, backup := range copies {
		repairer.Sources = append(repairer.Sources, backup.records)
	}

	return repairer.RepairSegment(g.History, s.Name)
}
