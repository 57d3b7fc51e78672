package bulk

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	wooHeader = "order_number,order_date,status,discount_total,order_total,billing_email,coupon_items,refund_items,line_item_1,line_item_2,line_item_3\n"
	// A jacket and two shirts; the totals have 4.90 for shipping.
	wooGoods   = "name:Jacket|sku:jacket|quantity:1|sub_total:60.00,name:Shirt|sku:shirt|quantity:2|sub_total:40.00,"
	oncePerOne = `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null,"per_customer":1}}`
)

func byMail(name string) string { return `,"customer":{"email":"` + name + `@x.example"}` + order50 }

// history imports a file, and returns the orders that the job has named, each with its reason.
func (w *world) history(file string) (rejects []string) {
	w.Helper()
	job, err := w.ImportHistory(w.Context(), w.Call, wire.ImportHints{}, strings.NewReader(file))
	w.OK(err)
	w.awaitJobs()
	done, err := w.AsyncAction(w.Context(), w.Call, job.AsyncActionID)
	if w.OK(err); done.Status != wire.AsyncDone || done.Type != wire.AsyncOrdersImport {
		w.Fatal(jsonOf(w, done))
	}
	for _, failed := range done.Result.Failed {
		rejects = append(rejects, failed.Code+" "+failed.Reason)
	}
	slices.Sort(rejects)
	return rejects
}

func (w *world) pastOrder(number string) *wire.OrderCalculated {
	w.Helper()
	o, err := w.Orders.Order(w.Context(), w.Call, number)
	w.OK(err)
	return o
}

// refund is what a return would give the customer in money.
func (w *world) refund(number, goods string) (int64, error) {
	w.Helper()
	id := slices.Min(slices.Collect(maps.Keys(w.pastOrder(number).Redemptions)))
	out, err := w.Orders.Return(w.Context(), w.Call, id, bootstraptest.Decode[wire.ReturnRequest](w, goods))
	if err != nil {
		return 0, err
	}
	return out.Amount, nil
}

// Without it customers who have moved along get the welcome discount, and their one code, a second time.
func TestImportedHistoryCountsForItsCustomers(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.Create("ONCE", oncePerOne)
		rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, `{"name":"first","rules":{"1":{"name":"customer.orders.count","conditions":{"$is":[0]}}}}`))
		w.OK(err)
		w.Create("FIRST", `{"discount":{"type":"AMOUNT","amount_off":300},"redemption":{"quantity":null},"validation_rules":["`+rule.ID+`"]}`)
		w.Customer(`{"source_id":"ann","email":"ann@x.example"}`)
		w.PutOrder(`{"source_id":"6","amount":100}`)
		const file = wooHeader + `1,2025-03-01 09:00:00,completed,10.00,94.90,Ann@x.example,code:once|amount:10.00,,` + wooGoods + `
2,2025-03-02 09:00:00,completed,0,5.00,bob@x.example,,,,,
3,2025-03-03 09:00:00,cancelled,1.00,5.00,cem@x.example,code:once|amount:1.00,,,,
4,2025-03-04 09:00:00,completed,1.00,5.00,dan@x.example,code:later|amount:1.00,,,,
5,2025-03-04 09:00:00,lost,1.00,5.00,eva@x.example,,,,,
6,2025-03-04 09:00:00,completed,1.00,5.00,eva@x.example,,,,,
`
		report, err := w.TryHistory(t.Context(), w.Call, wire.ImportHints{}, strings.NewReader(file))
		if w.OK(err); report.Rows != 6 || report.Rejected != 3 || len(report.Objects) != 3 || !w.Validate("FIRST", byMail("bob")).Valid {
			t.Fatalf("a dry run says %s", jsonOf(t, report))
		}
		if got := w.history(file); !slices.Equal(got, []string{"4 not_found", "5 invalid_payload", "6 invalid_order"}) {
			t.Fatal(got)
		}
		w.reopen()
		w.Declined("ONCE", byMail("ann"), wire.KeyQuantityExceeded)
		_ = w.Declined("ONCE", `,"customer":{"source_id":"ann"}`+order50, wire.KeyQuantityExceeded)
		for _, name := range []string{"ann", "bob", "dan"} {
			w.Declined("FIRST", byMail(name), wire.KeyCustomerRulesViolated)
		}
		w.Redeem("FIRST", byMail("cem"))
		w.Redeem("ONCE", byMail("cem"))
		if o := w.pastOrder("1"); !o.Past || o.Amount != 10490 || o.TotalAmount != 9490 || o.CreatedAt.String() != "2025-03-01T09:00:00.000Z" || w.Voucher("ONCE").Redemption.RedeemedQuantity != 1 {
			t.Error(jsonOf(t, o))
		}

		// The file again adds the code that is there by now, and undoes nothing that was done here.
		w.Create("LATER", oncePerOne)
		w.PutOrder(`{"source_id":"2","status":"CANCELED"}`)
		w.PutOrder(`{"source_id":"4","amount":700}`)
		if got := w.history(file); len(got) != 2 {
			t.Fatal(got)
		}
		w.Declined("LATER", byMail("dan"), wire.KeyQuantityExceeded)
		if first, second, fourth := w.pastOrder("1"), w.pastOrder("2"), w.pastOrder("4"); len(first.Redemptions) != 1 || second.Status != wire.OrderCanceled || fourth.Amount != 700 {
			t.Errorf("%s\n%s\n%s", jsonOf(t, first), jsonOf(t, second), jsonOf(t, fourth))
		}
	})
}

