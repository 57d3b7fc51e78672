package redemption

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/wire"
)

// Offers returns the enabled, unexpired offers of the catalog that may apply to the order.
func (q Qualifier) Offers(query offerindex.Query) []Offer {
	if !q.SelectsByLines() {
		return q.offersOf(q.Index().All(query.Kinds))
	}

	query.NoEffect = q.rules.NoEffectRule != wire.NoEffectSkip

	return q.offersOf(q.matchingEntries(q.effectiveItems(), query))
}

// SelectsByLines reports whether Offers leaves out what the order's lines do not match. It cannot for
// an order with redemptions, whose lines and amounts depend on the offer; see resolveIntendedOrder.
func (q Qualifier) SelectsByLines() bool { return !q.assume.AnyOrder && !q.isRedeemedOrder() }

func (in *Input) isRedeemedOrder() bool {
	return in.priorOrder.order != nil && len(in.priorOrder.order.Redemptions) > 0
}

func (in *Input) effectiveItems() []wire.OrderItem {
	if o := in.effectiveOrder(); o != nil {
		return o.Items
	}

	return nil
}

// Index returns the offer index for the qualifier's catalog view.
func (q Qualifier) Index() *offerindex.Index { return q.offerIndex() }

func (in *Input) offerIndex() *offerindex.Index {
	return in.Service.offers.At(in.View, in.Project.Ordinal)
}

func (in *Input) matchingEntries(items []wire.OrderItem, query offerindex.Query) []*offerindex.Entry {
	return in.matchIn(in.offerIndex(), items, query)
}

func (in *Input) offersOf(entries []*offerindex.Entry) []Offer {
	offers := make([]Offer, len(entries))
	for i, e := range entries {
		offers[i] = in.OfferOfEntry(e)
	}

	return offers
}

// OfferOfEntry returns the offer of an index entry.
func (in *Input) OfferOfEntry(e *offerindex.Entry) Offer {
	if e.Document == nil {
		return in.Service.offerOf(e.Campaign)
	}

	return in.Service.offerOfDocument(in.Project, e.Document)
}

// matchIn returns the entries of an index that may apply to the items. The result is valid until the
// next call.
func (in *Input) matchIn(index *offerindex.Index, items []wire.OrderItem, query offerindex.Query) []*offerindex.Entry {
	cart := in.resolveCart(items)
	cart.SetTime(cmp.Or(in.SimulatedTime(), max(in.Now, in.View.Time(), in.Service.core.Clock.UnixMilli())))

	return index.Match(&cart.search, cart.Lines, query)
}
