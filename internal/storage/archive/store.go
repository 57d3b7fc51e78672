package archive

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// Config configures a Store. FS, Dir and Seq are required.
type Config struct {
	FS  vfs.FS
	Dir string // created if missing
	// Seq extracts a record's sequence, or returns 0. It must accept arbitrary bytes and concurrent
	// calls.
	Seq func(record []byte) uint64
	// FilterBytes bounds the filters in memory; default DefaultFilterBytes.
	FilterBytes int64
	// SummaryMillis is the period, back from the newest record, in which the cost of Newest for an
	// unknown trace barely depends on the number of segments. It takes 1.3 to 5 bytes per trace.
	SummaryMillis int64
	// OnDamage, if set, receives the name of a segment that failed a read. It must not block.
	OnDamage func(name string)
	// Compress, if set, reports whether the next segment is compressed. Every Store reads both formats,
	// but v1.6.0 and earlier cannot open a directory with a compressed segment.
	Compress func() bool
	// Remote reads the records of remote segments.
	Remote Remote
}

// DefaultFilterBytes is enough for 500 million traces.
const DefaultFilterBytes = 1 << 30

// Store is an open history. See the package comment.
type Store struct {
	cfg       Config
	segments  atomic.Pointer[[]*segment] // in order; replaced whole by the writer
	durable   atomic.Uint64
	summaries atomic.Pointer[[]summary] // in order; replaced whole by the writer

	files       *fileCache
	probes      atomic.Uint64 // see Stats
	remoteReads atomic.Uint64 // see RemoteReads

	// publishing serializes changes to segments and summaries by the writer and by repairs.
	publishing sync.Mutex

	// open is read-locked during file reads.
	open   sync.RWMutex
	closed bool // guarded by open
}

// Open opens a store and removes files left incomplete by a crash. It fails if a segment is missing
// or damaged.
func Open(cfg Config) (*Store, error) {
	if cfg.FilterBytes == 0 {
		cfg.FilterBytes = DefaultFilterBytes
	}
	s := &Store{cfg: cfg, files: newFileCache(cfg.FS, cfg.Dir)}
	s.files.remote = cfg.Remote
	s.segments.Store(new([]*segment))
	s.summaries.Store(new([]summary))
	if err := s.load(); err != nil {
		return nil, errors.Join(fmt.Errorf("open the history in %s: %w", cfg.Dir, err), s.Close())
	}
	return s, nil
}

func (s *Store) load() error {
	if err := durable.MakeDir(s.cfg.FS, s.cfg.Dir); err != nil {
		return err
	}
	names, err := segmentNames(s.cfg.FS, s.cfg.Dir)
	if err != nil {
		return err
	}
	if err := s.removeLeftovers(); err != nil {
		return err
	}
	if names, err = dropPrefixes(s.cfg.FS, s.cfg.Dir, names); err != nil {
		return err
	}
	var all []*segment
	for _, name := range names {
		g, err := openSegment(s.files, name)
		if err != nil {
			return err
		}
		all = append(all, g)
		s.segments.Store(&all)
		if err := checkContiguous(all); err != nil {
			return err
		}
	}
	return s.publish(all)
}

// segmentNames lists the segments of a directory in order, whether they are local or remote.
func segmentNames(fsys vfs.FS, dir string) (names []string, err error) {
	files, err := fsys.List(dir)
	if err != nil {
		return nil, err
	}

	for _, file := range files {
		if name, ok := segmentOf(file); ok {
			names = append(names, name)
		}
	}

	slices.Sort(names)

	return slices.Compact(names), nil
}

// segmentWith returns the segment that has a record, or nil.
func segmentWith(all []*segment, seq uint64) *segment {
	i := sort.Search(len(all), func(i int) bool { return all[i].last >= seq })
	if i == len(all) || seq < all[i].first {
		return nil
	}

	return all[i]
}

// indexOf returns the position of a segment, or -1.
func indexOf(all []*segment, name string) int {
	i, found := slices.BinarySearchFunc(all, name, func(g *segment, name string) int { return strings.Compare(g.name, name) })
	if !found {
		return -1
	}

	return i
}

// segmentNamed returns nil if there is no such segment.
func (s *Store) segmentNamed(name string) *segment {
	all := *s.segments.Load()
	if i := indexOf(all, name); i >= 0 {
		return all[i]
	}

	return nil
}

// checkContiguous checks that the last segment continues the one before it.
func checkContiguous(all []*segment) error {
	g := all[len(all)-1]
	last, chain := uint64(0), uint64(0)
	if len(all) > 1 {
		last, chain = all[len(all)-2].last, all[len(all)-2].chain
	}
	if g.first != last+1 || g.chainBefore != chain {
		return fmt.Errorf("%w: %s does not follow record %d", ErrDamaged, g.name, last)
	}
	return nil
}

func (s *Store) add(g *segment) error {
	s.publishing.Lock()
	defer s.publishing.Unlock()

	all := append(slices.Clone(*s.segments.Load()), g)
	err := checkContiguous(all)
	if err == nil {
		err = s.publish(all)
	}
	if err != nil {
		return errors.Join(err, s.files.evict(g.file.name))
	}
	return nil
}

