package test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// The clock of a world stands at 2027-01-15T08:00:00Z.

const presents = `{"name":"Presents","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}},"activity_duration_after_publishing":"P1Y"}`

func (w *world) sellsPresents() {
	w.t.Helper()
	w.shop().Campaign(presents)
	w.shop().Product(`{"source_id":"present","gift_card":{"campaign":"Presents","min_amount":1000,"max_amount":20000}}`)
}

func cardShop(t *testing.T, shards int) (*world, *inbox) {
	t.Helper()
	in := new(inbox)
	w := newWorld(t, shards, in.serves)
	w.sellsPresents()
	return w, in
}

// present is a line of cards. wish are the fields of what its buyer says.
func present(units, price int, wish string) string {
	return fmt.Sprintf(`{"source_id":"present","quantity":%d,"price":%d,"metadata":{"gift_card":{%s}}}`, units, price, wish)
}

func bobs(id, status string, lines ...string) string {
	return fmt.Sprintf(`{"source_id":%q,"status":%q,"customer":{"source_id":"bob"},"items":[%s]}`, id, status, strings.Join(lines, ","))
}

func (w *world) writeOrder(body string) {
	w.t.Helper()
	w.ok(w.orderAs(w.c, body))
	w.settle()
}

// cardsAre wants the cards of an order as "DELIVERED 5000, ENDED 0": status and balance.
func (w *world) cardsAre(order, want string) []wire.SoldCard {
	w.t.Helper()
	list, err := afterBarrier(w.core, w.automation.SoldCards)(w.t.Context(), w.c, order)
	w.ok(err)
	var got []string
	for _, k := range list.Data {
		balance := int64(0)
		if k.Code != "" {
			balance = w.shop().Voucher(k.Code).Gift.Balance.Value
			w.shop().Ledger(k.Code, balance)
		}
		got = append(got, fmt.Sprint(k.Status, " ", balance))
	}
	same(w.t, "the cards of "+order, strings.Join(got, ", "), want)
	return list.Data
}

const forAnn = `"email":"ann@customer.example","to":"Ann","from":"Bob"`

// Without it: a card before the money, two for an order that is sent again, or one more when the journal is read again after
// every key is forgotten.
func TestPaidOrderIssuesCardsOnce(t *testing.T) {
	bootstraptest.EachShards(t, func(t *testing.T, shards int) {
		w, in := cardShop(t, shards)
		lines := []string{`{"source_id":"tea","quantity":1,"price":700}`, present(2, 5000, forAnn)}
		w.writeOrder(bobs("17", "CREATED", lines...))
		w.cardsAre("17", "")
		w.writeOrder(`{"source_id":"17","status":"PAID"}`)
		first := w.cardsAre("17", "DELIVERED 5000, DELIVERED 5000")
		w.writeOrder(bobs("17", "PAID", lines...))
		w.passDays()
		w.ok(w.vouchers.DeleteVoucher(t.Context(), w.forced(), first[1].Code))
		w.ok(w.Close())
		w.Engine = open(t, w.fs, in.serves, func(c *Config) { c.Clock = w.clock })
		w.writeOrder(`{"source_id":"17","status":"FULFILLED"}`)

		same(t, "cards that were made", len(w.eventsOf(wire.EventVoucherCreated)), 2)
		same(t, "cards that were sold", len(w.eventsOf(wire.EventCardSold)), 2)
		got := in.to("ann@customer.example")
		same(t, "mails", len(got), 2)
		if all := got[0].Text + got[1].Text; !strings.Contains(all, first[0].Code) || !strings.Contains(all, first[1].Code) || !strings.Contains(all, "50.00 USD") {
			t.Errorf("the mails say %s", all)
		}
		same(t, "its end", w.shop().Voucher(first[0].Code).ExpirationDate, wire.Time(epoch+365*24*anHour))
	})
}

