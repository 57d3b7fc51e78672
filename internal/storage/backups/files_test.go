package backups

import (
	"context"
	"errors"
	"io"
	"testing"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// uploadRecorder records the last upload, or fails with err.
type uploadRecorder struct {
	blobstore.Store
	err      error
	uploaded []byte
}

func (s *uploadRecorder) Put(_ context.Context, _ string, r io.Reader) (err error) {
	if s.err != nil {
		return s.err
	}
	s.uploaded, err = io.ReadAll(r)
	return err
}

func TestFailedErasureUploadIsRetried(t *testing.T) {
	t.Parallel()
	unavailable := errors.New("unavailable")
	k := new(Keeper)
	for i, round := range []struct {
		list []byte // nil if unchanged
		err  error
		want string
	}{
		{[]byte("a"), unavailable, ""},
		{nil, unavailable, ""},
		{nil, nil, "a"},
		{nil, nil, ""},
		{[]byte("ab"), unavailable, ""},
		{[]byte("abc"), nil, "abc"},
	} {
		store := &uploadRecorder{err: round.err}
		k.cfg = Config{Store: store, Erasures: func() ([]byte, error) { return round.list, nil }}
		if err := k.putErasures(t.Context()); !errors.Is(err, round.err) || string(store.uploaded) != round.want {
			t.Errorf("round %d: got %q, %v; want %q, %v", i, store.uploaded, err, round.want, round.err)
		}
	}
}
