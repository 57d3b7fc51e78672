package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/wire"
)

// BackupConfig configures continuous backup.
type BackupConfig struct {
	// To is a directory, or s3://BUCKET/PREFIX; empty for none.
	To string
	// Keep is the retention for point-in-time restore; 0 means BackupKeepDefault.
	Keep time.Duration
	// Bucket configures S3 access.
	Bucket Bucket
	// Ended confirms that To is intentionally empty. Otherwise a server that had a continuous
	// backup warns.
	Ended bool
}

// Bucket configures S3-compatible storage. Empty fields default to AWS_ENDPOINT_URL_S3,
// AWS_ENDPOINT_URL, AWS_REGION and AWS_DEFAULT_REGION. Credentials come from AWS_ACCESS_KEY_ID and
// AWS_SECRET_ACCESS_KEY, or from AWS_PROFILE in AWS_SHARED_CREDENTIALS_FILE.
type Bucket struct {
	Endpoint  string
	Region    string
	PathStyle bool // use path-style instead of virtual-hosted URLs
}

const (
	// BackupKeepDefault is the default retention for point-in-time restore.
	BackupKeepDefault = 7 * 24 * time.Hour
	// backupEvery bounds the backup's lag, excluding upload time.
	backupEvery = 3 * time.Second
	// backupBegins applies until the first snapshots are uploaded, since nothing is restorable
	// before then.
	backupBegins = 200 * time.Millisecond
	// keptNoteEvery is how often backup progress is saved in the catalog.
	keptNoteEvery = time.Minute
	// backupListEvery is how often to check for deleted files. Buckets are checked less often
	// because listings cost money.
	backupListEvery       = time.Minute
	backupListBucketEvery = 15 * time.Minute
	backupPauseMax        = time.Minute
)

func OpenPlace(fsys vfs.FS, address string, b Bucket) (objects.Store, error) {
	return objects.Open(fsys, address, objects.Options(b))
}

// OpenBackup validates the backup settings and prepares the store, before any data is opened.
func (e *Node) OpenBackup() (err error) {
	to := e.Settings.Backup.To
	if to == "" {
		return nil
	}
	if inside, dir := e.FS.PathJoin(to), e.FS.PathJoin(e.Settings.Dir); inside == dir || strings.HasPrefix(inside, dir+"/") {
		return fmt.Errorf("a backup in the data directory %s would be lost with it: keep it on another machine", dir)
	}
	store, err := OpenPlace(e.Settings.FS, to, e.Settings.Backup.Bucket)
	if err != nil {
		return err
	}
	e.Kept.Store, e.Kept.state.To = objects.Watch(store), to
	return nil
}

func (e *Node) backupKeeps() time.Duration {
	return cmp.Or(e.Settings.Backup.Keep, BackupKeepDefault)
}

// KeepBackup runs the continuous backup until ctx is done, retrying failures with backoff.
func (e *Node) KeepBackup(ctx context.Context) {
	noted := NotedBackup(e.Catalog.View()).Kept
	// the verification belongs to the cluster this one was restored from
	if noted != nil && noted.Owner != "" && noted.Owner != e.Host.ClusterID() {
		noted.Checked, noted.CheckedAt = 0, 0
	}
	e.Kept.Begin(noted, e.Clock.UnixMilli())
	var k *backups.Keeper
	defer func() {
		if k = e.BringToEnd(k); k != nil {
			e.EndKeeper(k)
		}
		e.Kept.end()
	}()
	for pause := time.Duration(0); ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
		var err error
		if k, err = e.BackupRound(ctx, k); err == nil {
			if pause = backupEvery; k.Begins() {
				pause = backupBegins
			}
		} else if pause = min(2*max(pause, backupEvery), backupPauseMax); ctx.Err() != nil {
			return
		}
		e.TellBackup(k, err)
		e.NoteKept(ctx)
	}
}

