package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// world is a base: offers are a part of it.
type world struct{ *bootstraptest.World }

func newWorld(t testing.TB, shards int) *world {
	t.Helper()
	return &world{bootstraptest.New(t, shards)}
}

// reopen closes the directory and opens it again.
func (w *world) reopen() {
	w.Helper()
	w.Close()
	w.Open()
}

// eachShards runs a test on one shard and on four: what one command does on one
// shard may take several on more.
func eachShards(t *testing.T, f func(t *testing.T, w *world)) {
	t.Helper()
	bootstraptest.EachShards(t, func(t *testing.T, shards int) { f(t, newWorld(t, shards)) })
}
