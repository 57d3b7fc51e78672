package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/wire"
)

// paidOrder is two items for 50.00 each with 10% off, and a gift card with 100.00.
type paidOrder struct {
	*world
	cart   string
	sale   string // the discount's redemption
	charge string // the card's latest redemption
}

func newPaidOrder(w *world) *paidOrder {
	w.Create("CARD", `{"gift":{"amount":10000}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	cart := "," + cartOf("o", 5000, 5000)

	return &paidOrder{world: w, cart: cart, sale: w.Redeem("TEN", cart).ID}
}

// play carries out events, which are order statuses or the names below.
func (o *paidOrder) play(events string) {
	o.Helper()

	for event := range strings.FieldsSeq(events) {
		var err error

		switch event {
		case "reserve":
			o.reserves("CARD", o.cart+parcelSession, "")
		case "release":
			err = o.Redemption.EndSession(o.Context(), o.Call, "s")
		case "capture":
			o.charge = o.Redeem("CARD", o.cart+parcelSession+paidBy(4500)).ID
		case "charge":
			o.charge = o.Redeem("CARD", o.cart+paidBy(3000)).ID
		case "undo":
			_, err = o.Orders.Rollback(o.Context(), o.Call, o.charge, new(wire.RollbackRequest))
		case "archive":
			o.ArchiveEarly()
		default:
			_, err = o.Orders.UpdateOrder(o.Context(), o.Call, "o", &wire.OrderPut{Order: wire.Order{Status: event}})
		}

		o.OK(err)
	}
}

// returnAll returns the cash refund for both items, or the error key.
func (o *paidOrder) returnAll() string {
	items := []wire.ReturnItem{{Line: wire.Some[int64](0)}, {Line: wire.Some[int64](1)}}

	refund, err := o.Orders.Return(o.Context(), o.Call, o.sale, &wire.ReturnRequest{Items: items})
	if err != nil {
		return bootstraptest.KeyOf(err)
	}

	return fmt.Sprint(refund.Amount)
}

func (o *paidOrder) changeTo(due int64, prices ...int64) {
	o.Helper()

	req := bootstraptest.Decode[wire.OrderChange](o, fmt.Sprintf(`{"difference_due":%d,%s}`, due, cartOf("o", prices...)))
	o.OK(o.Changes.ChangeOrder(o.Context(), o.Call, "o", req, new(wire.RedeemResponse)))
}

func TestCancellationRefundsOnlyPaidCash(t *testing.T) {
	t.Parallel()

	for _, events := range []string{"charge PAID undo", "PAID charge undo"} {
		o := newPaidOrder(newWorld(t, 1))
		o.play(events)

		if got := o.PutOrder(`{"source_id":"o","status":"CANCELED"}`).RefundAmount.Value; got != 6000 {
			t.Errorf("%s: refund = %d, want 6000", events, got)
		}
	}
}

func TestOnlyPaidCashIsRefunded(t *testing.T) {
	t.Parallel()

	for events, want := range map[string]string{
		"reserve PAID release":                           wire.KeyInvalidRollbackParams,
		"reserve PAID release FULFILLED archive":         wire.KeyInvalidRollbackParams,
		"PAID reserve release":                           wire.KeyInvalidRollbackParams,
		"PAID reserve reserve FULFILLED release archive": wire.KeyInvalidRollbackParams,
		"reserve release PAID":                           "9000",
		"reserve PAID capture capture undo":              "0",
		"PAID reserve capture undo capture":              "0",
		"reserve capture capture undo":                   "0",
		"charge PAID undo":                               "6000",
		"PAID charge undo":                               "6000",
		"PAID charge undo charge":                        "6000",
		"charge undo PAID":                               "9000",
	} {
		t.Run(events, func(t *testing.T) {
			o := newPaidOrder(newWorld(t, 1))
			o.play(events)

			if got := o.returnAll(); got != want {
				t.Errorf("refund = %s, want %s", got, want)
			}
			o.wantReserved(10000, 0)
		})
	}
}

func TestChangeCollectsReleasedAmount(t *testing.T) {
	t.Parallel()

	for _, events := range []string{"reserve PAID release", "PAID reserve release"} {
		t.Run(events, func(t *testing.T) {
			o := newPaidOrder(newWorld(t, 1))

			o.play(events)
			o.changeTo(9000, 5000, 5000)

			if got := o.returnAll(); got != "9000" {
				t.Errorf("refund = %s, want 9000", got)
			}
		})
	}
}

func TestChangeReleasesWhatIsNoLongerOwed(t *testing.T) {
	t.Parallel()
	o := newPaidOrder(newWorld(t, 1))
	o.play("reserve PAID capture")

	o.changeTo(0, 5000, 2000)
	o.reopen()
	o.wantReserved(5500, 1800)

	o.changeTo(0, 5000)
	o.wantReserved(5500, 0)
}

func TestCardInAnotherCurrencyHidesNoEarlierDiscount(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":10000}}`)
	w.Create("HALF", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

	const order = `,"order":{"source_id":"o","currency":"CHF","amount":10000},"options":{"application_mode":"PARTIAL"}`
	w.Redeem("HALF", order)

	req := bootstraptest.Request(t, "TEN", order)
	req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: "CARD"})

	var out wire.ValidationResponse
	w.OK(w.Redemption.Validate(t.Context(), w.Call, req, &out))

	if got := out.Order.TotalAmount; got != 4500 {
		t.Errorf("total = %d, want 4500", got)
	}
}