// Without it a Christmas present comes on the day of the order, by the clocks of London, or never.
func TestCardIsDeliveredOnSchedule(t *testing.T) {
	w, in := cardShop(t, 1)
	w.setProject(`{"time_zone":"Europe/Berlin"}`)
	words := `,"language":"de","message":"Frohes <b>Fest</b>\r\nBcc: eve@customer.example {link}"`
	w.writeOrder(bobs("17", "PAID", present(1, 2550, forAnn+words+`,"deliver_at":"2027-01-20T18:00"`),
		present(1, 1000, `"channel":"event","to":"Cleo","deliver_at":"2027-01-21T09:00:00Z"`)))
	cards := w.cardsAre("17", "SCHEDULED 2550, SCHEDULED 1000")
	w.passDays()
	w.advance(int64(cards[0].DeliverAt) - w.clock.UnixMilli() - 1)
	same(t, "the hour", int64(cards[0].DeliverAt), epoch+(5*24+9)*anHour)
	w.settle()
	same(t, "mails before the hour", len(in.to("")), 0)
	w.advance(1)
	w.settle()
	w.cardsAre("17", "DELIVERED 2550, SCHEDULED 1000")
	m := in.to("ann@customer.example")[0]
	for _, want := range []string{"Guten Tag Ann", "25,50 USD", "Sie kommt von Bob", "Frohes <b>Fest</b>\nBcc: eve@customer.example {link}", "gilt bis 20.01.2028", cards[0].PageURL} {
		if !strings.Contains(m.Text, want) {
			t.Errorf("the mail lacks %q:\n%s", want, m.Text)
		}
	}
	if strings.Contains(m.HTML, "<b>Fest") {
		t.Errorf("the message is no text: %s", m.HTML)
	}
	w.passHours(100)
	w.settle()
	told := w.eventsOf(wire.EventCardDue)
	same(t, "events", len(told), 2)
	if d := told[1]; d.Channel != wire.ChannelEvent || d.Code != cards[1].Code || !strings.Contains(string(d.Metadata), `"to":"Cleo"`) {
		t.Errorf("a sink gets %+v", d)
	}
	same(t, "mails", len(in.to("")), 1)
	same(t, "timers", w.core.Catalog.View().CountDocuments(w.c.Caller.Project, catalog.DocumentTimer), 0)
}

// Without it a buyer keeps card and money, a holder loses what she has put on the card, or who cancels and pays again has the
// spent part twice.
func TestRefundVoidsUnspentBalance(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.writeOrder(bobs("17", "PAID", present(1, 5000, forAnn)))
	code := w.cardsAre("17", "DELIVERED 5000")[0].Code
	w.shop().Redeem(code, `,"order":{"amount":3000}`)
	_, err := w.vouchers.ChangeBalance(t.Context(), w.c, code, &wire.BalanceChange{Amount: wire.Some[int64](700)})
	w.ok(err)
	w.shop().Validate(code, `,"order":{"amount":2500},"session":{"type":"LOCK"}`)
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
	same(t, "taken back", w.cardsAre("17", "ENDED 700")[0].TakenBack.Value, 2000)
	same(t, "the event", w.eventsOf(wire.EventCardEnded)[0].Amount.Value, 2000)
	w.writeOrder(`{"source_id":"17","status":"PAID"}`)
	same(t, "the card", w.cardsAre("17", "DELIVERED 2700")[0].Code, code)
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
	w.cardsAre("17", "ENDED 700")
}

// Without it the wrong one of two cards ends, a corrected address makes a second card, or a card that has ended is sent.
func TestCardsFollowTheLinesOfTheirOrder(t *testing.T) {
	w, in := cardShop(t, 1)
	const later = `,"deliver_at":"2027-01-16"`
	ann, cleo, dora := present(1, 5000, forAnn+later), present(1, 5000, `"email":"cleo@customer.example"`+later), present(1, 5000, `"email":"dora@customer.example"`+later)
	w.writeOrder(bobs("17", "PAID", ann, cleo))
	w.writeOrder(bobs("17", "PAID", cleo))
	w.cardsAre("17", "ENDED 0, SCHEDULED 5000")
	w.writeOrder(bobs("17", "PAID", dora))
	w.writeOrder(bobs("17", "PAID", `{"source_id":"present","quantity":1,"price":5000}`, present(1, 2000, "")))
	w.passHours(24)
	w.settle()
	w.cardsAre("17", "ENDED 0, DELIVERED 5000, DELIVERED 2000")
	same(t, "mails", len(in.to("")), 1)
	for range 2 {
		_, err := w.automation.SendCard(t.Context(), w.shop().Keyed("again"), "17", "2")
		w.ok(err)
	}
	w.settle()
	same(t, "mails to the corrected address", len(in.to("dora@customer.example")), 2)
	for number, key := range map[string]string{"1": wire.KeyInvalidOrder, "3": wire.KeyInvalidOrder, "4": wire.KeyNotFound, "0": wire.KeyNotFound} {
		_, err := w.automation.SendCard(t.Context(), w.c, "17", number)
		w.wants(err, key)
	}
}

