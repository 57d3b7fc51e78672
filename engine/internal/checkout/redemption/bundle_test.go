package redemption_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// wantRefund returns one unit of a line with the RECOMPUTE policy.
func (w *world) wantRefund(want int64, sale *wire.RedeemResponse, line string) {
	w.Helper()
	req := bootstraptest.Decode[wire.ReturnRequest](w, `{"items":[{"line":`+line+`,"quantity":1}],"policy":"RECOMPUTE"}`)
	out, err := w.Orders.Return(w.Context(), w.Call, sale.Redemptions[0].ID, req)
	w.OK(err)
	if out.Amount != want {
		w.Errorf("refund %d, want %d", out.Amount, want)
	}
}

func TestBundleReturnsAndChanges(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("THREE", `"type":"FIXED","fixed_amount":1000,"bundle":[{"quantity":3,"of":[{"source_id":"crisps"}]}]`, "")
	w.wantTotal(wire.KeyOrderRulesViolated, "THREE", basket("a", "crisps 2 450", "nuts 1 450"))
	w.wantTotal(1450, "THREE", basket("a", "crisps 4 450"))
	w.due("550 0", "a", basket("a", "crisps 6 450"))
	w.due("-1100 0", "a", basket("a", "crisps 2 450"))

	sale := w.mustRedeem(naming("THREE"), basket("b", "crisps 4 450"))
	for _, refund := range []int64{450, 100, 450, 450} {
		w.wantRefund(refund, sale, "0")
	}

	// Units that a bundle made free do not count toward another.
	w.reusableCode("PAIR", `"type":"PERCENT","percent_off":100,"bundle":[{"quantity":1},{"quantity":2,"full_price":true}]`, "")
	w.wantTotal(wire.KeyOrderRulesViolated, "PAIR THREE", basket("c", "crisps 3 450"))
	w.wantTotal(1000, "PAIR THREE", basket("c", "crisps 4 450"))
}

func TestBundleUpdates(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("SET", `"type":"AMOUNT","amount_off":100`, "")
	for _, tc := range []struct {
		order, change string
		total         int
	}{
		{"a", `"bundle":[{"quantity":2,"of":[{"id":"cup"}]}]`, 5800},
		{"b", `"amount_off":200`, 5600},
		{"c", `"bundle":[{"quantity":2}]`, 5400},
		{"d", `"bundle":null,"effect":"APPLY_TO_ORDER"`, 5800},
	} {
		_, err := w.Vouchers.UpdateVoucher(w.Context(), w.Call, "SET", bootstraptest.Decode[wire.VoucherUpdate](w, `{"discount":{`+tc.change+`}}`))
		w.OK(err)
		w.wantTotal(tc.total, "SET", basket(tc.order, "cup 4 1000", "pot 2 1000"))
	}
}

func TestOnlyNullRemovesBundle(t *testing.T) {
	t.Parallel()
	var update wire.VoucherUpdate
	var invalid *wire.FieldError
	if err := wire.Decode([]byte(`{"discount":{"bundle":[]}}`), &update); !errors.As(err, &invalid) || invalid.Field != "discount.bundle" {
		t.Errorf("an empty list: %v", err)
	}
	// Clients and approval requests encode the removal.
	text, err := json.Marshal(wire.VoucherUpdate{Discount: &wire.Discount{Type: wire.DiscountAmount, Bundle: wire.Bundle{}}})
	var removal wire.VoucherUpdate
	if err = errors.Join(err, wire.Decode(text, &removal)); err != nil || removal.Discount.Bundle == nil {
		t.Errorf("%s does not remove the bundle: %v", text, err)
	}
}

func TestBundleMustFitUnitLimit(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	bundle := func(units int) string {
		return fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":100,"bundle":[{"quantity":%d},{"quantity":1,"full_price":true}]}}`, units)
	}
	limit := func(units int) string { return fmt.Sprintf(`"limits":[{"scope":"per_code","units":%d}]`, units) }
	rejects := func(field string) func(any, error) {
		return func(_ any, err error) {
			t.Helper()
			var invalid *wire.Error
			if !errors.As(err, &invalid) || invalid.Field != field {
				t.Errorf("got %v, want an error for %s", err, field)
			}
		}
	}
	ctx, limitError, tierError := w.Context(), rejects("limits[0].units"), rejects("action.discount.bundle")
	var sale *wire.Campaign
	for _, start := range []string{
		`{"name":"codes","voucher":{"type":"DISCOUNT_VOUCHER",` + bundle(3)[1:] + `,`,
		`{"name":"sale","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"a","action":` + bundle(3) + `}]},`,
	} {
		limitError(w.Campaigns.CreateCampaign(ctx, w.Call, bootstraptest.Decode[wire.CampaignCreate](w, start+limit(2)+`}`)))
		sale = w.Campaign(start + limit(3) + `}`)
		limitError(w.Campaigns.UpdateCampaign(ctx, w.Call, sale.ID, bootstraptest.Decode[wire.CampaignUpdate](w, `{`+limit(2)+`}`)))
	}
	rejects("voucher.discount.bundle")(w.Campaigns.UpdateCampaign(ctx, w.Call, "codes", bootstraptest.Decode[wire.CampaignUpdate](w, `{"voucher":`+bundle(4)+`}`)))

	tier, larger := sale.Promotion.Tiers[0].ID, `{"name":"b","action":`+bundle(4)+`}`
	limitError(w.Campaigns.UpdatePromotionTier(ctx, w.Call, tier, bootstraptest.Decode[wire.PromotionTierUpdate](w, `{`+limit(2)+`}`)))
	tierError(w.Campaigns.UpdatePromotionTier(ctx, w.Call, tier, bootstraptest.Decode[wire.PromotionTierUpdate](w, larger)))
	tierError(w.Campaigns.CreatePromotionTier(ctx, w.Call, sale.ID, bootstraptest.Decode[wire.PromotionTierCreate](w, larger)))

	w.Add("codes", "OWN", bundle(3))
	rejects("discount.bundle")(w.Vouchers.UpdateVoucher(ctx, w.Call, "OWN", bootstraptest.Decode[wire.VoucherUpdate](w, bundle(4))))
}
