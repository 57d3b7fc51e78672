package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Discounts and their rules consider purchased items only. Free items echoed from an
// earlier response do not count and are not granted twice.

// countFreeUnits counts the units of each line that the pass's codes make free, evaluating each code
// alone, after the sales among steps.
func (c *Cart) countFreeUnits(sequence []*Verdict, steps []discount.Step) {
	c.freeUnits = c.freeUnits[:0]
	lines := len(c.Order.Items)
	for i := range c.Order.Items {
		c.Order.Items[i].Given = 0 // left by an earlier pass
	}
	for _, p := range sequence {
		p.freeUnits = nil
		if !p.Exists || lines == 0 || c.in.isOmitted(p) {
			continue
		}
		d, ok := c.DiscountOf(p)
		if !ok || d.Kind != discount.Unit {
			continue
		}
		if competes := p.IsAutomatic() && p.stage() == discount.StageItems; competes {
			continue
		}
		if c.scratch == nil {
			c.scratch = new(discount.Stack)
		}
		p.freeUnits = make([]int64, lines)
		d.FreesAfterSales(steps, &c.Order, c.scratch, p.freeUnits)
		c.freeUnits = append(c.freeUnits, make([]int64, lines-len(c.freeUnits))...)
		for i, n := range p.freeUnits {
			c.freeUnits[i] += n
		}
	}
	c.countPriorFreeUnits(lines)
}

// recountAfterSales counts the free units again if the part at a position is the first after the sales,
// because a gift can exclude sale items.
func (c *Cart) recountAfterSales(sequence []*Verdict, position int) {
	if len(c.freeUnits) == 0 {
		return
	}

	followsSales := !sequence[position].isSale() && (position == 0 || sequence[position-1].isSale())
	excludesSaleItems := func(p *Verdict) bool { return p.freeUnits != nil && p.Discount != nil && p.Discount.ExcludeSaleItems }

	if followsSales && slices.ContainsFunc(sequence, excludesSaleItems) {
		c.countFreeUnits(sequence, c.Stack.Steps())
	}
}

// markFreeUnits marks the units that codes other than p make free.
func (c *Cart) markFreeUnits(p *Verdict, sequence []*Verdict) {
	for i, n := range c.freeUnits {
		if p.freeUnits != nil {
			n -= p.freeUnits[i]
		}
		c.Order.Items[i].Given = n
	}
	if p.freeUnits != nil {
		c.releaseSameBenefit(p, sequence)
	}
}

// releaseSameBenefit unmarks the free units of the other codes with p's benefit. Those codes take
// their units in turn, and one that finds none left is skipped.
func (c *Cart) releaseSameBenefit(p *Verdict, sequence []*Verdict) {
	benefit := benefitOf(p)

	for _, other := range sequence {
		if other == p || other.freeUnits == nil || !benefit.Is(benefitOf(other)) {
			continue
		}

		for line, count := range other.freeUnits {
			c.Order.Items[line].Given -= count
		}
	}
}

// countPriorFreeUnits adds the units that earlier requests made free.
func (c *Cart) countPriorFreeUnits(lines int) {
	for i := range c.priorSteps {
		prior := &c.priorSteps[i]
		if len(prior.Units) == 0 || !ledger.AddsNothing(&prior.Step) || !c.sameLines(prior.OrderItems) {
			continue
		}
		c.freeUnits = append(c.freeUnits, make([]int64, lines-len(c.freeUnits))...)
		for _, u := range prior.Units {
			c.freeUnits[u.Line] += u.Free
		}
	}
	c.carryFreeUnits(lines)
}

// carryFreeUnits matches, by product, the free units of the steps that replayPriorSteps cannot repeat
// line by line. Otherwise reordering or extending the cart would make them count as purchased.
func (c *Cart) carryFreeUnits(lines int) {
	var run []discount.Step // consecutive steps on the same lines
	for i := range c.priorSteps {
		prior := &c.priorSteps[i]
		if i > 0 && !ledger.AreSameLines(prior.OrderItems, c.priorSteps[i-1].OrderItems) {
			run = nil
		}
		run = append(run, prior.Step)
		if ledger.AddsNothing(&prior.Step) && c.sameLines(prior.OrderItems) {
			continue
		}
		then := discount.Order{Items: prior.OrderItems, Coin: c.Order.Coin}
		c.freeUnits = append(c.freeUnits, make([]int64, lines-len(c.freeUnits))...)
		for line := range then.Items {
			free := then.UnitsMadeFree(run, line) - then.UnitsMadeFree(run[:len(run)-1], line)
			for k := 0; k < lines && free > 0; k++ {
				if it := &c.Order.Items[k]; it.IsSame(&then.Items[line]) {
					n := min(free, max(it.Quantity-c.freeUnits[k], 0))
					c.freeUnits[k] += n
					free -= n
				}
			}
		}
	}
}

// LacksShipping reports whether a free shipping code found no shipping line.
func (c *Cart) LacksShipping(p *Verdict, step *discount.Step) bool {
	d, ok := c.DiscountOf(p)
	return ok && d.Kind == discount.Unit && c.HasOrder && len(step.Units) == 0
}
