package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Codes sent in separate requests discount an order as if they were stacked in one. The steps of
// earlier requests are replayed first, but a record stores only its own. This does not apply to
// v1.1.0 discounts.

// priorStep is the step of a code in an earlier request.
type priorStep struct {
	promo.Step
	redemption coupon.ID
	off        int64        // net of rollbacks and added units
	items      []promo.Item // the lines at that time; nil if partly rolled back
}

// dependsOnPriorSteps reports whether earlier redemptions affect the request's codes.
func (ld *loader) dependsOnPriorSteps() bool {
	if ld.Group == nil || ld.assume.AnyOrder || IsAnonymous(ld.Call) {
		return false
	}
	for i := range ld.Codes {
		if ld.Codes[i].isPurchasedOnly(ld.Project) {
			return true
		}
	}
	return ld.automatic.enabled
}

// loadPriorSteps loads the steps of earlier requests.
func (ld *loader) loadPriorSteps(o *orderstate.ShopOrder, l *ledger.Ledger) {
	for i := range l.Requests {
		request := &l.Requests[i]
		if !request.PricesOrder() || len(request.Steps) == 0 {
			continue
		}

		ld.paid.initial = max(ld.paid.initial, request.Amount())

		for k, step := range request.Steps {
			red, left := &o.Stored(i).Children[k], request.Redemptions[k].Remaining()
			if left == 0 || !ld.precedesRequest(red) {
				continue
			}

			prior := priorStep{Step: step, redemption: red.ID, off: left - l.FreeCost(red.ID)}
			if left == step.Taken() {
				prior.items = request.Order.Items
			}
			if prior.off > 0 || prior.items != nil {
				ld.paid.steps = append(ld.paid.steps, prior)
			}
		}
	}

	for _, last := range l.Returns {
		ld.paid.placeRetainedSteps(last)
	}
}

// precedesRequest reports whether an earlier redemption reduces the amount that the request discounts.
func (ld *loader) precedesRequest(red *shard.Record) bool {
	paysLast := !red.IsDiscount() && ld.rules.GiftCards == wire.CardsLast
	isPricedAgain := (ld.quote || ld.hasGiftCard()) && ld.codeFor(red) != nil

	return ld.isInOrderCurrency(red) && !paysLast && !isPricedAgain
}

// placeRetainedSteps keeps an item discount on its own lines after a return has reduced it. It would
// otherwise be replayed as an amount off the whole order.
func (p *priorPayments) placeRetainedSteps(last *ledger.Return) {
	isReduced := func(prior priorStep) bool { return prior.items == nil && prior.Items > 0 }
	if !slices.ContainsFunc(p.steps, isReduced) {
		return
	}

	lines, steps := last.Priced().RetainedSteps()

	for i := range p.steps {
		prior := &p.steps[i]

		retained, found := steps[slices.Index(last.Redemptions, prior.redemption)]
		if found && isReduced(*prior) && retained.Items == prior.off {
			prior.Step, prior.items = retained, lines
		}
	}
}

// replayPriorSteps applies the earlier steps, except as far as the request's amount already reflects
// them.
func (ev *Evaluation) replayPriorSteps() {
	ev.Cart.Order.AlreadyPaid, ev.stepsBefore, ev.saleSaving = 0, 0, 0
	if ev.priced != coupon.OK || !ev.Cart.HasOrder {
		return
	}
	deducted := max(ev.paid.initial-ev.Stack.Result().InitialAmount, 0)
	for i := range ev.paid.steps {
		prior := &ev.paid.steps[i]
		less := min(deducted, prior.off)
		deducted -= less
		switch off := prior.off - less; {
		case less == 0 && ledger.AddsNothing(&prior.Step) && ev.sameLines(prior.items):
			ev.Stack.Repeat(&prior.Step, true)
		case off <= 0:
		case prior.Discount == nil || ev.Stack.Discount(&promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: off, OfGoods: true}) != coupon.OK:
			ev.Stack.Repeat(&promo.Step{Order: off}, false)
		}
	}
	ev.replaySales()
	ev.stepsBefore = len(ev.Stack.Steps())
	if ev.rules.GiftCards == wire.CardsLast {
		ev.Cart.Order.AlreadyPaid = max(ev.paid.otherCards-deducted, 0)
	}
}

// countPriorFreeUnits adds the units that earlier requests made free.
func (ev *Evaluation) countPriorFreeUnits(lines int) {
	for i := range ev.paid.steps {
		prior := &ev.paid.steps[i]
		if len(prior.Units) == 0 || !ledger.AddsNothing(&prior.Step) || !ev.sameLines(prior.items) {
			continue
		}
		ev.freeUnits = append(ev.freeUnits, make([]int64, lines-len(ev.freeUnits))...)
		for _, u := range prior.Units {
			ev.freeUnits[u.Line] += u.Free
		}
	}
	ev.carryFreeUnits(lines)
}

// carryFreeUnits matches, by product, the free units of the steps that replayPriorSteps cannot repeat
// line by line. Otherwise reordering or extending the cart would make them count as purchased.
func (ev *Evaluation) carryFreeUnits(lines int) {
	var run []promo.Step // consecutive steps on the same lines
	for i := range ev.paid.steps {
		prior := &ev.paid.steps[i]
		if i > 0 && !ledger.AreSameLines(prior.items, ev.paid.steps[i-1].items) {
			run = nil
		}
		run = append(run, prior.Step)
		if ledger.AddsNothing(&prior.Step) && ev.sameLines(prior.items) {
			continue
		}
		then := promo.Order{Items: prior.items, Coin: ev.Cart.Order.Coin}
		ev.freeUnits = append(ev.freeUnits, make([]int64, lines-len(ev.freeUnits))...)
		for line := range then.Items {
			free := then.UnitsMadeFree(run, line) - then.UnitsMadeFree(run[:len(run)-1], line)
			for k := 0; k < lines && free > 0; k++ {
				if it := &ev.Cart.Order.Items[k]; it.IsSame(&then.Items[line]) {
					n := min(free, max(it.Quantity-ev.freeUnits[k], 0))
					ev.freeUnits[k] += n
					free -= n
				}
			}
		}
	}
}

// sameLines compares an earlier request's lines with the current ones.
func (ev *Evaluation) sameLines(before []promo.Item) bool {
	return before != nil && ledger.AreSameLines(before, ev.Cart.Order.Items)
}

func (ev *Evaluation) ownSteps() []promo.Step { return ev.Stack.Steps()[ev.stepsBefore:] }

func (ev *Evaluation) priorStepsTotal() (sum int64) {
	for _, s := range ev.Stack.Steps()[:ev.stepsBefore] {
		sum += s.Taken()
	}
	return sum
}

// ownResult returns the order with only this request's steps, as its record stores it.
func (ev *Evaluation) ownResult() (*promo.Result, error) {
	if ev.stepsBefore == 0 {
		return ev.Stack.Result(), nil
	}
	own := new(promo.Result)
	if decline := promo.Replay(ev.Cart.OrNil(), ev.ownSteps(), own); decline != coupon.OK {
		return nil, core.Declined(ev.Call, decline, "")
	}
	return own, nil
}
