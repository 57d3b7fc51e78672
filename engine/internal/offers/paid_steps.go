package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Codes that come by several requests for one order take off it what they would take if all had come by one: each is
// computed from what those before it left of the goods. So the steps of the earlier requests are done first, and the
// record of a request has its own steps alone. Offers whose discounts are computed as v1.1.0 did know nothing of it.

// stepBefore is what a code of an earlier request does to the order.
type stepBefore struct {
	promo.Step
	off   int64        // that stands, without what the units cost that the code added
	items []promo.Item // of the order as it was then; nil where something of the step was given back
}

// followsOthers reports whether what was redeemed on the order before changes what the codes of the request do.
func (ld *loader) followsOthers() bool {
	if ld.group == nil || ld.assume.AnyOrder || IsStranger(ld.C) {
		return false
	}
	for i := range ld.Codes {
		if ld.Codes[i].isOfGoods(ld.project) {
			return true
		}
	}
	return false
}

// readSteps reads what the codes of earlier requests did. Cards that pay last are no step: no code takes off what they
// have paid.
func (ld *loader) readSteps(o *ShopOrder) error {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := SaleOf(on.G, on.Rec.ID, on.Rec.Project)
		if err != nil {
			return err
		}
		if s == nil || !s.has {
			continue
		}
		stands := false
		for k := range s.children {
			red := &s.children[k]
			left, over, err := leftOf(on.G, red, coupon.AmountMax)
			if err != nil {
				return err
			}
			if stands = stands || !over; !over && red.PaysWithPoints() {
				left = red.Applied // the money, not the points
			}
			if !ld.isInOrderCurrency(red) || !red.IsDiscount() && ld.rules.GiftCards == wire.CardsLast ||
				(ld.quote || ld.namesCard()) && ld.named(red) != nil { // asked for anew, or once more
				continue
			}
			one := stepBefore{Step: s.Steps[k], off: left}
			if left == one.Taken() {
				one.items = s.Order.Items
			}
			for _, u := range one.Units {
				one.off -= u.Cost
			}
			if one.off > 0 || one.items != nil && left > 0 {
				ld.paid.steps = append(ld.paid.steps, one)
			}
		}
		if stands { // else the order costs something else by now
			ld.paid.initial = max(ld.paid.initial, s.Order.Amount)
		}
	}
	return nil
}

// repeatSteps does to the order what the codes of earlier requests did. A shop may say what they have left: of that they
// take nothing off.
func (ev *Evaluation) repeatSteps() {
	ev.cart.order.AlreadyPaid, ev.stepsBefore = 0, 0
	if ev.priced != coupon.OK || !ev.cart.has {
		return
	}
	said := max(ev.paid.initial-ev.stack.Result().InitialAmount, 0)
	for i := range ev.paid.steps {
		one := &ev.paid.steps[i]
		less := min(said, one.off)
		said -= less
		switch off := one.off - less; {
		case less == 0 && addsNothing(&one.Step) && ev.sameLines(one.items):
			ev.stack.Repeat(&one.Step, true)
		case off <= 0:
		case one.Discount == nil || ev.stack.Discount(&promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: off, OfGoods: true}) != coupon.OK:
			ev.stack.Repeat(&promo.Step{Order: off}, false)
		}
	}
	ev.stepsBefore = len(ev.stack.Steps())
	if ev.rules.GiftCards == wire.CardsLast {
		ev.cart.order.AlreadyPaid = max(ev.paid.others-said, 0)
	}
}

// countGivenBefore adds the units that codes of earlier requests make free.
func (ev *Evaluation) countGivenBefore(lines int) {
	for i := range ev.paid.steps {
		one := &ev.paid.steps[i]
		if len(one.Units) == 0 || !addsNothing(&one.Step) || !ev.sameLines(one.items) {
			continue
		}
		ev.given = append(ev.given, make([]int64, lines-len(ev.given))...)
		for _, u := range one.Units {
			ev.given[u.Line] += u.Free
		}
	}
	ev.carryFreeUnits(lines)
}

// carryFreeUnits matches, by product, the free units of the steps that repeatSteps cannot repeat
// line by line. Otherwise reordering or extending the cart would make them count as purchased.
func (ev *Evaluation) carryFreeUnits(lines int) {
	var run []promo.Step // consecutive steps on the same lines
	for i := range ev.paid.steps {
		one := &ev.paid.steps[i]
		if i > 0 && !areSameLines(one.items, ev.paid.steps[i-1].items) {
			run = nil
		}
		run = append(run, one.Step)
		if addsNothing(&one.Step) && ev.sameLines(one.items) {
			continue
		}
		then := promo.Order{Items: one.items, Coin: ev.cart.order.Coin}
		ev.given = append(ev.given, make([]int64, lines-len(ev.given))...)
		for line := range then.Items {
			free := then.UnitsMadeFree(run, line) - then.UnitsMadeFree(run[:len(run)-1], line)
			for k := 0; k < lines && free > 0; k++ {
				if it := &ev.cart.order.Items[k]; it.IsSame(&then.Items[line]) {
					n := min(free, max(it.Quantity-ev.given[k], 0))
					ev.given[k] += n
					free -= n
				}
			}
		}
	}
}

// sameLines reports whether the order of an earlier request had the lines of this one.
func (ev *Evaluation) sameLines(before []promo.Item) bool {
	return before != nil && areSameLines(before, ev.cart.order.Items)
}

// areSameLines compares the lines of two requests for an order: one may say what a line costs, and the other one its price.
func areSameLines(a, b []promo.Item) bool {
	return slices.EqualFunc(a, b, func(a, b promo.Item) bool {
		return a.IsSame(&b) && a.Quantity == b.Quantity && costOf(&a) == costOf(&b)
	})
}

// ownSteps are what the codes of this request do.
func (ev *Evaluation) ownSteps() []promo.Step { return ev.stack.Steps()[ev.stepsBefore:] }

// takenByOthers is what the codes of earlier requests take.
func (ev *Evaluation) takenByOthers() (sum int64) {
	for _, s := range ev.stack.Steps()[:ev.stepsBefore] {
		sum += s.Taken()
	}
	return sum
}

// ownResult is the order with what this request alone does to it: what its record has.
func (ev *Evaluation) ownResult() (*promo.Result, error) {
	if ev.stepsBefore == 0 {
		return ev.stack.Result(), nil
	}
	own := new(promo.Result)
	if refusal := promo.Replay(ev.cart.orNil(), ev.ownSteps(), own); refusal != coupon.OK {
		return nil, core.Refused(ev.C, refusal, "")
	}
	return own, nil
}
