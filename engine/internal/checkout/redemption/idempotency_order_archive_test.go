package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestRemovedCodeRedeemsAgainWhereverItsRecordIs(t *testing.T) {
	t.Parallel()

	for name, archive := range map[string]bool{"in memory": false, "archived": true} {
		t.Run(name, func(t *testing.T) {
			w, order := newSplitPaymentWorld(t), ","+cartOf("a", 10000)
			w.Redeem("SIXTY", order)

			if archive {
				w.ArchiveEarly()
			}

			change := bootstraptest.Decode[wire.OrderChange](t, "{"+naming("HALF")+"}")
			w.OK(w.Changes.ChangeOrder(t.Context(), w.Keyed("change"), "a", change, new(wire.RedeemResponse)))

			again := w.Redeem("SIXTY", order)
			if again.Replayed || again.Order.TotalAmount != 2000 {
				t.Errorf("replayed = %t, total = %d, want false and 2000", again.Replayed, again.Order.TotalAmount)
			}
		})
	}
}
