package loyalty

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const lateCart = `"customer":{"source_id":"ann"},"options":{"automatic_promotions":true},"session":{"key":"o","paying":true},
	"order":{"source_id":"o","items":[{"product_id":"coat","price":20000,"quantity":1}]}`

func (p *payer) lateRequest(fields string) *wire.RedeemRequest {
	p.Helper()

	req := new(wire.RedeemRequest)
	p.OK(req.Decode([]byte("{" + lateCart + "," + fields + "}")))

	return req
}

// quote reserves the card with a reward, and returns the fields that send the quote back.
func (p *payer) quote(reward string) string {
	p.Helper()

	redeemables := fmt.Sprintf(`"redeemables":[{"object":"voucher","id":%q,"reward":{%s}}]`, p.card, reward)

	var out wire.ValidationResponse
	p.OK(p.Redemption.Validate(p.Context(), p.Call, p.lateRequest(redeemables), &out))

	quote, err := json.Marshal(out.Order)
	p.OK(err)

	return redeemables + `,"sold":true,"quote":` + string(quote)
}

// credits returns the fields of a report in which the card paid an amount.
func (p *payer) credits(amount int) string {
	return fmt.Sprintf(`"sold":true,"redeemables":[{"object":"voucher","id":%q,"gift":{"credits":%d}}]`, p.card, amount)
}

// report sends a sale twice, and checks its over-limit amount and the card's balance.
func (p *payer) report(fields string, excess, balance int64) *wire.RedeemResponse {
	p.Helper()

	var out *wire.RedeemResponse

	for range 2 {
		out = new(wire.RedeemResponse)
		p.OK(p.Redemption.Redeem(p.Context(), p.Keyed("payment"), p.lateRequest(fields), out))

		var listed int64
		for _, entry := range out.BeyondLimit {
			listed += entry.Amount
		}

		if listed != excess {
			p.Errorf("over-limit amount = %d, want %d", listed, excess)
		}

		p.Ledger(p.card, balance)
	}

	return out
}

// halveRate makes 100 points worth 10.00.
func (p *payer) halveRate() {
	p.Helper()

	edit := bootstraptest.Decode[wire.RewardPut](p, `{"parameters":{"coin":{"exchange_ratio":"10","points_ratio":"100"}}}`)
	_, err := p.loyalty.UpdateReward(p.Context(), p.Call, p.reward, edit)
	p.OK(err)
}

func TestLatePaymentSpendsTheQuotedPoints(t *testing.T) {
	tests := []struct {
		name, points string
		balance      int64
	}{{"some", `,"points":200`, 400}, {"all", "", 100}}

	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			p := newPayer(t)
			sale := p.quote(`"id":"` + p.reward + `"` + tt.points)

			p.Advance(time.Hour)
			p.halveRate()
			p.give(p.card, 100)

			out := p.report(sale, 0, tt.balance)

			_, err := p.Orders.Return(p.Context(), p.Call, out.Parent.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "coat"}}})
			p.OK(err)
			p.Ledger(p.card, 600)
		})
	}
}

func TestLatePaymentSpendsThePointsThatAreLeft(t *testing.T) {
	p := newPayer(t)
	sale := p.quote(`"id":"` + p.reward + `","points":200`)

	p.Advance(time.Hour)
	p.give(p.card, -450)

	if out := p.report(sale, 3000, 0); out.Order.TotalAmount != 16000 {
		t.Errorf("total = %d, want 16000", out.Order.TotalAmount)
	}
}

func TestLatePaymentSpendsPointsBesideAnExclusivePromotion(t *testing.T) {
	p := newPayer(t)
	p.Campaign(`{"name":"sole","campaign_type":"PROMOTION","automatic":true,"exclusive":true,
		"promotion":{"tiers":[{"name":"sole","action":{"discount":{"type":"PERCENT","percent_off":10}}}]}}`)

	sale := p.quote(`"id":"` + p.reward + `","points":200`)

	p.Advance(time.Hour)
	p.halveRate()
	p.report(sale, 0, 300)
}

func TestLatePaymentSpendsPointsThatPayNothing(t *testing.T) {
	p := &payer{world: newWorld(t, 1)}
	p.card = p.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
	p.give(p.card, 500)

	sale := p.quote(`"points":120`)
	p.priced(`"parameters":{"coin":{"exchange_ratio":"20","points_ratio":"100"}}`, "") // too late for the quote

	p.Advance(time.Hour)
	p.Campaign(`{"name":"new","campaign_type":"PROMOTION","automatic":true,
		"promotion":{"tiers":[{"name":"new","action":{"discount":{"type":"PERCENT","percent_off":10}}}]}}`)

	if out := p.report(sale, 0, 380); out.Order.TotalAmount != 20000 {
		t.Errorf("total = %d, want 20000", out.Order.TotalAmount)
	}
}

func TestReportedCreditsOfALoyaltyCardAreMoney(t *testing.T) {
	const otherRate = `"parameters":{"coin":{"exchange_ratio":"40","points_ratio":"100"}}`

	t.Run("current rate", func(t *testing.T) {
		p := newPayer(t)
		p.report(p.credits(4001), 0, 299)
	})

	t.Run("rate of the session", func(t *testing.T) {
		p := newPayer(t)
		p.quote(`"id":"` + p.reward + `","points":200`)
		p.halveRate()
		p.report(p.credits(4000), 0, 300)
	})

	t.Run("reward of the session", func(t *testing.T) {
		p := newPayer(t)
		p.quote(`"id":"` + p.priced(otherRate, "") + `","points":100`)
		p.report(p.credits(4000), 0, 400)
	})

	t.Run("unknown reward", func(t *testing.T) {
		p := newPayer(t)
		p.priced(otherRate, "")
		p.report(p.credits(4000), 4000, 500)
	})
}
