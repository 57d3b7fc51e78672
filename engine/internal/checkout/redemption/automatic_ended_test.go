package redemption_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const withoutCodes = `"redeemables":[]`

// reportOf returns the fields with which a shop reports the item promotions of a priced order.
func reportOf(order *wire.OrderCalculated) string {
	var entries []string

	for _, offer := range order.Offers {
		shares := make([]string, len(order.Items))

		for line, item := range order.Items {
			shares[line] = "0"

			for _, adjustment := range item.Adjustments {
				if adjustment.Offer == offer.ID {
					shares[line] = fmt.Sprint(adjustment.Amount)
				}
			}
		}

		entries = append(entries, fmt.Sprintf(`{"object":%q,"id":%q,"given":{"amount":%d,"items":[%s]}}`,
			offer.Object, offer.ID, offer.Amount, strings.Join(shares, ",")))
	}

	return `"sold":true,"redeemables":[` + strings.Join(entries, ",") + `]`
}

func namingOf(order *wire.OrderCalculated) string {
	return `"redeemables":[{"object":"promotion_tier","id":"` + order.Offers[0].ID + `"}]`
}

func selectionOf(*wire.OrderCalculated) string { return automatically }

// integration is how a shop commits a sale and a change that it has priced.
type integration struct {
	sale, change func(priced *wire.OrderCalculated) string
}

var integrations = map[string]integration{
	"reported": {reportOf, reportOf},
	"named":    {namingOf, selectionOf},
	"selected": {selectionOf, selectionOf},
}

func (i integration) place(s storefront, total int64, lines string) {
	s.Helper()

	priced := s.price(total, automatically, orderOf("o", lines))
	s.sell(total, i.sale(priced.Order), orderOf("o", lines))
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)
	s.Advance(time.Second)
}

// edit previews a change and commits it.
func (i integration) edit(s storefront, wantOffers, lines string) {
	s.Helper()

	preview := s.change(wantOffers, `"dry":true`, automatically, withoutCodes, orderOf("o", lines))
	changed := s.change(wantOffers, i.change(preview.Order), orderOf("o", lines))

	if got, want := changed.DifferenceDue.Value, preview.DifferenceDue.Value; got != want {
		s.Errorf("difference due = %d, want %d as in the preview", got, want)
	}

	s.Advance(time.Second)
}

func (s storefront) editPromotion(campaign, field string) {
	s.Helper()

	_, err := s.Campaigns.UpdateCampaign(s.Context(), s.Call, campaign, bootstraptest.Decode[wire.CampaignUpdate](s, jsonObject(field)))
	s.OK(err)
}

// endings end the promotion "pots", which has granted 8.00.
var endings = map[string]func(s storefront, tier string){
	"expired": func(s storefront, _ string) {
		end := time.UnixMilli(s.Core.Clock.UnixMilli()).Add(time.Minute)
		s.editPromotion("pots", `"expiration_date":"`+end.Format(time.RFC3339)+`"`)
		s.Advance(time.Hour)
		s.promotion("next", percentOffItems(5, "lamp"))
	},
	"disabled":  func(s storefront, _ string) { s.disable("pots") },
	"exhausted": func(s storefront, _ string) { s.sell(3200, automatically, orderOf("other", "2*pot@2000")) },
	"tier deleted": func(s storefront, tier string) {
		s.OK(s.Campaigns.DeletePromotionTier(s.Context(), s.Call, tier))
	},
	"campaign deleted": func(s storefront, _ string) {
		_, err := s.Campaigns.DeleteCampaign(s.Context(), s.Call, "pots")
		s.OK(err)
	},
}

func TestChangeKeepsAnEndedPromotion(t *testing.T) {
	for name, shop := range integrations {
		for ending, end := range endings {
			t.Run(name+"/"+ending, func(t *testing.T) {
				s := newStorefront(t)
				tier := s.promotion("pots", percentOffItems(20, "pot"), campaignLimit("discount_amount", 1600))

				shop.place(s, 3650, "2*pot@2000 1*tea@450")
				end(s, tier.ID)

				shop.edit(s, "pots:800", "2*pot@2000")
				shop.edit(s, "pots:800", "3*pot@2000 1*book@900")
				shop.edit(s, "pots:400", "1*pot@2000")
			})
		}
	}
}

func TestChangeKeepsTheTermsOfAnEditedPromotion(t *testing.T) {
	for name, shop := range integrations {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			tier := s.promotion("pots", percentOffItems(20, "pot"))
			shop.place(s, 3650, "2*pot@2000 1*tea@450")

			edit := bootstraptest.Decode[wire.PromotionTierUpdate](s, `{"action":{"discount":`+percentOffItems(5, "lamp")+`}}`)
			_, err := s.Campaigns.UpdatePromotionTier(s.Context(), s.Call, tier.ID, edit)
			s.OK(err)

			shop.edit(s, "pots:800", "2*pot@2000")
			shop.edit(s, "pots:400", "1*pot@2000")
		})
	}
}

