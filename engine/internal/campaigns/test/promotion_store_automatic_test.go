package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestStoreSaleWithAutomaticPromotions(t *testing.T) {
	const selection = `{"automatic_promotions":true,"in_store":true}`

	type promotion struct {
		flags     string
		amountOff int
	}
	listed := promotion{`"in_store":true`, 100}
	automatic := promotion{`"in_store":true,"automatic":true`, 200}
	online := promotion{`"automatic":true`, 400}

	for _, tc := range []struct {
		name, options string
		promotions    []promotion
		tiers         int
		selects       bool
		total         int64
	}{
		{"without the option", `{}`, []promotion{listed, automatic, online}, 2, false, 700},
		{"with the option", selection, []promotion{listed, automatic, online}, 1, true, 700},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := newWorld(t, 1)

			for _, p := range tc.promotions {
				w.Campaign(fmt.Sprintf(`{"name":"off%d",%s,"campaign_type":"PROMOTION",
					"promotion":{"tiers":[{"name":"tier","action":{"discount":{"type":"AMOUNT","amount_off":%[1]d}}}]}}`, p.amountOff, p.flags))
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

			if priced.Order.TotalAmount != tc.total {
				t.Errorf("total = %d, want %d", priced.Order.TotalAmount, tc.total)
			}
		})
	}
}
