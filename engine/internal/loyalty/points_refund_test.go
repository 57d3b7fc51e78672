package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	coatLine     = `{"product_id":"coat","price":6000}`
	coatAndShirt = `,"order":{"source_id":"o","items":[` + coatLine + `,{"product_id":"shirt","price":4000}]}`
)

func TestPointsRefundByReturn(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		policy                     string
		spent, cash, points, value int64
	}{
		"keep":         {wire.PolicyKeep, 50, 3600, 20, 400},
		"rounded down": {wire.PolicyKeep, 7, 3944, 2, 56},
		"cash first":   {wire.PolicyRecompute, 400, 2000, 100, 2000},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPayer(t)
			sale, err := p.pay(tc.spent, coatAndShirt)
			p.OK(err)
			id := sale.Redemptions[0].ID
			for _, dry := range []bool{true, false, false} {
				out, err := p.Orders.Return(t.Context(), p.Keyed("shirt"), id, &wire.ReturnRequest{Dry: dry, Policy: tc.policy, Items: []wire.ReturnItem{{ProductID: "shirt"}}})
				p.OK(err)
				if use := out.Redemptions[0]; out.Amount != tc.cash || use.LoyaltyCard.Points.Value != tc.points || use.DiscountAmount.Value != tc.value {
					t.Fatalf("dry %v: refunded %d and %+v for %v", dry, out.Amount, use.LoyaltyCard, use.DiscountAmount)
				}
			}
			p.ArchiveEarly()
			p.Ledger(p.card, 500-tc.spent+tc.points)
			p.discounts(20*tc.spent - tc.value)
			read, err := p.Orders.Redemption(t.Context(), p.Call, id)
			p.OK(err)
			if got := read.Redemption.RolledBackAmount.Value; got != tc.points {
				t.Errorf("rolled_back_amount is %d, want %d", got, tc.points)
			}
			p.rollBack(id)
			p.Ledger(p.card, 500)
			p.discounts(0)
		})
	}
}

func TestPointsRefundByChange(t *testing.T) {
	t.Parallel()
	p := newPayer(t)
	p.Create("GIFT", `{"gift":{"amount":500}}`)
	_, err := p.pay(400, coatAndShirt)
	p.OK(err)
	p.Redeem("GIFT", coatAndShirt)
	for _, step := range []struct {
		body                 string
		due, credits, points int64
	}{
		{`{"dry":true,"order":{"items":[` + coatLine + `]}}`, -1500, -500, 100},
		{`{"order":{"items":[` + coatLine + `]}}`, -1500, -500, 200},
		{`{"order":{"items":[{"product_id":"suit","price":9000}]},"redeemables":[{"object":"voucher","id":"` + p.card + `"}]}`, 3000, 0, 200},
		{`{"order":{"items":[{"product_id":"prod_5h1pp1ng","price":490}]}}`, -2510, 0, 500},
		{`{"order":{"items":[` + coatLine + `]}}`, 5510, 0, 500},
	} {
		if out := p.changeOrder("o", step.body); out.DifferenceDue.Value != step.due || out.CreditsDue.Value != step.credits {
			t.Fatalf("%s: %v and %v are due", step.body, out.DifferenceDue, out.CreditsDue)
		}
		p.Ledger(p.card, step.points)
		p.discounts(20 * (500 - step.points))
	}
}

func TestPointsRefundKeepsExpiration(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	card := w.club(`[{"loyalty":{"type":"FIXED","points":400},"expiration_rules":{"period_type":"MONTH","period_value":1}}]`)
	w.sell("earning", `,"status":"PAID","amount":100`)
	w.points(400)
	w.give(card, 100)
	p := &payer{w, card, w.priced(`"parameters":{"coin":{"exchange_ratio":"20","points_ratio":"100"}}`, "")}
	_, err := p.pay(450, coatAndShirt)
	w.OK(err)
	w.Advance(40 * 24 * time.Hour)
	out := w.changeOrder("o", `{"order":{"items":[`+coatLine+`]}}`)
	if _, points := pointsPayment(out); points != 300 || out.DifferenceDue.Value != -1000 {
		t.Errorf("%d points pay, and %v is due", points, out.DifferenceDue)
	}
	w.restartFromSnapshot()
	if due := w.changeOrder("o", `{"redeemables":[]}`).DifferenceDue.Value; due != 6000 {
		t.Errorf("%d is due without the points, want 6000", due)
	}
	w.give(card, 1) // records the expiration
	w.wantCard(card, 101, 0)
}

