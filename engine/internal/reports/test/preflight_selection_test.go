package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const teaAndCup = `{"items":[{"source_id":"tea","price":1000,"quantity":1},{"source_id":"cup","price":1000,"quantity":1}]}`

func percentOffItems(percent int, products ...string) string {
	return fmt.Sprintf(`{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"%s"}]}`,
		percent, strings.Join(products, `"},{"source_id":"`))
}

func automaticTiers(discounts ...string) string {
	var tiers []string
	for _, discount := range discounts {
		tiers = append(tiers, `{"name":"tier","action":{"discount":`+discount+`}}`)
	}

	return `"campaign_type":"PROMOTION","automatic":true,"promotion":{"tiers":[` + strings.Join(tiers, ",") + `]}`
}

// totalAfterLaunch starts a draft, and returns checkout's total for teaAndCup.
func (w *world) totalAfterLaunch(draft *wire.Campaign) int64 {
	w.Helper()

	_, err := w.Campaigns.SetCampaignEnabled(w.Context(), w.Call, draft.ID, true)
	w.OK(err)

	req := bootstraptest.Decode[wire.ExplainRequest](w, `{"options":{"automatic_promotions":true},"order":`+teaAndCup+`}`)
	if draft.CampaignType != wire.CampaignPromotion {
		req.Redeemables = []wire.Redeemable{{Object: wire.ObjectVoucher, ID: w.Add(draft.ID, "CODE", `{}`).Code}}
	}

	out, err := w.Redemption.Explain(w.Context(), w.Call, req)
	w.OK(err)

	return out.Order.TotalAmount
}

func TestPreflightUsesTheSelectionOfCheckout(t *testing.T) {
	const (
		tenPercent = `{"type":"PERCENT","percent_off":10}`
		code       = `"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + tenPercent + `}`
		exclusive  = `,"exclusive":true`
	)

	for name, tc := range map[string]struct {
		draft              string
		discount, together int64
		reason             string
	}{
		"outbid":         {automaticTiers(percentOffItems(20, "tea")), 0, 0, wire.LostOutbid},
		"tie":            {automaticTiers(percentOffItems(25, "tea")), 0, 0, wire.LostOutbid},
		"wins":           {automaticTiers(percentOffItems(30, "tea")), 300, 0, ""},
		"wins one line":  {automaticTiers(percentOffItems(20, "tea", "cup")), 200, 450, ""},
		"two tiers":      {automaticTiers(percentOffItems(2, "cup"), percentOffItems(5, "cup")), 50, 300, ""},
		"whole order":    {automaticTiers(tenPercent), 175, 425, ""},
		"exclusive":      {automaticTiers(tenPercent) + exclusive, 0, 0, wire.LostExcluded},
		"code":           {code, 175, 425, ""},
		"exclusive code": {code + exclusive, 0, 0, wire.LostExcluded},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			w.Campaign(`{"name":"running",` + automaticTiers(percentOffItems(25, "tea"), percentOffItems(1, "tea")) + `}`)
			draft := w.Campaign(`{"name":"draft","draft":true,` + tc.draft + `}`)

			cart := w.preview("draft", `{"orders":[`+teaAndCup+`]}`).Carts[0]
			if cart.DiscountAmount != tc.discount || cart.Reason != tc.reason {
				t.Errorf("discount = %d (%q), want %d (%q)", cart.DiscountAmount, cart.Reason, tc.discount, tc.reason)
			}

			if tc.reason != "" && !slices.Equal(cart.LostTo, []string{"running"}) {
				t.Errorf("lost to %v, want running", cart.LostTo)
			}

			if len(cart.Meets) != 1 {
				t.Fatalf("overlaps = %d, want 1", len(cart.Meets))
			}

			if got := cart.Meets[0].Together.Or(0); got != tc.together {
				t.Errorf("together = %d, want %d", got, tc.together)
			}

			if want := w.totalAfterLaunch(draft); cart.TotalAmount.Value != want {
				t.Errorf("total = %d, want %d", cart.TotalAmount.Value, want)
			}
		})
	}
}

func TestPreflightSelectsWithUnsavedChanges(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"tea",` + automaticTiers(percentOffItems(25, "tea")) + `}`)
	w.Campaign(`{"name":"cup",` + automaticTiers(percentOffItems(20, "cup")) + `}`)
	w.sharedOffer("HALF", `{"type":"PERCENT","percent_off":50}`, "")

	cart := w.preview("cup", `{"orders":[`+teaAndCup+`]}`).Carts[0]
	if withCode := cart.Meets[0].TotalAmount.Value; cart.DiscountAmount != 200 || withCode != 775 {
		t.Errorf("discount = %d and total with the code = %d, want 200 and 775", cart.DiscountAmount, withCode)
	}

	cart = w.preview("cup", `{"changes":{"exclusive":true},"orders":[`+teaAndCup+`]}`).Carts[0]
	if cart.Reason != wire.LostExcluded {
		t.Errorf("reason = %q, want %q", cart.Reason, wire.LostExcluded)
	}
}
