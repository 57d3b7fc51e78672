package raftstore

import (
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"
)

// fsm adapts a Machine to raft.BatchingFSM. raft calls it from one goroutine. It tracks its own
// applied index (R8) and skips entries that raft redelivers after starting from a snapshot.
type fsm[R any] struct {
	group    uint32
	machine  Machine[R]
	prog     *progress
	prop     *proposer[R]
	failStop *failStop
	met      *groupMetrics
	// supported is the highest version this binary supports. persistVersion persists a raised version
	// so that startup can reject it before loading.
	supported      uint32
	persistVersion func(uint32) error
	// appliedTerm is called after each entry is applied.
	appliedTerm func(term uint64)
	snapshotDue func()
	digests     *digests

	// Reused between entries.
	decoded   entry
	passed    Entry
	ours      []*batch[R] // this node's batches in the entry; cluster only
	responses []any
}

var _ raft.BatchingFSM = (*fsm[int])(nil)

// ApplyBatch applies committed entries in order. It returns nils; replies go directly to the
// proposer's batch.
func (f *fsm[R]) ApplyBatch(logs []*raft.Log) []any {
	f.met.apply.Start()
	defer f.met.apply.Stop()

	if len(logs) > len(f.responses) {
		f.responses = make([]any, len(logs))
	}
	for _, l := range logs {
		f.applyLog(l)
	}
	return f.responses[:len(logs)]
}

// Apply is for FSMs that do not batch; raft does not call it here.
func (f *fsm[R]) Apply(l *raft.Log) any {
	f.applyLog(l)
	return nil
}

func (f *fsm[R]) applyLog(l *raft.Log) {
	if l.Index <= f.prog.applied.Load() || f.failStop.failed.Load() {
		return
	}
	if l.Type != raft.LogCommand { // a configuration
		f.prog.configuration.Store(&configuration{l.Index, l.Data})
		f.prog.publish(l.Index)
		return
	}
	start := time.Now()
	flight := f.prop.lastProposed.Load()
	if flight != nil && !flight.carries(l.Data) {
		flight = nil
	}
	rewinds := flight != nil && flight.kind == entryTurnBack // later entries need the rewound time
	if flight != nil && f.prop.forward == nil && !rewinds {
		f.prop.committed(flight)
	}
	if err := f.entry(l, flight); err != nil {
		f.failStop.fail("group %d: apply entry %d of term %d: %v", f.group, l.Index, l.Term, err)
		return
	}
	if rewinds {
		f.prop.committed(flight)
	}
	if f.decoded.kind == entryRaiseVersion && f.decoded.version == 0 {
		f.digests.begin(l.Index, f.machine.Snapshot)
	}
	f.prog.term.Store(l.Term)
	f.prog.logBytes.Add(int64(len(l.Data)))
	f.prog.publish(l.Index)
	if flight != nil {
		flight.finish(Commit{Index: l.Index, Term: l.Term, Stamp: f.decoded.stamp}, nil)
	}
	for _, b := range f.ours {
		b.finish(Commit{Index: l.Index, Term: l.Term, Stamp: f.decoded.stamp}, nil)
	}
	f.appliedTerm(l.Term)
	f.snapshotDue()
	f.met.applySeconds.Observe(time.Since(start).Seconds())
}

// entry decodes one entry and gives it to the machine (R6).
func (f *fsm[R]) entry(l *raft.Log, flight *batch[R]) error {
	e := &f.decoded
	if err := e.decode(l.Data); err != nil {
		return err
	}
	if err := f.version(e); err != nil {
		return err
	}
	if e.term != 0 && e.term != l.Term { // stale submission, ignored by every node
		e.commands, e.batches = e.commands[:0], e.batches[:0]
	}
	var replies []R
	if flight != nil {
		replies = flight.replies
	}
	if f.prop.forward != nil {
		f.ours, replies = f.prop.forward.claim(l.Index, l.Term, e)
		if flight != nil && flight.kind != entryTurnBack { // another control entry
			f.prop.committed(flight)
		}
	}
	f.passed = Entry{
		Index:    l.Index,
		Term:     l.Term,
		Stamp:    e.stamp,
		Back:     e.kind == entryTurnBack,
		Version:  f.prog.version.Load(),
		Commands: e.commands,
	}
	if err := f.machine.Apply(&f.passed, replies); err != nil {
		return err
	}
	last := f.prog.stamp.Load()
	if e.kind == entryTermStart && last > 0 {
		f.prog.leapt.Store(max(0, e.stamp-last))
	}
	if e.stamp > last || f.passed.Back {
		f.prog.stamp.Store(e.stamp)
	}
	return nil
}

