package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/hashicorp/raft"
)

// Continuous backup takes periodic snapshots and tails each group's log. It reads only applied
// entries, so it never blocks writes.

// LogEntry is a committed log entry.
type LogEntry struct {
	Index, Term uint64
	// Data is empty for raft-internal entries, such as membership changes.
	Data []byte
}

// ReadLog visits a group's entries in (after, upTo] in order. upTo must be applied locally. The
// caller owns the entries. It returns ErrLogGap if any have been truncated.
func (h *Host) ReadLog(group uint32, after, upTo uint64, visit func(*LogEntry) error) error {
	m, err := h.opened(group)
	if err != nil {
		return err
	}
	for i := after + 1; i <= upTo; i++ {
		var l raft.Log
		err := m.log.read(i, &l)
		if errors.Is(err, raft.ErrLogNotFound) {
			return fmt.Errorf("%w: group %s no longer has entry %d", ErrLogGap, m.cfg.Name, i)
		}
		if err != nil {
			return err
		}
		out := LogEntry{Index: l.Index, Term: l.Term}
		if l.Type == raft.LogCommand {
			out.Data = l.Data
		}
		if err := visit(&out); err != nil {
			return err
		}
	}
	return nil
}

// TermAt returns the term of an entry, or 0 if it is neither in the log nor the last entry of a
// snapshot.
func (h *Host) TermAt(group uint32, index uint64) (uint64, error) {
	m, err := h.opened(group)
	if err != nil {
		return 0, err
	}
	var l raft.Log
	if err := m.log.read(index, &l); err != nil && !errors.Is(err, raft.ErrLogNotFound) {
		return 0, err
	}
	for _, s := range m.snapshots.infos() {
		if l.Term == 0 && s.Index == index {
			return s.Term, nil
		}
	}
	return l.Term, nil
}

// OpenedSnapshot is a snapshot that stays readable until closed, even if superseded.
type OpenedSnapshot struct {
	BackupGroup
	header snapshotHeader
	body   io.Reader
	file   io.Closer
}

// OpenSnapshot takes and opens a snapshot of a running group. It includes everything applied before
// the call.
func (h *Host) OpenSnapshot(ctx context.Context, group uint32) (*OpenedSnapshot, error) {
	m, err := h.opened(group)
	if err != nil {
		return nil, err
	}
	f, err := m.openSnapshot(ctx)
	if err != nil {
		return nil, fmt.Errorf("snapshot of group %s: %w", m.cfg.Name, err)
	}
	header, body, err := openSnapshot(f)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &OpenedSnapshot{header: header, body: body, file: f, BackupGroup: BackupGroup{
		ID: m.cfg.ID, Name: m.cfg.Name, Index: header.Index, Term: header.Term, Stamp: header.Stamp, Version: header.Version,
	}}, nil
}

// WriteTo copies and verifies the snapshot. It may be called only once.
func (s *OpenedSnapshot) WriteTo(w io.Writer) (int64, error) {
	counted := &countingWriter{w: w}
	out, err := newSnapshotWriter(counted, &s.header)
	if err == nil {
		_, err = io.Copy(out, s.body)
	}
	if err == nil {
		err = out.finish()
	}
	return counted.n, err
}

// Close releases the snapshot.
func (s *OpenedSnapshot) Close() error { return s.file.Close() }

type countingWriter struct {
	w io.Writer
	n int64
}

func (c *countingWriter) Write(p []byte) (int, error) {
	n, err := c.w.Write(p)
	c.n += int64(n)
	return n, err
}

func (h *Host) opened(group uint32) (*groupHandle, error) {
	if err := h.failStop.err(); err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	m := h.groups[group]
	if m == nil || m.openSnapshot == nil {
		return nil, fmt.Errorf("%w: group %d is not open", ErrClosed, group)
	}
	return m, nil
}