// Without it a card stays that was refunded by a return or by a change of its order, or a second one ends when the shop writes
// down what came back.
func TestReturnedCardIsVoided(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500}}`)
	tea, ann, cleo, dora := `{"source_id":"tea","quantity":1,"price":700}`, present(1, 5000, forAnn), present(1, 5000, `"to":"Cleo"`), present(1, 3000, "")
	red := w.shop().Redeem("FIVE", `,"customer":{"source_id":"bob"},"order":{"source_id":"17","status":"PAID","items":[`+strings.Join([]string{tea, ann, cleo, dora}, ",")+`]}`)
	w.settle()
	w.cardsAre("17", "DELIVERED 5000, DELIVERED 5000, DELIVERED 3000")
	w.writeOrder(bobs("17", "PAID", tea, ann, cleo, dora))
	_, err := w.Return(t.Context(), w.c, red.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":1,"quantity":1}]}`))
	w.ok(err)
	w.settle()
	w.cardsAre("17", "ENDED 0, DELIVERED 5000, DELIVERED 3000")
	w.writeOrder(bobs("17", "PAID", tea, cleo, dora))
	w.cardsAre("17", "ENDED 0, DELIVERED 5000, DELIVERED 3000")
	w.ok(w.ChangeOrder(t.Context(), w.c, "17", bootstraptest.Decode[wire.OrderChange](t, `{"order":{"items":[`+tea+`,`+cleo+`]}}`), new(wire.RedeemResponse)))
	w.settle()
	w.cardsAre("17", "ENDED 0, DELIVERED 5000, ENDED 0")
}

// Without it a shop that moves here, or names the campaign, gives all who ever bought a card a second one.
func TestEarlierOrdersSellNoCards(t *testing.T) {
	in := new(inbox)
	w := newWorld(t, 1, in.serves)
	w.shop().Product(`{"source_id":"present"}`)
	w.ok(w.orderAs(w.c, bobs("before", "PAID", present(1, 5000, forAnn))))
	w.sellsPresents()
	w.writeOrder(bobs("before", "FULFILLED", present(1, 5000, forAnn)))
	w.cardsAre("before", "")
	w.writeOrder(`{"source_id":"past","past":true,"customer":{"source_id":"bob"},"items":[` + present(1, 5000, forAnn) + `]}`)
	w.writeOrder(bobs("past", "FULFILLED", present(2, 5000, forAnn)))
	w.cardsAre("past", "")
	w.wants(w.orderAs(core.SystemCall(w.c.Caller.Project), bobs("imported", "PAID", present(1, 5000, forAnn))), wire.KeyInvalidOrder)
	same(t, "mails", len(in.to("")), 0)
	w.writeOrder(bobs("before", "FULFILLED", present(2, 5000, forAnn)))
	w.cardsAre("before", "DELIVERED 5000")
}

