package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Each code adds a free jacket to the line of a purchased one, and the customer returns one jacket.
func TestReturnOfAFreeUnitLeavesThePurchasedOne(t *testing.T) {
	order := orderOf("o", "1*jacket@6000")

	checks := map[string]func(s storefront, remaining int64){
		"card": func(s storefront, remaining int64) {
			s.Create("CARD", `{"gift":{"amount":10000}}`)
			s.sell(0, withCodes("CARD"), order)
			s.Ledger("CARD", 10000-remaining)
		},
		"discount": func(s storefront, remaining int64) {
			s.sell(remaining-500, withCodes(s.offer(amountOffOrder(500))), order)
		},
		"change": func(s storefront, remaining int64) {
			changed, err := s.changeOrder("o", `"redeemables":[]`)
			s.OK(err)

			if due := changed.DifferenceDue.Value; due != 6000-remaining {
				s.Errorf("difference due = %d, want %d", due, 6000-remaining)
			}
		},
		"read": func(s storefront, remaining int64) {
			read := s.PutOrder(`{"source_id":"o","status":"PAID"}`)
			if total := read.TotalAmount - read.ReturnedAmount.Value; total != remaining {
				s.Errorf("net total = %d, want %d", total, remaining)
			}

			line := read.Items[0]
			if kept := line.Quantity.Value - line.ReturnedQuantity.Value; kept != 1 {
				s.Errorf("units kept = %d, want 1", kept)
			}
		},
	}

	for _, tc := range []struct {
		policy string
		codes  int
		refund int64
	}{
		{wire.PolicyRecompute, 1, 0},
		{wire.PolicyRecompute, 2, 0},
		{wire.PolicyKeep, 1, 3000},
		{wire.PolicyKeep, 2, 2000},
	} {
		for name, check := range checks {
			t.Run(fmt.Sprintf("%s/%d/%s", tc.policy, tc.codes, name), func(t *testing.T) {
				s := newStorefront(t)

				var codes []string
				for range tc.codes {
					codes = append(codes, s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"jacket","effect":"ADD_NEW_ITEMS"}`))
				}

				sale := s.sell(6000, withCodes(codes...), order)
				s.takeBack(tc.refund, sale, "jacket", tc.policy)
				check(s, 6000-tc.refund)
			})
		}
	}
}

func TestChargedGiftJoinsThePurchasedLine(t *testing.T) {
	for _, variant := range []string{"empty", "echo"} {
		t.Run(variant, func(t *testing.T) {
			s := newStorefront(t)
			o := placeGiftOrder(s, 5000, 2, "new-for-pot")

			for _, action := range []string{"pot/RECOMPUTE", "change/" + variant} {
				s.OK(o.perform(action))
			}
			for range 3 {
				s.OK(o.returnOne("mug", wire.PolicyKeep))
			}

			if o.cash != 2000 {
				t.Errorf("paid for the tea = %d, want 2000", o.cash)
			}
		})
	}
}

// The code gives a mug and one of two caps. A KEEP return of a cap leaves half of the cap's discount.
func TestCappedDiscountKeepsItsGiftFree(t *testing.T) {
	s := newStorefront(t)
	s.Product(`{"source_id":"mug","name":"Mug","price":6000}`)

	code := s.offer(`{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[
		{"effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"cap"},{"effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"mug"}]}`)
	sale := s.sell(3000, withCodes(code), orderOf("o", "2*cap@1000 1*tea@2000"))

	s.takeBack(500, sale, "cap", wire.PolicyKeep)
	s.takeBack(2000, sale, "tea", wire.PolicyRecompute)
	s.takeBack(0, sale, "mug", wire.PolicyKeep)
	s.takeBack(500, sale, "cap", wire.PolicyKeep)
}
