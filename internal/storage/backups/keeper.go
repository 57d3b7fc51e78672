package backups

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
)

// Config configures a Keeper.
type Config struct {
	Store blobstore.Store
	Host  *raftstore.Host
	// Secret is the content of the cluster's secret file. Every base includes it.
	Secret []byte
	// Of returns a human-readable description of the cluster, stored in each base.
	Of func() string
	// Groups lists the groups to back up. The others' commands depend on the first.
	Groups []Group
	// Folders lists the auxiliary files and pins them until the returned function is called. Each
	// round calls it before reading the log position.
	Folders func() (all []Folder, release func() error, err error)
	// Views, if set, lists the files of a checkpoint of the views by store, and keeps them until release
	// is called. Each base calls it before taking its snapshots. Their objects start with ViewsFolder.
	// It requires Log.
	Views func() (stores []Folder, release func())
	// Erasures returns the erasure list, or nil if it is unchanged.
	Erasures func() ([]byte, error)
	// Place and Until are the previous Keeper's destination ID and progress, or zero if unknown.
	Place string
	Until int64
	// Ended authorizes a takeover. It is the OtherError.Last of a related cluster that has stopped
	// writing.
	Ended string
	// Held is the previously seen owner, or nil. An emptied destination remains theirs until Ended
	// is set.
	Held *OtherError
	// Broken lists objects that failed verification. The Keeper re-uploads files and writes a new
	// base.
	Broken []BrokenError
	// ListEvery is how often to check for deleted objects.
	ListEvery time.Duration
	// Stops means that the server is shutting down, so Open returns ErrGap instead of starting a
	// chain.
	Stops bool
	// OneOff means that the backup ends at its first restore point, and gets no later erasure list.
	OneOff bool
	// Keep is the retention period; 0 means forever.
	Keep  time.Duration
	Clock func() int64 // unix ms
	Log   *slog.Logger
}

// Group is a Raft group to back up.
type Group struct {
	ID   uint32
	Name string
	// ReadIndex waits until all previously acknowledged entries are applied locally, and returns
	// that index.
	ReadIndex func(context.Context) (uint64, error)
	// LastStamp is replicated time, unix ms.
	LastStamp func() int64
}

const (
	// BaseEvery is the interval between bases, which bounds log replay on restore.
	BaseEvery = 6 * time.Hour
	// baseLogBytes is the compressed log size that triggers an early base.
	baseLogBytes = 4 << 30
	// baseRetryDelay is the delay after a failed base, since each attempt takes new snapshots.
	baseRetryDelay = time.Minute
	// idleSegmentInterval is how often an idle server writes an empty segment.
	idleSegmentInterval = time.Minute
)

var (
	// ErrGap means that the log does not continue the backup. The next Keeper starts a new chain.
	ErrGap = errors.New("backups: the log does not continue from the end of the backup")
	// ErrLost means that uploaded data is missing. The next Keeper rewrites it from the log or
	// starts a new chain.
	ErrLost = errors.New("backups: written data is missing from the destination")
)

// Keeper writes one chain. Until and Begins are safe for concurrent use; call the other methods
// from the goroutine that calls Round.
type Keeper struct {
	cfg         Config
	line        Line
	writer      string // unique ID used in segment names
	zstd        *zstd.Encoder
	objects     map[string]bool // files already uploaded
	found       Found
	lastSegment string // must still exist before the next is written

	bases    []baseRef // the chain's restorable bases, in order
	listedAt int64     // last check for missing objects

	chain      string
	next       uint64 // number of the next segment
	ends       map[uint32]Position
	stamps     map[uint32]int64
	last       int64             // when the newest segment was written
	listed     map[string]string // last uploaded listing of each folder
	idleMillis int64             // idle ms allowed without a segment
	logged     int64             // bytes of log since the newest base

	// pendingErasures holds the list until it is uploaded: Config.Erasures returns each version once.
	pendingErasures []byte

	writing    *base // being uploaded, or nil
	retryAt    int64 // earliest time for the next base
	repairing  bool  // a repair base is due or in progress
	baseErr    error
	archiveErr error // why the last round omitted an archive segment
	work       sync.WaitGroup

	mu    sync.Mutex // guards what follows
	until int64
	from  int64 // time of the newest complete base; 0 if none
}

// Begins reports whether the chain has no restore point yet.
func (k *Keeper) Begins() bool {
	from, _ := k.Until()
	return from == 0
}

// Owes returns the error of the last base upload, or the archive damage that prevents the next. Log
// uploads continue regardless.
func (k *Keeper) Owes() error { return errors.Join(k.baseErr, k.archiveErr) }

// Mends reports whether a base is still needed to repair damage.
func (k *Keeper) Mends() bool { return k.repairing }

// Writes reports whether a base is being uploaded.
func (k *Keeper) Writes() bool { return k.writing != nil }

// Until returns the range restorable from the newest base, in Unix ms, or zeros if there is none.
func (k *Keeper) Until() (from, until int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.from == 0 {
		return 0, 0
	}
	return k.from, k.until
}

