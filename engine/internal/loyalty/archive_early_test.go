package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestEarlyArchiveKeepsPointsAndDebts(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	settle := func(balance, debt int64) {
		t.Helper()
		w.ArchiveEarly()
		w.restartFromSnapshot()
		w.settleAll()
		w.wantCard(card, balance, debt)
	}
	w.sell("one", `,"status":"PAID","amount":100000`)
	settle(1000, 0)
	spent := w.Redeem(card, spends(1000))
	w.ArchiveEarly()
	w.wantDebts(w.cancel("one"), 1000)
	settle(0, 1000)
	for range 2 {
		_, err := w.Orders.Rollback(t.Context(), w.Keyed("back"), spent.ID, &wire.RollbackRequest{Amount: wire.Some[int64](400)})
		w.OK(err)
		settle(0, 600)
	}
}
