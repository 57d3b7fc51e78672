package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRewardPurchaseIsRolledBackWhole(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
	w.give(card, 100)
	campaign := w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "")
	reward := w.priced(`"parameters":{"campaign":{"id":"`+campaign.ID+`"}}`, `"parameters":{"loyalty":{"points":100}}`)
	bought := w.Redeem(card, `,"customer":"ann","reward":{"id":"`+reward+`"}`)
	w.settleAll()

	_, err := w.Orders.Rollback(t.Context(), w.Call, bought.ID, &wire.RollbackRequest{Amount: wire.Some[int64](99)})
	w.Wants(err, wire.KeyInvalidRollbackParams)
	w.wantCard(card, 0, 0)
	_, err = w.Orders.Rollback(t.Context(), w.Call, bought.ID, &wire.RollbackRequest{Amount: wire.Some[int64](100)})
	w.OK(err)
	w.settleAll()
	w.wantCard(card, 100, 0)
}
