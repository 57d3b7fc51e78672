package test

import (
	"fmt"
	"testing"
)

func TestStockFeedSuspendsSpeculationUntilItStops(t *testing.T) {
	c := newCluster(t, 2)
	leader, follower := c.lead(0), c.nodes[1]
	project := leader.c.Caller.Project
	shop, state := leader.shop(), leader.core.Shards[0].State

	edits := 0

	c.until("an edit raises no fence", func() bool {
		before := state.SoftFence(project)

		edits++
		leader.advance(1)
		shop.Product(fmt.Sprintf(`{"source_id":"tea","metadata":{"stock":%d}}`, edits))

		v := leader.core.Catalog.View()
		if v.ChangeRun(project) > 0 && leader.core.IsFenced(v, project) {
			t.Fatal("a checkout may skip the barrier while edits raise no fence")
		}

		return state.SoftFence(project) == before
	})

	follower.ok(follower.core.Barrier(c.ctx, &follower.c))

	c.until("checkouts speculate again", func() bool {
		return follower.core.IsFenced(follower.core.Catalog.View(), project)
	})
}