// Without it a card is sold that nobody gets, or for what the shop does not want.
func TestInvalidCardSalesAreRejected(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Add("Presents", "FULL", `{"gift":{"amount":1}}`)
	w.shop().Add("Presents", "BLANK", `{}`)
	refused := func(err error, field string) {
		t.Helper()
		if e := (*wire.Error)(nil); !errors.As(err, &e) || e.Field != field || e.Code >= 500 {
			t.Errorf("got %v, want a refusal of %s", err, field)
		}
	}
	f := func(line, field string) {
		t.Helper()
		refused(w.orderAs(w.c, bobs("17", "CREATED", line)), "items[0]"+field)
	}
	const wish = ".metadata.gift_card"
	f(present(1, 999, ""), ".price")
	f(present(1, 20001, ""), ".price")
	f(present(201, 1000, ""), ".quantity")
	f(`{"source_id":"present","quantity":3,"amount":5000}`, ".amount")
	f(`{"source_id":"present","price":5000,"metadata":{"gift_card":"Ann"}}`, wish)
	f(present(1, 5000, `"deliverAt":"2027-02-01"`), wish)
	f(present(1, 5000, `"to":7`), wish+".to")
	f(present(1, 5000, `"email":"ann@a.example, eve@b.example"`), wish+".email")
	f(present(1, 5000, `"email":"ann@a.example\r\nBcc: eve@b.example"`), wish+".email")
	f(present(1, 5000, `"channel":"mail"`), wish+".email")
	f(present(1, 5000, `"channel":"dove"`), wish+".channel")
	f(present(1, 5000, `"language":"no such"`), wish+".language")
	f(present(1, 5000, `"message":"`+strings.Repeat("ä", 501)+`"`), wish+".message")
	f(present(1, 5000, `"deliver_at":"24.12.2027"`), wish+".deliver_at")
	f(present(1, 5000, `"deliver_at":"2028-01-21"`), wish+".deliver_at")
	f(present(1, 5000, `"code":"FULL"`), wish+".code")
	f(present(1, 5000, `"code":"NONE"`), wish+".code")
	f(present(2, 5000, `"code":"BLANK"`), wish+".code")
	refused(w.orderAs(w.c, `{"status":"PAID","items":[`+present(1, 5000, forAnn)+`]}`), "customer")
	refused(w.orderAs(w.c, `{"status":"PAID","currency":"EUR","items":[`+present(1, 5000, "")+`]}`), "items[0]")
	w.ok(w.orderAs(w.c, bobs("17", "CREATED", present(199, 1000, `"message":"`+strings.Repeat("ä", 500)+`"`), present(1, 20000, ""))))

	w.shop().TenPercent("Ten", "", "")
	product := func(c Call, card string) error {
		_, err := w.campaigns.PutProduct(t.Context(), c, "present", bootstraptest.Decode[wire.ProductPut](t, `{"gift_card":`+card+`}`))
		return err
	}
	refused(product(w.c, `{"campaign":"Ten","min_amount":1,"max_amount":2}`), "gift_card.campaign")
	refused(product(w.c, `{"campaign":"None","min_amount":1,"max_amount":2}`), "gift_card.campaign")
	refused(product(w.c, `{"campaign":"Presents","max_amount":2}`), "gift_card.min_amount")
	refused(product(w.c, `{"campaign":"Presents","min_amount":3,"max_amount":2}`), "gift_card.max_amount")
	refused(product(core.SystemCall(w.c.Caller.Project), `{"campaign":"Presents","min_amount":1,"max_amount":2}`), "gift_card.campaign")
	marketer := w.member("mia@shop.example", staff.Marketer)
	w.wants(product(marketer, `{"campaign":"Presents","min_amount":1000,"max_amount":20001}`), wire.KeyForbidden)
	w.ok(product(marketer, `null`))
	w.wants(product(marketer, `{"campaign":"Presents","min_amount":1000,"max_amount":2000}`), wire.KeyForbidden)

	silent := newWorld(t, 1)
	silent.sellsPresents()
	refused(silent.orderAs(silent.c, bobs("17", "PAID", present(1, 5000, forAnn))), "items[0]"+wish+".channel")
}

