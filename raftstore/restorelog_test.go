package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// cutCase is a restore of two groups: the root, and one whose commands are a place in the root's log.
type cutCase struct {
	t *testing.T
	r *Restoring
	Cut
}

func newCut(t *testing.T, until int64) *cutCase {
	r, err := BeginRestore(vfs.NewMem(), "data")
	if err != nil {
		t.Fatal(err)
	}
	c := &cutCase{t: t, r: r, Cut: Cut{Until: until, Root: 1, From: binary.LittleEndian.Uint64}}
	for _, group := range []uint32{1, 2} {
		var b bytes.Buffer
		w, err := newSnapshotWriter(&b, &snapshotHeader{Group: group, Index: 10, Term: 2, Stamp: 100})
		if err = errors.Join(err, w.finish(), r.AddSnapshot(&b)); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

func (c *cutCase) add(group uint32, index uint64, stamp int64, from uint64) error {
	command := binary.LittleEndian.AppendUint64(nil, from)
	return c.r.AddEntry(group, &LogEntry{Index: index, Term: 3, Data: appendCommands(nil, stamp, 1, [][]byte{command})}, c.Cut)
}

func (c *cutCase) ends(want ...RestoredGroup) {
	c.t.Helper()
	got, err := c.r.End(c.Cut)
	if err = errors.Join(err, c.r.Finish()); err != nil || len(got) != len(want) {
		c.t.Fatalf("%+v, %v", got, err)
	}
	for i := range want {
		if got[i] != want[i] {
			c.t.Errorf("a group ends at %+v, want %+v", got[i], want[i])
		}
	}
}

// Without it: a restore would bring back what came after the moment, or would have codes of campaigns that
// its catalog has never seen, and deny them.
func TestARestoreCutsAllGroupsAtOneMoment(t *testing.T) {
	c := newCut(t, 200)
	for _, err := range []error{
		c.add(2, 10, 100, 0), // part of the snapshot
		c.add(2, 11, 150, 11),
		c.add(1, 11, 140, 0),
		c.add(2, 12, 160, 13), // the clock of the root's leader is a little ahead
		c.add(2, 13, 170, 11),
		c.add(1, 12, 200, 0),
		c.add(1, 13, 201, 0),
		c.add(1, 14, 150, 0), // behind the end
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	c.ends(RestoredGroup{1, 12, 200}, RestoredGroup{2, 11, 150})

	c = newCut(t, 0)
	if err := errors.Join(c.add(1, 11, 900, 0), c.add(2, 11, 950, 11)); err != nil {
		t.Fatal(err)
	}
	if err := c.add(2, 13, 960, 11); !errors.Is(err, ErrLogGap) {
		t.Errorf("an entry is missing: %v", err)
	}
	if err := c.add(3, 1, 960, 11); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a group without a snapshot: %v", err)
	}
	c.ends(RestoredGroup{1, 11, 900}, RestoredGroup{2, 11, 950})
}