// version updates the active version, which the first TermStart sets and only RaiseVersion raises.
// Both are log entries, so all members agree.
func (f *fsm[R]) version(e *entry) error {
	active := f.prog.version.Load()
	raised := active
	switch {
	case e.kind == entryTermStart && active == 0, e.kind == entryRaiseVersion && e.version > active:
		raised = e.version
	}
	if raised == active {
		return nil
	}
	if raised > f.supported {
		return fmt.Errorf("%w: active version %d, this binary supports %d", ErrBinaryTooOld, raised, f.supported)
	}
	if err := f.persistVersion(raised); err != nil {
		return fmt.Errorf("keep version %d: %w", raised, err)
	}
	f.prog.version.Store(raised)
	return nil
}

// Snapshot captures the state without I/O (R5). It fails after a fail-stop, when the machine no
// longer matches raft's index and a snapshot would persist the mismatch.
func (f *fsm[R]) Snapshot() (raft.FSMSnapshot, error) {
	if f.failStop.failed.Load() {
		return nil, ErrFailed
	}
	start := time.Now()
	state, err := f.machine.Snapshot()
	if err != nil {
		return nil, fmt.Errorf("snapshot of the machine: %w", err)
	}
	f.met.cutSeconds.Observe(time.Since(start).Seconds())
	return &fsmSnapshot{
		state:    state,
		stamp:    f.prog.stamp.Load(),
		version:  f.prog.version.Load(),
		prog:     f.prog,
		logBytes: f.prog.logBytes.Load(),
	}, nil
}

// Restore replaces the machine by a snapshot that was verified when it was stored.
func (f *fsm[R]) Restore(r io.ReadCloser) error {
	h, err := loadSnapshot(f.machine, r)
	if err != nil {
		// The machine may be partially restored, which only a restart can fix.
		f.failStop.fail("group %d: restore: %v", f.group, err)
		return err
	}
	f.prog.adopt(h)
	if f.prop.forward != nil {
		f.prop.forward.skip(h.Term)
	}
	return nil
}

// loadSnapshot reads a snapshot into a machine.
func loadSnapshot[R any](m Machine[R], r io.Reader) (snapshotHeader, error) {
	h, body, err := openSnapshot(r)
	if err != nil {
		return h, err
	}
	if err := m.Restore(body); err != nil {
		return h, fmt.Errorf("restore machine: %w", err)
	}
	// Verify the trailer even if the machine stopped reading before EOF.
	if n, err := io.Copy(io.Discard, body); err != nil || n != 0 {
		return h, fmt.Errorf("%w: the machine left %d bytes of the snapshot: %w", ErrCorrupt, n, err)
	}
	return h, nil
}

// adopt resets progress to a snapshot's position.
func (p *progress) adopt(h snapshotHeader) {
	p.term.Store(h.Term)
	p.stamp.Store(h.Stamp)
	p.version.Store(h.Version)
	p.logBytes.Store(0)
	p.configuration.Store(&configuration{h.ConfigIndex, h.Config})
	p.publish(h.Index)
}

// fsmSnapshot is a Machine snapshot with its metadata.
type fsmSnapshot struct {
	state    Snapshot
	stamp    int64
	version  uint32
	prog     *progress
	logBytes int64
}

// Persist writes the snapshot file. raft closes the sink after it, or cancels it when
// Persist fails.
func (c *fsmSnapshot) Persist(sink raft.SnapshotSink) error {
	k, ok := sink.(*snapshotSink)
	if !ok {
		return fmt.Errorf("cannot write a snapshot into a %T", sink)
	}
	k.header.Stamp, k.header.Version = c.stamp, c.version
	k.durable = func() { c.prog.logBytes.Add(-c.logBytes) }
	w, err := newSnapshotWriter(k, &k.header)
	if err != nil {
		return err
	}
	if _, err := c.state.WriteTo(w); err != nil {
		return err
	}
	return w.finish()
}

func (c *fsmSnapshot) Release() { c.state.Release() }
