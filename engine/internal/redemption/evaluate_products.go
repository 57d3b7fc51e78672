package redemption

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// This file resolves an order's products and its customer's segments. Products are looked up only
// if the project has any, and the customer only when a rule needs them.

// resolvedLine is an order line with its catalog product.
type resolvedLine struct {
	ev *Evaluation
	domain.CatalogItem
	item *wire.OrderItem
}

var _ promo.Known = (*resolvedLine)(nil)

// ItemAt resolves an order line for evaluating rules at a given time.
func (svc *Service) ItemAt(project uint32, item *wire.OrderItem, at int64) promo.Item {
	v := svc.core.Catalog.View()
	it := domain.ToItem(item)
	ev := svc.catalogEvaluation(v, v.Project(project))
	ev.Now = at
	it.Known = &resolvedLine{ev, svc.domain.LineProduct(v, project, item), item}
	return it
}

// resolveLines looks up the order's products and fills in missing names, prices, metadata and IDs. It
// copies the order, because the request is fingerprinted.
func (ev *Evaluation) resolveLines() {
	ev.Order, ev.lines, ev.freeUnits = ev.effectiveOrder(), ev.lines[:0], ev.freeUnits[:0]
	if ev.Order == nil || len(ev.Order.Items) == 0 || !ev.Service.domain.HasProducts(ev.View, ev.Project.Ordinal) && !ev.Service.hasCollections(ev.View, ev.Project) {
		return
	}
	some, size := false, ev.orderBytes+len(ev.req.Metadata)+len(ev.req.TrackingID)
	for i := range ev.Order.Items {
		requested := &ev.Order.Items[i]
		k := resolvedLine{ev, ev.Service.domain.LineProduct(ev.View, ev.Project.Ordinal, requested), requested}
		ev.lines = append(ev.lines, k)
		some = some || k.Product != nil || k.Sku != nil
		size += k.Size()
	}
	if !some {
		return
	}
	full := *ev.Order
	full.Items = slices.Clone(full.Items) // responses retain them
	currency := cmp.Or(full.Currency, ev.Project.Currency)
	for i := range ev.lines {
		ev.lines[i].FillPrice(ev.Project, &full.Items[i], currency)
		if size <= coupon.KeptBytesMax { // otherwise too large to store
			ev.lines[i].Fill(&full.Items[i])
		}
	}
	ev.Order = &full
}

// AttachProducts exposes the resolved products to rules and discounts. Gift cards do not count as
// merchandise.
func (ev *Evaluation) AttachProducts() {
	for i := range ev.lines {
		it := &ev.Cart.Order.Items[i]
		it.Known, it.Role = &ev.lines[i], ev.lines[i].role(it.Role)
	}
}

// hasCollections reports whether a line could match a collection by its own fields.
func (svc *Service) hasCollections(v catalog.View, p *catalog.Project) bool {
	return domain.EvaluationOf(p) >= wire.EvaluationOfGoods && v.HasDocuments() && v.CountDocuments(p.Ordinal, catalog.DocumentCollection) > 0
}

// In satisfies promo.Known.
func (k *resolvedLine) In(collection string) promo.Answer {
	k.ev.readProducts = true
	v := k.ev.View
	d, ok := v.DocumentByRef(k.ev.Project.Ordinal, catalog.DocumentCollection, collection)
	if !ok {
		return promo.Unknown
	}
	if of, hasPrefix := strings.CutPrefix(k.item.SourceID, wire.SourceOfCollection); hasPrefix || of == wire.SourceOther {
		return promo.AnswerOf(hasPrefix && (of == d.ID || of == d.Key))
	}
	set, ok := k.ev.Service.domain.Sets.Of(v, d)
	if !ok {
		return promo.Unknown
	}
	if k.ev.PurchasedOnly && set.Filter != nil {
		if !k.isMerchandise() {
			return promo.No // a filter such as "not on sale" must not match shipping
		}
		return promo.AnswerOf(k.ev.Service.customers.MeetsFilter(k.ev.Project, set.Filter, k.ev.Now, k.field))
	}
	return promo.AnswerOf(k.ev.Service.InSet(k.ev.Project, set, &k.CatalogItem, k.ev.Now))
}

// isMerchandise excludes shipping, fees and gift cards.
func (k *resolvedLine) isMerchandise() bool {
	it := domain.ToItem(k.item)
	it.Role = k.role(domain.RoleOf(k.ev.Project, &it))
	return it.IsGoods()
}

