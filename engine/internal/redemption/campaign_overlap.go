package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// PreflightSamples is the number of recent redemptions sampled for carts.
	PreflightSamples = 100
	// preflightOverlaps bounds the other offers shown per cart.
	preflightOverlaps = 5
)

// FindOverlaps finds other applicable offers and whether they stack with own.
func (q Qualifier) FindOverlaps(ctx context.Context, own *Offer, out *wire.PreflightCart) error {
	type found struct {
		of   *Offer
		gain int64
	}
	var others []found
	all := q.Offers(offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier, offerindex.ManualTier, offerindex.Campaign}})
	for i := range all {
		if all[i].Campaign == own.Campaign {
			continue
		}
		ev, err := q.Try(ctx, &all[i])
		if err != nil {
			return err
		}
		if gain := ev.TotalDiscount(); ev.Applies() && gain > 0 {
			others = append(others, found{&all[i], gain})
		}
	}
	slices.SortStableFunc(others, func(a, b found) int { return cmp.Compare(b.gain, a.gain) })
	for _, other := range others[:min(len(others), preflightOverlaps)] {
		m := wire.PreflightMeeting{DiscountAmount: other.gain}
		if c := q.View.Campaign(other.of.Campaign); c != nil {
			m.CampaignID, m.Name = c.ID, c.Name
		}
		if err := q.tryBoth(ctx, own, other.of, &m); err != nil {
			return err
		}
		out.Meets = append(out.Meets, m)
	}
	return nil
}

// tryBoth evaluates two offers on one order, and adds the result to m.
func (q Qualifier) tryBoth(ctx context.Context, a, b *Offer, m *wire.PreflightMeeting) error {
	if q.setOffers([]wire.Redeemable{a.requested[0], b.requested[0]}, a, b) != nil {
		return nil //nolint:nilerr // codes on different shards cannot be redeemed together
	}

	ev, err := q.evaluateOffers(ctx)
	if err != nil || !ev.Applies() {
		return err
	}

	m.TotalAmount = wire.Some(ev.Stack.Result().TotalAmount)
	if len(ev.chosen) == 2 {
		m.Together = wire.Some(ev.TotalDiscount())
	}

	return nil
}

// FreesUnpricedShipping reports whether the evaluated offer gives free shipping on an order that has
// no shipping cost.
func (ev *Evaluation) FreesUnpricedShipping() bool {
	d, ok := ev.discountOf(&ev.Parts[0])

	return ok && ev.TotalDiscount() == 0 && d.Gives(&promo.Item{ProductID: promo.ShippingUnit})
}

func (ev *Evaluation) RenderPreflightLines() (lines []wire.PreflightLine) {
	for i := range ev.Order.Items {
		it := &ev.Order.Items[i]
		lines = append(lines, wire.PreflightLine{Name: cmp.Or(it.Product.Name, it.SKU.SKU, it.SourceID, it.SKUID, it.ProductID), Quantity: it.Quantity.Or(1)})
	}
	return lines
}
