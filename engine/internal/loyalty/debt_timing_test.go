package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const hundredPointsForAMonth = `[{"loyalty":{"type":"FIXED","points":100},"expiration_rules":{"period_type":"MONTH","period_value":1}}]`

func TestDebtDoesNotDependOnTheExpiryWorker(t *testing.T) {
	for _, recorded := range []bool{false, true} {
		t.Run(fmt.Sprint("recorded=", recorded), func(t *testing.T) {
			w := newWorld(t, 1)
			card := w.club(hundredPointsForAMonth)

			w.sell("first", `,"status":"PAID","amount":100`)
			w.points(100)
			w.Redeem(card, spends(70))

			w.Advance(5 * 24 * time.Hour)
			w.sell("second", `,"status":"PAID","amount":100`)
			w.points(130)

			w.Advance(40 * 24 * time.Hour)
			if recorded {
				w.OK(w.loyalty.recordExpiredPoints(t.Context(), w.Core.Shards[0]))
			}

			w.wantDebts(w.cancel("first"), 70)
			w.settleAll()
			w.wantCard(card, 0, 70)
		})
	}
}

func TestCancellationRefundsPointsBeforeItReversesThem(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(hundredPointsForAMonth)
	w.give(card, 150)

	member := &payer{w, card, w.priced(`"parameters":{"coin":{"exchange_ratio":"20","points_ratio":"100"}}`, "")}
	_, err := member.pay(150, coatAndShirt)
	w.OK(err)
	w.points(100)
	w.Redeem(card, spends(100))

	w.cancelWithoutRollbacks("o")
	w.settleAll()
	w.wantCard(card, 50, 0)

	for _, event := range w.eventsOf(wire.EventLoyaltyTransaction) {
		if event.Debt.Value != 0 {
			t.Errorf("an event reports a debt of %d, want none", event.Debt.Value)
		}
	}
}

// cancelWithoutRollbacks stops a cancellation after its first write, as a slow or failed node does.
func (w *world) cancelWithoutRollbacks(order string) {
	w.Helper()
	view := w.Core.Catalog.View()
	project := domain.ProjectOf(&w.Call, view)

	write := &orderstate.OrderWrite{Ref: order, Req: new(wire.OrderPut), ID: core.Identity{Key: core.GenerateKey()}}
	w.OK(write.Req.Decode([]byte(`{"status":"CANCELED"}`)))

	stored, _, seen, err := w.Orders.OrderToChange(w.Context(), &w.Call, project, write)
	w.OK(err)
	sale, err := w.OrderState.ComposeSale(&w.Call, project, write, stored)
	w.OK(err)
	sale.GivesBack = true

	header := w.Core.Header(&w.Call, journal.KindSale, w.OrderState.SlotOfOrder(project, write, stored), write.ID, view.Index())
	header.Seen = seen

	w.commit(shard.AppendSale(core.StartCommand(&header), sale))
}
