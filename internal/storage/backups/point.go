package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
)

// ErrNone means that the requested restore point does not exist. The message describes what is
// available.
var ErrNone = errors.New("nothing to restore")

// Point is a restore point.
type Point struct {
	Line
	Of string // see Config; may be empty
	// At is the restore time in Unix ms. The point includes exactly the writes up to it.
	At int64
	// Until is the end of the gapless span that contains At.
	Until int64
	// Beyond is the time of the newest data made unrestorable by missing or corrupt objects, or 0.
	Beyond int64
	// OneOff is set if no server has kept the erasure list of the backup current.
	OneOff bool
	Secret []byte
	Groups []raftstore.BackupGroup // the snapshots
	Bytes  int64                   // the size of the snapshots, the archive, the views and the input of jobs
	// Views lists the files of the views by store, if the base has them; see OpenObject.
	Views []Folder

	store    blobstore.Store
	explicit bool // At was requested, rather than Latest
	stretch  stretch
	base     baseRef
	log      []segmentRef
	folders  map[string][]File
	order    []string // of folders

	baseFolders []Folder                // as listed by the base
	broken      map[string]*BrokenError // by object, from earlier attempts
}

// Latest selects the newest restore point.
const Latest = 0

// Span is a fully restorable time range, in Unix ms.
type Span struct {
	From, Until int64
	ClusterID   string
}

// Spans lists the restorable ranges in order, based on which objects exist.
func Spans(ctx context.Context, store blobstore.Store) (all []Span, err error) {
	chains, err := listChains(ctx, store)
	if err != nil {
		return nil, err
	}
	spans, err := spansOf(ctx, store, chains)
	for _, s := range spans {
		all = append(all, s.Span)
	}
	return all, err
}

type spanAt struct {
	Span
	stretch
	lost bool // later segments are missing
}

// clampIdle clamps at to the span's end if it is within the idle interval, during which a server
// reports progress without writing.
func (s *spanAt) clampIdle(at int64) int64 {
	if at > s.Until && at-s.Until <= idleSegmentInterval.Milliseconds() && !s.lost {
		return s.Until
	}
	return at
}

func spansOf(ctx context.Context, store blobstore.Store, chains []chain) (all []spanAt, err error) {
	for i := range chains {
		for _, s := range chains[i].stretches() {
			newest, err := s.newestBase(ctx, store)
			if err != nil {
				return nil, err
			}
			if newest != nil {
				until, lost := s.until(newest)
				all = append(all, spanAt{Span{s.bases[0].at, until, newest.ClusterID}, s, lost})
			}
		}
	}
	return all, nil
}

// ErrSeveral means that the destination holds backups of several clusters, which the message lists.
var ErrSeveral = errors.New("it contains backups of several clusters")

// choose filters spans by cluster, which may be empty if there is only one.
func choose(store blobstore.Store, all []spanAt, cluster string) ([]spanAt, error) {
	until := map[string]int64{}
	for _, s := range all {
		until[s.ClusterID] = max(until[s.ClusterID], s.Until)
	}
	var stored []string
	for _, id := range slices.Sorted(maps.Keys(until)) {
		stored = append(stored, id+" up to "+coupon.FormatInstant(until[id]))
	}
	if cluster == "" && len(stored) > 1 {
		return nil, fmt.Errorf("%s: %w; choose one: %s", store, ErrSeveral, strings.Join(stored, ", "))
	}
	if _, ok := until[cluster]; cluster != "" && !ok {
		return nil, fmt.Errorf("%w: %s has no backup of cluster %s; it contains %s", ErrNone, store, cluster, cmp.Or(strings.Join(stored, ", "), "no complete backup"))
	}
	return slices.DeleteFunc(all, func(s spanAt) bool { return cluster != "" && s.ClusterID != cluster }), nil
}

