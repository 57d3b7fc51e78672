package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Each settle replays every order from the stored checkpoints, beside the engine's own workers.
func TestBacklogOfCardsAndMessagesTakesEffectOnce(t *testing.T) {
	const orders = 40 // more than a batch of emails

	w := newWorld(t, 1, keepsMails)
	w.sellsPresents()
	w.hasTreats()
	w.automate(`"after_order":{"campaign":"Treats","days":1}`)

	for i := range orders {
		buyer := fmt.Sprint("c", i)
		line := present(1, 5000, `"email":"friend@customer.example"`)

		w.knows(buyer, "1990-06-15", agrees)
		w.ok(w.orderAs(w.c, fmt.Sprintf(`{"source_id":%q,"status":"PAID","customer":{"source_id":%[1]q},"items":[%s]}`, buyer, line)))
	}

	w.passHours(25)
	w.settle()
	same(t, "emails", w.mailsTo(""), 2*orders)

	w.passHours(72) // longer than idempotency keys last
	w.settle()

	same(t, "cards", len(w.eventsOf(wire.EventCardSold)), orders)
	same(t, "deliveries", len(w.eventsOf(wire.EventCardDue)), orders)
	same(t, "codes", len(w.eventsOf(wire.EventVoucherPublished)), orders)
}
