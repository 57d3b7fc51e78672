package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// BackupConfig configures continuous backup.
type BackupConfig struct {
	// To is a directory, or s3://BUCKET/PREFIX; empty for none.
	To string
	// Keep is the retention for point-in-time restore; 0 means 7 days.
	Keep time.Duration
	// Bucket configures S3 access.
	Bucket Bucket
	// Ended confirms that To is intentionally empty. Otherwise a server that had a continuous
	// backup warns.
	Ended bool
}

// Bucket configures S3-compatible storage. Empty fields default to AWS_ENDPOINT_URL_S3,
// AWS_ENDPOINT_URL, AWS_REGION and AWS_DEFAULT_REGION. Credentials come from AWS_ACCESS_KEY_ID
// and AWS_SECRET_ACCESS_KEY, from AWS_PROFILE in AWS_SHARED_CREDENTIALS_FILE, or from
// AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN.
type Bucket struct {
	Endpoint  string
	Region    string
	PathStyle bool // use path-style instead of virtual-hosted URLs
}

const (
	// backupKeepDefault is the default retention for point-in-time restore.
	backupKeepDefault = 7 * 24 * time.Hour
	// backupEvery bounds the backup's lag, excluding upload time.
	backupEvery = 3 * time.Second
	// backupInitialInterval applies until the first snapshots are uploaded, since nothing is restorable
	// before then.
	backupInitialInterval = 200 * time.Millisecond
	// backupRecordInterval is how often backup progress is saved in the catalog.
	backupRecordInterval = time.Minute
	// backupListEvery is how often to check for deleted files. Buckets are checked less often
	// because listings cost money.
	backupListEvery       = time.Minute
	backupListBucketEvery = 15 * time.Minute
	backupBackoffMax      = time.Minute
)

func OpenDestination(fsys vfs.FS, address string, b Bucket) (blobstore.Store, error) {
	return blobstore.Open(fsys, address, blobstore.Options(b))
}

// OpenBackup validates the backup settings and prepares the store, before any data is opened.
func (n *Node) OpenBackup() (err error) {
	to := n.Settings.Backup.To
	if to == "" {
		return nil
	}
	if inside, dir := n.FS.PathJoin(to), n.FS.PathJoin(n.Settings.Dir); inside == dir || strings.HasPrefix(inside, dir+"/") {
		return fmt.Errorf("a backup in the data directory %s would be lost with it: keep it on another machine", dir)
	}
	store, err := OpenDestination(n.Settings.FS, to, n.Settings.Backup.Bucket)
	if err != nil {
		return err
	}
	n.BackupState.Store, n.BackupState.state.To = blobstore.Watch(store), to
	return nil
}

func (n *Node) backupRetention() time.Duration {
	return cmp.Or(n.Settings.Backup.Keep, backupKeepDefault)
}

// RunContinuousBackup runs the continuous backup until ctx is done, retrying failures with backoff.
func (n *Node) RunContinuousBackup(ctx context.Context) {
	saved := LoadBackupRecord(n.Catalog.View()).Kept
	// the verification belongs to the cluster this one was restored from
	if saved != nil && saved.Owner != "" && saved.Owner != n.Host.ClusterID() {
		saved.Checked, saved.CheckedAt = 0, 0
	}
	n.BackupState.Begin(saved, n.Clock.UnixMilli())
	var k Keeper
	defer func() {
		if k = n.FlushBackup(k); k != nil {
			n.CloseKeeper(k)
		}
		n.BackupState.end()
	}()

	delays := backoff.ExponentialBackOff{InitialInterval: 2 * backupEvery, Multiplier: 2, MaxInterval: backupBackoffMax}
	for pause := time.Duration(0); ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
		var err error
		if k, err = n.BackupRound(ctx, k); err == nil {
			delays.Reset()
			if pause = backupEvery; k.Begins() {
				pause = backupInitialInterval
			}
		} else if pause = delays.NextBackOff(); ctx.Err() != nil {
			return
		}
		n.ReportBackup(k, err)
		n.SaveBackupStatus(ctx)
	}
}

