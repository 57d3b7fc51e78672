package raftstore

import (
	"fmt"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// Restore writes log entries unchanged. The first startup replays them as usual.

// Cut selects where restored logs end. The zero value keeps every entry.
type Cut struct {
	// Until is a replicated time in Unix ms. Each log ends before its first later entry.
	Until int64
	// Root is the group that other groups' commands depend on, and From returns the Root index a
	// command was evaluated at. Because clocks can differ, a log also ends before any entry that
	// depends on a discarded Root entry.
	Root uint32
	From func(command []byte) uint64
}

// RestoredGroup is the position a group was restored to.
type RestoredGroup struct {
	ID    uint32
	Index uint64
	Stamp int64 // replicated time, unix ms
}

type logPosition struct {
	Index, Term uint64
	Stamp       int64
}

// restoredGroup is a group whose log is being written.
type restoredGroup struct {
	header snapshotHeader
	logPosition
	first uint64 // first index after the snapshot
	ended bool   // the next entry is later than the cut
	// replayedVersion is the active version that Replay reached, or 0.
	replayedVersion uint32
	// dependencies records the position before each entry that depends on a new highest root index.
	dependencies []rootDependency
}

type rootDependency struct {
	on     uint64
	before logPosition
}

const restoreBatchBytes = 4 << 20

// AddEntry appends a group's next entry. It skips duplicates and entries after the cut.
func (r *Restoring) AddEntry(group uint32, e *LogEntry, cut Cut) error {
	g := r.groups[group]
	switch {
	case g == nil:
		return fmt.Errorf("%w: an entry of group %d, which has no snapshot", ErrCorrupt, group)
	case g.ended || e.Index <= g.Index:
		return nil
	case e.Index > g.Index+1:
		return fmt.Errorf("%w: group %d ends at %d but resumes at %d", ErrLogGap, group, g.Index, e.Index)
	}
	next := logPosition{e.Index, e.Term, g.Stamp}
	l := raft.Log{Index: e.Index, Term: e.Term, Type: raft.LogNoop}
	if len(e.Data) > 0 {
		l.Type, l.Data = raft.LogCommand, e.Data
		var in entry
		if err := in.decode(e.Data); err != nil {
			return err
		}
		if cut.Until != 0 && in.stamp > cut.Until {
			g.ended = true
			return nil
		}
		if next.Stamp = max(g.Stamp, in.stamp); in.kind == entryTurnBack {
			next.Stamp = in.stamp
		}
		g.recordDependency(group, &in, cut)
	}
	if err := r.put(group, &l); err != nil {
		return err
	}
	g.logPosition = next
	return nil
}

func (g *restoredGroup) recordDependency(group uint32, in *entry, cut Cut) {
	if cut.From == nil || group == cut.Root {
		return
	}
	on := uint64(0)
	for _, c := range in.commands {
		on = max(on, cut.From(c))
	}
	if n := len(g.dependencies); n == 0 || on > g.dependencies[n-1].on {
		g.dependencies = append(g.dependencies, rootDependency{on, g.logPosition})
	}
}

func (r *Restoring) put(group uint32, l *raft.Log) error {
	if r.batch == nil {
		r.batch = r.host.db.NewBatch()
	}
	key := makeKey(group, kindLog, l.Index)
	v := make([]byte, logValueHeader+len(l.Data))
	encodeLog(key, v, l)
	if err := r.batch.Set(key, v, nil); err != nil || r.batch.Len() < restoreBatchBytes {
		return err
	}
	return r.flush()
}

func (r *Restoring) flush() error {
	b := r.batch
	if r.batch = nil; b == nil {
		return nil
	}
	if err := b.Commit(pebble.NoSync); err != nil { // Finish syncs
		return err
	}
	return b.Close()
}

// cutAll truncates each group before its first entry that depends on a discarded root entry.
func (r *Restoring) cutAll(cut Cut) error {
	if err := r.flush(); err != nil {
		return err
	}
	root := r.groups[cut.Root]
	if root == nil {
		return nil
	}
	for _, id := range r.order {
		g := r.groups[id]
		for _, rest := range g.dependencies {
			if rest.on <= root.Index {
				continue
			}
			if err := r.host.db.DeleteRange(makeKey(id, kindLog, rest.before.Index+1), makeKey(id, kindLog, g.Index+1), pebble.NoSync); err != nil {
				return err
			}
			g.logPosition = rest.before
			break
		}
	}
	return nil
}
