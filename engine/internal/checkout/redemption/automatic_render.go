package redemption

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// renderStep renders the order after n of the applied codes.
func (val validation) renderStep(s *render.OrderSteps, n int) (*wire.OrderCalculated, error) {
	if val.automatic.enabled {
		return s.RenderAmountsAfter(n)
	}

	return s.RenderAfter(n)
}

// renderOffers adds the applied offers to the final order of a request with automatic promotions.
func (val validation) renderOffers(s *render.OrderSteps, order *wire.OrderCalculated) {
	if !val.automatic.enabled || order == nil {
		return
	}

	offers := make([]wire.AppliedOffer, len(val.result.Applied))
	names := val.Service.domain.DisplayNames(val.Call)

	for i, p := range val.result.Applied {
		offers[i] = wire.AppliedOffer{ID: p.Requested.ID, Object: p.Object(), DisplayName: names.Of(p.Campaign)}

		if p.Tier != nil {
			offers[i].Name = p.Tier.Name
		}

		if p.Look.View.IsGift {
			offers[i].Level = wire.LevelPayment
		}

		if p.Look.View.InPoints() {
			offers[i].Points = p.Use.Gift
		}
	}

	s.RenderOffers(order, offers, val.result.OmittedPromotions)

	if notice := val.Describer().SkippedForCurrency(); notice != "" {
		order.Notice = domain.JoinSentences(order.Notice, notice)
	}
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

		if s.Children[i].Flags&journal.RecordIsGift != 0 {
			offers[i].Level = wire.LevelPayment
		}

		if s.Children[i].Currency == money.Points.Numeric() {
			offers[i].Points = s.Children[i].Gift
		}
	}

	omitted, _ := binary.Uvarint(journal.DetailOf(s.Parent.Details, journal.TagAutomatic)) // 0 if absent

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