// Find returns the restore point for at, in Unix ms or Latest. Point.At may be up to a minute
// earlier if the server was idle. cluster may be empty unless the destination holds several.
func Find(ctx context.Context, store blobstore.Store, at int64, cluster string) (*Point, error) {
	chains, err := listChains(ctx, store)
	if err != nil {
		return nil, err
	}
	all, err := spansOf(ctx, store, chains)
	if err == nil {
		all, err = choose(store, all, cluster)
	}
	if err != nil {
		return nil, err
	}
	var next int64 // where the span after it begins
	for _, s := range slices.Backward(all) {
		if at != Latest && at < s.From {
			next = s.From
			continue
		}
		beyond, explicit := int64(0), at != Latest
		if !explicit {
			at = s.Until
			if reach := reachOf(chains, all, cluster); reach > at {
				beyond = reach
			}
		}
		if next == 0 {
			at = s.clampIdle(at)
		}
		if at > s.Until {
			return nil, outOfRangeError(store, at, s.Until, next)
		}
		p := &Point{At: at, Until: s.Until, Beyond: beyond, store: store, explicit: explicit, stretch: s.stretch}
		return p, p.open(ctx)
	}
	if next != 0 {
		return nil, fmt.Errorf("%w: %s begins at %s", ErrNone, store, coupon.FormatInstant(next))
	}
	return nil, fmt.Errorf("%w: %s contains no complete backup", ErrNone, store)
}

// reachOf returns the time of a cluster's newest segment, restorable or not.
func reachOf(chains []chain, all []spanAt, cluster string) (reach int64) {
	for i := range chains {
		if cluster == "" || slices.ContainsFunc(all, func(s spanAt) bool { return s.chain == &chains[i] }) {
			reach = max(reach, newest(chains[i].segments).until)
		}
	}
	return reach
}

func outOfRangeError(store blobstore.Store, at, end, next int64) error {
	text := fmt.Sprintf("%s ends at %s, before %s", store, coupon.FormatInstant(end), coupon.FormatInstant(at))
	if next != 0 {
		text = fmt.Sprintf("%s has nothing between %s and %s", store, coupon.FormatInstant(end), coupon.FormatInstant(next))
	}
	return fmt.Errorf("%w: %s", ErrNone, text)
}

// isOneOff reports whether the point's base is from a one-off backup. Older bases do not record that,
// but a one-off backup ends with the round that completes its only base.
func (p *Point) isOneOff(base *baseManifest) bool {
	if base.OneOff != nil {
		return *base.OneOff
	}

	return len(p.stretch.bases) == 1 && p.Until <= base.Until
}

// open selects the point's base and segments.
func (p *Point) open(ctx context.Context) error {
	p.base = p.stretch.bases[0]
	for _, other := range p.stretch.bases {
		if other.at <= p.At {
			p.base = other
		}
	}
	info, err := readBase(ctx, p.store, p.base.folder)
	if err != nil {
		return err
	}
	p.Line, p.Of, p.Secret, p.Groups = info.Line, info.Of, info.Secret, info.Groups
	if p.Bytes, err = sizeOfFiles(ctx, p.store, info.Folders); err != nil {
		return err
	}
	p.Views, p.OneOff = info.Views, p.isOneOff(info)
	p.Bytes += listedBytes(info.Views)
	for _, g := range info.Groups {
		p.Bytes += g.Bytes
	}
	p.folders, p.order, p.log = map[string][]File{}, nil, nil
	p.baseFolders = info.Folders
	p.list(info.Folders)
	for _, s := range p.stretch.log {
		if s.number >= p.base.number {
			p.log = append(p.log, s)
		}
	}
	return nil
}

// BrokenError reports a missing or corrupt object.
type BrokenError struct {
	Name string
	Err  error
	// Whole is the latest time restorable without the object, or 0 if the base needs it.
	Whole int64
}

func (e *BrokenError) Error() string {
	if e.Whole == 0 {
		return e.Err.Error()
	}
	return fmt.Sprintf("%v; the backup is intact up to %s", e.Err, coupon.FormatInstant(e.Whole))
}

