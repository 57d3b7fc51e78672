package test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// world is an engine under test, with a clock that stands still.
type world struct {
	t testing.TB
	*Engine
	fs    vfs.FS
	clock *clock.Fake
	c     Call
	keys  atomic.Int64
}

// epoch is where the clock of every world stands at first.
const epoch = bootstraptest.Epoch

func newWorld(t *testing.T, shards int, change ...func(*Config)) *world {
	t.Helper()
	suite.Parallel(t)
	return newWorldOn(t, vfs.NewMem(), shards, change...)
}

// newWorldOn is newWorld on the files of fs.
func newWorldOn(t *testing.T, fs vfs.FS, shards int, change ...func(*Config)) *world {
	t.Helper()
	w := &world{t: t, fs: fs, clock: clock.NewFakeMilli(epoch)}
	if shards > 1 {
		t.Fatal("a data directory has one log")
	}
	first := func(c *Config) { c.Clock = w.clock }
	w.Engine = open(t, w.fs, append([]func(*Config){first}, change...)...)
	w.c = w.campaigns.Default()
	return w
}

// reopen closes the engine and opens it again on the same files.
func (w *world) reopen() {
	w.t.Helper()
	if err := w.Close(); err != nil {
		w.t.Fatal(err)
	}
	w.Engine = open(w.t.(*testing.T), w.fs, func(c *Config) { c.Clock = w.clock })
	w.c = w.campaigns.Default()
}

// eachShards runs f with a new world.
func eachShards(t *testing.T, f func(t *testing.T, w *world)) {
	t.Helper()
	bootstraptest.EachShards(t, func(t *testing.T, shards int) { f(t, newWorld(t, shards)) })
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatalf("%v", err)
	}
}

// wants fails unless err is the refusal or error with the key.
func (w *world) wants(err error, key string) {
	w.t.Helper()
	if bootstraptest.KeyOf(err) != key {
		w.t.Fatalf("got %q (%v), want %q", bootstraptest.KeyOf(err), err, key)
	}
}

// shop is how the tests of the parts see the same directory.
func (w *world) shop() *bootstraptest.World {
	return &bootstraptest.World{TB: w.t, Base: w.base, Clock: w.clock, Call: w.c, Keys: &w.keys}
}

// advance moves the clock, and replicated time with it in every shard.
func (w *world) advance(ms int64) {
	w.t.Helper()
	w.shop().Advance(time.Duration(ms) * time.Millisecond)
}

func (w *world) publishAs(c Call, body string) (*wire.Publication, error) {
	w.t.Helper()
	return w.publications.Publish(context.Background(), c, bootstraptest.Decode[wire.PublicationCreate](w.t, body))
}

func (w *world) publish(body string) *wire.Publication {
	w.t.Helper()
	out, err := w.publishAs(w.c, body)
	w.ok(err)
	return out
}

func (w *world) rollBack(id string) {
	w.t.Helper()
	_, err := w.Rollback(w.t.Context(), w.c, id, &wire.RollbackRequest{})
	w.ok(err)
}
