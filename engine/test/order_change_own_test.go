package test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a shop that takes the money before it changes an order cannot reserve: the order is in its own way.
func TestSessionReservesOrderIncrease(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"TEN", "NEW"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":1000}}`)
	}
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	_, err := w.tryStack("", "TEN CARD", `,"order":{"source_id":"7","amount":5000}`)
	w.ok(err)
	reserves := func(codes, amount string, toPay, locked int64) {
		t.Helper()
		v := w.validateStack(codes, `,"session":{"type":"LOCK","key":"edit"},"order":{"source_id":"7","amount":`+amount+`}`)
		if !v.Valid || v.Order.TotalAmount != toPay || v.Session == nil || w.shop().Voucher("CARD").Gift.LockedBalance.Value != locked {
			t.Errorf("%s; the card: %s", v.AppendJSON(nil), jsonOf(t, w.shop().Voucher("CARD").Gift))
		}
	}
	reserves("TEN CARD", "5000", 0, 0)
	reserves("TEN NEW CARD", "8000", 0, 2000)
	w.shop().Declined("NEW", `,"order":{"amount":5000}`, wire.KeyLockedBySession)
	w.changes("7", `{"session":{"key":"edit"},"order":{"amount":8000},"redeemables":[{"object":"voucher","id":"TEN"},{"object":"voucher","id":"NEW"},{"object":"voucher","id":"CARD"}]}`, "0 2000")
	w.ledger("CARD", 4000)
	if locked := w.shop().Voucher("CARD").Gift.LockedBalance.Value; locked != 0 {
		t.Errorf("%d are still reserved", locked)
	}
	reserves("CARD", "9000", 0, 1000) // and then TEN goes, so that the card pays more than was reserved
	w.changes("7", `{"session":{"key":"edit"},"order":{"amount":9000},"redeemables":[{"object":"voucher","id":"NEW"},{"object":"voucher","id":"CARD"}]}`, "0 2000")
}

// Without this nothing can be exchanged after a sale whose budget counts what orders cost, or the budget is passed by changes.
func TestAnExchangeAfterASaleWithABudgetOfOrders(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Sale", `,"limits":[{"scope":"per_campaign","order_amount":12000}]`, "")
	sell := func(code, number string, price int) error {
		w.shop().Add("Sale", code, `{}`)
		_, err := w.tryStack("", code, `,"order":{"source_id":"`+number+`","items":[`+goodsLine("M", 1, price)+`]}`)
		return err
	}
	switched := func(on bool) {
		_, err := w.campaigns.SetCampaignEnabled(t.Context(), w.c, "Sale", on)
		w.ok(err)
	}
	w.ok(sell("A", "1", 5000))
	w.ok(sell("B", "2", 5000))
	switched(false)
	w.changes("1", `{"order":`+items(goodsLine("L", 1, 5000))+`}`, "0 0")
	w.changes("1", `{"order":`+items(goodsLine("L", 1, 7001))+`}`, wire.KeyBudgetExceeded)
	w.changes("1", `{"order":`+items(goodsLine("L", 1, 6000))+`}`, "1000 0")
	switched(true)
	w.shop().Wants(sell("C", "3", 1001), wire.KeyBudgetExceeded)
	w.ok(sell("D", "4", 1000))
}