func TestChangeKeepsAPromotionThatIsNoLongerAutomatic(t *testing.T) {
	for _, name := range []string{"reported", "selected"} {
		t.Run(name, func(t *testing.T) {
			s, shop := newStorefront(t), integrations[name]
			s.promotion("pots", percentOffItems(20, "pot"))

			shop.place(s, 3650, "2*pot@2000 1*tea@450")
			s.editPromotion("pots", `"automatic":false`)

			shop.edit(s, "pots:800", "2*pot@2000")
			shop.edit(s, "pots:400", "1*pot@2000")
		})
	}
}

func TestLaterChangesKeepThePromotionOfAnAddedUnit(t *testing.T) {
	for name, shop := range integrations {
		for percent, want := range map[int]string{10: "pots:800 next:200", 30: "pots:800 next:600"} {
			t.Run(fmt.Sprint(name, "/", percent), func(t *testing.T) {
				s := newStorefront(t)
				s.promotion("pots", percentOffItems(20, "pot"))
				shop.place(s, 3650, "2*pot@2000 1*tea@450")

				s.disable("pots")
				s.promotion("next", percentOffItems(percent, "pot"))

				shop.edit(s, want, "3*pot@2000 1*tea@450")
				shop.edit(s, want, "3*pot@2000")

				s.disable("next")
				shop.edit(s, want, "4*pot@2000")
				shop.edit(s, want, "4*pot@2000 1*tea@450")
			})
		}
	}
}

func TestEndedPromotionLeavesAddedUnitsToAnotherOnTheOrder(t *testing.T) {
	for _, name := range []string{"reported", "selected"} {
		t.Run(name, func(t *testing.T) {
			s, shop := newStorefront(t), integrations[name]
			s.promotion("pots", percentOffItems(20, "pot"))
			s.promotion("kitchen", percentOffItems(10, "pot tea"))

			shop.place(s, 3605, "2*pot@2000 1*tea@450")
			s.disable("pots")

			shop.edit(s, "pots:800 kitchen:245", "3*pot@2000 1*tea@450")
			shop.edit(s, "pots:800 kitchen:200", "3*pot@2000")
		})
	}
}

func TestChangeKeepsAnEndedGift(t *testing.T) {
	s := newGiftShop(t)
	tier := s.promotion("gift", freeMug)

	report := `"sold":true,"redeemables":[{"object":"promotion_tier","id":"` + tier.ID + `","given":{"amount":800,"items":[0,800]}}]`
	s.sell(4000, report, orderOf("o", "2*pot@2000 1*mug@800"))
	s.disable("gift")

	// Connectors leave gift lines out of a preview.
	out, err := s.changeOrder("o", `"dry":true`, automatically, withoutCodes, orderOf("o", "1*pot@2000"))
	s.OK(err)

	if got := out.Order; len(got.Items) != 2 || got.TotalAmount != 2000 {
		t.Errorf("order has %d lines for %d, want the pot and the mug for 2000", len(got.Items), got.TotalAmount)
	}
}

func TestChangeRemovesANamedTier(t *testing.T) {
	for name, tc := range map[string]struct{ campaign, options string }{
		"of another campaign": {`"automatic":false`, automatically},
		"without the option":  {`"automatic":true`, `"options":{}`},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.Campaign(jsonObject(`"name":"staff","campaign_type":"PROMOTION"`, tc.campaign))
			tier := s.addTier("staff", "staff", percentOffOrder(50))
			s.sell(1000, `"redeemables":[{"object":"promotion_tier","id":"`+tier.ID+`"}]`, orderOf("o", "1*pot@2000"))

			if got := s.change("", tc.options, withoutCodes).Order.TotalAmount; got != 2000 {
				t.Errorf("total = %d, want 2000", got)
			}
		})
	}
}

func TestRepeatingAChangeCostsNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))

	for run := range 10 {
		s := newStorefront(t)
		price, quantity := 50+random.IntN(3000), 1+random.IntN(5)
		shop := integrations[[]string{"reported", "selected"}[run%2]]

		cart := func() string { return orderOf("o", fmt.Sprintf("%d*pot@%d", quantity, price)) }
		preview := func() *wire.RedeemResponse {
			out, err := s.changeOrder("o", `"dry":true`, automatically, withoutCodes, cart())
			s.OK(err)

			return out
		}

		s.promotion("week 0", percentOffItems(5+random.IntN(60), "pot"))
		priced := s.validateAll(automatically, cart()).Order
		s.sell(priced.TotalAmount, shop.sale(priced), cart())

		for week := range 3 {
			s.Advance(time.Second)
			s.disable(fmt.Sprint("week ", week))
			s.promotion(fmt.Sprint("week ", week+1), percentOffItems(5+random.IntN(60), "pot"))
			quantity += 1 + random.IntN(3)

			changed, err := s.changeOrder("o", shop.change(preview().Order), cart())
			s.OK(err)

			if got, want := preview().Order.TotalAmount, changed.Order.TotalAmount; got != want {
				t.Errorf("run %d, week %d: repeated total = %d, want %d", run, week, got, want)
			}
		}
	}
}
