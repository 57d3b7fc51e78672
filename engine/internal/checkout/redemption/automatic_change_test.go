package redemption_test

import (
	"testing"
	"time"
)

func TestChangeMovesAlongALadder(t *testing.T) {
	for name, tc := range map[string]struct{ low, high string }{
		"order": {amountOffOrder(600), amountOffOrder(2400)},
		"items": {percentOffItems(10, "a"), percentOffItems(20, "a")},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.promotion("low", tc.low, `"exclusive":true`, campaignLimit("redemptions", 1))
			s.addTier("low", "high", tc.high, s.minimum(10000))
			one, two := orderOf("o", "1*a@6000"), orderOf("o", "2*a@6000")

			s.sell(5400, automatically, one)
			s.change("high:2400", automatically, two)
			s.PutOrder(`{"source_id":"o","status":"PAID"}`)

			s.Advance(time.Second)
			s.addTier("low", "later", amountOffOrder(2000))

			if got := s.change("low:600", automatically, one).DifferenceDue.Value; got != -4200 {
				t.Errorf("difference due = %d, want -4200", got)
			}

			s.wantUsed("low", 1)
		})
	}
}

func TestPaidOrderMovesUpTheLadderOfItsSale(t *testing.T) {
	s := newStorefront(t)
	s.promotion("low", amountOffOrder(500))
	s.addTier("low", "high", amountOffOrder(1500), s.minimum(10000))

	s.sell(5500, automatically, orderOf("o", "1*a@6000"))
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)
	s.change("high:1500", automatically, orderOf("o", "2*a@6000"))
}

func TestAddedUnitGetsTheNextBestPromotion(t *testing.T) {
	s := newStorefront(t)
	s.promotion("units", percentOffItems(50, "a"), campaignLimit("units", 3))
	s.promotion("budget", percentOffItems(20, "a"), campaignLimit("discount_amount", 500))
	s.promotion("tenth", percentOffItems(10, "a"))

	s.sell(3100, automatically, orderOf("o", "5*a@1000"))
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)

	s.change("units:1500 budget:400 tenth:100", automatically, orderOf("o", "6*a@1000"))
	s.change("units:1500 budget:400 tenth:100", automatically, orderOf("o", "6*a@1000"))
	s.change("units:1500 budget:400 tenth:200", automatically, orderOf("o", "7*a@1000"))
	s.change("units:1500 budget:400 tenth:0", automatically, orderOf("o", "5*a@1000"))
	s.wantUsed("budget", 400)
}
