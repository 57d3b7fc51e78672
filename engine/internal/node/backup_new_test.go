package node

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// away is a place that answers nothing at all.
type away struct{ blobstore.Store }

func (away) List(ctx context.Context, _ string) ([]blobstore.Object, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func (away) Each(ctx context.Context, _ string, _ func(blobstore.Object) error) error {
	<-ctx.Done()
	return ctx.Err()
}

// Without it: a first start waits for a bucket that nobody can reach, for ever.
func TestANewDirectoryDoesNotWaitForItsBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := New(core.New(vfs.NewMem(), slog.New(slog.DiscardHandler), clock.System{}, nil), Config{Dir: "data", FS: vfs.NewMem()}, nil)
		e.BackupState.Store = blobstore.Watch(away{})
		began := time.Now()
		if err := e.MayBegin(t.Context()); err != nil || time.Since(began) > 2*initProbeTimeout {
			t.Errorf("after %s: %v", time.Since(began), err)
		}
		stopped, stop := context.WithCancel(t.Context())
		stop()
		if err := e.MayBegin(stopped); err == nil {
			t.Error("a start that was ended goes on")
		}
	})
}
