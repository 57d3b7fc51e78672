package node

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// A location can list an object that it does not let this node read, and can deny one object but not the
// next. So an object whose read has failed counts as unreadable until a read of that object succeeds, or
// its segment no longer depends on it. The placement repeats the read.

// readFromLocation reads part of an object, and records the result. It marks a lost object and returns
// nil for it, since the location itself responds.
func (r *remoteArchive) readFromLocation(ctx context.Context, object string, b []byte, at int64) error {
	read, cancel := context.WithTimeout(ctx, remoteReadTimeout)
	defer cancel()

	err := r.location.ReadAt(read, object, b, at)

	if isLoss := errors.Is(err, fs.ErrNotExist) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, blobstore.ErrOffline); isLoss {
		r.markLost(object, err)
		err = nil
	}

	if ctx.Err() == nil {
		r.recordRead(object, err)
	}

	return err
}

func (r *remoteArchive) recordRead(object string, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if err == nil {
		delete(r.unreadable, object)

		return
	}

	r.unreadable[object] = err

	if _, due := r.node.LogLimiter.Due("archive read", time.Now()); due {
		r.node.Log.Error("the archive location cannot be read, so requests for old orders fail", "location", r.location.String(), "error", err.Error())
	}
}

// firstUnreadable returns the oldest unreadable object and its error, or "" and nil.
func (r *remoteArchive) firstUnreadable() (string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if len(r.unreadable) == 0 {
		return "", nil
	}

	object := slices.Min(slices.Collect(maps.Keys(r.unreadable)))

	return object, r.unreadable[object]
}

// probe reads a byte of an object, and reports whether the location responded.
func (r *remoteArchive) probe(ctx context.Context, object string) bool {
	return r.locationReads.record(r.readFromLocation(ctx, object, make([]byte, 1), 0)) == nil
}

// probeUnreadable repeats failed reads until one fails again, so that the status recovers without a request.
func (r *remoteArchive) probeUnreadable(ctx context.Context) {
	for ctx.Err() == nil {
		object, err := r.firstUnreadable()

		switch {
		case err == nil:
			return
		case !r.dependsOn(object):
			r.recordRead(object, nil)
		case !r.probe(ctx, object):
			return
		}
	}
}

// dependsOn reports whether a remote segment is read from an object.
func (r *remoteArchive) dependsOn(object string) bool {
	isReadThere := func(s archive.Info) bool { return s.Object == object && r.isInLocation(&s) }

	for _, g := range r.node.Shards {
		if slices.ContainsFunc(g.History.Segments(), isReadThere) {
			return true
		}
	}

	return false
}
