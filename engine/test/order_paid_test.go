package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// shirtOrder is two shirts for 50.00 each, with a code for 20 % and a card that pays 30.00, and what happens to it.
type shirtOrder struct {
	*world
	number, card string
	ids          map[string]string // of the redemptions, by code
}

// orderPaid redeems on an order, by the requests that how names, and has events happen to it: P is PAID, F FULFILLED, C CANCELED;
// -X rolls back a code, -10 gives 10.00 back to the card; +X redeems one more code; +10 is the card again, with 10.00.
func (w *world) orderPaid(number, hints, events string) *shirtOrder {
	w.t.Helper()
	o := &shirtOrder{w, number, "CARD-" + number, map[string]string{}}
	w.shop().Create(o.card, `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	for codes := range strings.SplitSeq(hints, "|") {
		o.redeem(codes, 0)
	}
	for event := range strings.FieldsSeq(events) {
		o.happen(event)
	}
	return o
}

func (o *shirtOrder) redeem(codes string, credits int64) {
	o.t.Helper()
	status := ""
	if codes[0] == '!' { // the request says that the order is paid
		codes, status = codes[1:], `"status":"PAID",`
	}
	req := o.stackRequest(strings.ReplaceAll(codes, "CARD", o.card), `,"order":{`+status+`"source_id":"`+o.number+`","items":[`+goodsLine("shirt", 2, 5000)+`]}`)
	if credits > 0 {
		req.Redeemables[0].Gift.Credits = wire.Some(credits)
	}
	out := new(wire.RedeemResponse)
	o.ok(o.Redeem(o.t.Context(), o.c, req, out))
	for i, code := range strings.Fields(codes) {
		o.ids[code] = out.Redemptions[i].ID
	}
}

func (o *shirtOrder) happen(event string) {
	o.t.Helper()
	if status := map[string]string{"P": "PAID", "F": "FULFILLED", "C": "CANCELED"}[event]; status != "" {
		_, err := o.putOrder(`{"source_id":"` + o.number + `","status":"` + status + `"}`)
		o.ok(err)
		return
	}
	switch code := event[1:]; {
	case event == "+10":
		o.redeem("CARD", 1000)
	case event[0] == '+':
		o.redeem(code, 0)
	default:
		req := new(wire.RollbackRequest)
		if code == "10" {
			code, req.Amount = "CARD", wire.Some[int64](1000)
		}
		_, err := o.orders.Rollback(o.t.Context(), o.c, o.ids[code], req)
		o.ok(err)
	}
}

// back returns a shirt, and says what the customer gets, or why not.
func (o *shirtOrder) back(policy string) string {
	o.t.Helper()
	got := ""
	for _, dry := range []bool{true, false} {
		before := got
		back, err := o.Return(o.t.Context(), o.c, o.ids["NAMED"], &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}, Policy: policy, Dry: dry})
		if err != nil {
			got = bootstraptest.KeyOf(err)
		} else if got = fmt.Sprint(back.Amount); !dry {
			if read := bootstraptest.Decode[wire.Return](o.t, o.readReturn(back.ID)); read.Amount != back.Amount || read.RefundableAmount != back.RefundableAmount {
				o.t.Errorf("%s: a return was %+v and is %+v", o.number, back, read)
			}
		}
		if !dry && got != before {
			o.t.Errorf("%s: a dry run says %s, and the return %s", o.number, before, got)
		}
	}
	return got
}

// looks changes nothing of the order, and compares what is due, and what of that was rolled back.
func (o *shirtOrder) looks(want string) {
	o.t.Helper()
	for _, body := range []string{`{"dry":true}`, `{"reason":"a look"}`} {
		out, err := o.reorder("", o.number, body)
		got := bootstraptest.KeyOf(err)
		if err == nil {
			got = fmt.Sprint(out.DifferenceDue.Value, " ", out.RolledBackDue.Value)
		}
		if got != want {
			o.t.Errorf("%s: %s is due, want %s", o.number, got, want)
		}
	}
}

// Without this a customer whose gift card got its money back after she had paid gets the same money once more, in cash, when
// the goods come back; or a change of her order never asks for it.
func TestPaidAmountIsFixedAtPayment(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	const one, other, later = "FIFTH CARD", "FIFTH|CARD", "CARD|FIFTH"
	const gone = wire.KeyAlreadyRolledBack
	all := []string{one, other, later}
	for i, c := range []struct {
		how    []string
		events string
		// In money: what comes back for each shirt by KEEP, and by RECOMPUTE; what a change that changes nothing asks for, and of
		// that for what was rolled back; what comes back for each shirt then.
		keep, recompute, due, after string
	}{
		{all, "", "2500 2500", "4000 1000", "0 0", "2500 2500"},
		{all, "P", "2500 2500", "4000 1000", "0 0", "2500 2500"},

		// The card has its 30.00 again, and she has paid 50.00; or she paid 80.00, as the card had them before.
		{all, "P -CARD", "2500 2500", "4000 1000", "3000 3000", "4000 4000"},
		{all, "F -CARD", "2500 2500", "4000 1000", "3000 3000", "4000 4000"},
		{all, "P -CARD F", "2500 2500", "4000 1000", "3000 3000", "4000 4000"},
		{all, "-CARD P", "4000 4000", "4000 4000", "0 0", "4000 4000"},
		{[]string{one}, "-CARD", "2500 2500", "4000 1000", "3000 3000", "4000 4000"}, // the answer asked for 50.00
		{[]string{other, later}, "-CARD", "4000 4000", "4000 4000", "0 0", "4000 4000"},

		// The same with the code.
		{all, "P -FIFTH", "2500 2500", "4000 1000", "2000 2000", "3500 3500"},
		{all, "-FIFTH P", "3500 3500", "5000 2000", "0 0", "3500 3500"},
		{[]string{one}, "-FIFTH", "2500 2500", "4000 1000", "2000 2000", "3500 3500"},
		{[]string{other, later}, "-FIFTH", "3500 3500", "5000 2000", "0 0", "3500 3500"},

		// A part of what the card paid.
		{all, "P -10", "2500 2500", "4000 1000", "1000 1000", "3000 3000"},
		{all, "-10 P", "3000 3000", "4000 2000", "0 0", "3000 3000"},
		{all, "-10", "2500 2500", "4000 1000", "1000 1000", "3000 3000"},

		// Something is redeemed after she has paid: that asks for no money, and takes off what it takes.
		{all, "P -CARD +CARD", "2500 2500", "4000 1000", "0 0", "2500 2500"},
		{all, "P -CARD +10", "2500 2500", "4000 1000", "2000 2000", "3500 3500"},
		{all, "P -CARD +FIVE", "2500 2500", "4000 1000", "2500 2500", "3750 3750"},
		{all, "P +FIVE", "2250 2250", "4000 500", "0 0", "2250 2250"},
		{all, "P +FIVE -FIVE", "2500 2500", "4000 1000", "0 0", "2500 2500"},
		{all, "+FIVE P -FIVE", "2250 2250", "3750 750", "500 500", "2500 2500"},
		{all, "P -10 +FIVE", "2500 2500", "4000 1000", "500 500", "2750 2750"},

		// Before that each answer asks for what is left.
		{all, "-CARD +CARD P", "2500 2500", "4000 1000", "0 0", "2500 2500"},
		{all, "-10 +FIVE", "2750 2750", "4000 1500", "0 0", "2750 2750"},

		// Nothing of it is left.
		{all, "P -CARD -FIFTH", "2500 2500", "4000 1000", "5000 5000", "5000 5000"},
		{all, "-CARD -FIFTH", gone + " " + gone, gone + " " + gone, wire.KeyOrderRulesViolated, gone + " " + gone},

		// The shop says with its requests that the order is paid, or wrote it down before.
		{[]string{"!FIFTH|!CARD", "!CARD|!FIFTH"}, "-CARD", "2500 2500", "4000 1000", "3000 3000", "4000 4000"},
	} {
		for k, hints := range c.how {
			run := func(then, policy, want string) {
				t.Helper()
				for _, named := range []string{"FIFTH", "CARD"} {
					o := w.orderPaid(fmt.Sprintf("%d-%d%s%s%s", i, k, then, policy, named), hints, c.events)
					o.ids["NAMED"] = o.ids[named]
					if then != "" {
						o.looks(c.due)
					}
					want := want
					if hints != one && hints[0] != '!' && c.events == "-"+named { // its payment failed
						want = gone + " " + gone
					}
					if got := o.back(policy) + " " + o.back(policy); got != want {
						t.Errorf("%s, then %q: %s%s refunds %s by %s, want %s", hints, c.events, then, policy, got, named, want)
					}
					if left := w.shop().Voucher(o.card).Gift.Balance.Value; left != 3000 && !strings.Contains(want, gone) {
						t.Errorf("%s, then %q: the card has %d by %s", hints, c.events, left, named)
					}
				}
			}
			run("", wire.PolicyKeep, c.keep)
			run("", wire.PolicyRecompute, c.recompute)
			run("changed", wire.PolicyKeep, c.after)
		}
	}
}

// Without this an order without a number, on which one request redeemed, would refund what nobody paid, or less than was paid.
func TestAnOrderWithoutANumberIsPaidOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	for i, paidFirst := range []bool{true, false} {
		card := fmt.Sprint("CARD", i)
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
		sold, err := w.tryStack("", "FIFTH "+card, `,"order":{"items":[`+goodsLine("shirt", 2, 5000)+`]}`)
		w.ok(err)
		for _, pays := range []bool{paidFirst, !paidFirst} {
			if pays {
				_, err = w.changeOrder(sold.Order.ID, `{"status":"PAID"}`)
			} else {
				_, err = w.orders.Rollback(t.Context(), w.c, sold.Redemptions[1].ID, new(wire.RollbackRequest))
			}
			w.ok(err)
		}
		want := map[bool]int64{true: 2500, false: 4000}[paidFirst]
		for range 2 {
			back, err := w.Return(t.Context(), w.c, sold.Parent.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}})
			if w.ok(err); back.Amount != want {
				t.Errorf("paid first %v: %d goes back, want %d", paidFirst, back.Amount, want)
			}
		}
	}
}

// Without this the second half of an order would be refunded by what stands now, and not by what the customer has paid; or an
// order that was cancelled and placed again would be taken for the earlier one.
func TestPaidAmountAfterReturnAndCancellation(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	const gone = wire.KeyAlreadyRolledBack
	for i, c := range []struct {
		events, then   string // B: a shirt comes back in between
		due, back, all string // what a change asks for, and what of that was rolled back; each shirt behind it
	}{
		{"P", "-CARD", "", "2500", ""},
		{"P", "-CARD", "1500 1500", "4000", ""},
		{"P -CARD", "", "", "2500", ""},
		{"P -CARD", "", "1500 1500", "4000", ""},
		{"", "-CARD", "", "2500", ""}, // a return implies payment

		{"P C", "", "", "", gone},
		{"P C", "", wire.KeyOrderRulesViolated, "", gone},
		{"P C P +FIFTH", "", "0 0", "", "4000"},
		{"P -CARD C P +FIFTH +CARD", "", "0 0", "", "2500"},
		{"P C F +FIFTH +CARD -CARD", "", "3000 3000", "", "4000"},
	} {
		for k, hints := range []string{"FIFTH CARD", "FIFTH|CARD", "CARD|FIFTH"} {
			o := w.orderPaid(fmt.Sprintf("%d-%d", i, k), hints, c.events)
			o.ids["NAMED"] = o.ids["FIFTH"]
			if c.back != "" {
				if got := o.back(wire.PolicyKeep); got != "2500" {
					t.Errorf("%s, then %q: %s goes back for the first shirt", hints, c.events, got)
				}
			}
			for event := range strings.FieldsSeq(c.then) {
				o.happen(event)
			}
			if c.due != "" {
				o.looks(c.due)
			}
			if c.all != "" {
				if got := o.back(wire.PolicyKeep); got != c.all {
					t.Errorf("%s, then %q: %s goes back, want %s", hints, c.events, got, c.all)
				}
			}
			if got, want := o.back(wire.PolicyKeep), c.back+c.all; got != want {
				t.Errorf("%s, then %q, a shirt, %q and %s: %s goes back, want %s", hints, c.events, c.then, c.due, got, want)
			}
			if left := w.shop().Voucher(o.card).Gift.Balance.Value; left != 3000 {
				t.Errorf("%s, then %q and %q: the card has %d", hints, c.events, c.then, left)
			}
		}
	}
}

// Orders of several requests that are paid at some moment, with rollbacks before and after: all goods together bring back what
// was left to pay at that moment, and the cards have theirs; or a change settles the difference first.
func TestRefundsAddUpToWhatWasPaid(t *testing.T) {
	w, rng := newWorld(t, 1), suite.Rand(t)
	_, err := w.campaigns.PutProduct(t.Context(), w.c, "", bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"mug","name":"Mug","price":700}`))
	w.ok(err)
	for code, discount := range map[string]string{"TEN": `{"type":"PERCENT","percent_off":10}`, "OFF": `{"type":"AMOUNT","amount_off":700}`,
		"CHEAP": `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":null}`, "MUG": `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`} {
		w.shop().Create(code, `{"discount":`+discount+`,"redemption":{"quantity":null}}`)
	}
	for n := range 150 {
		number, did := fmt.Sprint("o-", n), []string{}
		codes := []string{"TEN", "OFF", "CHEAP", "MUG", fmt.Sprint("A", n), fmt.Sprint("B", n)}
		for _, card := range codes[4:] {
			w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":900}}`)
		}
		rng.Shuffle(len(codes), func(i, j int) { codes[i], codes[j] = codes[j], codes[i] })
		codes = codes[:2+rng.IntN(3)]
		cut := rng.IntN(len(codes))
		var ids []string
		for _, request := range []string{strings.Join(codes[:cut], " "), strings.Join(codes[cut:], " ")} {
			if request == "" {
				continue
			}
			out, err := w.tryStack("", request, fmt.Sprintf(`,"order":{"source_id":%q,"items":[%s,%s]}`, number, goodsLine("cap", 2, 2000), goodsLine("pen", 1, 1500)))
			w.ok(err)
			for i := range out.Redemptions {
				ids = append(ids, out.Redemptions[i].ID)
			}
			did = append(did, request)
		}
		standing := slices.Clone(ids)
		rollBack := func() {
			if i := rng.IntN(len(standing)); len(standing) > 1 {
				w.rollBack(standing[i])
				did = append(did, fmt.Sprint("-", codes[slices.Index(ids, standing[i])]))
				standing = slices.Delete(standing, i, i+1)
			}
		}
		if rng.IntN(3) == 0 {
			rollBack()
		}
		_, err := w.putOrder(`{"source_id":"` + number + `","status":"PAID"}`)
		w.ok(err)
		paid := w.order(number).TotalAmount
		did = append(did, fmt.Sprint("paid ", paid))
		rollBack()
		if rng.IntN(2) == 0 {
			out, err := w.reorder("", number, `{"reason":"a look"}`)
			w.ok(err)
			paid += out.DifferenceDue.Value
			did = append(did, fmt.Sprint("due ", out.DifferenceDue.Value))
			if total := w.order(number).TotalAmount; paid != total {
				t.Errorf("%v: %d is paid, and the order costs %d", did, paid, total)
			}
		}
		var refunded int64
		for _, line := range []int64{0, 1, 0} {
			back, err := w.Return(t.Context(), w.c, standing[0], &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some(line)}},
				Policy: []string{wire.PolicyKeep, wire.PolicyRecompute}[rng.IntN(2)]})
			if err != nil {
				t.Fatalf("%v: %v", did, err)
			}
			refunded += back.Amount
			did = append(did, fmt.Sprint("back ", back.Amount))
		}
		if refunded != paid {
			t.Errorf("%v: %d came back of %d", did, refunded, paid)
		}
	}
}