// Without it a later export cannot say that an order was paid or cancelled in the old system meanwhile.
func TestLaterExportAdvancesStatus(t *testing.T) {
	w := newWorld(t, 1)
	f := func(input, want string) {
		t.Helper()
		if rejects := w.history(wooHeader + "1,2025-03-01 09:00:00," + input + ",0,5.00,ann@x.example,,,,,\n"); rejects != nil || w.pastOrder("1").Status != want {
			t.Errorf("after %s it is %s: %v", input, w.pastOrder("1").Status, rejects)
		}
	}
	f("on-hold", wire.OrderCreated)
	f("completed", wire.OrderPaid)
	f("on-hold", wire.OrderPaid)
	f("cancelled", wire.OrderCanceled)
	f("completed", wire.OrderCanceled)
}

// Without it a return of an old order refunds money that nobody has paid, or that was refunded before.
func TestAnImportedOrderRefundsWhatWasPaid(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", oncePerOne)
	w.Create("FIVE", oncePerOne)
	w.Create("CARD", `{"gift":{"amount":100}}`)
	const day, card = ",2025-03-01 09:00:00,completed,", "giftcard-name:CARD|used_balance:20"
	w.history(wooHeader +
		"one" + day + "10.00,94.90,a@x.example,code:ten|amount:10.00,," + wooGoods + "\n" +
		"two" + day + "15.00,89.90,b@x.example,code:ten|amount:10.00;code:five|amount:5.00,," + wooGoods + "\n" +
		"gone" + day + "15.00,89.90,c@x.example,code:ten|amount:10.00;code:gone|amount:5.00,," + wooGoods + "\n" +
		"idle" + day + "0,104.90,h@x.example,code:ten|amount:0,," + wooGoods + "\n" +
		"shipped" + day + "104.90,0.00,g@x.example,code:ten|amount:104.90,," + wooGoods + "\n" +
		"card" + day + "10.00,74.90,d@x.example,code:ten|amount:10.00,," + wooGoods + card + "\n" +
		"back" + day + "10.00,74.90,e@x.example,code:ten|amount:10.00,amount:18.00|reason:," + wooGoods + card + "\n")
	w.history("id,object,date,voucher_code,customer_source_id,order_amount,result\nr_1,redemption,2025-03-01T09:00:00.000Z,TEN,fay,1000,SUCCESS\n")
	const jacket, others, rest = `{"items":[{"source_id":"jacket"}]}`, `{"items":[{"source_id":"shirt","quantity":2}],"rest":true}`, `{"rest":true}`
	f := func(number, goods string, want int64) {
		t.Helper()
		if got, err := w.refund(number, goods); got != want || err != nil {
			t.Errorf("%s of %s refunds %d, want %d: %v", goods, number, got, want, err)
		}
	}
	f("one", jacket, 5400)
	f("one", others, 4090)
	f("two", jacket, 5100)
	f("two", others, 3890)
	f("shipped", jacket, 0)
	f("idle", `{"policy":"RECOMPUTE",`+jacket[1:], 6000)
	for number, paid := range map[string]int64{"gone": 8990, "card": 7490} {
		first, err := w.refund(number, jacket)
		w.OK(err)
		f(number, others, paid-first)
	}
	w.Ledger("CARD", 2100)
	if got, err := w.refund("back", jacket); err == nil {
		t.Errorf("goods that may have come back before refund %d", got)
	}
	f("back", rest, 5690)
	if got, _ := w.refund("r_1", rest); got != 0 {
		t.Errorf("an order whose discount nobody knows refunds %d", got)
	}
	w.Ledger("CARD", 2100)
	w.Declined("TEN", `,"customer":{"source_id":"fay"}`+order50, wire.KeyQuantityExceeded)
}

