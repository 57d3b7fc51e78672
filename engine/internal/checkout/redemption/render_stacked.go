package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// withResponseOrder stores the response order of the redemptions if it differs from the order of
// application.
func (b *commandBuilder) withResponseOrder(details []byte) []byte {
	positions := make([]uint16, 0, coupon.OrderRedemptionsMax)
	for i := range b.result.Applied {
		positions = append(positions, uint16(i))
	}
	if positions = pricing.InResponseOrder(positions, b.result.Applied); slices.IsSorted(positions) {
		return details
	}
	places := render.EncodePlaces(make([]byte, 0, coupon.OrderRedemptionsMax), positions)
	b.scratch.details = journal.AppendDetail(details, journal.TagPlaces, places)
	return b.scratch.details
}

// respondStacked renders a stacked redemption from its records.
func (r *Redemption) respondStacked(b *render.Buffer, rec *journal.Record, replayed bool, out *wire.RedeemResponse) error {
	g := r.Group
	s, err := render.ReadStoredOrder(b, g, rec)
	if err == nil {
		s.ShowsLinesOnce = r.req.Options.AutomaticPromotions
		err = r.Service.renderStackedRedemption(b, out, r.Call, g, s, replayed)
	}
	if err != nil {
		return core.AsWire(r.Call, err)
	}
	if r.Call.SingleRedemption && !r.isStacked() {
		return r.keepOwnRedemption(s, out)
	}
	out.Inapplicable, out.Skipped, err = r.Service.decodeOmitted(r.Call, rec)
	return err
}

// keepOwnRedemption removes the other codes from the response to a replay.
func (r *Redemption) keepOwnRedemption(s *render.StoredOrder, out *wire.RedeemResponse) error {
	own := slices.IndexFunc(s.Children, func(red journal.Record) bool { return r.codeFor(&red) != nil })
	if own < 0 {
		return r.errKeyConflict(s.Parent, "")
	}

	id := r.Service.domain.RedemptionID(s.Children[own].ID)
	out.Redemptions = slices.DeleteFunc(out.Redemptions, func(red wire.Redemption) bool { return red.ID != id })

	return nil
}

// renderStackedRedemption renders the parent redemption and each child with the order after that step.
func (svc *Service) renderStackedRedemption(b *render.Buffer, out *wire.RedeemResponse, c *core.Call, g *core.ShardGroup, s *render.StoredOrder, replayed bool) error {
	out.Redemptions = slices.Grow(out.Redemptions[:0], len(s.Children))[:len(s.Children)]
	look := new(shard.Look)
	isSelected := journal.HasField(s.Parent.Details, journal.TagAutomatic) && !journal.HasField(s.Parent.Details, journal.TagKeepsSale)
	linesOnce := s.ShowsLinesOnce || isSelected || len(s.Children) > coupon.RedeemablesMax
	renderAfter := s.RenderAfter
	if linesOnce {
		renderAfter = s.RenderAmountsAfter
	}
	for at, i := range s.ResponseOrder() {
		rendered := &out.Redemptions[at]
		order, err := renderAfter(i + 1)
		switch {
		case err != nil:
		case c.Minimal:
			rec := &s.Children[i]
			if err := g.State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, look); err != nil {
				return core.AsWire(c, err)
			}
			err = svc.orderState.RenderMinimal(b, rendered, c, g, rec, order, &look.View, replayed)
		default:
			err = svc.render.Full(b, rendered, c, g, &s.Children[i], s.Parent.Details, order, look)
		}
		if err != nil {
			return err
		}
		rendered.Replayed = replayed
	}
	parent, err := svc.orderState.RenderParent(b, c, g, s, replayed)
	if err != nil {
		return err
	}
	parent.Replayed = replayed
	out.Parent, out.Order = parent, parent.Order
	if linesOnce && out.Order != nil {
		renderRedeemedOffers(out, s)
		svc.addDisplayNames(c, out.Order.Offers, s)
	}
	return nil
}
