package raftstore

import (
	"bufio"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// receivedSnapshot is the sink for a peer's snapshot that is already stored and verified. Copying
// the body would block raft's main loop, so raft gets a one-byte placeholder and Close renames the
// file.
type receivedSnapshot struct {
	snapshotSink
	tmp string
}

var _ raft.SnapshotSink = (*receivedSnapshot)(nil)

// receive stores and verifies a snapshot whose body resumes at offset from. It keeps partial data
// if interrupted. Calls must be serialized.
func (s *snapshotStore) receive(body io.Reader, q *raft.InstallSnapshotRequest, from int64) (*receivedSnapshot, error) {
	name := partName(q)
	s.setActivePart(name) // the caller clears it after the installation

	if err := s.dropParts(); err != nil {
		return nil, err
	}
	if held := s.receivedBytes(q); from > held {
		return nil, fmt.Errorf("received %d bytes, but the transfer resumes at %d", held, from)
	}
	use, err := s.space.Ask(q.Size - from)
	if err != nil {
		return nil, err
	}
	r := &receivedSnapshot{tmp: s.fs.PathJoin(s.dir, name)}
	var f vfs.File
	if from == 0 {
		f, err = s.fs.Create(r.tmp, vfs.WriteCategoryUnspecified)
	} else {
		f, err = s.fs.OpenReadWrite(r.tmp, vfs.WriteCategoryUnspecified)
	}
	if err != nil {
		return nil, err
	}
	w := &copyingReader{from: io.LimitReader(body, q.Size-from), file: use.File(&offsetWriter{f, from}), written: from, synced: from}
	h, err := verifySnapshot(bufio.NewReaderSize(io.MultiReader(io.NewSectionReader(f, 0, from), w), snapshotBlockBytesMax))
	switch {
	case w.ended != nil && w.written < q.Size:
		return nil, errors.Join(fmt.Errorf("received %d of %d bytes: %w", w.written, q.Size, w.ended), f.Close())
	case err == nil && w.written != q.Size:
		err = fmt.Errorf("%w: %d bytes of a snapshot of %d", ErrCorrupt, w.written, q.Size)
	case err == nil && h.Group != s.group:
		err = fmt.Errorf("%w: a snapshot of group %d", ErrCorrupt, h.Group)
	}
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, errors.Join(err, s.removeIfThere(r.tmp))
	}
	path := s.fs.PathJoin(s.dir, snapshotName(h.Index, h.Term))
	r.snapshotSink = snapshotSink{store: s, path: path, start: s.now(), header: h, snapshot: q.Size, written: q.Size}
	return r, nil
}

type offsetWriter struct {
	vfs.File
	at int64
}

func (b *offsetWriter) Write(p []byte) (int, error) {
	n, err := b.WriteAt(p, b.at)
	b.at += int64(n)
	return n, err
}

// copyingReader tees reads into a file, syncing periodically like snapshotSink.
type copyingReader struct {
	from            io.Reader
	file            vfs.File
	buf             []byte // a vfs.File may scribble on what it is given
	written, synced int64
	ended           error // the source's last error
}

func (c *copyingReader) Read(p []byte) (int, error) {
	n, err := c.from.Read(p)
	c.ended = err
	if n == 0 {
		return n, err
	}
	c.buf = append(c.buf[:0], p[:n]...)
	if _, err := c.file.Write(c.buf); err != nil {
		return 0, err
	}
	if c.written += int64(n); c.written-c.synced >= snapshotSyncBytes {
		c.synced = c.written
		if err := c.file.SyncData(); err != nil {
			return 0, err
		}
	}
	return n, err
}

// Write discards the placeholder body.
func (r *receivedSnapshot) Write(p []byte) (int, error) { return len(p), nil }

// Close renames and registers the snapshot.
func (r *receivedSnapshot) Close() error {
	if r.closed {
		return nil
	}
	r.closed = true
	if err := r.publish(r.tmp); err != nil {
		r.store.failStop.fail("group %d: snapshot %s: %v", r.store.group, r.path, err)
		return err
	}
	return nil
}

// Cancel removes the file.
func (r *receivedSnapshot) Cancel() error {
	if r.closed {
		return nil
	}
	r.closed = true
	return r.store.removeIfThere(r.tmp)
}

// boundary is the term of the entry that the newest snapshot ends with, if it is at index.
func (s *snapshotStore) boundary(index uint64) (term uint64, ok bool) {
	k, ok := s.newest()
	return k.Term, ok && k.Index == index && index > 1
}
