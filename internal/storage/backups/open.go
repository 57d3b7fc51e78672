package backups

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
)

// Found describes the destination as Open found it.
type Found struct {
	// Place is the destination's ID.
	Place string
	// Other means that the ID differs from Config.Place, as with an unmounted disk.
	Other bool
	// Lost means that uploaded objects are missing. They are rewritten from the log, or a new chain
	// starts.
	Lost bool
	// Until is the latest restorable time in Unix ms, or 0.
	Until int64
	// Begins means that a new chain was started.
	Begins bool
	// From is the earliest restorable time if older snapshots were lost, and otherwise 0.
	From int64
}

// Open resumes the newest chain if the log continues it, and otherwise starts a new one. If another
// cluster owns the destination, it returns an OtherError and changes nothing.
func Open(ctx context.Context, cfg Config) (*Keeper, error) {
	z, err := newEncoder(nil)
	if err != nil {
		return nil, err
	}
	k := &Keeper{cfg: cfg, line: lineOf(&cfg), writer: randomID(), zstd: z, idleMillis: idleSegmentInterval.Milliseconds(), repairing: len(cfg.Broken) > 0,
		objects: map[string]bool{}, listed: map[string]string{}, listedAt: cfg.Clock()}
	k.found.Lost = slices.ContainsFunc(cfg.Broken, func(b BrokenError) bool { return errors.Is(b.Err, fs.ErrNotExist) })
	files, err := cfg.Store.List(ctx, filesFolder)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		k.objects[f.Name] = true
	}
	for _, b := range cfg.Broken {
		delete(k.objects, b.Name)
	}
	chains, err := listChains(ctx, cfg.Store)
	if err != nil {
		return nil, err
	}
	if err := k.checkWritable(ctx, chains); err != nil {
		return nil, err
	}
	if err := k.removeBrokenViews(ctx); err != nil {
		return nil, err
	}
	resumed, number := false, uint64(1)
	if n := len(chains); n > 0 {
		number = chains[n-1].number + 1
		if resumed, err = k.resume(ctx, &chains[n-1]); err != nil {
			return nil, err
		}
	}
	if cfg.Stops && !resumed {
		return nil, ErrGap
	}
	if err := errors.Join(k.putMark(ctx, resumed), k.claim(ctx)); err != nil {
		return nil, err
	}
	if resumed {
		k.found.Until = k.until
	} else if k.found.Until, err = k.restorableUntil(ctx, chains); err != nil {
		return nil, err
	}
	// Allow for the interval between idle segments.
	k.found.Lost = k.found.Lost || !k.found.Other && k.found.Until+2*idleSegmentInterval.Milliseconds() < cfg.Until
	if resumed {
		return k, nil
	}
	k.found.Begins = true
	k.chain, k.next = chainName(number, k.writer), 1
	return k, k.begin(ctx)
}

// Found returns the destination's state at Open.
func (k *Keeper) Found() Found { return k.found }

func randomID() string {
	var b [4]byte
	rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}

func (k *Keeper) restorableUntil(ctx context.Context, chains []chain) (int64, error) {
	all, err := spansOf(ctx, k.cfg.Store, chains)
	if err != nil || len(all) == 0 {
		return 0, err
	}
	return all[len(all)-1].Until, nil
}

// resume tries to resume c from its end or its first missing segment.
func (k *Keeper) resume(ctx context.Context, c *chain) (bool, error) {
	all := c.stretches()
	if len(all) == 0 || len(c.segments) == 0 {
		return false, nil
	}
	part := all[len(all)-1]
	stored := slices.DeleteFunc(slices.Clone(c.segments), func(s segmentRef) bool { return s.number > part.last })
	k.found.Lost = k.found.Lost || len(stored) < len(c.segments)
	if len(stored) == 0 {
		return false, nil
	}
	ref := newest(stored)
	s, err := readSegment(ctx, k.cfg.Store, ref.name)
	if isBroken(err) {
		k.found.Lost = true
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if s.Line != k.line || len(s.Ends) != len(k.cfg.Groups) {
		k.found.Lost = false // another cluster's chain
		return false, nil
	}
	ends, stamps := map[uint32]Position{}, map[uint32]int64{}
	now := k.cfg.Clock()
	for _, g := range k.cfg.Groups {
		i := slices.IndexFunc(s.Ends, func(p Position) bool { return p.Group == g.ID })
		if i < 0 {
			return false, nil
		}
		if follows, err := k.follows(ctx, &g, &s.Ends[i]); err != nil || !follows {
			return false, err
		}
		ends[g.ID], now = s.Ends[i], max(now, g.LastStamp())
	}
	if s.Until > now { // time was turned back
		return false, nil
	}
	k.chain, k.next, k.ends, k.stamps, k.last = c.name, part.last+1, ends, stamps, s.Until
	k.until, k.from, k.lastSegment = s.Until, part.bases[len(part.bases)-1].at, ref.name
	k.bases = slices.DeleteFunc(slices.Clone(part.bases), func(b baseRef) bool { return !k.isComplete(&b) })
	if slices.ContainsFunc(k.cfg.Broken, func(b BrokenError) bool {
		return strings.HasPrefix(b.Name, c.name+"/"+baseFolder+"/") && b.Name < part.bases[0].folder
	}) {
		k.found.From = part.bases[0].at
	}
	if !k.isComplete(&part.bases[len(part.bases)-1]) {
		k.found.Lost, k.repairing = true, true
	}
	return true, nil
}

// follows reports whether a group's log continues from end. A matching snapshot is not enough,
// since later entries may be truncated.
func (k *Keeper) follows(ctx context.Context, g *Group, end *Position) (bool, error) {
	if matches, err := k.matchesGroupLog(ctx, g, end); err != nil || !matches {
		return false, err // written by the previous owner
	}
	term, err := k.cfg.Host.TermAt(g.ID, end.Index)
	if err != nil || term != end.Term {
		return false, err
	}
	reach, err := g.ReadIndex(ctx)
	if err != nil || reach <= end.Index {
		return err == nil, err
	}
	err = k.cfg.Host.ReadLog(g.ID, end.Index, end.Index+1, func(*raftstore.LogEntry) error { return nil })
	if errors.Is(err, raftstore.ErrLogGap) {
		return false, nil
	}
	return err == nil, err
}

// putMark writes a destination ID if there is none. A resumable backup that lost only its ID gets
// the old one back.
func (k *Keeper) putMark(ctx context.Context, resumed bool) error {
	marks, err := k.cfg.Store.List(ctx, markFolder)
	if err != nil {
		return err
	}
	mark := markFolder + k.cfg.Place
	known := slices.ContainsFunc(marks, func(o blobstore.Object) bool { return o.Name == mark })
	k.found.Other = k.cfg.Place != "" && !known && (len(marks) > 0 || !resumed)
	switch {
	case known:
	case len(marks) > 0:
		mark = marks[0].Name
	default:
		if k.found.Other || k.cfg.Place == "" {
			mark = markFolder + randomID() + randomID()
		}
		err = putBytes(ctx, k.cfg.Store, mark, []byte("Scrip knows this place by the name of this file.\n"))
	}
	k.found.Place = strings.TrimPrefix(mark, markFolder)
	return err
}