// Without it an exchange of an old order refunds money that nobody has paid, or the file that is sent again undoes it.
func TestAnImportedOrderIsExchanged(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", oncePerOne)
	w.Create("CARD", `{"gift":{"amount":100}}`)
	const day, card = ",2025-03-01 09:00:00,completed,", "giftcard-name:CARD|used_balance:20"
	const file = wooHeader +
		"one" + day + "10.00,94.90,a@x.example,code:ten|amount:10.00,," + wooGoods + "\n" +
		"gone" + day + "50.00,54.90,b@x.example,code:ten|amount:10.00;code:gone|amount:40.00,," + wooGoods + "\n" +
		"card" + day + "10.00,74.90,c@x.example,code:ten|amount:10.00,," + wooGoods + card + "\n" +
		"back" + day + "10.00,94.90,d@x.example,code:ten|amount:10.00,amount:36.00|reason:," + wooGoods + "\n"
	w.history(file)
	w.history("id,object,date,voucher_code,customer_source_id,order_amount,result\nr_1,redemption,2025-03-01T09:00:00.000Z,TEN,fay,1000,SUCCESS\n")
	change := func(number, order string) (*wire.RedeemResponse, error) {
		out := new(wire.RedeemResponse)
		return out, w.Changes.ChangeOrder(t.Context(), w.Call, number, bootstraptest.Decode[wire.OrderChange](w, `{"order":`+order+`}`), out)
	}
	f := func(number, order string, money, credits int64) {
		t.Helper()
		if out, err := change(number, order); err != nil || out.DifferenceDue.Value != money || out.CreditsDue.Value != credits {
			t.Errorf("%s: %d and %d are due, want %d and %d: %v", number, out.DifferenceDue.Value, out.CreditsDue.Value, money, credits, err)
		}
	}
	const coat, shirts, sock = `{"source_id":"coat","quantity":1,"price":6000}`, `{"source_id":"shirt","quantity":2,"price":2000}`, `{"source_id":"sock","quantity":1,"price":1000}`
	for _, number := range []string{"one", "gone", "card"} {
		f(number, `{"items":[`+coat+`,`+shirts+`]}`, 0, 0)
	}
	f("one", `{"items":[`+shirts+`]}`, -5400, 0) // as a return of the jacket
	f("gone", `{"items":[`+sock+`]}`, -4941, 0)  // nine tenths of what she paid
	f("card", `{"items":[`+sock+`]}`, -7490, -610)
	f("back", `{"items":[`+coat+`],"amount":6890}`, 0, 0) // she has paid 58.90 by now
	_, err := change("r_1", `{"amount":1200}`)
	w.Wants(err, wire.KeyOrderRulesViolated)
	w.PutOrder(`{"source_id":"r_1","amount":900}`)
	f("r_1", `{"amount":1200}`, 300, 0)

	w.Create("GONE", oncePerOne)
	if rejects := w.history(file); rejects != nil || len(w.pastOrder("gone").Redemptions) != 1 || w.pastOrder("one").TotalAmount != 4090 {
		t.Errorf("%v: %s", rejects, jsonOf(t, w.pastOrder("gone")))
	}
	w.Ledger("CARD", 710)
	if got, err := w.refund("one", `{"items":[{"source_id":"shirt","quantity":2}],"rest":true}`); got != 4090 || err != nil {
		t.Errorf("the rest refunds %d: %v", got, err)
	}
	w.Declined("TEN", byMail("a"), wire.KeyQuantityExceeded)
}