// Without it 10 % off everything sells 100.00 for 90.00, for ever.
func TestDiscountsLeaveCardsOut(t *testing.T) {
	w, _ := cardShop(t, 1)
	order := `,"order":{"items":[{"source_id":"tea","quantity":1,"price":2000},` + present(1, 10000, "") + `]}`
	n := 0
	f := func(discount string, want int64) {
		t.Helper()
		n++
		code := w.shop().Create(fmt.Sprint("OFF-", n), `{"discount":{`+discount+`}}`).Code
		same(t, "validated", w.shop().Validate(code, order).Order.TotalDiscountAmount, want)
		red := w.shop().Redeem(code, order)
		same(t, "redeemed", red.Order.TotalDiscountAmount, want)
		back, err := w.Return(t.Context(), w.c, red.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0,"quantity":1}]}`))
		w.ok(err)
		if !strings.Contains(discount, "applicable_to") {
			same(t, "refunded for the tea", back.Amount, 2000-want)
		}
	}
	f(`"type":"PERCENT","percent_off":10`, 200)
	f(`"type":"AMOUNT","amount_off":5000`, 2000)
	f(`"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS"`, 200)
	f(`"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","source_id":"present"}]`, 1000)
}

// Without it a key that only writes orders makes money without end.
func TestCardSalePermissions(t *testing.T) {
	w, _ := cardShop(t, 1)
	shop, other := w.keyWith(`["redemptions"]`), w.keyWith(`["redemptions"]`)
	w.ok(w.orderAs(shop, bobs("17", "CREATED", present(1, 5000, forAnn))))
	w.wants(w.orderAs(shop, `{"source_id":"17","status":"PAID"}`), wire.KeyForbidden)
	w.ok(w.orderAs(w.keyWith(`["redemptions","balances"]`), `{"source_id":"17","status":"PAID"}`))
	w.wants(w.orderAs(shop, bobs("17", "PAID", present(1, 5000, `"email":"eve@customer.example"`))), wire.KeyForbidden)
	w.ok(w.orderAs(shop, `{"source_id":"17","status":"FULFILLED"}`))

	w.setProject(`{"card_sales_a_day":10000}`)
	var sellers sync.WaitGroup
	errs := make([]error, 12)
	for i := range errs {
		sellers.Go(func() {
			for range 2 { // the same again counts once
				errs[i] = w.orderAs(shop, bobs(fmt.Sprint("at-once-", i), "PAID", present(1, 2000, "")))
			}
		})
	}
	sellers.Wait()
	sold := 0
	for _, err := range errs {
		if err == nil {
			sold++
		} else {
			w.wants(err, wire.KeyForbidden)
		}
	}
	same(t, "orders within the sum", sold, 5)
	w.ok(w.orderAs(other, bobs("other", "PAID", present(1, 10000, ""))))
	w.ok(w.orderAs(other, `{"source_id":"other","status":"CANCELED"}`))
	w.wants(w.orderAs(other, `{"source_id":"other","status":"PAID"}`), wire.KeyForbidden)
	w.passHours(16)
	w.ok(w.orderAs(shop, bobs("tomorrow", "PAID", present(1, 10000, ""))))
}

// Without it a till that asks again loads a card twice, or two tills do.
func TestAPlasticCardIsActivatedOnce(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Add("Presents", "BLANK", `{}`)
	w.shop().Add("Presents", "TWICE", `{}`)
	till := w.member("tim@shop.example", staff.Till)
	activate := func(code, receipt string, amount int64) (*wire.SoldCard, error) {
		return w.automation.ActivateCard(t.Context(), till, code, &wire.CardActivation{Amount: amount, SourceID: receipt})
	}
	refused := func(receipt string, amount int64, key string) {
		t.Helper()
		_, err := activate("BLANK", receipt, amount)
		w.wants(err, key)
	}
	refused("1", 2500, wire.KeyForbidden)
	w.setProject(`{"card_sales_a_day":50000}`)
	refused("", 2500, wire.KeyInvalidPayload)
	refused("1", 999, wire.KeyInvalidAmount)
	var sold *wire.SoldCard
	for range 2 {
		var err error
		sold, err = activate("BLANK", "1", 2500)
		w.ok(err)
		w.shop().Ledger("BLANK", 2500)
	}
	refused("1", 3000, wire.KeyIdempotencyKeyConflict)
	refused("2", 2500, wire.KeyInvalidVoucher)
	w.writeOrder(`{"id":"` + sold.OrderID + `","status":"CANCELED"}`)
	refused("1", 2500, wire.KeyInvalidVoucher)
	_, err := activate("BLANK", "3", 1000)
	w.ok(err)
	w.shop().Ledger("BLANK", 1000)

	var tills sync.WaitGroup
	var errs [2]error
	for i := range errs {
		tills.Go(func() { _, errs[i] = activate("TWICE", fmt.Sprint("till-", i), 1500) })
	}
	tills.Wait()
	if (errs[0] == nil) == (errs[1] == nil) {
		t.Errorf("two tills were told %v", errs)
	}
	w.shop().Ledger("TWICE", 1500)
}

// Without it the address and the words of an erased customer are sent, printed or told to a sink, or her card loses its money.
func TestErasureRemovesDeliveryOptions(t *testing.T) {
	w, in := cardShop(t, 1)
	w.writeOrder(bobs("17", "PAID", present(1, 5000, forAnn+`,"message":"<script>secret</script>","deliver_at":"2027-01-16"`), present(1, 1000, `"channel":"event","message":"secret"`)))
	name := strings.TrimPrefix(w.cardsAre("17", "SCHEDULED 5000, DELIVERED 1000")[0].PageURL, "https://codes.example/gift-cards/")
	page, err := w.automation.CardPage(t.Context(), name, "de")
	if w.ok(err); !strings.Contains(page, "&lt;script&gt;secret") || !strings.Contains(page, "Von Bob") {
		t.Errorf("the page: %s", page)
	}
	_, err = w.automation.CardPage(t.Context(), strings.Replace(name, "_1_", "_2_", 1), "")
	w.wants(err, wire.KeyNotFound)

	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "bob"))
	w.passHours(24)
	w.settle()
	code := w.cardsAre("17", "DELIVERED 5000, DELIVERED 1000")[0].Code
	same(t, "mails", len(in.to("")), 0)
	for _, d := range w.eventsOf(wire.EventCardDue) {
		same(t, "what a sink gets", string(d.Metadata), "{}")
	}
	page, err = w.automation.CardPage(t.Context(), name, "")
	if w.ok(err); strings.Contains(page, "secret") || strings.Contains(page, "Bob") || !strings.Contains(page, code) {
		t.Errorf("the page: %s", page)
	}
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
	_, err = w.automation.CardPage(t.Context(), name, "")
	w.wants(err, wire.KeyNotFound)
}

// Without it the mail with her words waits for days after she is erased, since it goes to somebody else.
func TestTheMailOfAnErasedBuyerIsDropped(t *testing.T) {
	w := newWorld(t, 1, keepsMails)
	w.sellsPresents()
	w.ok(w.orderAs(w.c, bobs("17", "PAID", present(1, 5000, forAnn))))
	waiting := func() int { return w.core.Catalog.View().CountDocuments(w.c.Caller.Project, catalog.DocumentMail) }
	await.Until(t, "the mail", func() bool { return waiting() == 1 })
	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "bob"))
	same(t, "mails", waiting(), 0)
}

// Without it one card that cannot be made holds up all behind it, or nobody hears of it.
func TestCardCreationFailureIsReported(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Campaign(`{"name":"Few","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0},"code_config":{"pattern":"ONLY-#","charset":"AB"}}}`)
	w.shop().Add("Few", "ONLY-A", `{}`)
	w.shop().Add("Few", "ONLY-B", `{}`)
	w.shop().Product(`{"source_id":"few","gift_card":{"campaign":"Few","min_amount":1,"max_amount":100}}`)
	w.writeOrder(bobs("17", "PAID", `{"source_id":"few","price":100}`, present(1, 5000, "")))
	reason := w.cardsAre("17", "FAILED 0, DELIVERED 5000")[0].Error
	if told := w.eventsOf(wire.EventCardFailed); len(told) != 1 || told[0].Error != reason || !strings.Contains(reason, "nearly exhausted") {
		t.Errorf("%q, %+v", reason, told)
	}
}

