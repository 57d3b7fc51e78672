package backups

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/raftstore"
)

// Config of a Keeper. Only Keep may be left out.
type Config struct {
	Store objects.Store
	Host  *raftstore.Host
	// Secret is the cluster's, as its file has it. It is part of every base.
	Secret []byte
	// Of says by what a person knows this cluster. Each base has it.
	Of func() string
	// Groups that are kept. The commands of the others were made from the first.
	Groups []Group
	// Folders says which files there are beside the log now, and holds them until the caller lets
	// them go. It is called in every round, before the end of the log is read.
	Folders func() (all []Folder, letGo func() error, err error)
	// Erasures returns the newest list of who was deleted, nil where it is as the last time.
	Erasures func() ([]byte, error)
	// Place is what the place was called by the last Keeper, and Until how far it brought it; empty and 0
	// where nobody knows.
	Place string
	Until int64
	// Ended is the OtherError.Last of a relative that writes no more: the place is this cluster's from now on.
	Ended string
	// Held is who had the place when this cluster came there before; nil for nobody. If somebody empties the place
	// it stays theirs until Ended says otherwise.
	Held *OtherError
	// Broken are pieces that are missing or damaged, by who has verified the place: files are written again, and a
	// base is due.
	Broken []BrokenError
	// ListEvery is how often the place is asked whether it still has everything.
	ListEvery time.Duration
	// Stops: the server ends, and no chain is begun. ErrGap says that one would be.
	Stops bool
	// Keep is how long every moment can be restored; 0 is for ever.
	Keep  time.Duration
	Clock func() int64 // unix ms
	Log   *slog.Logger
}

// Group is a group whose log is kept.
type Group struct {
	ID   uint32
	Name string
	// ReadIndex returns when this node has applied what was acknowledged before the call, and
	// how far that is.
	ReadIndex func(context.Context) (uint64, error)
	// LastStamp is replicated time, unix ms.
	LastStamp func() int64
}

const (
	// BaseEvery is how often a new base is made: a restore applies at most the log since.
	BaseEvery = 6 * time.Hour
	// baseLogBytes of packed log make a new base due before its time.
	baseLogBytes = 4 << 30
	// basePause follows snapshots that could not be written: each attempt makes new ones.
	basePause = time.Minute
	// quietEvery is how often a segment says that nothing has happened.
	quietEvery = time.Minute
)

var (
	// ErrGap: the log does not go on from where the place ends. The next Keeper begins a chain.
	ErrGap = errors.New("backups: the log does not continue from the end of the backup")
	// ErrLost: what was written is not in the place. The next Keeper writes it again from the log, or begins
	// a chain.
	ErrLost = errors.New("backups: written data is missing from the destination")
)

// Keeper writes one chain. Round is called by one goroutine; the rest from any.
type Keeper struct {
	cfg     Config
	line    Line
	writer  string // tells its segments from those of others
	zstd    *zstd.Encoder
	objects map[string]bool // files that are in the place
	found   Found
	behind  string // the segment before the next, which must be there

	bases    []baseRef // of the chain, all that can be restored, in order
	listedAt int64     // when the place was last asked for everything

	chain  string
	next   uint64 // number of the next segment
	ends   map[uint32]Position
	stamps map[uint32]int64
	last   int64             // when the newest segment was written
	listed map[string]string // of each folder, as the place knows it
	quiet  int64             // ms in which nothing has happened that need no segment
	logged int64             // bytes of log since the newest base

	// pendingErasures holds the list until it is uploaded: Config.Erasures returns each version once.
	pendingErasures []byte

	writing *base // on its way, nil for none
	pause   int64 // no base before this moment
	mends   bool  // a base is due before its time, until it is whole
	owed    error // why the newest base could not be written; nil when it was
	work    sync.WaitGroup

	mu    sync.Mutex // guards what follows
	until int64
	from  int64 // the newest whole base; 0: nothing can be restored yet
}

// Begins reports that nothing can be restored from this chain yet.
func (k *Keeper) Begins() bool {
	from, _ := k.Until()
	return from == 0
}

// Owes is why the place lacks the newest base, though its log goes on; nil if it does not.
func (k *Keeper) Owes() error { return k.owed }

// Mends reports that there is no base yet since pieces were found broken.
func (k *Keeper) Mends() bool { return k.mends }

// Writes reports that snapshots are on their way.
func (k *Keeper) Writes() bool { return k.writing != nil }

// Until is the moment up to which the place holds everything, unix ms, and From the first that the
// newest base can be restored to. Both are 0 while nothing can be restored from this chain.
func (k *Keeper) Until() (from, until int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.from == 0 {
		return 0, 0
	}
	return k.from, k.until
}

// Groups says where every group stood after the last round.
func (k *Keeper) Groups() (all []raftstore.BackupGroup) {
	for _, g := range k.cfg.Groups {
		all = append(all, raftstore.BackupGroup{ID: g.ID, Name: g.Name, Index: k.ends[g.ID].Index, Term: k.ends[g.ID].Term, Stamp: k.stamps[g.ID]})
	}
	return all
}

// Wait returns when the snapshots are written that the last round may have begun. The next one makes
// them a base.
func (k *Keeper) Wait() { k.work.Wait() }

// Close waits for what is on its way. The contexts of the calls before it have ended.
func (k *Keeper) Close() error {
	k.work.Wait()
	if b := k.writing; b != nil {
		k.writing = nil
		return b.close()
	}
	return nil
}

// Round brings the place up to date. A base that is due is begun, and written beside the next rounds.
func (k *Keeper) Round(ctx context.Context) error { return k.round(ctx, k.settleBase) }

// Flush is a last Round: it begins nothing that would go on after it, and the place says itself how far it goes. It
// returns nil only if everything is there.
func (k *Keeper) Flush(ctx context.Context) error {
	k.quiet = 1
	return k.round(ctx, func(ctx context.Context, _ []Folder) error { return k.missing(ctx) })
}

func (k *Keeper) round(ctx context.Context, settle func(context.Context, []Folder) error) (err error) {
	until := k.cfg.Clock()
	folders, letGo, err := k.cfg.Folders()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, letGo()) }()
	until, reach, err := k.reach(ctx, until)
	if err != nil {
		return err
	}
	if err := k.look(ctx); err != nil {
		return err
	}
	if k.cfg.Clock()-k.listedAt >= k.cfg.ListEvery.Milliseconds() {
		if err := k.missing(ctx); err != nil {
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

// putLog stores what the groups have applied, in as many segments as it takes.
func (k *Keeper) putLog(ctx context.Context, until int64, reach map[uint32]uint64, folders []Folder) (err error) {
	for whole := false; !whole; {
		s := &segment{Format: format, Line: k.line, Folders: folders, Until: k.until}
		if whole, err = k.gather(s, reach); err != nil {
			return err
		}
		if whole {
			s.Until = until
		}
		if s.Entries == 0 && len(folders) == 0 && until-k.last < k.quiet {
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

// reach finds out how far the log of each group goes, the first group first: where the others know
// more of it, a restore cuts them off. It returns until in replicated time, in which a restore counts.
func (k *Keeper) reach(ctx context.Context, now int64) (until int64, reach map[uint32]uint64, err error) {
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

// gather puts what is new into a segment. False: there is more than it takes.
func (k *Keeper) gather(s *segment, reach map[uint32]uint64) (whole bool, err error) {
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
	// A round may have many of them, and a disk may be away in between.
	if err := k.look(ctx); err != nil {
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
	k.behind = name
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
