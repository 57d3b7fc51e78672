package qualification

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// PreflightSamples is the number of recent redemptions sampled for carts.
	PreflightSamples = 100
	// preflightOverlaps bounds the other offers shown per cart.
	preflightOverlaps = 5
)

// CompletePreview turns out, the result of the preceding Try of own, into that of a checkout with the
// project's automatic promotions. It also lists the other offers for the order.
func (q Qualifier) CompletePreview(ctx context.Context, own *Offer, out *wire.PreflightCart) error {
	if q.Last.Cart.Start() != coupon.OK {
		return nil
	}

	others := q.Offers(offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier, offerindex.ManualTier, offerindex.Campaign}})
	others = slices.DeleteFunc(others, func(o Offer) bool { return o.Campaign == own.Campaign })

	// The promotions of a redeemed order are final.
	hasAutomatic := q.isAutomatic(own) || slices.ContainsFunc(others, func(o Offer) bool { return q.isAutomatic(&o) })
	preview := cartPreview{Qualifier: q, own: own, selects: hasAutomatic && !q.IsRedeemedOrder()}

	sale, err := preview.price(ctx, out)
	if err != nil {
		return err
	}

	if out.Key != "" { // nothing can combine with the campaign
		others = slices.DeleteFunc(others, func(o Offer) bool { return !sale.applies(&o) })
	}

	return preview.addOverlaps(ctx, sale, others, out)
}

// price sets the cart's amounts, and returns the checkout that they come from.
func (p cartPreview) price(ctx context.Context, out *wire.PreflightCart) (*previewSale, error) {
	sale, err := p.checkout(ctx, p.own)
	if err != nil {
		return nil, err
	}

	switch loss := sale.loss; {
	case sale.applies(p.own):
		out.Key, out.Lacks = "", nil
	case out.DiscountAmount > 0: // it would apply on its own
		out.Key, out.Lacks = loss.key, loss.lacks
		out.Reason, out.LostTo = loss.reason, loss.winners
	}

	if sale.declined && p.selects { // the customer removes the code
		if sale, err = p.checkout(ctx); err != nil {
			return nil, err
		}
	}

	out.DiscountAmount = sale.discounts[p.own.Campaign]
	if !sale.declined {
		out.Amount, out.TotalAmount = sale.amount, wire.Some(sale.total)
		out.Breakdown = p.renderBreakdown(sale)
	}

	return sale, nil
}

// overlap is another offer that applies to the order on its own.
type overlap struct {
	offer    *Offer
	discount int64
}

// rankOverlaps returns the applicable offers, best first. An automatic campaign is listed once, and
// after the others if the sale did not select it.
func (p cartPreview) rankOverlaps(ctx context.Context, sale *previewSale, others []Offer) ([]overlap, error) {
	var all []overlap

	for i := range others {
		ev, err := p.Try(ctx, &others[i])
		if err != nil {
			return nil, err
		}

		if discount := ev.TotalDiscount(); ev.Applies() && discount > 0 {
			all = append(all, overlap{&others[i], discount})
		}
	}

	slices.SortStableFunc(all, func(a, b overlap) int { return cmp.Compare(b.discount, a.discount) })

	var available, passedOver []overlap
	listed := map[uint32]bool{}

	for _, other := range all {
		switch {
		case !p.leavesToSelection(other.offer):
			available = append(available, other)
		case listed[other.offer.Campaign]:
		case sale.applies(other.offer):
			available = append(available, other)
		default:
			passedOver = append(passedOver, other)
		}

		listed[other.offer.Campaign] = true
	}

	return append(available, passedOver...), nil
}

// addOverlaps lists the best of the other offers, each with the checkout that includes it.
func (p cartPreview) addOverlaps(ctx context.Context, sale *previewSale, others []Offer, out *wire.PreflightCart) error {
	ranked, err := p.rankOverlaps(ctx, sale, others)
	if err != nil {
		return err
	}

	for _, other := range ranked[:min(len(ranked), preflightOverlaps)] {
		both := sale
		if !p.leavesToSelection(other.offer) {
			if both, err = p.checkout(ctx, p.own, other.offer); err != nil {
				return err
			}
		}

		out.Meets = append(out.Meets, p.renderOverlap(other, both))
	}

	return nil
}

func (p cartPreview) renderBreakdown(sale *previewSale) *wire.PreflightBreakdown {
	discounts := []wire.PreflightDiscount{}

	for ordinal, amount := range sale.discounts { // order: sorted below
		if c := p.View.Campaign(ordinal); c != nil && amount > 0 {
			discounts = append(discounts, wire.PreflightDiscount{CampaignID: c.ID, Name: c.Name, Amount: amount})
		}
	}

	slices.SortFunc(discounts, func(a, b wire.PreflightDiscount) int {
		return cmp.Or(cmp.Compare(b.Amount, a.Amount), cmp.Compare(a.Name, b.Name))
	})

	return &wire.PreflightBreakdown{Amount: sale.amount, Discounts: discounts}
}

func (p cartPreview) renderOverlap(other overlap, sale *previewSale) wire.PreflightMeeting {
	out := wire.PreflightMeeting{DiscountAmount: other.discount}
	if c := p.View.Campaign(other.offer.Campaign); c != nil {
		out.CampaignID, out.Name = c.ID, c.Name
	}

	if !sale.declined {
		out.TotalAmount, out.Breakdown = wire.Some(sale.total), p.renderBreakdown(sale)
	}

	if sale.includes(p.own) && sale.includes(other.offer) {
		out.Together = wire.Some(sale.discounts[p.own.Campaign] + sale.discounts[other.offer.Campaign])
	}

	return out
}
