package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/promo"
)

// Other offers are judged at sale prices, so the sales are settled before those are screened. Selection
// then applies them again, because an exclusive offer may still displace them.

// appliedSale is a sale's effect on the cart, for evaluations that do not include its tier.
type appliedSale struct {
	step promo.Step
	code stackedCode
}

// screenWithSales is screenTiers for a cart that matches a sale.
func (ev *Evaluation) screenWithSales(tiers []*Part) (applied []appliedSale) {
	sales, others := ev.partition(tiers, (*Part).isSale)

	ev.screen(sales)
	ev.restrictToChange(sales)

	if len(others) == 0 && !ev.namesDiscountCode() {
		return nil
	}

	// These may apply without the sales. If they do not, their rules are checked again in their turn.
	rules := ev.selectionRules(nil, sales)
	atListPrices, atSalePrices := ev.partition(others, func(p *Part) bool { return rules.IsExclusive(p.class()) || rules.IsJoint(p.class()) })

	ev.screen(atListPrices)

	if ev.replaces != nil || ev.namesDiscountCode() || slices.ContainsFunc(atSalePrices, (*Part).readsOrder) {
		applied = ev.applySales(sales, rules)
	}

	ev.screen(atSalePrices)
	ev.restrictToChange(others)

	return applied
}

// applySales leaves the cart at its sale prices. It returns the sales if the request names a code.
func (ev *Evaluation) applySales(sales []*Part, rules *selection.Rules) (applied []appliedSale) {
	_, ordinary := ev.partition(sales, func(p *Part) bool { return rules.IsExclusive(p.class()) })
	ev.applyBest(nil, ordinary, make([]codeSet, 1), rules)

	if ev.namesDiscountCode() {
		applied = ev.appliedSales()
	}

	ev.chosen = ev.chosen[:0]
	clear(ev.pendingUsage)

	return applied
}

func (ev *Evaluation) partition(tiers []*Part, test func(*Part) bool) (passed, failed []*Part) {
	passed, failed = ev.selection.parts.Empty(len(tiers)), ev.selection.parts.Empty(len(tiers))

	for _, p := range tiers {
		if test(p) {
			passed = append(passed, p)
		} else {
			failed = append(failed, p)
		}
	}

	return passed, failed
}

// appliedSales returns a copy of the result of an evaluation that has applied only sales.
func (ev *Evaluation) appliedSales() []appliedSale {
	sales := make([]appliedSale, len(ev.chosen))

	for i, p := range ev.chosen {
		step := ev.ownSteps()[i]
		step.Discount, step.Lines, step.Units = p.discount, slices.Clone(step.Lines), nil
		sales[i] = appliedSale{step, p.stackedCode()}
	}

	return sales
}

// replaySales applies those of Input.sales that the codes of this pass combine with.
func (ev *Evaluation) replaySales() {
	if len(ev.sales) == 0 {
		return
	}

	filter := stackingFilter{StackingRules: ev.rules}

	for _, p := range ev.sorted {
		if p.isSale() {
			return // a sale starts from list prices
		}

		if p.discount != nil && !ev.isOmitted(p) {
			filter.onOrder = append(filter.onOrder, p.stackedCode())
		}
	}

	for i := range ev.sales {
		if sale := &ev.sales[i]; !filter.conflictsWithOrder(sale.code) {
			ev.Stack.RepeatExactly(&sale.step)
			ev.saleSaving += ev.lastStep().Taken()
		}
	}
}

// recountAfterSales counts the free units again if the part at a position is the first after the sales,
// because a gift can exclude sale items.
func (ev *Evaluation) recountAfterSales(position int) {
	if len(ev.freeUnits) == 0 {
		return
	}

	followsSales := !ev.sorted[position].isSale() && (position == 0 || ev.sorted[position-1].isSale())
	excludesSaleItems := func(p *Part) bool { return p.freeUnits != nil && p.discount != nil && p.discount.ExcludeSaleItems }

	if followsSales && slices.ContainsFunc(ev.sorted, excludesSaleItems) {
		ev.countFreeUnits(ev.Stack.Steps())
	}
}

func salesFirst(a, b *Part) int {
	switch {
	case a.isSale() == b.isSale():
		return 0
	case a.isSale():
		return -1
	}

	return 1
}

// ApplySales makes the offers that are tried from now on start from the order's sale prices. An order
// with redemptions keeps the prices that it has.
func (q Qualifier) ApplySales(ctx context.Context) error {
	hasNewLines := len(q.effectiveItems()) > 0 && q.SelectsByLines()
	if !hasNewLines || !q.Index().HasSales() || !q.SupportsAutomatic() {
		return nil
	}

	ev, err := q.evaluateSales(ctx, appliedSales)
	if err == nil && ev.priced == coupon.OK {
		q.sales = ev.appliedSales()
	}

	return err
}

// evaluateSales evaluates the order with no other offers than the sales.
func (q Qualifier) evaluateSales(ctx context.Context, extent selectionExtent) (*Evaluation, error) {
	if err := q.setOffers(nil); err != nil {
		return nil, err
	}

	q.automatic = automaticMode{enabled: true, selects: true, extent: extent}
	defer func() { q.automatic = automaticMode{} }()

	return q.evaluateOffers(ctx)
}