func pointsPayment(out *wire.RedeemResponse) (value, points int64) {
	for i := range out.Redemptions {
		if card := out.Redemptions[i].LoyaltyCard; card != nil {
			points += card.Points.Value
		}
	}
	return out.Order.AppliedPaymentAmount.Value, points
}

// mugOrder models an order of mugs at 10.00 less 10%, paid in cash and in points worth 0.70.
type mugOrder struct {
	name, customer      string
	mugs                int64
	cash, value, points int64 // net payments; value is what the points paid
	returns             int64 // since the last change
	canceled            bool
	refunded            bool // by a cancellation, which only a new redemption undoes
	keptCodes           bool // at that cancellation
}

func (o *mugOrder) isEditable() bool { return o.mugs > 0 && !o.refunded }

// cancel refunds the points that paid for the order, even if it keeps its codes.
func (o *mugOrder) cancel(w *world, keepsCodes bool) {
	if keepsCodes {
		w.suspend(o.name)
	} else {
		w.cancel(o.name)
	}

	if !o.canceled {
		o.keptCodes = o.keptCodes && o.refunded || keepsCodes
	}

	o.value, o.points = 0, 0
	o.canceled, o.refunded = true, true
}

func (o *mugOrder) canBePlacedAgain() bool { return o.canceled && !o.keptCodes && o.mugs > 0 }

// placeAgain reopens a canceled order, and redeems its discount again.
func (o *mugOrder) placeAgain(w *world) {
	w.PutOrder(`{"source_id":"` + o.name + `","status":"CREATED"}`)

	o.canceled, o.refunded, o.returns = false, false, 0
	o.place(w, "", "", 0)
}

func (o *mugOrder) json() string {
	return fmt.Sprintf(`"order":{"source_id":%q,"items":[{"product_id":"mug","quantity":%d,"price":1000}]}`, o.name, o.mugs)
}

func (o *mugOrder) place(w *world, card, reward string, points int64) {
	req, out := bootstraptest.Request(w, "TEN", o.customer+","+o.json()), new(wire.RedeemResponse)
	if points > 0 {
		req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: card, Reward: wire.RewardUse{ID: reward, Points: wire.Some(points)}})
	}
	w.OK(w.Redemption.Redeem(w.Context(), w.Keyed(fmt.Sprint(o.name, "-", w.Keys.Add(1))), req, out))
	o.cash = out.Order.TotalAmount
	o.value, o.points = pointsPayment(out)
	o.check(w)
}

func (o *mugOrder) returnMug(w *world, policy string) {
	out, err := w.Orders.ReturnFromOrder(w.Context(), w.Call, o.name, &wire.ReturnRequest{Policy: policy, Items: []wire.ReturnItem{{ProductID: "mug"}}})
	w.OK(err)
	o.mugs--
	o.returns++
	o.cash -= out.Amount
	for _, use := range out.Redemptions {
		if use.LoyaltyCard != nil {
			o.value, o.points = o.value-use.DiscountAmount.Value, o.points-use.LoyaltyCard.Points.Value
		}
	}
	o.check(w)
}

func (o *mugOrder) change(w *world, mugs int64) {
	o.mugs, o.returns = mugs, 0
	out := w.changeOrder(o.name, fmt.Sprintf(`{"reason":"edit %d",%s}`, w.Keys.Add(1), o.json()))
	o.cash += out.DifferenceDue.Value
	o.value, o.points = pointsPayment(out)
	o.check(w)
}

// check allows a cent per partial return, which rounds each share separately.
func (o *mugOrder) check(w *world) {
	w.Helper()
	off := o.cash + o.value - 900*o.mugs
	if max(off, -off) > o.returns || o.mugs == 0 && off != 0 || o.cash < 0 || o.value > 70*o.points || o.value == 0 && o.points != 0 {
		w.Fatalf("the payments do not match the goods: %+v", *o)
	}
}
