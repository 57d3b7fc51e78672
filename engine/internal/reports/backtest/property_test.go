package backtest

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func pick[T any](rng *rand.Rand, values ...T) T { return values[rng.IntN(len(values))] }

// randomCampaign creates a running campaign or promotion, and returns its ID and redeemable.
func (w *world) randomCampaign(rng *rand.Rand) (string, wire.Redeemable) {
	const onTea = `"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"tea"}]}`
	discount := pick(rng, amountOff(100+rng.IntN(3000)),
		fmt.Sprintf(`{"type":"PERCENT","percent_off":%d.5,"amount_limit":2500}`, rng.IntN(40)),
		`{"type":"PERCENT","percent_off":33,`+onTea, `{"type":"FIXED","fixed_amount":999,`+onTea,
		`{"type":"UNIT","unit_off":1,"unit_type":"cup","effect":"ADD_MISSING_ITEMS","product":{"price":450}}`)
	var limits []string
	for _, scope := range []string{"per_campaign", "per_customer_per_campaign"} {
		if rng.IntN(3) > 0 {
			measure := pick(rng, `"redemptions":%d`, `"discount_amount":%d999`, `"order_amount":%d0000`)
			limits = append(limits, fmt.Sprintf(`{"scope":%q,%s`+measure+`}`, scope, pick(rng, "", "", `"period":"day",`, `"period":"week",`), 3+rng.IntN(5)))
		}
	}
	rule := pick(rng, [][3]any{
		{"order.amount", "$more_than_or_equal", 1 + rng.IntN(9000)}, {"order.items.any", "$is", "cup"}, {"order.items.price_any", "$more_than", 2000},
		{"customer.first_order", "$is", true}, {"customer.orders.amount", "$more_than", 9000}, {"customer.redemptions.count", "$less_than", 2},
		{"campaign.orders.amount_discounted.weekly", "$less_than_or_equal", 5000}, {"order.amount", "$more_than", 1},
	}...)
	more := `,"limits":[` + strings.Join(limits, ",") + `]` + w.rule(rule[0].(string), rule[1].(string), rule[2]) +
		pick(rng, "", "", `,"validity_day_of_week":[1,2,4,6]`, `,"time_zone":"Asia/Tokyo"`)
	w.Log(discount, more, rule)
	if rng.IntN(2) == 0 {
		id := w.promotion(more, discount)
		v := w.Core.Catalog.View()
		stored, _ := v.CampaignByRef(w.Call.Caller.Project, id)
		tiers, _ := w.service.promotionOffers(v, stored.Ordinal)
		return id, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: tiers[0][0]}
	}
	name := w.name()
	w.Campaign(fmt.Sprintf(`{"name":%q,"voucher":{"type":"DISCOUNT_VOUCHER","discount":%s,"redemption":{"quantity":%s}}%s}`,
		name, discount, pick(rng, "null", "9", `null,"per_customer":2`), more))
	w.Add(name, name, `{}`)
	return name, wire.Redeemable{Object: wire.ObjectVoucher, ID: name}
}

// checkout redeems a code on a random order and stores the order as paid. It returns the order's
// CSV rows and its outcome.
func (w *world) checkout(rng *rand.Rand, code wire.Redeemable, customer string) (rows, outcome string) {
	o := wire.Order{SourceID: w.name(), Status: wire.OrderPaid}
	for _, sku := range []string{"tea", "cup", "pot"}[rng.IntN(2) : 2+rng.IntN(2)] {
		quantity, price := 1+rng.Int64N(3), 100+rng.Int64N(3000)
		o.Items = append(o.Items, wire.OrderItem{SourceID: sku, Quantity: wire.Some(quantity), Price: wire.Some(price)})
		rows += fmt.Sprintf("%s,%s,%s,%s,%d,%d.%02d\n", o.SourceID, w.Clock.Now().Format(time.RFC3339), customer, sku, quantity, price/100, price%100)
	}
	req := &wire.RedeemRequest{Redeemables: []wire.Redeemable{code}, Order: &o}
	if customer != "" {
		req.Customer = &wire.Customer{SourceID: customer}
	}
	var out wire.RedeemResponse
	outcome = bootstraptest.KeyOf(w.Redemption.Redeem(w.Context(), w.Call, req, &out))
	if outcome == "" {
		outcome = fmt.Sprint(out.Order.TotalAppliedDiscountAmount)
	}
	_, err := w.Orders.PutOrder(w.Context(), w.Call, &wire.OrderPut{Order: o, Customer: req.Customer})
	w.OK(err)
	return rows, outcome
}

// Each order must get the same discount or decline from a backtest as from a real engine, whether it
// is read from the project or from a file in any sequence.
func TestPropertyBacktestMatchesRedemptions(t *testing.T) {
	w := newWorld(t, bootstraptest.InZone("Europe/Berlin"))
	rng := suite.Rand(t)
	for round := range suite.Size(8, 40) {
		campaign, code := w.randomCampaign(rng)
		period := fmt.Sprintf(`{"from":%q}`, wire.Time(w.Clock.UnixMilli()+1))
		var rows, want []string
		for range 25 {
			w.Advance(time.Duration(1+rng.IntN(12*60)) * time.Minute)
			row, outcome := w.checkout(rng, code, pick(rng, "", fmt.Sprint("a", round), fmt.Sprint("b", round), fmt.Sprint("c", round), w.name()))
			rows, want = append(rows, row), append(want, outcome)
		}
		if round%2 == 1 {
			rng.Shuffle(len(rows), func(i, k int) { rows[i], rows[k] = rows[k], rows[i] })
		}
		for _, file := range []string{"", "Order,Date,Customer ID,SKU,Quantity,Unit price\n" + strings.Join(rows, "")} {
			b := w.backtest(campaign, period, file)
			w.equal(b.Source, w.outcomes(b.ID), strings.Join(want, " "))
		}
	}
}
