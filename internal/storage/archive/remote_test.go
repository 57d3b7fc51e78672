package archive

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

const (
	remoteSegments    = 3
	recordsPerSegment = 300
)

// otherCopy is a complete store, which serves the remote segments of the one under test. Its files are
// the objects.
type otherCopy struct {
	*Store
	journal *journal
	files   map[string][]byte
	isDown  atomic.Bool
}

func must(t testing.TB, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}

func (j *journal) writeSegments(t testing.TB, s *Store) {
	t.Helper()

	for i := range uint64(remoteSegments) {
		must(t, s.Write((i+1)*recordsPerSegment, j.next))
	}
}

func newOtherCopy(t *testing.T, l layout) *otherCopy {
	fsys := vfs.NewMem()
	c := &otherCopy{Store: mustOpen(t, l.config(fsys)), files: map[string][]byte{}}

	c.journal = newJournal(suite.Rand(t), remoteSegments*recordsPerSegment)
	c.journal.writeSegments(t, c.Store)

	for _, s := range c.Segments() {
		c.files[s.Name] = contents(t, fsys, "data/history/"+s.Name)
	}

	return c
}

// serve returns a configuration that reads from c. While c is down, the reads fail as if nothing existed.
func (c *otherCopy) serve(cfg Config) Config {
	cfg.Remote.ReadObject = func(object string, b []byte, at int64) error {
		if c.isDown.Load() {
			return ErrNotFound
		}

		_, err := bytes.NewReader(c.files[object]).ReadAt(b, at)

		return err
	}

	cfg.Remote.Records = func(after uint64, size int, visit func(uint64, []byte) error) error {
		if c.isDown.Load() {
			return ErrNotFound
		}

		response, err := c.AppendRecords(nil, after, size)
		if err != nil {
			return err
		}

		return ReadRecords(response, after, visit)
	}

	return cfg
}

// dropOld drops the first segment to an object, and the second without one.
func dropOld(t testing.TB, s *Store) {
	t.Helper()

	all := s.Segments()
	must(t, errors.Join(s.Drop(all[0].Name, all[0].Name), s.Drop(all[1].Name, "")))
}

func (c *otherCopy) fillAll(t testing.TB, s *Store) {
	t.Helper()

	for _, info := range s.Segments() {
		if info.Remote {
			must(t, s.Fill(info.Name, bytes.NewReader(c.files[info.Name])))
		}
	}
}

func (j *journal) checkWholeScan(t testing.TB, s *Store) {
	t.Helper()

	next := 0
	err := s.Scan(0, s.Durable(), func(record []byte) error {
		if !bytes.Equal(record, j.entries[next].Record) {
			t.Errorf("the scan visited record %d, want %d", seqOf(record), next+1)
		}
		next++

		return nil
	})
	if err != nil || next != len(j.entries) {
		t.Errorf("the scan visited %d records, want %d: %v", next, len(j.entries), err)
	}
}

func TestRemoteSegmentsReadLikeLocalOnes(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other, fsys := newOtherCopy(t, l), vfs.NewMem()
		s := mustOpen(t, other.serve(l.config(fsys)))
		other.journal.writeSegments(t, s)

		whole := s.Stats().Bytes
		dropOld(t, s)

		if stats := s.Stats(); stats.Bytes > whole*2/3 || stats.RemoteBytes < whole/3 || s.LastRemote() != 2*recordsPerSegment {
			t.Errorf("of %d bytes, %d are local and %d remote, up to record %d", whole, stats.Bytes, stats.RemoteBytes, s.LastRemote())
		}

		must(t, s.Close())
		s = mustOpen(t, other.serve(l.config(fsys)))
		other.journal.check(t, s)
		other.journal.checkWholeScan(t, s)

		first := s.Segments()[0].Name
		file, err := s.OpenSegment(first)
		must(t, err)

		if got, err := io.ReadAll(file); err != nil || !bytes.Equal(got, other.files[first]) {
			t.Errorf("OpenSegment returned %d bytes, want the %d of the file: %v", len(got), len(other.files[first]), err)
		}

		other.fillAll(t, s)
		other.isDown.Store(true)
		other.journal.check(t, s)

		if got := s.Stats(); got.Bytes != whole || got.RemoteBytes != 0 {
			t.Errorf("%d bytes are local and %d remote, want %d and none", got.Bytes, got.RemoteBytes, whole)
		}
	})
}

