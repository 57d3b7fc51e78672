package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// overLimitShop sells order "o", with item a for 60.00 and two of b for 20.00 each.
type overLimitShop struct{ termsShop }

func newOverLimitShop(s termsShop) overLimitShop {
	s.Create("FIVE", `{"discount":`+amountOffOrder(500)+`}`)
	s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)

	for code, discount := range map[string]string{"USED": amountOffOrder(5000), "ITEM": salePriceOn(1000, "a")} {
		s.Create(code, `{"discount":`+discount+`}`)
		s.Redeem(code, ","+orderOf(code, "1*a@6000"))
	}

	return overLimitShop{s}
}

func (s overLimitShop) report(codes ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.redeemAll(isSold, naming(codes...), orderOf("o", "1*a@6000 2*b@2000"))
	s.OK(err)

	return out
}

// wantCash checks the order's total, net of returns.
func (s overLimitShop) wantCash(want int64) {
	s.Helper()

	order := s.order("o")
	if got := order.TotalAmount - order.ReturnedAmount.Value; got != want {
		s.Errorf("net total = %d, want %d", got, want)
	}
}

func TestReturnsWithholdOverLimitAmounts(t *testing.T) {
	t.Parallel()

	five, used, card := gave("FIVE", 300, 200), gave("USED", 3000, 2000), "CARD"+paidBy(3000)

	for name, tc := range map[string]struct {
		reports         [][]string
		keep, recompute [3]int64 // the cash for b, a and b
	}{
		"order discount":    {[][]string{{five, used}}, [3]int64{900, 2700, 900}, [3]int64{1000, 3000, 500}},
		"item discount":     {[][]string{{five, gave("ITEM", 5000, 0)}}, [3]int64{1900, 700, 1900}, [3]int64{2000, 1000, 1500}},
		"without its split": {[][]string{{five, `ITEM,"given":{"amount":5000}`}}, [3]int64{1900, 700, 1900}, [3]int64{2000, 1000, 1500}},
		"beside a card":     {[][]string{{gave("NONE", 6000, 0), card}}, [3]int64{500, 0, 500}, [3]int64{1000, 0, 0}},
		"after a card":      {[][]string{{card}, {used}, {used}}, [3]int64{400, 1200, 400}, [3]int64{1000, 1000, 0}},
		"reported twice":    {[][]string{{five, used}, {used, card}}, [3]int64{300, 900, 300}, [3]int64{1000, 500, 0}},
		"overdrawn card":    {[][]string{{"CARD" + paidBy(5000)}}, [3]int64{1000, 3000, 1000}, [3]int64{1600, 3400, 0}},
		"above the total":   {[][]string{{five, gave("USED", 9000, 9000)}}, [3]int64{}, [3]int64{}},
	} {
		for _, mode := range []struct {
			policy  string
			refunds [3]int64
		}{
			{wire.PolicyKeep, tc.keep},
			{wire.PolicyRecompute, tc.recompute},
		} {
			t.Run(name+"/"+mode.policy, func(t *testing.T) {
				s := newOverLimitShop(newTermsShop(t))

				sale := s.report(tc.reports[0]...)
				for _, codes := range tc.reports[1:] {
					s.report(codes...)
				}

				cash := mode.refunds[0] + mode.refunds[1] + mode.refunds[2]
				s.wantCash(cash)
				s.PutOrder(`{"source_id":"o","status":"PAID"}`)

				for i, product := range []string{"b", "a", "b"} {
					s.takeBack(mode.refunds[i], sale, product, mode.policy)
					cash -= mode.refunds[i]
					s.wantCash(cash)
				}

				s.Ledger("CARD", 3000)
			})
		}
	}
}

