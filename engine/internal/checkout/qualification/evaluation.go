package qualification

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Evaluation is the result of the offers that a Qualifier has tried, with its description.
type Evaluation struct {
	*pricing.Result
	declines.Describer

	Call  *core.Call
	probe redemption.Probe
}

// MissingAmount returns the additional order amount that the offer needs, or 0 if anything else
// prevents it.
func (ev *Evaluation) MissingAmount() int64 {
	if len(ev.Verdicts) != 1 {
		return 0
	}

	return ev.Rules().Shortfall(&ev.Verdicts[0])
}

// promotionOffer renders the evaluated tier.
func (ev *Evaluation) promotionOffer() (*wire.PromotionOffer, error) {
	p := ev.Applied[0]
	order, err := ev.probe.RenderResult()
	if err != nil {
		return nil, err
	}
	t, d := p.Tier, p.TierDocument
	out := &wire.PromotionOffer{Valid: true, ID: d.ID, Name: t.Name, Banner: t.Banner, Discount: t.CompiledDiscount.Shown(), Order: order,
		Hierarchy: t.Hierarchy, CampaignID: p.Campaign.ID, Category: p.Category(), Metadata: domain.MetadataOr(t.Metadata),
		StartDate: wire.Time(t.Start), ExpirationDate: wire.Time(t.End), Object: wire.ObjectPromotionTier}
	if order != nil {
		out.DiscountAmount, out.AppliedDiscountAmount = order.TotalDiscountAmount, order.TotalAppliedDiscountAmount
	}
	return out, nil
}

// testedAmount returns an order amount as the rules of the evaluated offer saw it. It returns false
// if the order has no amount in the project's currency.
func (ev *Evaluation) testedAmount(basis discount.AmountBasis) (int64, bool) {
	before := ev.Verdicts[0].Before
	amount := basis.Of(&discount.RuleRequest{Amount: before.Amount, InitialAmount: before.Initial, TotalAmount: before.Total})

	return amount, ev.Cart.HasOrder && ev.Cart.Outcome == coupon.OK && !ev.Cart.IsForeign()
}

// discountsLines reports whether the evaluated offer discounts individual lines.
func (ev *Evaluation) discountsLines() bool {
	return slices.ContainsFunc(ev.Cart.OwnSteps(), func(step discount.Step) bool { return step.Items != 0 })
}

// acceptedTiersAndCards counts the tiers and cards that apply, including cards that have nothing left
// to pay.
func (ev *Evaluation) acceptedTiersAndCards() (count int) {
	for _, p := range ev.Sequence {
		isCard := p.PaymentRank() != 0
		applies := slices.Contains(ev.Applied, p) && (isCard || p.TierDocument != nil)
		isUnneededCard := isCard && p.Skip == wire.SkipNoEffect

		if applies || isUnneededCard {
			count++
		}
	}

	return count
}

// renderEffect sets the order and result of the evaluated offer.
func (ev *Evaluation) renderEffect(out *wire.Qualified) (err error) {
	if len(ev.Verdicts) == 1 {
		out.Result = ev.Benefit(nil, &ev.Verdicts[0])
	}

	out.Order, err = ev.probe.RenderResult()

	return err
}

// FreesUnpricedShipping reports whether the evaluated offer gives free shipping on an order that has
// no shipping cost.
func (ev *Evaluation) FreesUnpricedShipping() bool {
	d, ok := ev.Cart.DiscountOf(&ev.Verdicts[0])

	return ok && ev.TotalDiscount() == 0 && d.Gives(&discount.Item{ProductID: discount.ShippingUnit})
}

func (ev *Evaluation) RenderPreflightLines() (lines []wire.PreflightLine) {
	for i := range ev.Cart.Completed.Items {
		it := &ev.Cart.Completed.Items[i]
		lines = append(lines, wire.PreflightLine{Name: cmp.Or(it.Product.Name, it.SKU.SKU, it.SourceID, it.SKUID, it.ProductID), Quantity: it.Quantity.Or(1)})
	}
	return lines
}