// BackupRound brings the backup up to date, opening it first if k is nil.
func (n *Node) BackupRound(ctx context.Context, k Keeper) (Keeper, error) {
	if k != nil && !k.Writes() && n.BackupState.needsRepair() {
		n.CloseKeeper(k)
		k = nil
	}
	if k == nil {
		var err error
		if k, err = n.openKeeper(ctx, false); err != nil {
			return nil, err
		}
	}
	err := k.Round(ctx)
	if errors.Is(err, backups.ErrGap) || errors.Is(err, backups.ErrLost) || errors.Is(err, backups.ErrTaken) {
		n.Log.Warn("cannot resume the backup; rechecking it and starting a new one if necessary", "to", n.Settings.Backup.To, "reason", err)
		if errors.Is(err, backups.ErrLost) {
			n.BackupState.recordLoss(err, n.Clock.UnixMilli())
		}
		n.CloseKeeper(k)
		return nil, err
	}
	return k, err
}

func (n *Node) openKeeper(ctx context.Context, stops bool) (Keeper, error) {
	cfg, err := keeperConfig(n, n.BackupState.Store)
	if err != nil {
		return nil, err
	}
	if cfg.Place, cfg.Until, err = n.BackupState.expectedDestination(n.diskOf(n.Settings.Backup.To)); err != nil {
		return nil, err
	}
	cluster := n.Host.ClusterID()
	cfg.Held = n.BackupState.previousOwner(cluster)
	cfg.Ended, cfg.Broken, cfg.Stops = n.BackupState.takeoverToken(n.Clock.UnixMilli()), n.BackupState.takeRepairs(), stops
	k, err := backups.Open(ctx, cfg)
	if other := new(backups.OtherError); errors.As(err, &other) {
		err = n.handleOtherWriter(ctx, other)
	}
	if err != nil {
		n.BackupState.requeueRepairs(cfg.Broken)
		return nil, err
	}
	if cfg.Ended != "" {
		n.Log.Warn("the server that wrote to the backup destination has stopped; taking over", "to", n.Settings.Backup.To)
	}
	n.reportDestination(k.Found())
	return k, nil
}

// reportDestination records the destination's state and warns about missing data.
func (n *Node) reportDestination(f backups.Found) {
	n.BackupState.recordOpen(f, n.Host.ClusterID(), n.Clock.UnixMilli())
	to, until := n.Settings.Backup.To, wire.Time(f.Until)
	if state, _ := n.BackupState.Status(); until == 0 && state.Gone != 0 {
		n.Log.Warn("the previous backup is missing from the destination; starting a new one. If its disk "+
			"or a copy is intact, keep it unmodified: scrip restore --from can still read it", "to", to, "old_until", formatUntil(state.Gone))
		return
	}
	if f.Other {
		n.Log.Warn("the backup destination has changed unexpectedly: is its disk mounted?", "to", to, "everything_until", formatUntil(until))
	}
	if f.Lost {
		n.Log.Warn("backup files are missing from the destination; rewriting those still in the log", "to", to, "everything_until", formatUntil(until))
	}
	if n.BackupState.isOnSameDisk() {
		n.Log.Warn("the backup is on the data disk and would be lost with it", "to", to)
	}
	if f.Begins && (f.Other || f.Lost || f.Until != 0) {
		n.Log.Warn("starting a new backup: the period between the old and new backups cannot be restored", "to", to, "old_until", formatUntil(until))
	}
}

func formatUntil(t wire.Time) string {
	if t == 0 {
		return "nothing can be restored"
	}
	return t.String()
}

func (n *Node) CloseKeeper(k Keeper) {
	if err := k.Close(); err != nil {
		n.Log.Warn("a backup did not end cleanly", "error", err)
	}
}

// ReportBackup records a round's result, reporting only progress known to be stored.
func (n *Node) ReportBackup(k Keeper, err error) {
	if err != nil {
		n.Counters.backupFailures.Inc()
	}
	from, until, begins := int64(0), int64(0), true
	if k != nil {
		from, until = k.Until()
		begins = from == 0
		if err == nil {
			err = k.Owes()
		}
	}
	previous, current := n.BackupState.recordRound(wire.Time(until), err)
	if err == nil && !begins && !k.Mends() {
		n.BackupState.markHealthy(wire.Time(from))
	}
	if err != nil {
		if _, due := n.LogLimiter.Due("backup", time.Now()); due || previous == "" {
			n.Log.Error("the backup is not up to date; retrying", "to", current.To, "everything_until", formatUntil(current.Until), "error", err)
		}
	} else if previous != "" && !begins {
		n.Log.Info("backup resumed", "to", current.To, "everything_until", formatUntil(current.Until))
	}
}
