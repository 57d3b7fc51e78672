package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// logStore implements raft.LogStore for one group.
//
// Only raft's main goroutine calls StoreLogs, StoreLog and DeleteRange; the snapshotting goroutine
// calls truncatePrefix; any goroutine may read. Writes are durable on return, except prefix
// truncation, which a crash can safely undo.
//
// The log is contiguous. A gap, overwrite, write error or corruption is fatal (R6, R14), leaving
// recovery to the next startup.
type logStore struct {
	group    uint32
	db       *pebble.DB
	failStop *failStop
	watch    *stallWatch
	mark     *syncedMark
	prog     *progress
	met      *groupMetrics
	notes    *syncNotes
	files    *logFiles

	// boundary returns the term of the newest snapshot's last entry, which is absent from the log
	// after an install. Without it, raft could never resolve a conflict at that index. It is nil if
	// standalone.
	boundary func(index uint64) (term uint64, ok bool)

	// running is set once raft has started. Read errors are returned before that, and fatal
	// afterward.
	running atomic.Bool

	reading sync.RWMutex // held for reading while db is read; guards closed
	closed  bool

	mu          sync.RWMutex // guards the fields below
	first, last uint64       // both 0 when the log is empty
	recent      [recentMax]raft.Log
}

// recentMax is the number of entries cached for replication and apply: 16 MiB per group at 256 KiB
// each.
const recentMax = 64

const logValueHeader = 8 + 1 + 8 + 4

var (
	_ raft.LogStore          = (*logStore)(nil)
	_ raft.MonotonicLogStore = (*logStore)(nil)
)

// openLogStore finds the log's bounds and verifies every entry, so that corruption is reported
// before raft starts.
func openLogStore(s *logStore) error {
	lower, upper := logBounds(s.group)
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: upper})
	if err != nil {
		return fmt.Errorf("open log: %w", err)
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		err = s.admit(it)
	}
	if cerr := it.Close(); err == nil {
		err = cerr
	}
	if err != nil {
		return fmt.Errorf("open log: %w", err)
	}
	return nil
}

// admit verifies the iterator's entry and extends the log's bounds to it.
func (s *logStore) admit(it *pebble.Iterator) error {
	index := indexOf(it.Key())
	if s.first == 0 {
		s.first = index
	} else if index != s.last+1 {
		return fmt.Errorf("%w: log entry %d follows %d", ErrLogGap, index, s.last)
	}
	s.last = index
	v, err := it.ValueAndErr()
	if err != nil {
		return err
	}
	return verifyLog(it.Key(), v)
}

// IsMonotonic tells raft to remove the old log after an install instead of
// leaving a gap.
func (s *logStore) IsMonotonic() bool { return true }

func (s *logStore) FirstIndex() (uint64, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.first, nil
}

func (s *logStore) LastIndex() (uint64, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.last, nil
}

// GetLog fills l. A missing entry is the sentinel raft.ErrLogNotFound, which raft
// compares with ==.
func (s *logStore) GetLog(index uint64, l *raft.Log) error {
	s.mu.RLock()
	if r := &s.recent[index%recentMax]; r.Index == index && index != 0 {
		*l = *r
		s.mu.RUnlock()
		return nil
	}
	s.mu.RUnlock()
	err := s.read(index, l)
	if err == raft.ErrLogNotFound && s.boundary != nil {
		if term, ok := s.boundary(index); ok {
			*l = raft.Log{Index: index, Term: term, Type: raft.LogNoop}
			return nil
		}
	}
	isDamaged := err != nil && err != raft.ErrLogNotFound && !errors.Is(err, ErrClosed)
	if isDamaged && s.running.Load() {
		s.failStop.halt("group %d: read log entry %d: %v", s.group, index, err)
	}
	return err
}

// close waits for reads of the database, and rejects later ones. raft's shutdown does not
// wait for the leader's metrics goroutine, which reads the oldest entry.
func (s *logStore) close() {
	s.reading.Lock()
	defer s.reading.Unlock()

	s.closed = true
}

// read gets one entry from Pebble and verifies it.
func (s *logStore) read(index uint64, l *raft.Log) error {
	s.reading.RLock()
	defer s.reading.RUnlock()
	if s.closed {
		return ErrClosed
	}

	key := makeKey(s.group, kindLog, index)
	v, closer, err := s.db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return raft.ErrLogNotFound
	}
	if err != nil {
		return fmt.Errorf("read log entry: %w", err)
	}
	err = decodeLog(key, v, l)
	if cerr := closer.Close(); err == nil && cerr != nil {
		err = cerr
	}
	return err
}