// Without it a cancelled old order keeps its code and the money of its card, or gives them back twice.
func TestAnImportedOrderIsCancelled(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", oncePerOne)
	w.Create("CARD", `{"gift":{"amount":100}}`)
	const file = wooHeader + "1,2025-03-01 09:00:00,completed,10.00,74.90,ann@x.example,code:ten|amount:10.00,," + wooGoods + "giftcard-name:CARD|used_balance:20\n"
	for range 2 {
		w.history(file)
		for id := range w.pastOrder("1").Redemptions {
			if _, err := w.Orders.Rollback(t.Context(), w.Call, id, new(wire.RollbackRequest)); err != nil {
				w.Wants(err, wire.KeyAlreadyRolledBack)
			}
		}
		w.Ledger("CARD", 2100)
	}
	w.Redeem("TEN", byMail("ann"))
}

// Without it somebody who may not give money says by a file that a card has paid, or a file that is no export makes a job.
func TestInvalidHistoryIsRejected(t *testing.T) {
	w := newWorld(t, 1)
	support := w.Call
	support.Caller.Staff = staff.Support
	_, err := w.ImportHistory(t.Context(), support, wire.ImportHints{}, strings.NewReader(wooHeader+"1,2025-03-01 09:00:00,completed,0,5.00,ann@x.example,,,,,\n"))
	w.Wants(err, wire.KeyForbidden)
	for _, file := range []string{"", "Code\nA\n", wooHeader} {
		_, err := w.ImportHistory(t.Context(), w.Call, wire.ImportHints{}, strings.NewReader(file))
		w.Wants(err, wire.KeyInvalidPayload)
		report, err := w.TryHistory(t.Context(), w.Call, wire.ImportHints{}, strings.NewReader(file))
		if w.OK(err); len(report.Refused) != 1 {
			t.Error(jsonOf(t, report))
		}
	}
}

// Without this a list of orders with names of its own is refused, or its orders count for nobody.
func TestOrderFilePrompts(t *testing.T) {
	w := newWorld(t, 1)
	try := func(file, answers string) *wire.ImportReport {
		r, err := w.TryHistory(t.Context(), w.Call, wire.ImportHints{Answers: answers}, strings.NewReader(file))
		w.OK(err)
		return r
	}
	w.hasAll(try("N. ordine;Data;Cod. cliente;Cliente;Totale\n1;14/02/2025;C001;Giulia Rossi;89,90\n", ""), `"source_id":"C001"`, `!questions`, `!"field":"customer.email`)

	const file = "Tilaus,Päivä,Customer,Total\nT-1,04/02/2025,K-17,90\n"
	answers := ""
	for _, want := range [...]string{"Tilaus", "Päivä", "Customer", "90.00 USD", "2025-02-04"} {
		r := try(file, answers)
		q := r.Questions[slices.IndexFunc(r.Questions, func(q wire.ImportQuestion) bool {
			return slices.ContainsFunc(q.Answers, func(a wire.ImportChoice) bool { return a.Text == want })
		})]
		answers += "-" + q.ID + q.Answers[slices.IndexFunc(q.Answers, func(a wire.ImportChoice) bool { return a.Text == want })].ID
	}
	w.hasAll(try(file, answers), `"amount":9000`, `"created_at":"2025-02-04`, `"source_id":"K-17"`, `"refused":[]`)
	w.hasAll(try(file, "1111z").Refused, "other questions")
	_, err := w.ImportHistory(t.Context(), w.Call, wire.ImportHints{Answers: answers}, strings.NewReader(file))
	w.OK(err)
	w.hasAll(try(file, ""), `"amount":9000`, `"remembered":true`, `!"questions"`)
}
