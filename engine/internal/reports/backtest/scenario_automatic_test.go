package backtest

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const (
	automatic      = `,"automatic":true`
	automaticDraft = automatic + `,"draft":true`
	withSelection  = `{"automatic_promotions":true}`
	linesHeader    = "Order,Date,SKU,Quantity,Unit price\n"
)

func percentOn(percent int, skus ...string) string {
	targets := `{"source_id":"` + strings.Join(skus, `"},{"source_id":"`) + `"}`

	return fmt.Sprintf(`{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS","applicable_to":[%s]}`, percent, targets)
}

func TestLivePromotionsCompete(t *testing.T) {
	const orders = linesHeader + `1,2025-03-03,tea,1,100.00
2,2025-03-04,cup,1,100.00
3,2025-03-05,pot,1,100.00
4,2025-03-06,tea,1,100.00
`
	w := newWorld(t)
	onTea := w.promotion(automatic, percentOn(20, "tea"))
	w.promotion(automatic, percentOn(40, "cup"))

	for _, notLive := range []string{"", automaticDraft, automatic + `,"start_date":"2099-01-01"`} {
		w.promotion(notLive, percentOn(90, "tea"))
	}

	tested := w.promotion(automaticDraft+budget(5000), percentOn(30, "tea", "cup"))
	alone := w.backtest(tested, `{}`, orders)
	w.equal("net cost without the option", alone.Report.NetCost, 3000)

	b := w.backtest(tested, withSelection, orders)
	w.equal("outcomes", w.outcomes(b.ID), "3000 not_combinable order_rules_violated budget_exceeded")
	w.equal("costs", []int64{b.Report.GrossCost, b.Report.NetCost}, "[3000 1000]")
	w.equal("affected promotions", len(b.Report.Competitors), 1)

	displaced := b.Report.Competitors[0]
	w.equal("displaced", []any{displaced.CampaignID, displaced.CostWithout, displaced.CostWith}, []any{onTea, 4000, 2000})

	unlimited := w.promotion(automaticDraft, percentOn(30, "tea", "cup"))
	named := w.backtest(unlimited, `{"automatic_promotions":true,"with":["`+onTea+`"]}`, orders)
	w.equal("outbid", w.outcomes(named.ID), "3000 not_combinable order_rules_violated 3000")
	w.equal("a live promotion that is also named", len(named.Report.Competitors), 1)

	w.equal("outdated by a draft", w.get(b.ID).Outdated, false)
	w.promotion(automatic, tenPercent)
	w.equal("outdated by a live promotion", []bool{w.get(b.ID).Outdated, w.get(alone.ID).Outdated}, "[true false]")
}

func TestSalesPrecedeTheOtherOffers(t *testing.T) {
	const orders = linesHeader + "1,2025-03-03,lace,10,0.95\n1,2025-03-03,shoe,1,100.00\n1,2025-03-03,cap,1,20.00\n"

	w := newWorld(t)
	w.promotion(automatic, percentOn(10, "shoe"))

	sale := w.promotion(automaticDraft+`,"sale":true`, percentOn(30, "lace"), percentOn(30, "shoe"))
	r := w.backtest(sale, withSelection, orders).Report
	w.equal("costs of both tiers", []int64{r.GrossCost, r.NetCost}, "[3290 2990]")

	code := w.draft(`{"type":"PERCENT","percent_off":10,"exclude_sale_items":true}`, w.rule("order.amount", "$less_than", 10000))
	r = w.backtest(code, `{"automatic_promotions":true,"with":["`+sale+`"]}`, orders).Report
	w.equal("a code at sale prices", r.GrossCost, 200)
}

func TestFreeShippingFollowsACode(t *testing.T) {
	const orders = linesHeader + "1,2025-03-03,coat,1,60.00\n1,2025-03-03,prod_5h1pp1ng,1,5.00\n" +
		"2,2025-03-03,cap,1,20.00\n2,2025-03-03,prod_5h1pp1ng,1,5.00\n"

	w := newWorld(t)
	code := w.draft(`{"type":"PERCENT","percent_off":10}`, w.rule("order.amount", "$more_than", 5000))
	shipping := w.promotion(automatic+w.rule("order.applied_campaigns", "$in", code), percentOn(100, "prod_5h1pp1ng"))

	r := w.backtest(code, withSelection, orders).Report
	w.equal("costs of the code", []int64{r.GrossCost, r.NetCost}, "[600 1100]")

	w.equal("shipping without the code", w.backtest(shipping, withSelection, orders).Report.GrossCost, 0)
	w.equal("shipping with it", w.backtest(shipping, `{"automatic_promotions":true,"with":["`+code+`"]}`, orders).Report.GrossCost, 500)
}