func (s *logStore) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs appends the entries and returns when they are on disk.
func (s *logStore) StoreLogs(logs []*raft.Log) error {
	if len(logs) == 0 {
		return nil
	}

	s.met.log.Start()
	defer s.met.log.Stop()

	s.mustFollow(logs)
	start := time.Now()
	b, file := s.newBatch()
	for _, l := range logs {
		s.put(b, l)
	}
	syncTime := s.commit(b, file, "append")
	s.met.log.Exclude(syncTime) // a longer sync only enlarges the next entry
	s.met.fsyncSeconds.Observe(time.Since(start).Seconds())

	last := logs[len(logs)-1].Index
	s.mu.Lock()
	if s.first == 0 {
		s.first = logs[0].Index
	}
	s.last = last
	for _, l := range logs {
		s.recent[l.Index%recentMax] = *l
	}
	s.mu.Unlock()
	s.mark.noteSynced(last)
	return nil
}

// newBatch returns a batch and the WAL file number to pass to commit.
func (s *logStore) newBatch() (b *pebble.Batch, file uint64) {
	b = s.db.NewBatch()
	file, err := s.notes.begin(b)
	if err != nil {
		s.failStop.halt("group %d: record the synced position: %v", s.group, err)
	}
	return b, file
}

// commit syncs the batch or fail-stops. It returns how long it waited for the sync.
func (s *logStore) commit(b *pebble.Batch, file uint64, operation string) time.Duration {
	s.files.filled.Add(int64(b.Len()))
	s.files.written.Add(uint64(b.Len()))
	s.watch.begin()
	err := b.Commit(pebble.Sync)
	s.watch.end()
	// Pebble returns nil after reporting a WAL failure through Fatalf, so check the fail-stop too.
	if err != nil || s.failStop.failed.Load() {
		s.failStop.halt("group %d: %s log: %v", s.group, operation, err)
	}
	s.notes.synced(b, file)

	syncTime := b.CommitStats().CommitWaitDuration
	if err := b.Close(); err != nil {
		s.failStop.halt("group %d: %s log: close batch: %v", s.group, operation, err)
	}

	return syncTime
}

// mustFollow fail-stops unless logs extend the log contiguously.
func (s *logStore) mustFollow(logs []*raft.Log) {
	s.mu.RLock()
	last := s.last
	s.mu.RUnlock()
	if last == 0 { // an empty log resumes after the newest snapshot
		last = s.prog.snapshot.Load()
	}
	for _, l := range logs {
		if l.Index != last+1 {
			s.failStop.halt("group %d: log entry %d was to be stored after %d", s.group, l.Index, last)
		}
		if len(l.Extensions) != 0 {
			s.failStop.halt("group %d: log entry %d has extensions, which this format does not keep", s.group, l.Index)
		}
		last = l.Index
	}
}

// put writes one entry straight into the batch's buffer.
func (s *logStore) put(b *pebble.Batch, l *raft.Log) {
	op := b.SetDeferred(keySize, logValueHeader+len(l.Data))
	putKey(op.Key, s.group, kindLog, l.Index)
	encodeLog(op.Key, op.Value, l)
	if err := op.Finish(); err != nil {
		s.failStop.halt("group %d: encode log entry %d: %v", s.group, l.Index, err)
	}
}

func encodeLog(key, v []byte, l *raft.Log) {
	var at int64
	if !l.AppendedAt.IsZero() {
		at = l.AppendedAt.UnixNano()
	}
	binary.LittleEndian.PutUint64(v, l.Term)
	v[8] = byte(l.Type)
	binary.LittleEndian.PutUint64(v[9:], uint64(at))
	copy(v[logValueHeader:], l.Data)
	crc32c.Put(v[17:], key, v[:17], l.Data)
}

func verifyLog(key, v []byte) error {
	if len(v) < logValueHeader {
		return fmt.Errorf("%w: log value of %d bytes", ErrCorrupt, len(v))
	}
	if got, want := crc32c.Sum(key, v[:17], v[logValueHeader:]), binary.LittleEndian.Uint32(v[17:]); got != want {
		return fmt.Errorf("%w: log entry %d has checksum %08x, want %08x", ErrCorrupt, indexOf(key), got, want)
	}
	return nil
}

// decodeLog copies the data, because Pebble owns v.
func decodeLog(key, v []byte, l *raft.Log) error {
	if err := verifyLog(key, v); err != nil {
		return err
	}
	*l = raft.Log{
		Index: indexOf(key),
		Term:  binary.LittleEndian.Uint64(v),
		Type:  raft.LogType(v[8]),
		Data:  append([]byte(nil), v[logValueHeader:]...),
	}
	if at := int64(binary.LittleEndian.Uint64(v[9:])); at != 0 {
		l.AppendedAt = time.Unix(0, at)
	}
	return nil
}