// H6
func TestUnreachableRecordIsNotAbsent(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other := newOtherCopy(t, l)
		cfg := other.serve(l.config(vfs.NewMem()))
		cfg.OnDamage = func(name string) { t.Errorf("an outage was reported as damage to %s", name) }

		s := mustOpen(t, cfg)
		other.journal.writeSegments(t, s)
		dropOld(t, s)
		other.isDown.Store(true)

		for i, e := range other.journal.entries[:s.LastRemote()] {
			_, bySequence := s.Record(nil, uint64(i)+1)
			_, byID := s.ByID(nil, e.Group, e.Number)
			errs := []error{bySequence, byID, s.Scan(uint64(i), uint64(i)+1, func([]byte) error { return nil })}

			if e.Traces[0] != 0 {
				_, err := s.Newest(nil, e.Traces[0], 1, func(record []byte) bool { return seqOf(record) == uint64(i)+1 })
				errs = append(errs, err)
			}

			for way, err := range errs {
				if !errors.Is(err, ErrUnavailable) || errors.Is(err, ErrNotFound) {
					t.Fatalf("record %d, lookup %d: error = %v, want only ErrUnavailable", i+1, way, err)
				}
			}
		}

		for trace := uint64(1 << 50); trace < 1<<50+1000; trace++ {
			other.journal.checkTrace(t, s, trace, 0)
		}
	})
}

func TestReadsContinueDuringMoves(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other := newOtherCopy(t, l)
		s := mustOpen(t, other.serve(l.config(vfs.NewMem())))
		other.journal.writeSegments(t, s)

		var readers sync.WaitGroup
		var isDone atomic.Bool

		defer readers.Wait()
		defer isDone.Store(true)

		for range 2 {
			readers.Go(func() {
				for !isDone.Load() {
					other.journal.checkWholeScan(t, s)
				}
			})
		}

		for range 20 {
			dropOld(t, s)
			other.fillAll(t, s)
		}
	})
}

func TestRecordsMayWaitForAFill(t *testing.T) {
	other := newOtherCopy(t, allCompressed)

	var s *Store

	cfg := allCompressed.config(vfs.NewMem())
	cfg.Remote.Records = func(after uint64, _ int, _ func(uint64, []byte) error) error {
		info, _ := s.SegmentWith(after + 1)

		return s.Fill(info.Name, bytes.NewReader(other.files[info.Name]))
	}

	s = mustOpen(t, cfg)
	other.journal.writeSegments(t, s)
	dropOld(t, s)
	other.journal.checkWholeScan(t, s)

	if last := s.LastRemote(); last != 0 {
		t.Errorf("records up to %d are still remote", last)
	}
}

func TestPowerLossDuringMoves(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other := newOtherCopy(t, l)
		p := &photographer{mem: vfs.NewCrashableMem(), rng: suite.Rand(t), store: func() uint64 { return 0 }}

		s := mustOpen(t, other.serve(l.config(errorfs.Wrap(p.mem, p))))
		other.journal.writeSegments(t, s)

		p.taken = nil
		dropOld(t, s)
		other.fillAll(t, s)

		if len(p.taken) < 30 {
			t.Fatalf("%d crash points, want at least 30", len(p.taken))
		}

		for _, photo := range p.taken {
			again, err := Open(other.serve(l.config(photo.fs)))
			must(t, err)

			other.journal.checkWholeScan(t, again)
			must(t, again.Close())

			if names, err := photo.fs.List("data/history"); err != nil || len(names) != remoteSegments {
				t.Fatalf("files after a crash = %v (%v), want one for each segment", names, err)
			}
		}
	})
}

