package raftstore

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/storage/pace"
)

// SnapshotInfo describes one durable snapshot.
type SnapshotInfo struct {
	Group uint32
	Index uint64 // last included entry
	Term  uint64
	Stamp int64  // replicated time, Unix ms
	Bytes int64  // includes zero padding after a restart
	Path  string // on the host's FS
}

const (
	snapshotsDir      = "images"
	snapshotSuffix    = ".image"
	snapshotTmpSuffix = ".tmp"
	snapshotBadSuffix = ".corrupt"
)

// snapshotStore implements raft.SnapshotStore with files named <index>-<term>.image. raft and R10
// rely on a snapshot being durable once its sink's Close returns.
type snapshotStore struct {
	fs         vfs.FS
	dir        string
	group      uint32
	keep       int
	failStop   *failStop
	mark       *syncedMark
	log        *logStore
	prog       *progress
	met        *groupMetrics
	now        func() time.Time
	space      *diskspace.Disk
	background *pace.Share
	// expect is Sized.SnapshotBytes, or nil.
	expect func() int64

	received atomic.Pointer[receivedSnapshot] // being installed; see install.go

	partsMu    sync.Mutex
	activePart string // being received or awaiting installation; guarded by partsMu

	use     atomic.Pointer[diskspace.Use] // for the next snapshot
	failure atomic.Pointer[error]         // the last snapshot's error, which raft flattens to text

	closing atomic.Bool  // aborts active sinks
	bytes   atomic.Int64 // of the newest snapshot
	spare   snapshotSpare

	mu       sync.Mutex // guards the fields below
	retained []retainedSnapshot
	sent     []uint64 // indexes of snapshots being sent
}

type retainedSnapshot struct {
	SnapshotInfo
	header snapshotHeader
	file   int64 // bytes of the file
}

var _ raft.SnapshotStore = (*snapshotStore)(nil)

func snapshotName(index, term uint64) string {
	return fmt.Sprintf("%016x-%016x%s", index, term, snapshotSuffix)
}

// removeUnfinishedSnapshots removes all groups' temporary and spare files, so that the log can open
// on a full disk.
func removeUnfinishedSnapshots(fsys vfs.FS, dir string) error {
	groups, err := fsys.List(dir)
	if err != nil {
		if oserror.IsNotExist(err) {
			return nil // a new directory
		}
		return fmt.Errorf("list snapshots: %w", err)
	}
	for _, group := range groups {
		names, err := fsys.List(fsys.PathJoin(dir, group))
		if err != nil {
			return fmt.Errorf("list snapshots: %w", err)
		}
		for _, name := range names {
			if !strings.HasSuffix(name, snapshotTmpSuffix) {
				continue
			}
			if err := fsys.Remove(fsys.PathJoin(dir, group, name)); err != nil {
				return fmt.Errorf("remove unfinished snapshot: %w", err)
			}
		}
	}
	return nil
}

// openSnapshotStore verifies the snapshots, newest first. It quarantines and counts corrupt ones;
// the caller decides whether the rest suffice.
func openSnapshotStore(s *snapshotStore) (corrupt int, err error) {
	if err := durable.MakeDir(s.fs, s.dir); err != nil {
		return 0, fmt.Errorf("open snapshots: %w", err)
	}
	names, err := s.fs.List(s.dir)
	if err != nil {
		return 0, fmt.Errorf("open snapshots: %w", err)
	}
	slices.Sort(names)
	slices.Reverse(names)
	for _, name := range names {
		path := s.fs.PathJoin(s.dir, name)
		if !strings.HasSuffix(name, snapshotSuffix) {
			continue
		}
		k, err := s.verify(path)
		if errors.Is(err, ErrCorrupt) {
			corrupt++
			s.failStop.log.Error("snapshot failed verification and was quarantined", "path", path, "error", err)
			if err := s.fs.Rename(path, path+snapshotBadSuffix); err != nil {
				return 0, fmt.Errorf("quarantine corrupt snapshot: %w", err)
			}
			continue
		}
		if err != nil {
			return 0, fmt.Errorf("open snapshot %s: %w", path, err)
		}
		s.retained = append(s.retained, k)
	}
	s.publishLocked()
	return corrupt, nil
}

// dropAhead quarantines the newest snapshot if it is later than until, and thus ahead of the other
// groups, and an older one exists.
func (s *snapshotStore) dropAhead(until int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.retained) < 2 || s.retained[0].Stamp <= until || until == 0 {
		return nil
	}
	if err := s.fs.Rename(s.retained[0].Path, s.retained[0].Path+snapshotBadSuffix); err != nil {
		return fmt.Errorf("quarantine snapshot: %w", err)
	}
	s.retained = s.retained[1:]
	s.publishLocked()
	return nil
}

func (s *snapshotStore) verify(path string) (retainedSnapshot, error) {
	f, err := s.fs.Open(path)
	if err != nil {
		return retainedSnapshot{}, err
	}
	defer func() { _ = f.Close() }() // only read from
	h, err := verifySnapshot(f)
	if err != nil {
		return retainedSnapshot{}, err
	}
	if want := snapshotName(h.Index, h.Term); h.Group != s.group || s.fs.PathBase(path) != want {
		return retainedSnapshot{}, fmt.Errorf("%w: %s holds group %d, %s", ErrCorrupt, path, h.Group, want)
	}
	st, err := f.Stat()
	if err != nil {
		return retainedSnapshot{}, err
	}
	return s.describe(h, path, st.Size(), st.Size()), nil
}

