package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestBestDeal(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.exclusiveCode("STAFF") // 30%
	for _, percent := range []int{10, 20, 25, 40} {
		w.reusableCode(fmt.Sprint("P", percent), fmt.Sprint(`"type":"PERCENT","percent_off":`, percent), "")
	}
	w.reusableCode("BIG", `"type":"PERCENT","percent_off":90`, `{"name":"order.amount","conditions":{"$more_than":[50000]}}`)
	w.Create("ONCE", `{"discount":{"type":"PERCENT","percent_off":50},"redemption":{"quantity":1}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)

	w.wantTotal(7000, "P10 P20 STAFF", cartOf("a", 10000))
	w.wantTotal(notStackable, "P40 P25", cartOf("a", 10000)) // codes on the order stay
	w.wantTotal(6000, "STAFF P20 P25", cartOf("b", 10000))
	w.wantTotal(5000, "STAFF BIG CARD P40", cartOf("c", 10000))
	w.wantTotal(5000, "STAFF ONCE", cartOf("d", 10000))
	w.wantTotal(5000, "STAFF ONCE", cartOf("d", 10000)) // a retry
	w.wantTotal(7000, "STAFF ONCE", cartOf("e", 10000))

	w.patchPricing(&catalog.UpdateProject{Stacking: catalog.StackingPatch{Applicable: catalog.Set[int64](1)}})
	sale := w.Campaign(`{"name":"Sale","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"Sale","action":{"discount":{"type":"PERCENT","percent_off":30}}}]}}`)
	out := w.mustRedeem(`"redeemables":[{"object":"voucher","id":"P10"},{"object":"promotion_tier","id":"`+sale.Promotion.Tiers[0].ID+`"}]`, cartOf("f", 10000))
	if out.Order.TotalAmount != 7000 || len(out.Skipped) != 1 || out.Skipped[0].Result.Details.Key != wire.SkipLimit {
		t.Errorf("a code before a better promotion: %s", jsonOf(t, out))
	}

	w.patchPricing(&catalog.UpdateProject{Stacking: catalog.StackingPatch{Conflict: catalog.Clear[string]()}})
	w.wantTotal(9000, "P10 P40", cartOf("g", 10000))
}

// Amounts off add up, so the best deal must equal the best of all subsets that combine.
func TestPropertyBestDealMatchesExhaustiveSearch(t *testing.T) {
	t.Parallel()
	rng := suite.Rand(t)
	w := newWorld(t, 1)
	w.exclusiveCode("STAFF")
	codes := []string{"STAFF"}
	for i, category := range []string{"sale", "sale", "joint", "plain", "plain"} {
		codes = append(codes, fmt.Sprint("CODE", i))
		w.Create(codes[i+1], fmt.Sprintf(`{"category":%q,"discount":{"type":"AMOUNT","amount_off":%d}}`, category, 500+rng.IntN(2500)))
	}
	for range 6 {
		w.patchPricing(&catalog.UpdateProject{Stacking: catalog.StackingPatch{
			Applicable: catalog.Set(1 + rng.Int64N(3)), PerCategory: catalog.Set(1 + rng.Int64N(2)),
			Conflict:            catalog.Set(wire.ConflictBestDeal),
			ExclusiveCategories: catalog.Set([]string{"sale"}), JointCategories: catalog.Set([]string{"joint"}),
		}})
		rng.Shuffle(len(codes), func(i, k int) { codes[i], codes[k] = codes[k], codes[i] })
		want := int64(10000)
		for set := 1; set < 1<<len(codes); set++ {
			var subset []string
			for i, code := range codes {
				if set&(1<<i) != 0 {
					subset = append(subset, code)
				}
			}
			if out := w.validateAll(naming(subset...), cartOf("a", 10000)); len(out.Skipped) == 0 {
				want = min(want, out.Order.TotalAmount)
			}
		}
		if got := w.validateAll(naming(codes...), cartOf("a", 10000)).Order.TotalAmount; got != want {
			t.Errorf("%v: total %d, want %d", codes, got, want)
		}
	}
}

func TestBestDealHonorsReservation(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Campaign(`{"name":"flash","exclusive":true,"limits":[{"scope":"per_campaign","units":1}],
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + everyItemFree + `,"redemption":{"quantity":null}}}`)
	w.Add("flash", "FLASH", `{}`)
	w.reusableCode("P40", `"type":"PERCENT","percent_off":40`, "")
	w.Create("ONCE", `{"discount":{"type":"PERCENT","percent_off":5},"redemption":{"quantity":1}}`)
	cart := cartOf("a", 1000, 1000, 1000) + saleSession("a")
	w.validateAll(naming("FLASH", "P40"), cart)
	w.wantTotal(0, "FLASH", cartOf("b", 1000))
	w.wantTotal(950, "ONCE", cartOf("c", 1000))
	w.wantTotal(wire.KeyQuantityExceeded, "ONCE P40", cart) // these do not conflict
	w.wantTotal(1800, "FLASH P40", cart)
}