// D1, D3. Without it two nodes that work at once make two cards, take the money off twice, or send two mails.
func TestTwoLeadersMakeAndSendACardOnce(t *testing.T) {
	c := newCluster(t, 3, keepsMails)
	a := c.lead(0)
	a.sellsPresents()
	stop := c.allWork()
	const orders = 12
	for i := range orders {
		if i%4 == 3 {
			a = c.lead(i / 4)
		}
		body := bobs(fmt.Sprint(i), "PAID", present(1, 5000, fmt.Sprintf(`"email":"%d@customer.example","deliver_at":"2027-01-15T08:%02d"`, i, i%2)))
		c.until("the order is written", func() bool { return a.orderAs(a.c, body) == nil })
	}
	c.advance(60_000)
	c.until("all have their card", func() bool { return a.mailsTo("") >= orders })
	for i := range orders / 2 {
		a.ok(a.orderAs(a.c, fmt.Sprintf(`{"source_id":"%d","status":"CANCELED"}`, i)))
	}
	c.until("cards have ended", func() bool { return len(a.eventsOf(wire.EventCardEnded)) >= orders/2 })
	stop()
	a.settle()
	for i := range orders {
		same(t, "mails to one recipient", a.mailsTo(fmt.Sprint(i, "@customer.example")), 1)
		a.cardsAre(fmt.Sprint(i), map[bool]string{true: "ENDED 0", false: "DELIVERED 5000"}[i < orders/2])
	}
	same(t, "cards", len(a.eventsOf(wire.EventVoucherCreated)), orders)
	same(t, "cards that were due", len(a.eventsOf(wire.EventCardDue)), orders)
	same(t, "cards that have ended", len(a.eventsOf(wire.EventCardEnded)), orders/2)
}
