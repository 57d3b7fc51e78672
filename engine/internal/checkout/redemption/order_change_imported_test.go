package redemption_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	jacketLine = `{"product_id":"jacket","quantity":1,"price":6000}`
	shirtsLine = `{"product_id":"shirt","quantity":2,"price":2000}`
	bothLines  = `"items":[` + jacketLine + `,` + shirtsLine + `]`
)

// soldBefore writes an order of the past: 100.00 with 15.00 off by TEN, of which CARD paid 25.00. It returns their redemptions.
func (w *world) soldBefore(number string) (code, card string) {
	w.Helper()
	w.PutOrder(`{"source_id":"` + number + `",` + bothLines + `,"discount_amount":1500` + ofAnn + inThePast + `}`)
	order := `,"order":{"source_id":"` + number + `",` + bothLines
	return w.Redeem("TEN", ofAnn+order+`,"discount_amount":1500}`+inThePast).ID, w.Redeem("CARD", ofAnn+order+`}`+paidBy(2500)+inThePast).ID
}

// exchange changes an order in a dry run, for good, and once more. Each time the customer and her cards have the same to pay.
func (w *world) exchange(number, body string, money, credits int64) {
	w.Helper()
	c := w.Call
	c.Key = fmt.Sprint("exchange-", w.Core.Shards[0].State.LastSeq())
	for _, dry := range [...]bool{true, false, false} {
		req, out := bootstraptest.Decode[wire.OrderChange](w, body), new(wire.RedeemResponse)
		req.Dry = dry
		if w.OK(w.Changes.ChangeOrder(w.Context(), c, number, req, out)); out.DifferenceDue.Value != money || out.CreditsDue.Value != credits {
			w.Errorf("%s, dry %v: %d and %d are due, want %d and %d", body, dry, out.DifferenceDue.Value, out.CreditsDue.Value, money, credits)
		}
	}
}

// Without this a customer who bought before the shop moved loses her discount when she takes another size, or a card gets
// back more than it has paid.
func TestImportedOrderExchange(t *testing.T) {
	w := newWorld(t, 1)
	cards := w.Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000},"redemption":{"quantity":null}}}`)
	w.Add("cards", "CARD", `{}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":50},"redemption":{"quantity":1,"per_customer":1}}`)
	w.Redeem("TEN", `,"customer":{"source_id":"bob"},"order":{"amount":100}`) // its one use is gone
	state := func(balance, uses, redeemed, refunded int64) {
		t.Helper()
		w.Ledger("CARD", balance)
		w.OK(w.Customers.AwaitViews(t.Context()))
		c, _ := w.Core.Catalog.View().CampaignByRef(w.Call.Caller.Project, cards.ID)
		n, _, err := w.Domain.Views.CampaignCounts(c.Project, c.Ordinal)
		w.OK(err)
		owed, err := w.Liability()
		if w.OK(err); owed.Data[0].Closing != balance || owed.Data[0].Redeemed != redeemed || owed.Data[0].Refunded != refunded || n.Redemptions-n.RolledBack != uses {
			t.Errorf("%s, %+v", jsonOf(t, owed), n)
		}
		if card, ten := w.Voucher("CARD").Redemption.RedeemedQuantity, w.Voucher("TEN").Redemption.RedeemedQuantity; card != uses || ten != 1 {
			t.Errorf("the card has %d uses, the code %d", card, ten)
		}
	}
	code, _ := w.soldBefore("old")
	lines := func(all string) string { return `{"order":{"items":[` + all + `]}}` }

	w.exchange("old", lines(`{"product_id":"coat","quantity":1,"price":6000},`+shirtsLine), 0, 0)
	w.exchange("old", lines(`{"product_id":"parka","quantity":1,"price":7000},`+shirtsLine), 1000, 0)
	state(5000, 0, 0, 0)
	w.Advance(2 * 24 * time.Hour)
	w.OK(w.Node.ArchiveOld(context.Background(), w.Core.Shards[0]))
	w.reopen()
	// A fifth of the goods keeps a fifth of the discount, and the card pays the other 19.00.
	w.exchange("old", lines(`{"product_id":"scarf","quantity":2,"price":1100}`), -7000, -600)
	state(5600, 0, 0, 600)
	o, err := w.Orders.Order(t.Context(), w.Call, "old")
	if w.OK(err); !o.Past || o.Amount != 2200 || o.TotalAmount != 0 || len(o.Redemptions) != 1 {
		t.Errorf("%s", jsonOf(t, o))
	}
	if s := w.Customer(`{"source_id":"ann"}`).Summary; s.Orders.TotalCount != 1 || s.Redemptions.TotalRedeemed != 2 {
		t.Errorf("%s", jsonOf(t, s))
	}

	// The ids of then go on working, and when all has come back the card has what it paid.
	back, err := w.Orders.Return(t.Context(), w.Call, code, bootstraptest.Decode[wire.ReturnRequest](w, `{"items":[{"product_id":"scarf","quantity":1}]}`))
	if w.OK(err); back.Amount != 0 {
		t.Errorf("%s", jsonOf(t, back))
	}
	state(6550, 0, 0, 1550)
	w.exchange("old", `{"redeemables":[]}`, 1100, -950)
	state(7500, 0, 0, 2500)

	// A card that is named pays all that it can, which makes it a redemption of now.
	_, card := w.soldBefore("other")
	const both = `{"redeemables":[{"object":"voucher","id":"TEN"},{"object":"voucher","id":"CARD"}]}`
	w.exchange("other", both, -6000, 6000)
	state(1500, 1, 8500, 5000)
	_, err = w.Orders.Rollback(t.Context(), w.Call, card, &wire.RollbackRequest{})
	w.OK(err)
	state(10000, 0, 8500, 13500)

	// One that can pay nothing today pays what it did.
	w.soldBefore("third")
	_, err = w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "CARD", false)
	w.OK(err)
	w.exchange("third", both, 0, 0)
	state(10000, 0, 8500, 13500)
}

// Without this a card that has paid for an order before the move and after it loses one of the two payments in a change.
func TestCardPaymentsAcrossMigration(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"redemption":{"quantity":null}}`)
	w.Redeem("CARD", oldOrder("old", 5000, 0)+paidBy(2000)+inThePast)
	_, err := w.Try("more", "CARD", `,"order":{"source_id":"old","amount":5000}`+paidBy(1000))
	w.OK(err)
	w.exchange("old", `{"order":{"amount":2500}}`, -2000, -500)
	w.Ledger("CARD", 4500)
	w.exchange("old", `{"redeemables":[]}`, 2500, -2500)
	if w.Ledger("CARD", 7000); w.Voucher("CARD").Redemption.RedeemedQuantity != 0 {
		t.Error(jsonOf(t, w.Voucher("CARD")))
	}
}
