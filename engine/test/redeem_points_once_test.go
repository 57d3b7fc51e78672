package test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a shop whose payment fails, and which sends its request again under a new key, takes the points twice.
func TestOrderSpendsPointsOnceWithAnyKey(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":150}}`)
	order := shopOrderFor("o-1", 5000)
	first := w.spend("P 100", order).Redemptions[0].ID
	again := func(when string) {
		t.Helper()
		same(t, when, w.spend("P 100", order).Redemptions[0].ID, first) // though the card has not enough for it any more
		_, err := w.trySpend("dearer", "P 100", shopOrderFor("o-1", 6000))
		w.wants(err, wire.KeyIdempotencyKeyConflict)
		w.ledger("P", 50)
	}
	again("at once")
	w.reopen()
	again("after a restart")
	w.advance(2 * day)
	w.archiveAll()
	again("from the history")

	w.spend("P 20", order) // for something else
	w.spend("P 20", shopOrderFor("o-2", 5000))
	w.ledger("P", 10)
	w.rollBack(first)
	if w.spend("P 100", order).Redemptions[0].ID == first {
		t.Error("what was rolled back is answered again")
	}
	w.ledger("P", 10)
}

// Without it two requests at one instant both find that nothing was spent.
func TestPointsAreSpentOnceUnderConcurrency(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":1000}}`)
	for order := range 10 {
		var asking sync.WaitGroup
		for key := range 8 {
			asking.Go(func() {
				if _, err := w.trySpend(fmt.Sprint(order, "-", key), "P 10", shopOrderFor(fmt.Sprint("o-", order), 5000)); err != nil {
					t.Error(err)
				}
			})
		}
		asking.Wait()
	}
	w.ledger("P", 900)
	late := w.inFlightWith("late", spending(t, "P 10", shopOrderFor("overtaken", 5000)))
	w.spend("P 10", shopOrderFor("overtaken", 5000))
	w.land(late)
	w.ledger("P", 890)
}

// Without it a shop of v1.1.0 that tells two rewards of one order apart by their keys would be paid for one.
func TestOlderProjectsSpendPointsForEachKey(t *testing.T) {
	for _, source := range []string{"header", core.SourceTracking, core.SourceOrderSource} {
		w := newWorld(t, 1)
		w.keySource(source)
		w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":250}}`)
		w.spend("P 100", shopOrderFor("o-1", 5000))
		w.spend("P 100", shopOrderFor("o-1", 5000))
		w.ledger("P", 50)
	}
}
