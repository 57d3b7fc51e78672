package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/base/basetest"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/wire"
)

// world is a base with this part, whose work is done when the test says so.
type world struct {
	*basetest.World
	loyalty *Loyalty
	handout *handout.Service
}

func newWorld(t testing.TB, shards int) *world {
	t.Helper()
	return begin(basetest.New(t, shards))
}

// begin makes the part anew for a directory that was opened.
func begin(on *basetest.World) *world {
	h := handout.New(on.Base)
	part := New(on.Base, h)
	on.Domain.Hooks.Debts = part.Debts
	return &world{on, part, h}
}

// reopen closes the directory and opens it again.
func (w *world) reopen() {
	w.Helper()
	w.Close()
	w.Open()
	*w = *begin(w.World)
}

// eachShards runs a test on one shard and on four: what one command does on one
// shard may take several on more.
func eachShards(t *testing.T, f func(t *testing.T, w *world)) {
	t.Helper()
	basetest.EachShards(t, func(t *testing.T, shards int) { f(t, newWorld(t, shards)) })
}

func (w *world) publish(body string) *wire.Publication {
	w.Helper()
	out, err := w.handout.Publish(w.Context(), w.Call, basetest.Decode[wire.PublicationCreate](w, body))
	w.OK(err)
	return out
}

// cluster is several nodes with this part.
type cluster struct {
	*basetest.Cluster
	nodes []*world
}

func newCluster(t testing.TB, nodes int) *cluster {
	t.Helper()
	c := &cluster{Cluster: basetest.NewCluster(t, nodes)}
	for _, n := range c.Nodes {
		c.nodes = append(c.nodes, begin(n))
	}
	return c
}
