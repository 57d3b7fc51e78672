package test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestLoyaltySummaryAddsUpToBalances(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"Club","campaign_type":"LOYALTY_PROGRAM","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}}`)
	w.Customer(`{"source_id":"ann"}`)
	w.Add("Club", "ANN", `{"holder_id":"ann"}`)
	w.Add("Club", "UNASSIGNED", `{}`)

	for _, points := range []int64{500, -30} {
		_, err := w.Vouchers.ChangeBalance(t.Context(), w.Call, "ANN", &wire.BalanceChange{Amount: wire.Some(points)})
		w.OK(err)
	}

	var spend wire.RedeemRequest
	w.OK(wire.Decode([]byte(`{"customer":{"source_id":"ann"},"redeemables":[{"object":"voucher","id":"ANN","reward":{"points":150}}]}`), &spend))
	var kept, undone wire.RedeemResponse
	w.OK(w.Redemption.Redeem(t.Context(), w.Keyed("kept"), &spend, &kept))
	w.OK(w.Redemption.Redeem(t.Context(), w.Keyed("undone"), &spend, &undone))
	_, err := w.Orders.Rollback(t.Context(), w.Call, undone.Redemptions[0].ID, new(wire.RollbackRequest))
	w.OK(err)

	w.OK(w.Customers.AwaitViews(t.Context()))
	summary, err := w.Reports.CampaignSummary(t.Context(), w.Call, "Club")
	w.OK(err)

	want := wire.LoyaltySummary{Members: 1, Issued: 700, Spent: 150, Removed: 30, Outstanding: 520}
	if got := summary.Loyalty; got == nil || *got != want {
		t.Errorf("summary = %+v, want %+v", got, want)
	}
}
