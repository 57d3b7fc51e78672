package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestDeletedCardReportsOnlyActualSpending(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		deleted string
		spent   int64
	}{{"code", 0}, {"code", 1200}, {"campaign", 1200}} {
		t.Run(fmt.Sprint(tc), func(t *testing.T) {
			t.Parallel()
			w, _ := cardShop(t, 1)
			redemption := w.paidWithCode("17", someTea, present(1, 5000, ""))
			code := w.cardsAre("17", "DELIVERED 5000")[0].Code
			if tc.spent > 0 {
				w.shop().Redeem(code, fmt.Sprintf(`,"order":{"amount":%d}`, tc.spent))
			}
			if tc.deleted == "code" {
				w.ok(w.vouchers.DeleteVoucher(t.Context(), w.forced(), code))
			} else {
				_, err := w.campaigns.DeleteCampaign(t.Context(), w.forced(), "Presents")
				w.ok(err)
			}
			same(t, "spent_card_amount", w.comesBack(w.c, redemption, `{"items":[{"line":1}],"dry":true}`).SpentCardAmount.Value, tc.spent)
			w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
			ended := w.eventsOf(wire.EventCardEnded)
			same(t, "events", len(ended), 1)
			same(t, "spent_amount", ended[0].SpentAmount.Value, tc.spent)
			same(t, "amount", ended[0].Amount.Value, 5000-tc.spent)
		})
	}
}