func TestBundlesOfTheSameSKU(t *testing.T) {
	const orders = linesHeader + "1,2025-03-03,tea,1,10.00\n1,2025-03-03,mint,3,4.00\n"

	w := newWorld(t)
	pairs := w.promotion(automaticDraft, `{"type":"PERCENT","percent_off":50,"bundle":[{"quantity":2}],"same":"SKU"}`)
	w.equal("cost", w.backtest(pairs, withSelection, orders).Report.GrossCost, 400)
}

func TestMoreLivePromotionsThanCodes(t *testing.T) {
	w := newWorld(t)
	order := linesHeader

	for i := range 70 {
		w.promotion(automatic, percentOn(50, fmt.Sprint("sku", i)))
		order += fmt.Sprintf("1,2025-03-03,sku%d,1,10.00\n", i)
	}

	r := w.backtest(w.draft(tenPercent, ""), withSelection, order).Report
	w.equal("a code after 70 promotions", []int64{r.GrossCost, r.NetCost}, "[3500 3500]")

	other := w.draft(tenPercent, "")
	r = w.backtest(w.draft(amountOff(40000), `,"exclusive":true`), `{"automatic_promotions":true,"with":["`+other+`"]}`, order).Report
	w.equal("an exclusive code", []any{r.GrossCost, r.NetCost, len(r.Competitors)}, []int{40000, 1500, 1 + livePromotionsShown})
}

func (w *world) randomPromotion(rng *rand.Rand) string {
	tier := func() string {
		return pick(rng, percentOn(5+rng.IntN(40), "tea", "cup"), percentOn(5+rng.IntN(40), "cup", "pot"), amountOff(100+rng.IntN(900)))
	}

	terms := pick(rng, "", budget(2000+rng.IntN(9000))) + pick(rng, "", "", w.minimum(6000)) + pick(rng, "", "", "", `,"exclusive":true`)

	return w.promotion(automatic+terms, tier(), tier())
}

// automaticCheckout redeems a random order with a code. It returns its CSV rows and each campaign's
// discount.
func (w *world) automaticCheckout(rng *rand.Rand, code string) (rows string, discounts map[string]int64) {
	order := wire.Order{SourceID: w.name()}

	for _, sku := range []string{"tea", "cup", "pot"}[rng.IntN(2) : 2+rng.IntN(2)] {
		quantity, price := 1+rng.Int64N(3), 100+rng.Int64N(3000)
		order.Items = append(order.Items, wire.OrderItem{SourceID: sku, Quantity: wire.Some(quantity), Price: wire.Some(price)})
		rows += fmt.Sprintf("%s,%s,%s,%d,%d.%02d\n", order.SourceID, w.Clock.Now().Format(time.RFC3339), sku, quantity, price/100, price%100)
	}

	var out wire.RedeemResponse
	w.OK(w.Redemption.Redeem(w.Context(), w.Call, &wire.RedeemRequest{
		Order:       &order,
		Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}},
		Options:     wire.Options{AutomaticPromotions: true, ApplicationMode: wire.ModePartial},
	}, &out))

	discounts = map[string]int64{}

	for _, r := range out.Redemptions {
		campaign := code
		if r.PromotionTier != nil {
			campaign = r.PromotionTier.CampaignID
		}

		discounts[campaign] = r.Order.TotalAppliedDiscountAmount
	}

	return rows, discounts
}

func TestPropertyBacktestMatchesAutomaticCheckout(t *testing.T) {
	rng := suite.Rand(t)

	for round := range suite.Size(3, 20) {
		own := rand.New(rand.NewPCG(rng.Uint64(), 0))
		t.Run(fmt.Sprint(round), func(t *testing.T) { newWorld(t).compareWithAutomaticCheckout(own) })
	}
}

func (w *world) compareWithAutomaticCheckout(rng *rand.Rand) {
	const code = "CODE"
	w.Campaign(`{"name":"CODE","voucher":{"type":"DISCOUNT_VOUCHER","discount":` + tenPercent + `,"redemption":{"quantity":null}}` + budget(5000) + `}`)
	w.Add(code, code, `{}`)

	requests := map[string]string{code: withSelection}
	for range 4 {
		requests[w.randomPromotion(rng)] = `{"automatic_promotions":true,"with":["CODE"]}`
	}

	file, want := linesHeader, map[string][]int64{}

	for range 25 {
		w.Advance(time.Hour)

		rows, discounts := w.automaticCheckout(rng, code)
		file += rows

		for campaign := range requests {
			want[campaign] = append(want[campaign], discounts[campaign])
		}
	}

	for campaign, request := range requests {
		var got []string
		for _, row := range w.rows(w.backtest(campaign, request, file).ID) {
			got = append(got, row[4])
		}

		w.equal("discounts of "+campaign, got, want[campaign])
	}
}
