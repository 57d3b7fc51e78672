package shopsim

import "time"

const (
	feedStream  = 130
	feedProduct = "crate"

	// feedEdits at intervals of feedDelay open a run of changes; see catalog.View.ChangeRun.
	feedEdits = 5
	feedDelay = 20 * time.Millisecond

	// feedFirstOrder separates the feed's order IDs from those of the interludes.
	feedFirstOrder = 1_000_000
)

// addStockFeeds attaches bursts of product edits to a finished workload's steps (G4). A burst has only
// one fence, so a node that relies on fences misses the new prices at its end.
func (g *generator) addStockFeeds(w *Workload) {
	o := &outlet{dice: newDice(w.seed, feedStream), orders: feedFirstOrder}

	var s shop
	s.setUp(post("/v1/products", object{"source_id": feedProduct, "name": feedProduct}))
	w.Setup = append(w.Setup, g.scheduleAll(s.setup)...)

	for i := range w.Traffic {
		if !o.chance(2) {
			continue
		}

		for _, op := range g.scheduleAll(o.stockFeed()) {
			op.Delay = feedDelay
			w.Traffic[i].Extras = append(w.Traffic[i].Extras, op)
		}
	}
}

// stockFeed returns edits of a product that no cart has, and then two new prices with their checkouts.
// Consecutive requests go to different nodes, so at least one checkout reaches a follower.
func (o *outlet) stockFeed() (operations []Operation) {
	edit := func(product string, change object) Operation {
		return Operation{Kind: kindEditProduct, Request: put("/v1/products/"+product, change)}
	}

	for range feedEdits {
		operations = append(operations, edit(feedProduct, object{"metadata": object{"stock": o.between(0, 100_000)}}))
	}

	for range 2 {
		body := o.checkoutBody(outletAny, object{"product_id": outletProduct, "quantity": 2})
		checkout := Operation{Kind: kindRedeem, Request: post("/v1/redemptions", body), Binds: o.orderID(), order: o.orderID()}

		operations = append(operations, edit(outletProduct, object{"price": o.between(1000, 9000)}), checkout)
	}

	return operations
}