func TestFreeItemsOfSeveralRequestsLowerNoTotal(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":20000}}`)

	for _, gift := range []string{"MUG", "PEN"} {
		product := bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"`+gift+`","name":"Gift","price":700}`)
		_, err := w.Campaigns.PutProduct(t.Context(), w.Call, "", product)
		w.OK(err)
		w.Create(gift, `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"`+gift+`","effect":"ADD_NEW_ITEMS"}}`)

		if got := w.Redeem(gift, ","+cartOf("o", 5000)).Order.TotalAmount; got != 5000 {
			t.Errorf("total with %s = %d, want 5000", gift, got)
		}
	}

	w.Redeem("CARD", ","+cartOf("o", 5000, 3000))
	w.wantReserved(12000, 0)
}

func TestReturnIsReplayedAfterRollbackAndChange(t *testing.T) {
	t.Parallel()
	o := newPaidOrder(newWorld(t, 1))
	o.play("charge PAID")

	req := &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}}
	first, err := o.Orders.Return(t.Context(), o.Keyed("return"), o.charge, req)
	o.OK(err)

	o.play("undo")
	o.changeTo(1500, 5000)

	retry, err := o.Orders.Return(t.Context(), o.Keyed("return"), o.charge, req)
	o.OK(err)

	if retry.ID != first.ID {
		t.Errorf("the retry refunded another %d", retry.Amount)
	}
}

func TestPartialReturnIsRoundedOnce(t *testing.T) {
	s := newStorefront(t)
	s.Create("CARD", `{"gift":{"amount":499}}`)

	sale := s.sell(501, withCodes(s.offer(amountOffOrder(200)), "CARD"), orderOf("o", "2*a@600"))

	s.takeBack(251, sale, "a", wire.PolicyKeep)
	s.wantReserved(249, 0)

	s.takeBack(250, sale, "a", wire.PolicyKeep)
	s.wantReserved(499, 0)
}

func TestReturnNamesItsLimitOfRedemptions(t *testing.T) {
	newStorefront(t).wantReturnLimit(ordersize.RedemptionsMax, coupon.RedeemablesMax)
}

func (s storefront) wantReturnLimit(limit, cards int64) {
	installments := limit/cards + 1

	var entries []string
	for i := range cards {
		s.Create(fmt.Sprint("CARD", i), `{"gift":{"amount":1000}}`)
		entries = append(entries, fmt.Sprintf(`{"object":"voucher","id":"CARD%d","gift":{"credits":1}}`, i))
	}

	var sales []*wire.RedeemResponse
	for i := range installments {
		sales = append(sales, s.sell(1000-cards*(i+1), `"redeemables":[`+strings.Join(entries, ",")+`]`, orderOf("o", "1*a@1000")))
	}

	_, err := s.Orders.Return(s.Context(), s.Call, sales[0].Parent.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "a"}}})
	s.Wants(err, wire.KeyInvalidRollbackParams)

	if !strings.Contains(fmt.Sprint(err), fmt.Sprint(limit)) {
		s.Errorf("error = %v, want the limit", err)
	}

	s.rollBack(sales[installments-1])
	s.takeBack(1000-cards*(installments-1), sales[0], "a", wire.PolicyKeep)
}

func TestReturnAfterAJoinedOrderIsRolledBack(t *testing.T) {
	s := newStorefront(t)
	s.Create("CARD", `{"gift":{"amount":10000}}`)
	order := orderOf("o", "3*a@1000")

	sale := s.sell(2700, withCodes(s.offer(amountOffOrder(200)), s.offer(amountOffOrder(100))), order)
	_, err := s.Orders.Rollback(s.Context(), s.Call, sale.Redemptions[0].ID, new(wire.RollbackRequest))
	s.OK(err)

	payment := s.sell(0, withCodes("CARD"), order)
	s.takeBack(0, sale, "a", wire.PolicyKeep)
	s.rollBack(sale)
	s.rollBack(payment)

	for _, dry := range []bool{true, false} {
		_, err = s.Orders.Return(s.Context(), s.Call, sale.Parent.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "a"}}, Dry: dry})
		s.Wants(err, coupon.AlreadyRolledBack.Key())
	}
}

func TestCashAndCardRefundsAddUpWithoutADiscount(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":499}}`)
	sale := w.Redeem("CARD", `,"order":{"source_id":"o","items":[{"product_id":"mug","quantity":2,"price":500}]}`)

	refund, err := w.Orders.Return(t.Context(), w.Call, sale.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
	w.OK(err)

	if credited := w.Voucher("CARD").Gift.Balance.Value; refund.Amount != 251 || credited != 249 {
		t.Errorf("refund = %d in cash and %d to the card, want 251 and 249", refund.Amount, credited)
	}
}