// Unwrap returns the underlying error.
func (e *BrokenError) Unwrap() error { return e.Err }

// Without returns the nearest point that avoids a broken object: the same time from an older base,
// or the last time before the damage. It never changes an explicitly requested time. It returns nil
// if there is no such point.
func (p *Point) Without(ctx context.Context, broken *BrokenError) (*Point, error) {
	next := &Point{At: p.At, Until: p.Until, Beyond: p.Beyond, store: p.store, explicit: p.explicit, stretch: p.stretch}
	next.broken = p.brokenWith(broken)
	switch {
	case broken.Whole == 0:
		i := slices.IndexFunc(p.stretch.bases, func(b baseRef) bool { return b.folder == p.base.folder })
		if next.stretch.bases = p.stretch.bases[:i]; i == 0 {
			return nil, nil
		}
	case p.explicit || broken.Whole < p.stretch.bases[0].at:
		return nil, nil
	default:
		next.At, next.Until, next.Beyond = broken.Whole, broken.Whole, max(p.Until, p.Beyond)
		i := slices.IndexFunc(p.stretch.log, func(s segmentRef) bool { return s.name == broken.Name })
		next.stretch.log = p.stretch.log[:max(i, 0)]
	}
	return next, next.open(ctx)
}

func (p *Point) list(folders []Folder) {
	for _, f := range folders {
		if _, known := p.folders[f.Name]; !known {
			p.order = append(p.order, f.Name)
		}
		p.folders[f.Name] = f.Files
	}
}

// Restore adds the point's snapshots and log entries to into. After a BrokenError, try Without.
func (p *Point) Restore(ctx context.Context, into *raftstore.Restoring, cut raftstore.Cut) error {
	if err := p.selectArchives(ctx); err != nil {
		return err
	}

	for _, g := range p.Groups {
		name := p.base.folder + g.File + suffix
		f, err := getCompressed(ctx, p.store, name)
		if err == nil {
			err = errors.Join(into.AddSnapshot(f), f.Close())
		}
		if isBroken(err) {
			return &BrokenError{Name: name, Err: fmt.Errorf("%s of %s: %w", name, g.Name, err)}
		}
		if err != nil {
			return fmt.Errorf("%s: %w", g.Name, err)
		}
	}
	needed := p.log
	for i := 1; i < len(needed); i++ {
		if needed[i-1].until > p.At && needed[i-1].number < needed[i].number {
			needed = needed[:i] // the previous segment covers At
		}
	}
	whole := int64(0)
	err := eachSegment(ctx, p.store, needed, func(ref *segmentRef, s *segment) error {
		if s.Line != p.Line {
			return fmt.Errorf("%w: it belongs to a different timeline than its base", ErrDamaged)
		}
		err := s.each(func(group uint32, e *raftstore.LogEntry) error { return into.AddEntry(group, e, cut) })
		if err != nil {
			return err
		}
		whole = max(whole, ref.until)
		p.list(slices.DeleteFunc(s.Folders, func(f Folder) bool { return isArchive(f.Name) }))
		return nil
	})
	var broken *BrokenError
	if errors.As(err, &broken) {
		if broken.Whole = whole; whole < p.base.at { // the base needs more of the log than that
			broken.Whole = 0
		}
	}
	return err
}

// isBroken reports whether err means missing or corrupt data rather than a transient failure.
func isBroken(err error) bool {
	return errors.Is(err, ErrDamaged) || errors.Is(err, archive.ErrDamaged) || errors.Is(err, fs.ErrNotExist) ||
		errors.Is(err, raftstore.ErrCorrupt) || errors.Is(err, raftstore.ErrLogGap)
}

// Erasures returns the latest erasure list, or nil if there is none.
func Erasures(ctx context.Context, store blobstore.Store) ([]byte, error) {
	f, err := store.Get(ctx, erasuresName)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(f)
	return b, errors.Join(err, f.Close())
}
