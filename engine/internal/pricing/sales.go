package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Other offers are judged at sale prices, so the sales are settled before those are screened. Selection
// then applies them again, because an exclusive offer may still displace them.

// AppliedSale is a sale's effect on the cart, for evaluations that do not include its tier.
type AppliedSale struct {
	step discount.Step
	code selection.Member
}

// SaleSavings returns what in.Sales take off each line, or nil if there are none.
func (in *Input) SaleSavings() []int64 {
	if len(in.Sales) == 0 {
		return nil
	}

	savings := make([]int64, len(in.Order.Items))

	for i := range in.Sales {
		for line, amount := range in.Sales[i].step.Lines {
			savings[line] += amount
		}
	}

	return savings
}

// screenWithSales is screenTiers for a cart that matches a sale.
func (r *Result) screenWithSales(tiers []*Verdict) (applied []AppliedSale) {
	s := newScreener(r)

	sales, others := r.partition(tiers, (*Verdict).isSale)

	s.screen(sales)
	s.restrictToChange(sales)

	if len(others) == 0 && !r.Input.namesDiscountCode() {
		return nil
	}

	// These may apply without the sales. If they do not, their rules are checked again in their turn.
	rules := selectionRules(&r.Input, nil, sales)
	atListPrices, atSalePrices := r.partition(others, func(p *Verdict) bool { return rules.IsExclusive(p.class()) || rules.IsJoint(p.class()) })

	s.screen(atListPrices)

	if r.Input.Change != nil || r.Input.namesDiscountCode() || slices.ContainsFunc(atSalePrices, (*Verdict).readsOrder) {
		applied = r.applySales(sales, rules)
	}

	s.screen(atSalePrices)
	s.restrictToChange(others)

	return applied
}

// applySales leaves the cart at its sale prices. It returns the sales if the request names a code.
func (r *Result) applySales(sales []*Verdict, rules *selection.Rules) (applied []AppliedSale) {
	_, ordinary := r.partition(sales, func(p *Verdict) bool { return rules.IsExclusive(p.class()) })
	r.applyBest(nil, ordinary, make([]codeSet, 1), rules)

	if r.Input.namesDiscountCode() {
		applied = r.AppliedSales()
	}

	r.Applied = r.Applied[:0]

	return applied
}

func (r *Result) partition(tiers []*Verdict, test func(*Verdict) bool) (passed, failed []*Verdict) {
	passed, failed = r.memory.verdicts.Empty(len(tiers)), r.memory.verdicts.Empty(len(tiers))

	for _, p := range tiers {
		if test(p) {
			passed = append(passed, p)
		} else {
			failed = append(failed, p)
		}
	}

	return passed, failed
}

// AppliedSales returns a copy of the result of an evaluation that has applied only sales.
func (r *Result) AppliedSales() []AppliedSale {
	sales := make([]AppliedSale, len(r.Applied))

	for i, p := range r.Applied {
		step := r.Cart.OwnSteps()[i]
		step.Discount, step.Lines, step.Units = p.Discount, slices.Clone(step.Lines), nil
		sales[i] = AppliedSale{step, p.Member()}
	}

	return sales
}

// replaySales applies those of Input.Sales that the codes of this pass combine with.
func (c *Cart) replaySales(sequence []*Verdict) {
	if len(c.in.Sales) == 0 {
		return
	}

	var codes []selection.Member

	for _, p := range sequence {
		if p.isSale() {
			return // a sale starts from list prices
		}

		if p.Discount != nil && !c.in.isOmitted(p) {
			codes = append(codes, p.Member())
		}
	}

	filter := c.in.Stacking.NewFilter(codes)

	for i := range c.in.Sales {
		if sale := &c.in.Sales[i]; !filter.Conflicts(sale.code) {
			c.Stack.RepeatExactly(&sale.step)
			c.saleSaving += c.LastStep().Taken()
		}
	}
}

// SalePrices prices each line with the sales that have passed screening.
func (r *Result) SalePrices() []wire.Price {
	eligible, offers := r.memory.verdicts.Empty(len(r.Verdicts)), r.memory.offers.Empty(len(r.Verdicts))

	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; p.Selection.offer.Discount != nil {
			eligible, offers = append(eligible, p), append(offers, p.Selection.offer)
		}
	}

	covers := func(sale int, price int64) bool { return price <= eligible[sale].left(journal.MeasureOrder) }

	return selection.SalePrices(&r.Cart.Stack, offers, covers, &r.memory.work)
}