func TestFillRejectsOtherContent(t *testing.T) {
	other := newOtherCopy(t, allCompressed)
	s := mustOpen(t, other.serve(allCompressed.config(vfs.NewMem())))
	other.journal.writeSegments(t, s)
	dropOld(t, s)

	all := s.Segments()
	intact := other.files[all[0].Name]

	flipped := bytes.Clone(intact)
	flipped[len(flipped)/3] ^= 1

	forkFS, fork := vfs.NewMem(), newJournal(suite.Rand(t), recordsPerSegment)
	fork.entries[recordsPerSegment-1].Chain = all[0].Digest + 1
	must(t, mustOpen(t, allCompressed.config(forkFS)).Write(recordsPerSegment, fork.next))

	for name, file := range map[string][]byte{
		"flipped bit":     flipped,
		"cut short":       intact[:len(intact)-1],
		"another segment": other.files[all[1].Name],
		"another journal": contents(t, forkFS, "data/history/"+all[0].Name),
	} {
		if err := s.Fill(all[0].Name, bytes.NewReader(file)); !errors.Is(err, ErrDamaged) || !s.Segments()[0].Remote {
			t.Errorf("%s: error = %v, want ErrDamaged and no change", name, err)
		}
	}

	other.journal.check(t, s)
}

func TestStoreAdoptsIndexes(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other := newOtherCopy(t, l)
		s := mustOpen(t, other.serve(l.config(vfs.NewMem())))

		receive := func(accept bool, damage func([]byte) []byte) (Offer, error) {
			var sent bytes.Buffer
			must(t, other.SendIndex(&sent, s.Durable(), func(Info) bool { return accept }))

			r := bytes.NewReader(damage(sent.Bytes()))
			offer, err := ReadOffer(r)
			if err != nil || offer.Last == 0 {
				return offer, err
			}

			return offer, s.ReceiveIndex(r, offer)
		}

		if offer, err := receive(false, whole); offer.Last != 0 || err != nil {
			t.Errorf("offer = %+v, %v; want none for a rejected segment", offer, err)
		}

		flip := func(b []byte) []byte {
			b[len(b)/2] ^= 1

			return b
		}

		for range remoteSegments {
			before := s.Durable()
			if _, err := receive(true, flip); !errors.Is(err, ErrDamaged) || s.Durable() != before {
				t.Errorf("error = %v, want ErrDamaged and no change", err)
			}

			_, err := receive(true, whole)
			must(t, err)
		}

		other.journal.check(t, s)

		if _, err := s.AppendRecords(nil, 0, 1); !errors.Is(err, ErrUnavailable) {
			t.Errorf("error = %v, want no relay of a peer's records", err)
		}
	})
}

func TestCopyIndexesKeepsOlderFormatsWhole(t *testing.T) {
	for l, wantIndexes := range map[layout]int{allPlain: 0, allCompressed: remoteSegments - 1} {
		other, fsys := newOtherCopy(t, l), vfs.NewMem()

		from, to := Directory{FS: other.cfg.FS, Dir: other.cfg.Dir}, Directory{FS: fsys, Dir: other.cfg.Dir}
		omitted, err := from.CopyIndexes(&to, other.Durable())
		must(t, err)

		names, err := fsys.List(to.Dir)
		must(t, err)

		s := mustOpen(t, other.serve(l.config(fsys)))
		other.journal.check(t, s)

		if got := strings.Count(strings.Join(names, " "), indexSuffix); got != wantIndexes || omitted != s.Stats().RemoteBytes {
			t.Errorf("%s: %d indexes and %d omitted bytes, want %d and %d", l, got, omitted, wantIndexes, s.Stats().RemoteBytes)
		}
	}
}
