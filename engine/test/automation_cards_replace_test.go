package test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) replaceCard(code string) *wire.Voucher {
	w.t.Helper()
	next, err := w.automation.ReplaceCard(w.t.Context(), w.c, code, &wire.CardReplacement{Reason: "lost on the train"})
	w.ok(err)
	return next
}

func (w *world) owed() wire.CurrencyLiability {
	w.t.Helper()
	owed, err := w.reports.Liability(w.t.Context(), w.c, LiabilityQuery{})
	w.ok(err)
	return owed.Data[0]
}

// Without it a lost card goes on paying, its money is there twice after a retry, or the new card is open to more than the old one was.
func TestALostCardIsReplacedOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LOST", `{"gift":{"amount":5000,"currency":"CHF","origin":"BROUGHT_ALONG"},"holder_id":"ann","holder_only":true,"draw_pin":true,
		"expiration_date":"2028-01-01T00:00:00Z","metadata":{"print":"winter"}}`)
	var all [4]*wire.Voucher
	var errs [4]error
	var clerks sync.WaitGroup
	for i := range all {
		clerks.Go(func() {
			all[i], errs[i] = w.automation.ReplaceCard(t.Context(), w.c, "LOST", new(wire.CardReplacement))
		})
	}
	clerks.Wait()
	noted, err := w.access.Audit(t.Context(), w.c, AuditQuery{Event: "voucher.balance_changed"})
	w.ok(err)
	same(t, "changes of balances that the audit log has at once", len(noted.Data), 2)
	w.passDays()
	w.reopen()
	lost, next, pins := w.shop().Voucher("LOST"), w.replaceCard("LOST"), 0
	for i := range all {
		w.ok(errs[i])
		same(t, "the card that a clerk got", all[i].ID, next.ID)
		if all[i].PIN != nil {
			pins++
		}
	}
	terms := func(v *wire.Voucher) string {
		return fmt.Sprint(v.Gift.Currency, v.Gift.Origin, v.HolderID, v.HolderOnly, v.HasPIN, v.ExpirationDate, string(v.Metadata), v.Redemption.Quantity)
	}
	same(t, "its terms", terms(next), terms(lost))
	if lost.Active || !next.Active || pins == 0 || next.PIN != nil {
		t.Errorf("the lost card is on: %v, the new one: %v; %d were told its PIN, and later %v", lost.Active, next.Active, pins, next.PIN)
	}
	w.shop().Ledger("LOST", 0)
	w.shop().Ledger(next.Code, 5000)
	same(t, "what is owed", w.owed(), wire.CurrencyLiability{Currency: "CHF", Issued: 5000, Added: 5000, Removed: 5000, Closing: 5000, AddedReplaced: 5000, RemovedReplaced: 5000})

	_, err = w.vouchers.ChangeBalance(t.Context(), w.c, "LOST", &wire.BalanceChange{Amount: wire.Some[int64](700)})
	w.ok(err)
	w.shop().Ledger(w.replaceCard("LOST").Code, 700)
	w.shop().Ledger(next.Code, 5000)
}

// Without it a crash between the steps leaves a card that nobody can replace, or a second new one.
func TestAReplacementContinuesWhereItStopped(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"BLOCKED", "MADE"} {
		w.shop().Create(code, `{"gift":{"amount":5000},"active":false}`)
	}
	c := w.c
	m := w.core.SystemMessage(c.Caller.Project, "successor 0 of "+w.shop().Voucher("MADE").ID)
	m.By, core.CallerState(&c.Caller).Message = journal.KindCreate, m
	made, err := w.CreateVoucher(t.Context(), c, "", &wire.VoucherCreate{Gift: &wire.Gift{Amount: wire.Some[int64](0)}})
	w.ok(err)
	w.passDays()
	w.reopen()
	same(t, "the card that was made before the crash", w.replaceCard("MADE").ID, made.ID)
	w.shop().Ledger(made.Code, 5000)
	w.shop().Ledger(w.replaceCard("BLOCKED").Code, 5000)
	same(t, "cards that were made", len(w.eventsOf(wire.EventVoucherCreated)), 4)
	same(t, "what is owed", w.owed().Closing, 10000)
}

// Without it support makes itself a card, or a code is blocked for a replacement that cannot be.
func TestIrreplaceableCardIsUnchanged(t *testing.T) {
	f := func(w *world, c Call, body, key string) {
		t.Helper()
		made, err := w.CreateVoucher(t.Context(), w.c, "", bootstraptest.Decode[wire.VoucherCreate](t, body))
		w.ok(err)
		_, err = w.automation.ReplaceCard(t.Context(), c, made.Code, new(wire.CardReplacement))
		w.wants(err, key)
		same(t, "it is on", w.shop().Voucher(made.Code).Active, true)
	}
	w := newWorld(t, 1)
	f(w, w.member("sam@shop.example", staff.Support), `{"gift":{"amount":5000}}`, wire.KeyForbidden)
	f(w, w.keyWith(`["balances"]`), `{"gift":{"amount":5000}}`, wire.KeyForbidden)
	f(w, w.c, `{"gift":{"amount":0}}`, wire.KeyInvalidVoucher)
	f(w, w.c, `{"discount":{"type":"AMOUNT","amount_off":500}}`, wire.KeyInvalidVoucher)
}

// Without it the buyer keeps the money of a cancelled order on the card that has replaced hers, and the accountant cannot tell
// money that was taken from money that was given away.
func TestSalesGoodwillAndReplacementsAreSeparate(t *testing.T) {
	same(t, "the event of a sale", journal.DeedCardSold, wire.EventCardSold)
	w, _ := cardShop(t, 1)
	w.setProject(`{"goodwill_a_day":2000}`)
	w.shop().Add("Presents", "BLANK", `{}`)
	w.writeOrder(bobs("17", "PAID", present(1, 5000, ""), present(1, 2000, `"code":"BLANK"`)))
	cards := w.cardsAre("17", "DELIVERED 5000, DELIVERED 2000")
	add := func(c Call, amount int64, goodwill bool) {
		t.Helper()
		_, err := w.vouchers.ChangeBalance(t.Context(), c, "BLANK", &wire.BalanceChange{Amount: wire.Some(amount), Reason: "late", Goodwill: goodwill})
		w.ok(err)
	}
	add(w.member("sam@shop.example", staff.Support), 100, false)
	add(w.c, 20, true)
	add(w.c, 3, false)
	last := w.replaceCard(w.replaceCard(cards[0].Code).Code)
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
	same(t, "what was taken back", w.cardsAre("17", "ENDED 0, ENDED 123")[0].TakenBack.Value, 5000)
	w.shop().Ledger(last.Code, 0)
	same(t, "what is owed", w.owed(), wire.CurrencyLiability{Currency: "USD", Issued: 5000, Added: 12123, Removed: 17000, Closing: 123,
		IssuedSold: 5000, AddedSold: 2000, AddedGoodwill: 120, AddedReplaced: 10000, RemovedCanceled: 7000, RemovedReplaced: 10000})

	life, err := w.reports.Timeline(t.Context(), w.c, last.Code, Page{Limit: 10})
	w.ok(err)
	var whys []string
	for _, e := range life.Data {
		if e.Why != nil {
			whys = append(whys, fmt.Sprint(e.Why.Cause, " ", e.Why.OrderID == cards[0].OrderID, " ", e.Why.OtherVoucherID != ""))
		}
	}
	same(t, "its timeline", fmt.Sprint(whys), "[SALE_CANCELED true false REPLACEMENT false true]")
}

// paidByCard has a card pay for a pot and a cup, and returns the redemption.
func (w *world) paidByCard(code, order string) string {
	w.t.Helper()
	return w.shop().Redeem(code, `,"order":{"source_id":"`+order+`","items":[{"source_id":"pot","price":700},{"source_id":"cup","price":300}]}`).ID
}

func (w *world) givesBack(redemption string) {
	w.t.Helper()
	c := w.c
	c.Key = "back-" + redemption
	_, err := w.Rollback(w.t.Context(), c, redemption, new(wire.RollbackRequest))
	w.ok(err)
}

// Without it a customer's refund lies on the card that she has lost, where she cannot spend it.
func TestRefundReachesReplacementCard(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LOST", `{"gift":{"amount":6000},"redemption":{"quantity":null}}`)
	paid := map[string]string{}
	for _, order := range []string{"rolled back", "returned", "changed", "cancelled", "late"} {
		paid[order] = w.paidByCard("LOST", order)
	}
	cards := []string{"LOST", w.replaceCard("LOST").Code}
	f := func(want int64) {
		t.Helper()
		w.settle()
		for _, code := range cards[:len(cards)-1] {
			w.shop().Ledger(code, 0)
		}
		w.shop().Ledger(cards[len(cards)-1], want)
		owed := w.owed()
		same(t, "what is owed", owed.Closing, want)
		same(t, "what has moved", owed.AddedReplaced, owed.RemovedReplaced)
	}
	for range 2 { // and its retry
		w.givesBack(paid["rolled back"])
		same(t, "the card of who asks again meanwhile", w.replaceCard("LOST").Code, cards[1])
		f(2000)
	}
	w.comesBack(w.c, paid["returned"], `{"items":[{"source_id":"cup"}]}`)
	f(2300)
	cards = append(cards, w.replaceCard(cards[1]).Code)
	w.changesTo(w.c, "changed", "", `{"source_id":"pot","price":700}`)
	f(2600)
	w.writeOrder(`{"source_id":"cancelled","status":"CANCELED"}`)
	w.reopen() // whether the money has moved or not
	f(3600)

	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, cards[1]))
	w.passDays()
	w.reopen()
	w.givesBack(paid["late"])
	cards = []string{"LOST", cards[2]}
	f(4600)
	same(t, "cards that were made", len(w.eventsOf(wire.EventVoucherCreated)), 3)
}

// Without it the money of a card that was found again, and is somebody else's by now, goes to who had lost it.
func TestReactivatedCardKeepsRefunds(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FOUND", `{"gift":{"amount":5000},"redemption":{"quantity":null}}`)
	first, second := w.paidByCard("FOUND", "1"), w.paidByCard("FOUND", "2")
	next := w.replaceCard("FOUND")
	f := func(on bool, redemption string, want int64) {
		t.Helper()
		_, err := w.vouchers.SetVoucherEnabled(t.Context(), w.c, "FOUND", on)
		w.ok(err)
		w.givesBack(redemption)
		w.settle()
		w.shop().Ledger("FOUND", want)
		w.shop().Ledger(next.Code, 3000)
	}
	f(true, first, 1000)
	_, err := w.vouchers.ChangeBalance(t.Context(), w.c, "FOUND", &wire.BalanceChange{Amount: wire.Some[int64](500)})
	w.ok(err)
	f(false, second, 2500)
}

// Without it the buyer keeps a refund that was on its way to the new card when the order that sold hers was cancelled.
func TestCanceledSaleVoidsInFlightRefund(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.writeOrder(bobs("17", "PAID", present(1, 5000, "")))
	lost := w.cardsAre("17", "DELIVERED 5000")[0].Code
	paid := w.paidByCard(lost, "18")
	next := w.replaceCard(lost)
	w.givesBack(paid)
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
	same(t, "what was taken back", w.cardsAre("17", "ENDED 0")[0].TakenBack.Value, 5000)
	w.shop().Ledger(next.Code, 0)
	same(t, "what is owed", w.owed().Closing, 0)
}

// Without it the server does not start from its snapshot after more has left a card than was ever put on it here.
func TestRefundOfEarlierPaymentReachesNewCard(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LOST", `{"gift":{"amount":5000}}`)
	old := w.shop().Redeem("LOST", `,"order":{"source_id":"old","amount":2000},"gift":{"credits":2000},"past":true,"created_at":"2025-01-05T10:00:00Z"`)
	next := w.replaceCard("LOST")
	w.givesBack(old.ID)
	w.settle()
	_, err := w.core.Shards[0].Log.Snapshot(t.Context())
	w.ok(err)
	w.reopen()
	w.shop().Ledger("LOST", 0)
	w.shop().Ledger(next.Code, 7000)
	same(t, "the amount that the lost card shows", w.shop().Voucher("LOST").Gift.Amount.Value, 0)
	same(t, "what is owed", w.owed().Closing, 7000)
}