// BackupRound brings the backup up to date, opening it first if k is nil.
func (e *Node) BackupRound(ctx context.Context, k *backups.Keeper) (*backups.Keeper, error) {
	if k != nil && !k.Writes() && e.Kept.needsMending() {
		e.EndKeeper(k)
		k = nil
	}
	if k == nil {
		var err error
		if k, err = e.openKeeper(ctx, false); err != nil {
			return nil, err
		}
	}
	err := k.Round(ctx)
	if errors.Is(err, backups.ErrGap) || errors.Is(err, backups.ErrLost) || errors.Is(err, backups.ErrTaken) {
		e.Log.Warn("cannot resume the backup; rechecking it and starting a new one if necessary", "to", e.Settings.Backup.To, "reason", err)
		if errors.Is(err, backups.ErrLost) {
			e.Kept.lost(err, e.Clock.UnixMilli())
		}
		e.EndKeeper(k)
		return nil, err
	}
	return k, err
}

func (e *Node) openKeeper(ctx context.Context, stops bool) (*backups.Keeper, error) {
	cfg, err := e.keeperConfig(e.Kept.Store)
	if err != nil {
		return nil, err
	}
	if cfg.Place, cfg.Until, err = e.Kept.expects(e.placeOf(e.Settings.Backup.To)); err != nil {
		return nil, err
	}
	cluster := e.Host.ClusterID()
	cfg.Held = e.Kept.held(cluster)
	cfg.Ended, cfg.Broken, cfg.Stops = e.Kept.ended(e.Clock.UnixMilli()), e.Kept.toMend(), stops
	k, err := backups.Open(ctx, cfg)
	if other := new(backups.OtherError); errors.As(err, &other) {
		err = e.meetOther(ctx, other)
	}
	if err != nil {
		e.Kept.owes(cfg.Broken)
		return nil, err
	}
	if cfg.Ended != "" {
		e.Log.Warn("the server that wrote to the backup destination has stopped; taking over", "to", e.Settings.Backup.To)
	}
	e.tellFound(k.Found())
	return k, nil
}

// tellFound records the destination's state and warns about missing data.
func (e *Node) tellFound(f backups.Found) {
	e.Kept.find(f, e.Host.ClusterID(), e.Clock.UnixMilli())
	to, until := e.Settings.Backup.To, wire.Time(f.Until)
	if state, _ := e.Kept.Look(); until == 0 && state.Gone != 0 {
		e.Log.Warn("the previous backup is missing from the destination; starting a new one. If its disk "+
			"or a copy is intact, keep it unmodified: scrip restore --from can still read it", "to", to, "old_until", saidUntil(state.Gone))
		return
	}
	if f.Other {
		e.Log.Warn("the backup destination has changed unexpectedly: is its disk mounted?", "to", to, "everything_until", saidUntil(until))
	}
	if f.Lost {
		e.Log.Warn("backup files are missing from the destination; rewriting those still in the log", "to", to, "everything_until", saidUntil(until))
	}
	if e.Kept.isOnSameDisk() {
		e.Log.Warn("the backup is on the data disk and would be lost with it", "to", to)
	}
	if f.Begins && (f.Other || f.Lost || f.Until != 0) {
		e.Log.Warn("starting a new backup: the period between the old and new backups cannot be restored", "to", to, "old_until", saidUntil(until))
	}
}

func saidUntil(t wire.Time) string {
	if t == 0 {
		return "nothing can be restored"
	}
	return t.String()
}

func (e *Node) EndKeeper(k *backups.Keeper) {
	if err := k.Close(); err != nil {
		e.Log.Warn("a backup did not end cleanly", "error", err)
	}
}

// TellBackup records a round's result, reporting only progress known to be stored.
func (e *Node) TellBackup(k *backups.Keeper, err error) {
	if err != nil {
		e.Counters.backupFailures.Inc()
	}
	from, until, begins := int64(0), int64(0), true
	if k != nil {
		from, until = k.Until()
		begins = from == 0
		if err == nil {
			err = k.Owes()
		}
	}
	was, now := e.Kept.tell(wire.Time(until), err)
	if err == nil && !begins && !k.Mends() {
		e.Kept.whole(wire.Time(from))
	}
	if err != nil {
		if _, due := e.Seldom.Due("backup", time.Now()); due || was == "" {
			e.Log.Error("the backup is not up to date; retrying", "to", now.To, "everything_until", saidUntil(now.Until), "error", err)
		}
	} else if was != "" && !begins {
		e.Log.Info("backup resumed", "to", now.To, "everything_until", saidUntil(now.Until))
	}
}
