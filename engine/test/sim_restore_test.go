package test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

const (
	simRestored          = "restore"
	simContinuousAddress = "s3://shop/continuous"

	// simRetention outlasts every run. Pruning compares the simulated clock with the bucket's real one.
	simRetention = 200 * 365 * 24 * time.Hour
)

// checkBackups backs up the final state in every way and restores each backup. All restored servers
// must then continue the shop exactly as the twin does.
func (s *simulation) checkBackups() {
	fromDirectory := s.restoreOneOff("cluster backup", s.cluster, "backup")
	restored := []*simDeployment{
		fromDirectory,
		s.restoreOneOff("bucket backup", s.cluster, "s3://shop/backup"),
		s.restoreOneOff("single-server backup", fromDirectory, "backup"),
	}

	if s.plan.has(simContinuousBackup) {
		restored = append(restored, s.restoreContinuous("continuous backup", 0))

		s.advance(backups.BaseEvery, s.cluster)
		restored = append(restored, s.restoreContinuous("late base snapshot", s.clock.UnixMilli()))
	}

	for _, n := range s.cluster.nodes {
		n.stop()
	}

	workload := s.plan.workload
	for _, op := range slices.Concat(workload.Closing, workload.Audit) {
		s.activity = "after the restore: " + op.String()
		if op.Delay > 0 {
			s.advance(op.Delay, append([]*simDeployment{s.twin}, restored...)...)
		}

		s.compare(op, 0, []string{simRestored}, restored...)
	}
}

// restoreOneOff writes a one-off backup of source, and starts a server from it.
func (s *simulation) restoreOneOff(name string, source *simDeployment, prefix string) *simDeployment {
	s.activity = name
	writer := source.nodes[s.plan.seed%uint64(len(source.nodes))]

	// An election can interrupt a backup, and each attempt needs an empty destination.
	var address string
	attempts := 0

	s.eventually(func() error {
		attempts++
		address = fmt.Sprint(prefix, "-", attempts)
		_, err := s.processOf(writer).node.Backup(s.t.Context(), address)

		return err
	})

	files, err := s.restore(writer.files, address)
	s.must(err)

	return s.startRestored(name, files)
}

// restoreContinuous starts a server from the continuous backup, once that is up to date and has a
// base snapshot from baseSince or later.
func (s *simulation) restoreContinuous(name string, baseSince int64) *simDeployment {
	s.activity = name
	s.advance(time.Minute, s.cluster)
	now := s.clock.UnixMilli()

	store, err := node.OpenDestination(nil, simContinuousAddress, s.bucket)
	s.must(err)

	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		if status, _ := p.node.BackupState.Status(); int64(status.Until) < s.clock.UnixMilli() {
			return fmt.Errorf("the backup ends at %s: %s", status.Until, status.Error)
		}

		point, err := backups.Find(ctx, store, backups.Latest, "")
		if err == nil && point.At >= now && point.Groups[1].Stamp >= baseSince {
			return nil
		}

		s.advance(time.Minute, s.cluster) // the backup retries by the simulated clock

		return errors.Join(errors.New("the backup has no recent base snapshot"), err)
	})

	// The cluster may begin another chain or base while the backup is being read.
	var files *vfs.MemFS
	s.eventually(func() (err error) {
		files, err = s.restore(vfs.NewMem(), simContinuousAddress)

		return err
	})

	return s.startRestored(name, files)
}

// restore verifies a backup in a bucket or on source, and returns a new disk with its data.
func (s *simulation) restore(source vfs.FS, address string) (*vfs.MemFS, error) {
	config := RestoreConfig{FS: source, From: address, Bucket: s.bucket, Dir: "restored", WithoutErasures: true}

	// The new disk cannot reach a directory on source.
	if config.OnDemand = s.plan.seed%5 < 3 && blobstore.IsBucket(address); config.OnDemand {
		s.coverage.CountFault(simRestoredOnDemand)
	}

	report, err := VerifyBackup(s.t.Context(), config)
	if err != nil {
		return nil, fmt.Errorf("verify: %w", err)
	}
	if len(report.Problems) > 0 {
		return nil, fmt.Errorf("verify: %+v", report.Problems)
	}

	if _, err := RestoreTo(s.t.Context(), config); err != nil {
		return nil, fmt.Errorf("restore: %w", err)
	}

	files := vfs.NewMem()
	_, err = vfs.Clone(source, files, config.Dir, simDataDir)

	return files, errors.Join(err, source.RemoveAll(config.Dir))
}

func (s *simulation) startRestored(name string, files *vfs.MemFS) *simDeployment {
	s.coverage.CountFault(simRestored)

	n := s.newNode("server from "+name, files)
	n.config.EndRecovery = true
	nodeConfig(&n.config).CopySmallViews = s.plan.has(simCopiedViews)

	return s.startStandalone(n, maps.Clone(s.cluster.ids))
}