// Groups returns each group's position after the last round.
func (k *Keeper) Groups() (all []raftstore.BackupGroup) {
	for _, g := range k.cfg.Groups {
		all = append(all, raftstore.BackupGroup{ID: g.ID, Name: g.Name, Index: k.ends[g.ID].Index, Term: k.ends[g.ID].Term, Stamp: k.stamps[g.ID]})
	}
	return all
}

// Wait waits for snapshot uploads. The next Round completes their base.
func (k *Keeper) Wait() { k.work.Wait() }

// Close waits for uploads and releases their snapshots. Cancel the contexts of earlier calls first.
func (k *Keeper) Close() error {
	k.work.Wait()
	if b := k.writing; b != nil {
		k.writing = nil
		return b.close()
	}
	return nil
}

// Round brings the backup up to date. If a base is due, it starts uploading one in the background.
func (k *Keeper) Round(ctx context.Context) error { return k.round(ctx, k.settleBase) }

// Flush is a final Round that starts no background work and records the end time even when idle. It
// returns nil only if no object is missing.
func (k *Keeper) Flush(ctx context.Context) error {
	k.idleMillis = 1
	return k.round(ctx, func(ctx context.Context, _ []Folder) error { return k.checkMissing(ctx) })
}

func (k *Keeper) round(ctx context.Context, settle func(context.Context, []Folder) error) (err error) {
	until := k.cfg.Clock()
	folders, release, err := k.cfg.Folders()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	until, reach, err := k.readPositions(ctx, until)
	if err != nil {
		return err
	}
	if err := k.checkOwnership(ctx); err != nil {
		return err
	}
	if k.cfg.Clock()-k.listedAt >= k.cfg.ListEvery.Milliseconds() {
		if err := k.checkMissing(ctx); err != nil {
			return err
		}
	}
	if err := k.putErasures(ctx); err != nil {
		return err
	}
	if folders, err = k.putFiles(ctx, folders); err != nil {
		return err
	}
	if err := k.putLog(ctx, until, reach, k.changed(folders)); err != nil {
		return err
	}
	return settle(ctx, folders)
}

// putLog uploads newly applied entries as one or more segments.
func (k *Keeper) putLog(ctx context.Context, until int64, reach map[uint32]uint64, folders []Folder) (err error) {
	for complete := false; !complete; {
		s := &segment{Format: format, Line: k.line, Folders: folders, Until: k.until}
		if complete, err = k.gather(s, reach); err != nil {
			return err
		}
		if complete {
			s.Until = until
		}
		if s.Entries == 0 && len(folders) == 0 && until-k.last < k.idleMillis {
			break // nothing has happened
		}
		if err := k.putSegment(ctx, s); err != nil {
			return err
		}
		folders = nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.until = until
	return nil
}

// readPositions returns each group's read index, and the replicated time they cover. It reads the first
// group first; a restore drops entries that depend on later ones of it.
func (k *Keeper) readPositions(ctx context.Context, now int64) (until int64, reach map[uint32]uint64, err error) {
	until, reach = now, map[uint32]uint64{}
	for _, g := range k.cfg.Groups {
		if reach[g.ID], err = g.ReadIndex(ctx); err != nil {
			return 0, nil, fmt.Errorf("%s: %w", g.Name, err)
		}
		stamp := g.LastStamp()
		if stamp < k.stamps[g.ID] {
			return 0, nil, fmt.Errorf("%w: time was set back", ErrGap)
		}
		k.stamps[g.ID], until = stamp, max(until, stamp)
	}
	return max(until, k.until), reach, nil
}

// gather fills a segment with new entries and reports whether all of them fit.
func (k *Keeper) gather(s *segment, reach map[uint32]uint64) (complete bool, err error) {
	errFull := errors.New("full")
	for _, g := range k.cfg.Groups {
		end := k.ends[g.ID]
		if err == nil {
			err = k.cfg.Host.ReadLog(g.ID, end.Index, reach[g.ID], func(e *raftstore.LogEntry) error {
				if len(s.body) >= segmentBytesMax {
					return errFull
				}
				s.add(g.ID, e)
				end.Index, end.Term, end.Sum = e.Index, e.Term, sumOf(e)
				return nil
			})
		}
		s.Ends = append(s.Ends, end)
	}
	if errors.Is(err, raftstore.ErrLogGap) {
		return false, fmt.Errorf("%w: %w", ErrGap, err)
	}
	if errors.Is(err, errFull) {
		return false, nil
	}
	return err == nil, err
}

func (k *Keeper) putSegment(ctx context.Context, s *segment) error {
	// The disk may be unmounted between a round's segments.
	if err := k.checkOwnership(ctx); err != nil {
		return err
	}
	b, err := s.encode(k.zstd)
	if err != nil {
		return err
	}
	name := segmentName(k.chain, k.next, s.Until, k.writer)
	if err := putBytes(ctx, k.cfg.Store, name, b); err != nil {
		return err
	}
	k.lastSegment = name
	for _, end := range s.Ends {
		k.ends[end.Group] = end
	}
	for _, f := range s.Folders {
		k.listed[f.Name] = f.sum()
	}
	k.next++
	k.last = max(k.last, s.Until)
	k.logged += int64(len(b))
	return nil
}
