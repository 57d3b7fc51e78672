package node

import (
	"context"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// VerifyBackup verifies the backup at cfg.From, read-only and in bounded memory. Problems appear in
// the report; an error means that the backup could not be read.
func VerifyBackup(ctx context.Context, cfg RestoreConfig) (*opsapi.BackupReport, error) {
	cfg = cfg.withDefaults()
	if cfg.isSnapshotBackup() {
		return verifySnapshotBackup(&cfg)
	}
	store, err := cfg.openStore()
	if err != nil {
		return nil, err
	}
	found, err := backups.Verify(ctx, store, backups.Verifying{})
	if err != nil {
		return nil, err
	}
	out := &opsapi.BackupReport{Place: cfg.From, Until: wire.Time(found.Until()), Objects: found.Read, Bytes: found.Bytes, More: found.More,
		Spans: []opsapi.BackupSpan{}, Problems: []opsapi.BackupProblem{}}
	for _, s := range found.Spans {
		out.Spans = append(out.Spans, spanOf(s))
	}
	for _, b := range found.Broken {
		out.Problems = append(out.Problems, opsapi.BackupProblem{Piece: b.Name, Problem: b.Err.Error()})
	}
	return out, nil
}

// verifySnapshotBackup verifies a snapshot-only backup, which damage outside its views makes unrestorable.
func verifySnapshotBackup(cfg *RestoreConfig) (*opsapi.BackupReport, error) {
	var info opsapi.BackupInfo
	if err := readJSON(cfg.FS, cfg.From, manifestFile, &info); err != nil {
		return nil, err
	}
	out := &opsapi.BackupReport{Place: cfg.From, Bytes: info.Bytes, Spans: []opsapi.BackupSpan{}, Problems: []opsapi.BackupProblem{}}
	check := func(file string, err error) {
		if err != nil {
			out.Problems = append(out.Problems, opsapi.BackupProblem{Piece: file, Problem: err.Error()})
		}
	}
	_, err := raftstore.ReadBackup(cfg.FS, cfg.FS.PathJoin(cfg.From, ReplicaDir))
	check(ReplicaDir, err)
	check(SpoolDir, jobs.VerifySpool(cfg.FS, cfg.FS.PathJoin(cfg.From, SpoolDir), info.Spool))
	for _, h := range info.History {
		check(HistoryDir+"/"+h.Name, archive.Verify(cfg.FS, cfg.FS.PathJoin(cfg.From, HistoryDir, h.Name), h.Sealed))
	}
	_, err = cfg.FS.Stat(cfg.FS.PathJoin(cfg.From, SecretFile))
	check(SecretFile, err)
	if len(out.Problems) == 0 {
		out.Until, out.Spans = info.At, []opsapi.BackupSpan{{From: info.At, Until: info.At}}
	}
	if info.ViewsBytes > 0 {
		check(viewsFile, readSavedViews(cfg, checkpoint.Verify))
	}
	return out, nil
}
