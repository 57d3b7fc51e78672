package archive

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestSequenceOfNeedsNoRemoteRecord(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other := newOtherCopy(t, l)
		s := mustOpen(t, other.serve(l.config(vfs.NewMem())))
		other.journal.writeSegments(t, s)

		dropOld(t, s)
		other.isDown.Store(true)

		for i, e := range other.journal.entries {
			if got, err := s.SequenceOf(e.Group, e.Number); got != uint64(i+1) || err != nil {
				t.Fatalf("sequence = %d, %v; want %d", got, err, i+1)
			}
		}

		if _, err := s.SequenceOf(0, 1<<30); !errors.Is(err, ErrNotFound) {
			t.Errorf("unknown ID: error = %v, want %v", err, ErrNotFound)
		}
	})
}

func TestRemoteReadsIncludeCachedRecords(t *testing.T) {
	inEachLayout(t, func(t *testing.T, l layout) {
		other := newOtherCopy(t, l)
		s := mustOpen(t, other.serve(l.config(vfs.NewMem())))
		other.journal.writeSegments(t, s)
		dropOld(t, s)

		first := other.journal.entries[0]

		_, remoteErr := s.Record(nil, 1)
		_, cachedErr := s.ByID(nil, first.Group, first.Number)
		_, localErr := s.Record(nil, s.Durable())
		must(t, errors.Join(remoteErr, cachedErr, localErr, s.Scan(0, 2, func([]byte) error { return nil })))

		if got := s.RemoteReads(); got != 3 {
			t.Errorf("remote reads = %d, want 3", got)
		}
	})
}
