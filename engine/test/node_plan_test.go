package test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// A leader stops after each entry of a plan in turn. Carts on another node see all rows or none.
func TestFailoverLeavesOldOrNewPlan(t *testing.T) {
	const entriesOfPlan = 4

	for entries := range uint64(entriesOfPlan) {
		t.Run(fmt.Sprint("after entry ", entries+1), func(t *testing.T) { interruptPlan(t, entries+1) })
	}
}

func interruptPlan(t *testing.T, entries uint64) {
	const (
		header   = "id,type,value,products\n"
		oldTotal = 2900
		newTotal = 1500
	)

	c := newCluster(t, 3, withQuickElections)
	leader := c.leader()
	stopped := slices.Index(c.nodes, leader)
	survivor := c.nodes[(stopped+1)%len(c.nodes)]

	file, cart := header, &wire.RedeemRequest{Order: new(wire.Order)}
	cart.Options.AutomaticPromotions = true

	for _, product := range []string{"a", "b", "c"} {
		leader.shop().Product(`{"source_id":"` + product + `","price":1000}`)
		file += product + ",percent_off,50," + product + "\n"
		cart.Order.Items = append(cart.Order.Items, wire.OrderItem{SourceID: product, Quantity: wire.Some[int64](1)})
	}

	send := func(ctx context.Context, w *world, key, file string) error {
		call := w.Default()
		call.Key = key
		_, err := afterBarrier(w.core, w.bulk.ImportPromotions)(ctx, call, new(wire.PlanImport), strings.NewReader(file))

		return err
	}

	isIdle := func(w *world) func() bool {
		return func() bool { return len(w.core.Catalog.View().ActiveJobs()) == 0 }
	}

	total := func() int64 {
		var out wire.ValidationResponse
		await.Until(t, "a price", func() bool { return survivor.Validate(c.ctx, survivor.Default(), cart, &out) == nil })

		return out.Order.TotalAmount
	}

	leader.ok(send(c.ctx, leader, "old", header+"a,percent_off,10,a\n"))
	await.Until(t, "the first job", isIdle(leader))

	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()

	target, result := leader.core.Catalog.View().Index()+entries, make(chan error, 1)
	go func() { result <- send(ctx, leader, "new", file) }()

	leader.ok(leader.core.CatLog.WaitApplied(c.ctx, target))
	cancel()

	wasAcknowledged := <-result == nil
	c.stop(stopped)

	if got := total(); got != newTotal && (got != oldTotal || wasAcknowledged) {
		t.Errorf("total after the failover = %d, want %d or, unless acknowledged, %d", got, newTotal, oldTotal)
	}

	await.Until(t, "the retry", func() bool { return send(c.ctx, survivor, "new", file) == nil })
	await.Until(t, "the second job", isIdle(survivor))

	if got := total(); got != newTotal {
		t.Errorf("total after the retry = %d, want %d", got, newTotal)
	}
}
