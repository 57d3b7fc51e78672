package loyalty

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// stop lets time pass without any entry of the log, as on a quiet server.
func (w *world) stop(until int64) { w.Clock.Set(time.UnixMilli(until)) }

// Without it points are shown or spent after their end on a server where nothing else happens, or
// come back as if they had none.
func TestPointsExpire(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := t.Context()
		w.Campaign(`{"name":"club","type":"AUTO_UPDATE","join_once":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":5,
			"expiration_rules":{"period_type":"MONTH","period_value":1}}}}`)
		w.earningRules("club", `[{"loyalty":{"type":"FIXED","points":40},"expiration_rules":{"period_type":"MONTH","period_value":3}}]`)
		card := w.publish(`{"customer":{"source_id":"ann"},"campaign":"club"}`).Voucher.Code
		change := func(body string) (*wire.PointsChanged, error) {
			return w.loyalty.ChangePoints(ctx, w.Call, "club", card, bootstraptest.Decode[wire.PointsChange](t, body))
		}
		_, err := change(`{"points":100}`)
		w.OK(err)
		_, err = change(`{"points":20,"expiration_type":"NON_EXPIRING"}`)
		w.OK(err)
		for body, key := range map[string]string{
			`{"points":1,"expiration_type":"CUSTOM_DATE"}`:                                 wire.KeyInvalidAddBalanceParams,
			`{"points":1,"expiration_date":"2001-01-01"}`:                                  wire.KeyInvalidAddBalanceParams,
			`{"points":1,"expiration_type":"NON_EXPIRING","expiration_date":"2100-01-01"}`: wire.KeyInvalidAddBalanceParams,
		} {
			_, err := change(body)
			w.Wants(err, key)
		}
		w.sell("o-1", `,"status":"PAID","amount":1000`)
		w.points(165)
		ends, err := w.Vouchers.PointsExpiration(ctx, w.Call, "club", card, queries.Page{})
		w.OK(err)
		if len(ends.Data) != 2 || ends.Total != 2 || ends.Data[0].Bucket.Total != 100 || ends.Data[1].Bucket.Total != 40 {
			t.Fatalf("%+v", ends)
		}
		second, err := w.Vouchers.PointsExpiration(ctx, w.Call, "club", card, queries.Page{Limit: 1, Number: 2})
		w.OK(err)
		if len(second.Data) != 1 || second.Data[0].ID != ends.Data[1].ID || second.HasMore {
			t.Errorf("page 2: %+v", second)
		}
		ann, err := w.Customers.Customer(ctx, w.Call, "ann")
		w.OK(err)
		if ann.Loyalty.Points != 165 || ann.Summary.Redemptions.LoyaltyCard.PointsToGo != 165 {
			t.Errorf("%+v, %+v", ann.Loyalty, ann.Summary)
		}
		red := w.Redeem(card, `,"customer":{"source_id":"ann"},"reward":{"points":70}`)
		first := int64(ends.Data[0].EndsAt)
		w.stop(first - 1)
		w.Ledger(card, 95)
		w.stop(first)
		if got := w.Voucher(card).LoyaltyCard; got.Balance.Value != 65 || got.NextExpirationPoints.Value != 40 || got.NextExpirationDate != ends.Data[1].ExpiresAt {
			t.Errorf("the points of a month are over: %+v", got)
		}
		_, err = w.Try("late", card, `,"customer":{"source_id":"ann"},"reward":{"points":66}`)
		w.Wants(err, wire.KeyPointsExceeded)
		back, err := w.Orders.Rollback(ctx, w.Call, red.ID, &wire.RollbackRequest{})
		w.OK(err)
		if back.LoyaltyCard.Points.Value != 70 || back.LoyaltyCard.ExpiredPoints.Value != 70 || back.Voucher.LoyaltyCard.Balance.Value != 65 {
			t.Errorf("they had ended: %s", back.AppendJSON(nil))
		}
		for _, g := range w.Core.Shards {
			w.OK(w.loyalty.recordExpiredPoints(ctx, g))
		}
		w.Ledger(card, 65)
		w.sell("o-1", `,"status":"CANCELED"`) // takes what it had earned, and leaves what stays
		w.points(25)
		if left, err := w.Vouchers.PointsExpiration(ctx, w.Call, "club", card, queries.Page{}); err != nil || len(left.Data) != 0 {
			t.Errorf("%+v, %v", left, err)
		}
	})
}
