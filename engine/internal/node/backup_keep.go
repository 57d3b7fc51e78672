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

// BackupConfig says where a copy of everything is kept all the time.
type BackupConfig struct {
	// To is a directory, or s3://BUCKET/PREFIX; empty for none.
	To string
	// Keep is how long every moment can be restored; 0 means BackupKeepDefault.
	Keep time.Duration
	// Bucket says how a bucket is reached.
	Bucket Bucket
	// Ended: To is empty on purpose. Otherwise a server that kept a backup before warns that it has none.
	Ended bool
}

// Bucket says how a store that speaks the protocol of Amazon S3 is reached. What is empty comes
// from the variables AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL, AWS_REGION and AWS_DEFAULT_REGION. The keys
// come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or from the file that AWS_PROFILE and
// AWS_SHARED_CREDENTIALS_FILE name.
type Bucket struct {
	Endpoint  string
	Region    string
	PathStyle bool // the bucket is in the path of an address, and not in the name of its host
}

const (
	// BackupKeepDefault is how long every moment can be restored.
	BackupKeepDefault = 7 * 24 * time.Hour
	// backupEvery is how old the newest moment gets that can be restored, but for the way there.
	backupEvery = 3 * time.Second
	// backupBegins is the pause while the first snapshots are on their way: until they are there
	// nothing can be restored.
	backupBegins = 200 * time.Millisecond
	// keptNoteEvery is how often the catalog notes how far the backup goes.
	keptNoteEvery = time.Minute
	// backupListEvery is how often the server looks whether somebody has deleted pieces, and backupListBucketEvery the
	// same for a bucket, where each list is paid for.
	backupListEvery       = time.Minute
	backupListBucketEvery = 15 * time.Minute
	// backupPauseMax is the longest pause after an error.
	backupPauseMax = time.Minute
)

func OpenPlace(fsys vfs.FS, address string, b Bucket) (objects.Store, error) {
	return objects.Open(fsys, address, objects.Options(b))
}

// OpenBackup finds mistakes in the settings before anything is opened.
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

// backupKeeps is how long every moment can be restored.
func (e *Node) backupKeeps() time.Duration {
	return cmp.Or(e.Settings.Backup.Keep, BackupKeepDefault)
}

// KeepBackup keeps the copy until ctx ends. What fails is tried again, with longer pauses.
func (e *Node) KeepBackup(ctx context.Context) {
	noted := NotedBackup(e.Catalog.View()).Kept
	if noted != nil && noted.Owner != "" && noted.Owner != e.Host.ClusterID() { // what was checked is of the cluster that this one was restored from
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

// BackupRound brings the copy up to date, and opens it first where k is nil.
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

// tellFound notes what the place is, and says what a restore would not find in it.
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

// saidUntil is how far a backup goes, for the log.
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

// TellBackup notes how far the copy goes. It says less rather than more: what is not known
// to be there is not said to be.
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
