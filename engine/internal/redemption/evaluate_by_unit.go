package redemption

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// pricesByUnit chooses the arithmetic of a request. It prices by unit if every discount of the order
// has evaluation 3, no stored sale of the order has the older arithmetic, and all nodes can read the
// allocation. Every later operation follows what the records show (promo.PricedByUnit).
func (in *Input) pricesByUnit() bool {
	if in.req.Order == nil || in.req.Past || !in.Service.core.AllowsVersion(catalog.Format5) {
		return false
	}

	stored := in.storedArithmetic()
	if stored.byLine {
		return false
	}

	// These features have no older results, so older discounts do not turn them off.
	if in.rules.ProductsMode == wire.ProductsOnce || in.automatic.enabled || len(in.sales) > 0 {
		return true
	}

	requested := in.requestedArithmetic()
	if requested.needsUnits || stored.needsUnits {
		return true
	}

	return !requested.byLine && (requested.byUnit || stored.byUnit)
}

// arithmetic records which kinds of discounts were found.
type arithmetic struct{ byUnit, byLine, needsUnits bool }

func (a *arithmetic) add(byUnit bool) {
	a.byUnit = a.byUnit || byUnit
	a.byLine = a.byLine || !byUnit
}

// storedArithmetic examines the discounts that the order already has.
func (in *Input) storedArithmetic() (found arithmetic) {
	for i := range in.paid.steps {
		if step := &in.paid.steps[i]; step.Discount != nil || step.ByUnit {
			found.add(step.ByUnit)
			found.needsUnits = found.needsUnits || step.Discount.IsSale() || step.Discount != nil && step.Discount.Same != 0
		}
	}

	for i := 0; in.replaces != nil && i < len(in.replaces.previous); i++ {
		if rec := &in.replaces.previous[i].rec; rec.IsDiscount() {
			found.add(shard.HasField(rec.Details, shard.TagAllocation))
		}
	}

	return found
}

// requestedArithmetic examines the request's discounts. A payment with points follows the project.
func (in *Input) requestedArithmetic() (found arithmetic) {
	for i := range in.Codes {
		switch code := &in.Codes[i]; {
		case code.discount != nil:
			found.add(code.discount.PricesByUnit())
			found.needsUnits = found.needsUnits || code.isSale() || code.discount.Same != 0
		case code.paysWithPoints() && domain.EvaluationOf(in.Project) >= wire.Evaluation3:
			found.add(true)
		}
	}

	return found
}

// withUse sets which units d may share with the order's other discounts.
func (ev *Evaluation) withUse(p *Part, d *promo.Discount) *promo.Discount {
	if !ev.Cart.Order.ByUnit {
		return d
	}

	if ev.req.Sold {
		return ev.withReportedUse(p, d)
	}

	if p.selection != nil {
		return d.WithUse(p.selection.use)
	}

	return ev.withSharingRules(p, d)
}

// withSharingRules is withUse before any competition between promotions.
func (ev *Evaluation) withSharingRules(p *Part, d *promo.Discount) *promo.Discount {
	once := ev.rules.ProductsMode == wire.ProductsOnce
	if p.indexed != nil && d == &p.indexed.Tier.CompiledDiscount && !once {
		return p.indexed.Tier.WithBenefit
	}

	// A unit has one sale price, even if the request names several sales.
	use := promo.Use{Benefit: p.benefit(), Once: once, Competes: d.IsSale() && !p.automatic}
	if !use.Once && !use.Competes && use.Benefit == (promo.Benefit{}) {
		return d
	}

	return d.WithUse(use)
}

func (p *Part) benefit() promo.Benefit {
	if p.discount == nil {
		return promo.Benefit{}
	}

	return cmp.Or(p.discount.Use().Benefit, p.discount.BenefitIn(p.Look.View.Campaign))
}

// releaseSameBenefit unmarks the free units of the other codes with p's benefit. Those codes take
// their units in turn, and one that finds none left is skipped.
func (ev *Evaluation) releaseSameBenefit(p *Part) {
	benefit := p.benefit()

	for _, other := range ev.sorted {
		if other == p || other.freeUnits == nil || !benefit.Is(other.benefit()) {
			continue
		}

		for line, count := range other.freeUnits {
			ev.Cart.Order.Items[line].Given -= count
		}
	}
}

// alignPriorSteps moves the steps of earlier requests to the current lines, so that their units are
// recognized in a cart that was reordered or extended. All evaluations of an input have the same
// lines, so they share the result.
func (ev *Evaluation) alignPriorSteps() {
	var lines []promo.Item

	for i := range ev.paid.steps {
		prior := &ev.paid.steps[i]

		// A step also lists the lines that earlier offers of its request added, which the cart lacks.
		hasOnlyOrderedLines := ledger.AddsNothing(&prior.Step) && len(prior.Lines) <= len(prior.items)
		if prior.items == nil || hasOnlyOrderedLines && ev.sameLines(prior.items) {
			continue
		}

		if lines == nil {
			lines = slices.Clone(ev.Cart.Order.Items)
		}

		if moved, ok := prior.OnLines(prior.items, lines); ok {
			prior.Step, prior.items = moved, lines
		}
	}
}

// withAllocation stores the allocation of a discount that was priced by unit.
func (ev *Evaluation) withAllocation(details []byte, step *promo.Step) []byte {
	if !step.ByUnit || step.Discount == nil {
		return details
	}

	ev.buf.allocation = promo.AppendAllocation(ev.buf.allocation[:0], step)

	return shard.AppendLong(details, shard.TagAllocation, ev.buf.allocation)
}

// Attributes returns the line's fields that a collection's filter can read, besides its IDs and price.
func (k *resolvedLine) Attributes() string {
	it := k.Requested

	return strings.Join([]string{string(it.Metadata), string(it.SKU.Metadata), string(it.Product.Metadata), it.SKU.SKU, it.Product.Name}, "\x00")
}
