package loyalty

import (
	"cmp"
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// world is a base with this part, whose work is done when the test says so.
type world struct {
	*bootstraptest.World
	loyalty      *Loyalty
	publications *publications.Service
}

func newWorld(t testing.TB, shards int) *world {
	t.Helper()
	return begin(bootstraptest.New(t, shards))
}

// begin makes the part anew for a directory that was opened.
func begin(on *bootstraptest.World) *world {
	h := publications.New(on.Base)
	part := New(on.Base, h)
	on.Domain.Hooks.Loyalty = part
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
	bootstraptest.EachShards(t, func(t *testing.T, shards int) { f(t, newWorld(t, shards)) })
}

func (w *world) publish(body string) *wire.Publication {
	w.Helper()
	out, err := w.publications.Publish(w.Context(), w.Call, bootstraptest.Decode[wire.PublicationCreate](w, body))
	w.OK(err)
	return out
}

// cluster is several nodes with this part.
type cluster struct {
	*bootstraptest.Cluster
	nodes []*world
}

func newCluster(t testing.TB, nodes int) *cluster {
	t.Helper()
	c := &cluster{Cluster: bootstraptest.NewCluster(t, nodes)}
	for _, n := range c.Nodes {
		c.nodes = append(c.nodes, begin(n))
	}
	return c
}

// earningsRun is the memory of one leader's earnings workers. The zero value resumes at the checkpoints.
type earningsRun map[uint32]*follower.JournalCursor

// settleOrders runs the earnings workers until they have also read their own writes.
func (ly *Loyalty) settleOrders(ctx context.Context, run *earningsRun) error {
	if *run == nil {
		*run = earningsRun{}
	}

	for _, project := range ly.earningProjects(ly.core.Catalog.View()) {
		cursor := cmp.Or((*run)[project], ly.earningsCursor(project))
		cursor.Core, (*run)[project] = ly.core, cursor

		if err := drain(ctx, cursor, follower.New(ly.core, cursor, ly.earningsConsumer(project))); err != nil {
			return err
		}
	}

	return nil
}

func drain(ctx context.Context, cursor follower.Cursor, f *follower.Follower) error {
	for {
		if err := f.Round(ctx); err != nil {
			return err
		}

		cursor.Rewind()
		f.Rewind()

		if refs, more, err := cursor.Next(nil); err != nil || len(refs) == 0 && !more {
			return err
		}
	}
}

// settleReferrals runs a round of a program's worker, from its checkpoint.
func (ly *Loyalty) settleReferrals(ctx context.Context, program *catalog.Campaign) error {
	return ly.referralWorker(program).Round(ctx)
}