// role refines a line's role by its product, since a register may send Scrip's ID where the project
// lists the source ID.
func (k *resolvedLine) role(requested promo.Role) promo.Role {
	switch {
	case k.IsCard():
		return promo.RoleFee
	case requested != promo.RoleGoods:
		return requested
	}
	var known promo.Item
	if k.Product != nil {
		known.ProductID = k.Product.Key
	}
	if k.Sku != nil {
		known.SKUID = k.Sku.Key
	}
	return domain.RoleOf(k.ev.Project, &known)
}

// field returns a field for a filter. Line metadata overrides the product's, and an unknown product
// is described by the line.
func (k *resolvedLine) field(name string) []byte {
	it := k.item
	if key, ok := strings.CutPrefix(name, domain.MetadataField); ok {
		for _, requested := range [...]wire.Raw{it.Metadata, it.SKU.Metadata, it.Product.Metadata} {
			if value, ok := requested.Field(key); ok {
				return value
			}
		}
	}
	if k.Product != nil || k.Sku != nil {
		return k.CatalogItem.Field(name)
	}
	switch named := domain.ToItem(it); name {
	case "id":
		return domain.JSONText(cmp.Or(named.SKUID, named.ProductID, named.SourceID))
	case "source_id":
		return domain.JSONText(cmp.Or(named.SourceID, named.SKUID, named.ProductID))
	case "name":
		return domain.JSONText(cmp.Or(it.SKU.SKU, it.Product.Name))
	case "price":
		if named.HasPrice {
			return strconv.AppendInt(nil, named.Price, 10)
		}
	}
	return nil
}

// InSet reports whether a product or SKU is in a collection. A listed product includes its SKUs; a
// filter tests the item itself.
func (svc *Service) InSet(p *catalog.Project, set *domain.MemberSet, g *domain.CatalogItem, now int64) bool {
	if g.Product == nil && g.Sku == nil {
		return false
	}
	if set.Filter != nil {
		return svc.customers.MeetsFilter(p, set.Filter, now, g.Field)
	}
	return g.Sku != nil && set.Members.Has(uint64(g.Sku.Ordinal)) || g.Product != nil && set.Members.Has(uint64(g.Product.Ordinal))
}

// Is satisfies promo.Known.
func (k *resolvedLine) Is(sku bool, id string) bool {
	k.ev.readProducts = true
	d := k.Product
	if sku {
		d = k.Sku
	}
	return d != nil && (d.ID == id || d.Key == id)
}

// inCollection tests a line against a collection, named by ID or name. known is false if that does
// not exist.
func (ev *Evaluation) inCollection(collection string, line int) (in, known bool) {
	it := &ev.Cart.Order.Items[line]
	if it.Known == nil {
		_, known = ev.View.DocumentByRef(ev.Project.Ordinal, catalog.DocumentCollection, collection)
		return false, known
	}
	a := it.Known.In(collection)
	return a == promo.Yes, a != promo.Unknown
}

// isCollection reports whether text names a current or former collection. Products and SKUs take
// precedence.
func (in *Input) isCollection(text string) bool {
	is := func(kind catalog.DocumentKind) bool {
		_, ok := in.View.DocumentByRef(in.Project.Ordinal, kind, text)
		return ok
	}
	return in.View.HasDocuments() && (is(catalog.DocumentCollection) || is(catalog.DocumentFormer)) && !is(catalog.DocumentProduct) && !is(catalog.DocumentSKU)
}

func (ev *Evaluation) productOf(line int) (metadata wire.Raw, price int64, priced bool) {
	if len(ev.lines) == 0 {
		return nil, 0, false
	}
	ev.readProducts = true
	k := &ev.lines[line]
	price, priced = k.Price(ev.Project, ev.Cart.Currency.String())
	return k.Metadata(), price, priced
}

// inSegment tests the request's customer against a segment, named by ID or name. known is false if
// either is missing.
func (in *Input) inSegment(segment string) (member, known bool) {
	d, ok := in.View.DocumentByRef(in.Project.Ordinal, catalog.DocumentSegment, segment)
	if !ok {
		return false, false
	}
	profile := in.customerProfile()
	if profile == nil {
		return false, false
	}
	return in.Service.customers.InSegment(in.View, in.Project, d, profile, in.Customer.Guests)
}

// catalogEvaluation returns an evaluation without a request, for matching lines against the catalog.
func (svc *Service) catalogEvaluation(v catalog.View, p *catalog.Project) *Evaluation {
	ev := new(Evaluation)
	ev.Input = &Input{Service: svc, View: v, Project: p}
	return ev
}
