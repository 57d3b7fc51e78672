package archive

import (
	"bytes"
	"errors"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// ways gives a record what the journal knows of it.
func (j *journal) ways(record []byte, e *Entry) error {
	*e = j.entries[seqOf(record)-1]
	return nil
}

// fetch gets the next segment of from; more is false when there is none.
func (j *journal) fetch(to, from *Store, damage func([]byte) []byte) (more bool, err error) {
	var sent bytes.Buffer
	if err := from.Send(&sent, to.Durable()); err != nil {
		return false, err
	}
	r := bytes.NewReader(damage(sent.Bytes()))
	o, err := ReadOffer(r)
	if err != nil || o.Last <= to.Durable() {
		return false, err
	}
	return true, to.Receive(r, o, j.ways)
}

func whole(b []byte) []byte { return b }

// Without it a node that was away while records were archived would never read them. What it
// has written itself may end in the middle of a segment of the other one.
func TestAnotherStoreCatchesUp(t *testing.T) { inEachLayout(t, testAnotherStoreCatchesUp) }

func testAnotherStoreCatchesUp(t *testing.T, l layout) {
	rng := suite.Rand(t)
	j := newJournal(rng, 900)
	from := mustOpen(t, l.config(vfs.NewMem()))
	for _, upTo := range []uint64{300, 700, 900} {
		if err := from.Write(upTo, j.next); err != nil {
			t.Fatal(err)
		}
	}
	for _, has := range []uint64{0, 1, 300, 450, 899, 900} {
		fsys := vfs.NewMem()
		to := mustOpen(t, l.config(fsys))
		if has > 0 {
			if err := to.Write(has, j.next); err != nil {
				t.Fatal(err)
			}
		}
		for {
			more, err := j.fetch(to, from, whole)
			if err != nil {
				t.Fatal(err)
			}
			if !more {
				break
			}
		}
		if to.Durable() != 900 {
			t.Fatalf("behind record %d: it ends at %d", has, to.Durable())
		}
		j.check(t, to)
		if has > 0 && has != 300 {
			continue
		}
		for _, g := range *from.segments.Load() { // H3
			a, errA := durable.ReadFile(from.cfg.FS, from.cfg.FS.PathJoin(from.cfg.Dir, g.name))
			b, errB := durable.ReadFile(fsys, fsys.PathJoin(to.cfg.Dir, g.name))
			if err := errors.Join(errA, errB); err != nil || !bytes.Equal(a, b) {
				t.Errorf("behind record %d: %s is not the same: %v", has, g.name, err)
			}
		}
	}
}

// What is damaged on the way, or ends early, must not get a name: it would be read for ever.
func TestDamagedCopyIsRejected(t *testing.T) { inEachLayout(t, testDamagedCopyIsRejected) }

func testDamagedCopyIsRejected(t *testing.T, l layout) {
	j := newJournal(suite.Rand(t), 40)
	from, to := mustOpen(t, l.config(vfs.NewMem())), mustOpen(t, l.config(vfs.NewMem()))
	if err := errors.Join(from.Write(40, j.next), to.Write(10, j.next)); err != nil {
		t.Fatal(err)
	}
	var sent bytes.Buffer
	if err := from.Send(&sent, 10); err != nil {
		t.Fatal(err)
	}
	for i := 0; i < sent.Len(); i += 1 + i/8 { // most of the offer, and some of the records
		flip := func(b []byte) []byte { b[i] ^= 1; return b }
		cut := func(b []byte) []byte { return b[:i] }
		for what, damage := range map[string]func([]byte) []byte{"changed": flip, "cut off": cut} {
			if _, err := j.fetch(to, from, damage); err == nil || to.Durable() != 10 {
				t.Fatalf("%s at byte %d: %v, it ends at %d", what, i, err, to.Durable())
			}
		}
	}
	another := func(record []byte, e *Entry) error {
		err := j.ways(record, e)
		e.Chain++
		return err
	}
	o, err := ReadOffer(&sent)
	if err == nil {
		err = to.Receive(io.Reader(&sent), o, another)
	}
	if !errors.Is(err, ErrDamaged) || to.Durable() != 10 {
		t.Errorf("records of another journal: %v", err)
	}
	if more, err := j.fetch(to, from, whole); !more || err != nil {
		t.Errorf("after all that: %v %v", more, err)
	}
	j.check(t, to)
}
