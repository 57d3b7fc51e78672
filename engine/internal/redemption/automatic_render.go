package redemption

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// nearPromotionsMax bounds the near misses of a validation.
const nearPromotionsMax = 5

// renderStep renders the order after n of the applied codes.
func (ev *Evaluation) renderStep(s *render.OrderSteps, n int) (*wire.OrderCalculated, error) {
	if ev.automatic.enabled {
		return s.RenderAmountsAfter(n)
	}

	return s.RenderAfter(n)
}

// renderOffers adds the applied offers to the final order of a request with automatic promotions.
func (ev *Evaluation) renderOffers(s *render.OrderSteps, order *wire.OrderCalculated) {
	if !ev.automatic.enabled || order == nil {
		return
	}

	offers := make([]wire.AppliedOffer, len(ev.chosen))
	names := ev.Service.domain.DisplayNames(ev.Call)

	for i, p := range ev.chosen {
		offers[i] = wire.AppliedOffer{ID: p.requested.ID, Object: p.object(), DisplayName: names.Of(p.Campaign)}

		if p.promotion != nil {
			offers[i].Name = p.promotion.Name
		}

		if p.Look.View.IsGift {
			offers[i].Level = wire.LevelPayment
		}
	}

	s.RenderOffers(order, offers, ev.omittedPromotions)
}

// renderRedeemedOffers is renderOffers for a redemption whose children are rendered.
func renderRedeemedOffers(out *wire.RedeemResponse, s *render.StoredOrder) {
	offers := make([]wire.AppliedOffer, len(s.Children))

	for position, i := range s.ResponseOrder() {
		child := &out.Redemptions[position]
		offers[i] = wire.AppliedOffer{ID: child.RelatedObjectID, Object: child.RelatedObjectType}

		switch {
		case child.PromotionTier != nil:
			offers[i].Name = child.PromotionTier.Name
		case child.Voucher != nil:
			offers[i].ID = child.Voucher.Code
		}

		if s.Children[i].Flags&shard.RecordIsGift != 0 {
			offers[i].Level = wire.LevelPayment
		}
	}

	omitted, _ := binary.Uvarint(shard.DetailOf(s.Parent.Details, shard.TagAutomatic)) // 0 if absent

	s.RenderOffers(out.Order, offers, int(omitted))
	out.Parent.Order = render.WithoutLines(out.Order)
}

// addDisplayNames completes the offers of renderRedeemedOffers. Display names are not stored with a
// sale, so they are the current ones.
func (svc *Service) addDisplayNames(c *core.Call, offers []wire.AppliedOffer, s *render.StoredOrder) {
	view, names := svc.core.Catalog.View(), svc.domain.DisplayNames(c)

	for i := range offers {
		offers[i].DisplayName = names.Of(view.Campaign(s.Children[i].Campaign))
	}
}

// nearPromotions lists the promotions that a larger order would get, nearest first.
func (ev *Evaluation) nearPromotions() (near []wire.NearRedeemable) {
	for i := range ev.Parts {
		p := &ev.Parts[i]
		if p.selection == nil || p.selection.missingAmount == 0 {
			continue
		}

		missing := p.selection.missingAmount
		near = append(near, wire.NearRedeemable{
			ID: p.requested.ID, Object: p.object(), Name: p.promotion.Name, Banner: p.promotion.Banner, CampaignID: p.Campaign.ID,
			Discount: p.declared.Shown(), MissingAmount: missing, Message: ev.Cart.Currency.Decimal(missing) + " more",
		})
	}

	slices.SortFunc(near, func(a, b wire.NearRedeemable) int {
		return cmp.Or(cmp.Compare(a.MissingAmount, b.MissingAmount), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})

	return near[:min(len(near), nearPromotionsMax)]
}

// explainPromotions reports the result of every automatic tier, oldest first.
func (ev *Evaluation) explainPromotions() (all []wire.ExplainedPromotion) {
	for _, p := range ev.automaticParts() {
		if p.selection == nil || !p.isAutomaticTier() {
			continue
		}

		one := wire.ExplainedPromotion{ID: p.requested.ID, Name: p.promotion.Name, CampaignID: p.Campaign.ID, Lines: ev.matchedLines(p)}

		switch {
		case slices.Contains(ev.chosen, p):
			one.Applied, one.Amount = true, p.use.Applied
		case p.selection.lost == wire.LostIneligible && p.check.Refuses:
			decline := ev.renderDecline(p, &p.check)
			one.Reason, one.Key, one.Details = wire.LostIneligible, decline.Key, cmp.Or(decline.Details, decline.Message)
			one.Lacks = ev.UnmetRequirements(p, p.check.Outcome)
		default:
			one.Reason, one.LostTo = p.selection.lost, ev.winnersOver(p, one.Lines)
		}

		all = append(all, one)
	}

	return all
}

// matchedLines returns the lines that an item promotion could discount or require.
func (ev *Evaluation) matchedLines(p *Part) (lines []int) {
	if p.stage() != promo.StageItems {
		return nil
	}

	ev.PurchasedOnly = true
	bid := ev.Stack.Bid(p.discount)

	for line := range ev.Cart.Order.Items {
		if bid.Involves(line) {
			lines = append(lines, line)
		}
	}

	return lines
}

// winnersOver returns the IDs of the promotions that applied in place of loser, which matches lines.
func (ev *Evaluation) winnersOver(loser *Part, lines []int) (ids []string) {
	sharesLine := func(span units.Span) bool {
		_, found := slices.BinarySearch(lines, span.Line)
		return found
	}

	for i, p := range ev.chosen {
		won := false

		switch loser.selection.lost {
		case wire.LostBetterTier:
			won = p.Campaign == loser.Campaign
		case wire.LostExcluded:
			won = p.automatic
		case wire.LostOutbid:
			won = p.automatic && p.isSale() == loser.isSale() && slices.ContainsFunc(ev.ownSteps()[i].Involved(), sharesLine)
		}

		if won {
			ids = append(ids, p.requested.ID)
		}
	}

	return ids
}