// publish loads the newest filters within the budget and makes the segments visible.
func (s *Store) publish(all []*segment) error {
	all = slices.Clone(all)
	left := s.cfg.FilterBytes
	for i := len(all) - 1; i >= 0; i-- {
		g := all[i]
		left -= g.filterBytes()
		switch {
		case left < 0 && g.filter != nil:
			cold := *g // readers may hold the original
			cold.filter = nil
			all[i] = &cold
		case left >= 0 && g.filter == nil:
			if err := g.loadFilter(); err != nil {
				return err
			}
		}
	}
	s.summarize(all)
	s.segments.Store(&all)
	end, _ := s.end()
	s.durable.Store(end)
	return nil
}

// Durable returns the sequence up to which all records are durable.
func (s *Store) Durable() uint64 { return s.durable.Load() }

// End returns Durable and the journal digest up to it.
func (s *Store) End() (seq, chain uint64) { return s.end() }

func (s *Store) end() (seq, chain uint64) {
	if all := *s.segments.Load(); len(all) > 0 {
		return all[len(all)-1].last, all[len(all)-1].chain
	}
	return 0, 0
}

// Record appends the record with a sequence to dst.
func (s *Store) Record(dst []byte, seq uint64) ([]byte, error) {
	return s.find(dst, func(all []*segment) ([]byte, error) {
		g := segmentWith(all, seq)
		if g == nil {
			return nil, ErrNotFound
		}

		s.countRead(g)

		out, err := g.records.bySequence(dst, seq, s.cfg.Seq)
		if err != nil {
			return nil, s.observe(g, fmt.Errorf("segment %s: %w", g.name, err))
		}

		return out, nil
	})
}

// ByID appends the record with the given group and number to dst.
func (s *Store) ByID(dst []byte, group uint16, number uint32) ([]byte, error) {
	return s.find(dst, func(all []*segment) ([]byte, error) {
		g := segmentWithID(all, group, number)
		if g == nil {
			return nil, ErrNotFound
		}

		return s.lookup(g, dst, byID, idKey(group, number), nil)
	})
}

// Newest appends the newest record with the trace that satisfies match. It skips segments that end
// before from. match may see a record twice.
func (s *Store) Newest(dst []byte, trace, from uint64, match func(record []byte) bool) ([]byte, error) {
	return s.find(dst, func(all []*segment) ([]byte, error) {
		summaries := *s.summaries.Load()

		for i := candidate(summaries, len(all)-1, trace); i >= 0; i = candidate(summaries, i-1, trace) {
			g := all[i]
			if g.last < from {
				break
			}

			s.probes.Add(1)
			if !g.mayContain(trace) {
				continue
			}

			if out, err := s.lookup(g, dst, byTrace, trace, match); !errors.Is(err, ErrNotFound) {
				return out, err
			}
		}

		return nil, ErrNotFound
	})
}

// find is read for a function that appends a record to dst. It returns dst after an error.
func (s *Store) find(dst []byte, appendRecord func(all []*segment) ([]byte, error)) (out []byte, err error) {
	err = s.read(func(all []*segment) (err error) {
		out, err = appendRecord(all)

		return err
	})
	if err != nil {
		return dst, err
	}

	return out, nil
}

// read calls f with the segments, and again if one of them moves meanwhile.
func (s *Store) read(f func(all []*segment) error) error {
	s.open.RLock()
	defer s.open.RUnlock()

	if s.closed {
		return ErrClosed
	}

	for {
		if err := f(*s.segments.Load()); !errors.Is(err, errMoved) {
			return err
		}
	}
}

// Stats describes the size of a Store.
type Stats struct {
	Segments int
	Records  uint64
	Bytes    int64  // on disk
	Memory   int64  // of first keys and filters
	Probes   uint64 // segments that Newest has checked since Open

	// RemoteBytes is the size of the records of remote segments, which Bytes does not include.
	RemoteBytes int64
}

// Stats returns the sizes as of the last Write.
func (s *Store) Stats() (st Stats) {
	st.Probes = s.probes.Load()
	for _, g := range *s.segments.Load() {
		st.Segments++
		st.Records += g.last - g.first + 1
		st.Bytes += g.fileBytes
		st.RemoteBytes += g.remoteBytes()
		st.Memory += g.memory()
	}
	for _, m := range *s.summaries.Load() {
		st.Memory += int64(len(m.words)) * 8
	}
	return st
}

// beginRead keeps the files open until done is called.
func (s *Store) beginRead() (all []*segment, done func(), err error) {
	s.open.RLock()
	if s.closed {
		s.open.RUnlock()
		return nil, nil, ErrClosed
	}
	return *s.segments.Load(), s.open.RUnlock, nil
}

// Close waits for active reads and closes the files. Later reads return ErrClosed. It is idempotent
// but must not run concurrently with Write.
func (s *Store) Close() error {
	s.open.Lock()
	defer s.open.Unlock()
	if s.closed {
		return nil
	}
	s.closed = true
	return s.files.close()
}
