package test

import (
	"context"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: who looks at what a return would give has returned the goods; or is told of
// a refund that the return itself refuses.
func TestReturnDryRun(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *Config) { c.Registerer = reg })
	ctx := context.Background()
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	r := w.shop().Redeem("CARD", `,"order":{"items":[{"product_id":"mug","quantity":4,"price":500}]}`)
	ask := func(key string, dry bool) (*wire.Return, error) {
		req := goodsOf("mug", 1, "")
		req.Dry = dry
		return w.orders.Return(ctx, w.shop().Keyed(key), r.ID, req)
	}
	for range 5 { // more often than there are mugs
		out, err := ask("back", true)
		if w.ok(err); !out.Dry || out.ID != "" || out.Redemptions[0].Gift.Amount != 500 || out.Items[0].Left != 3 {
			t.Fatalf("%+v", out)
		}
	}
	if n := metricOf(t, reg, "scrip_engine_returns_total"); n != 0 || w.shop().Voucher("CARD").Gift.Balance.Value != 3000 {
		t.Fatalf("%v returns, the card has %+v", n, w.shop().Voucher("CARD").Gift)
	}
	done, err := ask("back", false)
	w.ok(err)
	told, err := ask("back", true) // what would happen: the same answer again
	if w.ok(err); told.ID != done.ID || !told.Replayed || told.Dry {
		t.Errorf("%+v", told)
	}
	if n := metricOf(t, reg, "scrip_engine_returns_total"); n != 1 || w.shop().Voucher("CARD").Gift.Balance.Value != 3500 {
		t.Errorf("%v returns, the card has %+v", n, w.shop().Voucher("CARD").Gift)
	}
	_, err = w.access.UpdateProject(ctx, w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"rollback_window_seconds":1}`))
	w.ok(err)
	w.advance(5000)
	for _, dry := range []bool{true, false} {
		_, err = ask("late", dry)
		w.wants(err, wire.KeyInvalidRollbackParams)
	}
	_, err = w.access.UpdateProject(ctx, w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"rollback_window_seconds":3600}`))
	w.ok(err)
	_, err = w.orders.Rollback(ctx, w.c, r.ID, &wire.RollbackRequest{})
	w.ok(err)
	for _, dry := range []bool{true, false} {
		_, err = ask("over", dry)
		w.wants(err, wire.KeyAlreadyRolledBack)
	}
}

// Without it a dry return tells of a voucher where the return itself tells of a promotion tier.
func TestReturnDryRunReportsTier(t *testing.T) {
	w := newWorld(t, 1)
	tier := w.promotion("Dec", "", off(100, ""))[0].ID
	w.shop().Create("CODE", `{"discount":{"type":"AMOUNT","amount_off":200}}`)
	r, err := w.together("k", `,"order":{"items":[{"product_id":"mug","quantity":4,"price":500}]}`, tier, "CODE")
	w.ok(err)
	for _, dry := range []bool{true, false} {
		req := goodsOf("mug", 4, "")
		req.Dry = dry
		out, err := w.orders.Return(t.Context(), w.c, r.Parent.ID, req)
		if w.ok(err); len(out.Redemptions) != 2 || out.Redemptions[0].TierID != tier || out.Redemptions[0].VoucherID != "" || out.Redemptions[1].Code != "CODE" {
			t.Errorf("dry %v: %s", dry, jsonOf(t, out))
		}
	}
}
