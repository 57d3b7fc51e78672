package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/promo"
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
func (q Qualifier) Index() *offerindex.Index { return q.Service.offers.At(q.View, q.Project.Ordinal) }

func (in *Input) matchingEntries(items []wire.OrderItem, query offerindex.Query) []*offerindex.Entry {
	return in.matchIn(in.Service.offers.At(in.View, in.Project.Ordinal), items, query)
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

// indexCart is the pooled memory of one search of the index.
type indexCart struct {
	resolved []indexLine
	lines    []offerindex.Line // point into resolved
}

// matchIn returns the entries of an index that may apply to the items.
func (in *Input) matchIn(index *offerindex.Index, items []wire.OrderItem, query offerindex.Query) []*offerindex.Entry {
	cart := fromPool[indexCart](&in.Service.indexCarts)
	in.resolveCart(cart, items)

	entries := index.Match(cart.lines, query)

	clear(cart.resolved)
	in.Service.indexCarts.Put(cart)

	return entries
}

func (in *Input) resolveCart(cart *indexCart, items []wire.OrderItem) {
	var ev *Evaluation // only collections need one

	if in.View.CountDocuments(in.Project.Ordinal, catalog.DocumentCollection) > 0 {
		ev = in.Service.catalogEvaluation(in.View, in.Project)
		ev.Now = cmp.Or(in.SimulatedTime(), max(in.Now, in.View.Time(), in.Service.core.Clock.UnixMilli()))
	}

	hasProducts := in.Service.domain.HasProducts(in.View, in.Project.Ordinal)
	cart.resolved = slices.Grow(cart.resolved[:0], len(items))[:len(items)]
	cart.lines = cart.lines[:0]

	for i := range items {
		line := &cart.resolved[i]
		line.ev, line.item = ev, &items[i]

		if hasProducts {
			line.CatalogItem = in.Service.domain.LineProduct(in.View, in.Project.Ordinal, line.item)
		}

		cart.lines = append(cart.lines, line)
	}
}

// indexLine implements offerindex.Line.
type indexLine struct{ resolvedLine }

func (l *indexLine) Resolved() (*wire.OrderItem, *domain.CatalogItem) { return l.item, &l.CatalogItem }

func (l *indexLine) FilterField(name string) []byte { return l.field(name) }

func (l *indexLine) MayBeIn(collectionID string) bool {
	for _, purchasedOnly := range [...]bool{true, false} {
		l.ev.PurchasedOnly = purchasedOnly
		if l.In(collectionID) == promo.Yes {
			return true
		}
	}

	return false
}
