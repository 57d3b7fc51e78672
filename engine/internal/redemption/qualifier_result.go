package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// TotalDiscount returns the total discount, excluding gift card payments.
func (ev *Evaluation) TotalDiscount() (sum int64) {
	for _, p := range ev.chosen {
		sum += p.use.Applied
	}
	return sum
}

// MissingAmount returns the additional order amount that the offer needs, or 0 if anything else
// prevents it.
func (ev *Evaluation) MissingAmount() int64 {
	if len(ev.Parts) != 1 {
		return 0
	}

	return ev.shortfall(&ev.Parts[0])
}

// PromotionOffer renders the evaluated tier.
func (ev *Evaluation) PromotionOffer() (*wire.PromotionOffer, error) {
	p := ev.chosen[0]
	order, err := ev.steps().RenderFinal()
	if err != nil {
		return nil, err
	}
	t, d := p.promotion, p.tier
	out := &wire.PromotionOffer{Valid: true, ID: d.ID, Name: t.Name, Banner: t.Banner, Discount: t.CompiledDiscount.Shown(), Order: order,
		Hierarchy: t.Hierarchy, CampaignID: p.Campaign.ID, Category: p.category(), Metadata: domain.MetadataOr(t.Metadata),
		StartDate: wire.Time(t.Start), ExpirationDate: wire.Time(t.End), Object: wire.ObjectPromotionTier}
	if order != nil {
		out.DiscountAmount, out.AppliedDiscountAmount = order.TotalDiscountAmount, order.TotalAppliedDiscountAmount
	}
	return out, nil
}

// TestedAmount returns an order amount as the rules of the evaluated offer saw it. It returns false
// if the order has no amount in the project's currency.
func (ev *Evaluation) TestedAmount(basis promo.AmountBasis) (int64, bool) {
	before := ev.Parts[0].before
	amount := basis.Of(&promo.RuleRequest{Amount: before.amount, InitialAmount: before.initial, TotalAmount: before.total})

	return amount, ev.Cart.HasOrder && ev.priced == coupon.OK && !ev.Cart.IsForeign()
}

// DiscountsLines reports whether the evaluated offer discounts individual lines.
func (ev *Evaluation) DiscountsLines() bool {
	return slices.ContainsFunc(ev.ownSteps(), func(step promo.Step) bool { return step.Items != 0 })
}

// AcceptedTiersAndCards counts the tiers and cards that apply, including cards that have nothing left
// to pay.
func (ev *Evaluation) AcceptedTiersAndCards() (count int) {
	for _, p := range ev.sorted {
		isCard := p.paymentRank() != 0
		applies := slices.Contains(ev.chosen, p) && (isCard || p.tier != nil)
		isUnneededCard := isCard && p.skip == wire.SkipNoEffect

		if applies || isUnneededCard {
			count++
		}
	}

	return count
}

// RenderEffect sets the order and result of the evaluated offer.
func (ev *Evaluation) RenderEffect(out *wire.Qualified) (err error) {
	if len(ev.Parts) == 1 {
		out.Result = ev.renderResult(nil, &ev.Parts[0])
	}

	out.Order, err = ev.steps().RenderFinal()

	return err
}

// RenderOrder renders the order without any offer. It invalidates the last evaluation, and undoes
// ApplySales.
func (q Qualifier) RenderOrder() (*wire.OrderCalculated, error) {
	q.sales = nil

	if q.Evaluation == nil { // no offer was tried
		q.setEvaluation(NewEvaluation(&q.Input))
	}

	q.Evaluation.Cart.Fill(q.Project, q.Evaluation.Order)
	q.Evaluation.Price()
	q.Evaluation.replayPriorSteps()

	return q.Evaluation.steps().RenderFinal()
}

// TrackingID returns the tracking ID of the response.
func (q Qualifier) TrackingID() string { return q.trackingID() }
