package campaigns_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestStoreSaleWithAutomaticPromotions(t *testing.T) {
	const selection = `{"automatic_promotions":true,"in_store":true}`

	for _, tc := range []struct {
		name, options string
		logs, tiers   int
		selects       bool
	}{
		{"without the option", `{}`, 1, 2, false},
		{"with the option", selection, 1, 1, true},
		{"several logs", selection, 4, 2, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := newWorld(t, tc.logs)

			for amount, flags := range map[int]string{100: `"in_store":true`, 200: `"in_store":true,"automatic":true`, 400: `"automatic":true`} {
				w.Campaign(fmt.Sprintf(`{"name":"off%d",%s,"campaign_type":"PROMOTION",
					"promotion":{"tiers":[{"name":"tier","action":{"discount":{"type":"AMOUNT","amount_off":%[1]d}}}]}}`, amount, flags))
			}

			var sale wire.RedeemRequest
			w.OK(sale.DecodeSale([]byte(`{"order":{"amount":1000},"options":` + tc.options + `}`)))

			out, err := w.Qualification.StorePromotions(t.Context(), w.Call, &sale)
			w.OK(err)

			if len(out.Promotions) != tc.tiers || out.AutomaticPromotions != tc.selects {
				t.Fatalf("tiers = %d, selects = %t, want %d and %t", len(out.Promotions), out.AutomaticPromotions, tc.tiers, tc.selects)
			}

			sale.Options.AutomaticPromotions = out.AutomaticPromotions
			for _, tier := range out.Promotions {
				sale.Redeemables = append(sale.Redeemables, wire.Redeemable{Object: tier.Object, ID: tier.ID})
			}

			var priced wire.ValidationResponse
			w.OK(w.Redemption.Validate(t.Context(), w.Call, &sale, &priced))

			if priced.Order.TotalAmount != 700 {
				t.Errorf("total = %d, want 700", priced.Order.TotalAmount)
			}
		})
	}
}