func TestOrderKeepsOverLimitAmounts(t *testing.T) {
	t.Parallel()

	five, item := gave("FIVE", 300, 200), gave("ITEM", 5000, 0)

	for name, run := range map[string]func(overLimitShop){
		"exchanges": func(s overLimitShop) {
			s.report(five, item)
			s.wantDue(0)
			s.wantDue(0, orderOf("o", "2*b@2000 1*c@6000"))
			s.wantDue(6000, orderOf("o", "2*b@2000 2*c@6000"))
			s.wantDue(-7000, orderOf("o", "2*b@2000"))
			s.wantCash(3500)
		},
		"change after a return": func(s overLimitShop) {
			sale := s.report(five, gave("USED", 3000, 2000))
			s.takeBack(1000, sale, "b", wire.PolicyRecompute)
			s.wantDue(0)
			s.wantDue(500, `"redeemables":[]`)
			s.takeBack(3000, sale, "a", wire.PolicyKeep)
			s.wantCash(1000)
		},
		"change refunds the card": func(s overLimitShop) {
			s.report("CARD" + paidBy(3000))
			s.report(item)
			s.wantDue(0, isSold, naming(gave("ITEM", 0, 5000), "CARD"+paidBy(3000)), orderOf("o", "2*b@2000 1*a@6000"))
			s.wantDue(-2000, orderOf("o", "1*a@6000"))
			s.Ledger("CARD", 2000)
		},
		"invalid change": func(s overLimitShop) {
			s.report(item, "CARD"+paidBy(3000))
			_, err := s.changeOrder("o", `"order":{"items":[{"source_id":"unpriced"}]}`)
			s.Wants(err, wire.KeyMissingAmount)
		},
		"reported changes": func(s overLimitShop) {
			s.report(five, item)
			s.wantDue(1000, isSold, naming(five, gave("ITEM", 4000, 0)), orderOf("o", "1*a@6000 2*b@2000"))
			s.wantDue(4000, isSold, naming(five), orderOf("o", "1*a@6000 2*b@2000"))
		},
		"dropped beside a card": func(s overLimitShop) {
			s.report("CARD" + paidBy(3000))
			s.report(item)
			s.wantDue(5000, isSold, naming("CARD"+paidBy(3000)), orderOf("o", "1*a@6000 2*b@2000"))
			s.wantCash(7000)
		},
		"empty card first": func(s overLimitShop) {
			s.sell(0, withCodes("CARD"), orderOf("other", "1*a@3000"))
			s.report("CARD" + paidBy(3000))
			s.report("CARD" + paidBy(3000))

			sale := s.report(five)
			s.PutOrder(`{"source_id":"o","status":"PAID"}`)
			s.wantCash(6500)
			s.takeBack(3900, sale, "a", wire.PolicyKeep)
		},
		"excess of a card is refunded first, and never charged": func(s overLimitShop) {
			other := s.sell(0, withCodes("CARD"), orderOf("other", "1*a@2000"))
			s.report(five, "CARD"+paidBy(4000))
			s.rollBack(other)

			for _, step := range []struct{ paid, due, balance int64 }{{4000, 0, 2000}, {4500, -500, 1500}, {2000, 2500, 1500}, {500, 1500, 2500}} {
				s.wantDue(step.due, isSold, naming(five, "CARD"+paidBy(step.paid)), orderOf("o", "1*a@6000 2*b@2000"))
				s.Ledger("CARD", step.balance)
			}
		},
		"later card": func(s overLimitShop) {
			s.report(five, gave("USED", 5000, 3000))
			s.sell(0, withCodes("CARD"), orderOf("o", "1*a@6000 2*b@2000"))
			s.Ledger("CARD", 1500)
		},
		"later code": func(s overLimitShop) {
			s.report(five, item)
			s.sell(4050, withCodes(s.offer(percentOffOrder(10))), orderOf("o", "1*a@6000 2*b@2000"))
			s.wantCash(4050)
		},
		"written with the amount paid": func(s overLimitShop) {
			s.sell(4500, isSold, naming(five, item), orderOf("o", "1*a@6000 2*b@2000"))
			s.shares(s.PutOrder(`{"source_id":"o","status":"PAID","amount":4500}`), "5300+0 200+0")
			s.wantCash(4500)
		},
		"written first, and reordered": func(s overLimitShop) {
			s.PutOrder(`{"source_id":"o","items":[{"source_id":"a","price":6000},{"source_id":"b","quantity":2,"price":2000}]}`)
			s.report(item)
			s.PutOrder(`{"source_id":"o","items":[{"source_id":"b","quantity":2,"price":2000},{"source_id":"a","price":6000}]}`)
			s.takeBack(700, s.report(five), "a", wire.PolicyKeep)
		},
		"without lines": func(s overLimitShop) {
			s.sell(4500, isSold, naming(`FIVE,"given":{"amount":500}`, `USED,"given":{"amount":5000}`), `"order":{"source_id":"o","amount":10000}`)
			s.wantDue(-1000, `"order":{"amount":8000}`)
		},
		"placed again": func(s overLimitShop) {
			s.rollBack(s.report(five, item))
			s.wantCash(10000)
			s.takeBack(5700, s.sell(9500, withCodes("FIVE"), orderOf("o", "1*a@6000 2*b@2000")), "a", wire.PolicyKeep)
		},
	} {
		t.Run(name, func(t *testing.T) { run(newOverLimitShop(newTermsShop(t))) })
	}
}

func TestReportThatRedeemsNothingCreatesItsOrder(t *testing.T) {
	t.Parallel()

	s := newOverLimitShop(newTermsShop(t))

	_, err := s.redeemAll(isSold, naming(gave("USED", 5000)), orderOf("o", "1*a@6000"), `"customer":{"source_id":"ann"}`)
	s.OK(err)

	if order := s.order("o"); order.Status != wire.OrderCreated || order.CustomerID == "" {
		t.Errorf("status = %s and customer = %q, want CREATED with a customer", order.Status, order.CustomerID)
	}

	s.PutOrder(`{"source_id":"o","status":"PAID","discount_amount":5000,"customer":{"source_id":"ann"}}`)
	s.wantCash(1000)
}