func (s *snapshotStore) describe(h snapshotHeader, path string, snapshot, file int64) retainedSnapshot {
	return retainedSnapshot{header: h, file: file, SnapshotInfo: SnapshotInfo{
		Group: h.Group, Index: h.Index, Term: h.Term, Stamp: h.Stamp, Bytes: snapshot, Path: path,
	}}
}

// newest returns the newest snapshot.
func (s *snapshotStore) newest() (retainedSnapshot, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.retained) == 0 {
		return retainedSnapshot{}, false
	}
	return s.retained[0], true
}

func (s *snapshotStore) infos() []SnapshotInfo {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]SnapshotInfo, len(s.retained))
	for i, k := range s.retained {
		out[i] = k.SnapshotInfo
	}
	return out
}

// publishLocked publishes the retained snapshots' indexes to progress.
func (s *snapshotStore) publishLocked() {
	var newest, oldest uint64
	if n := len(s.retained); n > 0 {
		newest = s.retained[0].Index
		s.bytes.Store(s.retained[0].Bytes)
		if n >= s.keep {
			oldest = s.retained[n-1].Index
		}
	}
	s.prog.snapshot.Store(newest)
	s.prog.olderSnapshot.Store(oldest)
}

// List returns the snapshots, newest first.
func (s *snapshotStore) List() ([]*raft.SnapshotMeta, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]*raft.SnapshotMeta, len(s.retained))
	for i, k := range s.retained {
		out[i] = k.meta()
	}
	return out, nil
}

func (k retainedSnapshot) meta() *raft.SnapshotMeta {
	return &raft.SnapshotMeta{
		Version:            raft.SnapshotVersionMax,
		ID:                 snapshotName(k.Index, k.Term),
		Index:              k.Index,
		Term:               k.Term,
		Configuration:      raft.DecodeConfiguration(k.header.Config),
		ConfigurationIndex: k.header.ConfigIndex,
		Size:               k.Bytes,
	}
}

// Open returns the raw snapshot file for sending. It pins the subsequent log until closed;
// otherwise a slow receiver could need snapshots forever.
func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mu.Lock()
	i := slices.IndexFunc(s.retained, func(k retainedSnapshot) bool { return snapshotName(k.Index, k.Term) == id })
	if i < 0 {
		s.mu.Unlock()
		return nil, nil, fmt.Errorf("no snapshot %s", id)
	}
	k := s.retained[i]
	s.sent = append(s.sent, k.Index)
	s.mu.Unlock()
	f, err := s.open(k.Path)
	if err != nil {
		s.wasSent(k.Index)
		return nil, nil, err
	}
	return k.meta(), &sentSnapshot{Reader: io.LimitReader(f, k.Bytes), f: f, store: s, index: k.Index}, nil
}

type sentSnapshot struct {
	io.Reader
	f     io.Closer
	store *snapshotStore
	index uint64
	once  sync.Once
}

func (s *sentSnapshot) Close() error {
	s.once.Do(func() { s.store.wasSent(s.index) })
	return s.f.Close()
}

func (s *snapshotStore) wasSent(index uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := slices.Index(s.sent, index)
	s.sent = slices.Delete(s.sent, i, i+1)
}

// Create starts a new snapshot. Called by raft's snapshot goroutine.
func (s *snapshotStore) Create(_ raft.SnapshotVersion, index, term uint64, cfg raft.Configuration, cfgIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	if r := s.received.Load(); r != nil {
		return r, nil
	}
	name := snapshotName(index, term)
	path := s.fs.PathJoin(s.dir, name)
	f, old, err := s.createSnapshot(path + snapshotTmpSuffix)
	if err != nil {
		s.failure.Store(&err)
		return nil, fmt.Errorf("create snapshot: %w", err)
	}
	return &snapshotSink{
		store: s, file: s.use.Swap(nil).File(f), old: old, path: path, start: s.now(),
		header: snapshotHeader{
			Group: s.group, Index: index, Term: term,
			ConfigIndex: cfgIndex, Config: raft.EncodeConfiguration(cfg),
		},
	}, nil
}

// add registers a durable snapshot: it updates the synced mark, drops old snapshots, then truncates
// the log. In this order a crash can only leave extra data.
func (s *snapshotStore) add(k retainedSnapshot) error {
	if err := s.mark.recordSnapshot(k.Index); err != nil {
		return err
	}
	s.mu.Lock()
	s.retained = slices.DeleteFunc(s.retained, func(o retainedSnapshot) bool { return o.Path == k.Path })
	s.retained = slices.Insert(s.retained, 0, k)
	var drop []retainedSnapshot
	if len(s.retained) > s.keep {
		drop = slices.Clone(s.retained[s.keep:])
		s.retained = s.retained[:s.keep]
	}
	s.publishLocked()
	older := s.prog.olderSnapshot.Load()
	for _, index := range s.sent {
		older = min(older, index)
	}
	s.mu.Unlock()
	if err := errors.Join(s.drop(drop), s.dropParts()); err != nil {
		return err
	}
	if older == 0 {
		return nil
	}
	return s.log.truncatePrefix(older)
}
