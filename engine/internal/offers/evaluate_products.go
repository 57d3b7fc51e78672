package offers

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// This file resolves an order's products and its customer's segments. Products are looked up only
// if the project has any, and the customer only when a rule needs them.

// resolvedLine is an order line with its catalog product.
type resolvedLine struct {
	ev *Evaluation
	catalogItem
	item *wire.OrderItem
}

var _ promo.Known = (*resolvedLine)(nil)

// ItemAt resolves an order line for evaluating rules at a given time.
func (svc *Offers) ItemAt(project uint32, item *wire.OrderItem, at int64) promo.Item {
	v := svc.core.Catalog.View()
	it := toItem(item)
	ev := svc.catalogEvaluation(v, v.Project(project))
	ev.Now = at
	it.Known = &resolvedLine{ev, svc.lineProduct(v, project, item), item}
	return it
}

// resolveLines looks up the order's products and fills in missing names, prices, metadata and IDs. It
// copies the order, because the request is fingerprinted.
func (ev *Evaluation) resolveLines() {
	ev.order, ev.lines, ev.freeUnits = ev.effectiveOrder(), ev.lines[:0], ev.freeUnits[:0]
	if ev.order == nil || len(ev.order.Items) == 0 || !ev.E.hasProducts(ev.View, ev.project.Ordinal) && !ev.E.hasCollections(ev.View, ev.project) {
		return
	}
	some, size := false, ev.orderBytes+len(ev.req.Metadata)+len(ev.req.TrackingID)
	for i := range ev.order.Items {
		requested := &ev.order.Items[i]
		k := resolvedLine{ev, ev.E.lineProduct(ev.View, ev.project.Ordinal, requested), requested}
		ev.lines = append(ev.lines, k)
		some = some || k.Product != nil || k.Sku != nil
		size += k.size()
	}
	if !some {
		return
	}
	full := *ev.order
	full.Items = slices.Clone(full.Items) // responses retain them
	currency := cmp.Or(full.Currency, ev.project.Currency)
	for i := range ev.lines {
		ev.lines[i].fillPrice(ev.project, &full.Items[i], currency)
		if size <= coupon.KeptBytesMax { // otherwise too large to store
			ev.lines[i].fill(&full.Items[i])
		}
	}
	ev.order = &full
}

// attachProducts exposes the resolved products to rules and discounts. Gift cards do not count as
// merchandise.
func (ev *Evaluation) attachProducts() {
	for i := range ev.lines {
		it := &ev.cart.order.Items[i]
		it.Known, it.Role = &ev.lines[i], ev.lines[i].role(it.Role)
	}
}

func (svc *Offers) hasProducts(v catalog.View, project uint32) bool {
	return v.HasDocuments() && v.CountDocuments(project, catalog.DocumentProduct) > 0
}

// hasCollections reports whether a line could match a collection by its own fields.
func (svc *Offers) hasCollections(v catalog.View, p *catalog.Project) bool {
	return EvaluationOf(p) >= wire.EvaluationOfGoods && v.HasDocuments() && v.CountDocuments(p.Ordinal, catalog.DocumentCollection) > 0
}

// pricedItems fills in missing prices from the catalog.
func (svc *Offers) pricedItems(p *catalog.Project, items []wire.OrderItem, currency string) []wire.OrderItem {
	v := svc.core.Catalog.View()
	if !svc.hasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(svc.withIDs(p, items)) // do not modify the request
	for i := range items {
		g := svc.lineProduct(v, p.Ordinal, &items[i])
		g.fillPrice(p, &items[i], currency)
	}
	return items
}

// withIDs sets the IDs of lines that name a catalog product only in product or sku, so that they
// match a redemption's lines.
func (svc *Offers) withIDs(p *catalog.Project, items []wire.OrderItem) []wire.OrderItem {
	v := svc.core.Catalog.View()
	if !svc.hasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(items)
	for i := range items {
		g := svc.lineProduct(v, p.Ordinal, &items[i])
		if it := toItem(&items[i]); it.SourceID == "" && it.SKUID == "" && (it.ProductID == "" || g.Sku != nil) {
			g.fillIDs(&items[i])
		}
	}
	return items
}

// atPricesOf gives unpriced lines their previous price, so that resending a sale does not reprice
// it. Before the sale this applies only to gift cards, whose price is their value.
func (svc *Offers) atPricesOf(p *catalog.Project, items, before []wire.OrderItem, isSold bool) []wire.OrderItem {
	v := svc.core.Catalog.View()
	if len(before) == 0 || !svc.hasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(items) // do not modify the request
	for i := range items {
		g, it := svc.lineProduct(v, p.Ordinal, &items[i]), toItem(&items[i])
		if it.HasPrice || it.HasAmount || g.Product == nil || !g.isCard() && (!isSold || EvaluationOf(p) < wire.EvaluationOfGoods) {
			continue
		}
		for k := range before { // try the same position first
			had := &before[(i+k)%len(before)]
			if was, of := toItem(had), svc.lineProduct(v, p.Ordinal, had); was.HasPrice && of.Product == g.Product && of.Sku == g.Sku {
				items[i].Price = wire.Some(was.Price)
				break
			}
		}
	}
	return items
}

// checkPriced rejects a line whose product has a price, but not in the order's currency. It would
// otherwise be free.
func (svc *Offers) checkPriced(c *core.Call, p *catalog.Project, items []wire.OrderItem, currency string) error {
	for i := range items {
		it := toItem(&items[i])
		if it.HasAmount || it.HasPrice || it.Quantity == 0 {
			continue
		}
		g := svc.lineProduct(svc.core.Catalog.View(), p.Ordinal, &items[i])
		if price, ok := g.price(p, currency); price != 0 && !ok {
			return core.Field(c, wire.KeyMissingAmount, "items["+strconv.Itoa(i)+"].price",
				"is missing, and the product has no price in "+currency+". Send the price or the order amount")
		}
	}
	return nil
}

func (svc *Offers) lineProduct(v catalog.View, project uint32, requested *wire.OrderItem) catalogItem {
	it := toItem(requested)
	g := svc.FindProduct(v, project, it.ProductID, it.SKUID, requested.SourceID, requested.RelatedObject)
	if g.Product == nil && requested.Product.SourceID+requested.SKU.SourceID != "" && EvaluationOf(v.Project(project)) >= wire.EvaluationOfGoods {
		return svc.FindProduct(v, project, requested.Product.SourceID, requested.SKU.SourceID, "", "")
	}
	return g
}

// FindProduct looks up a line's product and SKU.
func (svc *Offers) FindProduct(v catalog.View, project uint32, product, sku, source, object string) (g catalogItem) {
	find := func(kind catalog.DocumentKind, ref string) *catalog.Document {
		if ref == "" {
			return nil
		}
		d, _ := v.DocumentByRef(project, kind, ref)
		return d
	}
	g.Sku, g.Product = find(catalog.DocumentSKU, sku), find(catalog.DocumentProduct, product)
	if g.Sku == nil && g.Product == nil && object != wire.ObjectSKU {
		g.Product = find(catalog.DocumentProduct, source)
	}
	if g.Sku == nil && g.Product == nil {
		g.Sku = find(catalog.DocumentSKU, source)
	}
	if g.Sku != nil {
		g.Product = v.Document(g.Sku.Parent)
	}
	return svc.decodeProduct(g)
}

// decodeProduct decodes g's documents, treating unreadable ones as absent.
func (svc *Offers) decodeProduct(g catalogItem) catalogItem {
	var ok bool
	if g.product, ok = svc.products.Of(g.Product); !ok {
		g.Product = nil
	}
	if g.sku, ok = svc.products.Of(g.Sku); !ok {
		g.Sku = nil
	}
	return g
}

// In satisfies promo.Known.
func (k *resolvedLine) In(collection string) promo.Answer {
	v := k.ev.View
	d, ok := v.DocumentByRef(k.ev.project.Ordinal, catalog.DocumentCollection, collection)
	if !ok {
		return promo.Unknown
	}
	if of, says := strings.CutPrefix(k.item.SourceID, wire.SourceOfCollection); says || of == wire.SourceOther {
		return promo.AnswerOf(says && (of == d.ID || of == d.Key))
	}
	set, ok := k.ev.E.sets.of(v, d)
	if !ok {
		return promo.Unknown
	}
	if k.ev.purchasedOnly && set.filter != nil {
		if !k.isMerchandise() {
			return promo.No // a filter such as "not on sale" must not match shipping
		}
		return promo.AnswerOf(k.ev.E.meetsFilter(k.ev.project, set.filter, k.ev.Now, k.field))
	}
	return promo.AnswerOf(k.ev.E.inSet(k.ev.project, set, &k.catalogItem, k.ev.Now))
}

// isMerchandise excludes shipping, fees and gift cards.
func (k *resolvedLine) isMerchandise() bool {
	it := toItem(k.item)
	it.Role = k.role(roleOf(k.ev.project, &it))
	return it.IsGoods()
}

// role refines a line's role by its product, since a register may send Scrip's ID where the project
// lists the source ID.
func (k *resolvedLine) role(requested promo.Role) promo.Role {
	switch {
	case k.isCard():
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
	return roleOf(k.ev.project, &known)
}

// field returns a field for a filter. Line metadata overrides the product's, and an unknown product
// is described by the line.
func (k *resolvedLine) field(name string) []byte {
	it := k.item
	if key, ok := strings.CutPrefix(name, metadataField); ok {
		for _, requested := range [...]wire.Raw{it.Metadata, it.SKU.Metadata, it.Product.Metadata} {
			if value, ok := requested.Field(key); ok {
				return value
			}
		}
	}
	if k.Product != nil || k.Sku != nil {
		return k.catalogItem.field(name)
	}
	switch named := toItem(it); name {
	case "id":
		return jsonText(cmp.Or(named.SKUID, named.ProductID, named.SourceID))
	case "source_id":
		return jsonText(cmp.Or(named.SourceID, named.SKUID, named.ProductID))
	case "name":
		return jsonText(cmp.Or(it.SKU.SKU, it.Product.Name))
	case "price":
		if named.HasPrice {
			return strconv.AppendInt(nil, named.Price, 10)
		}
	}
	return nil
}

// inSet reports whether a product or SKU is in a collection. A listed product includes its SKUs; a
// filter tests the item itself.
func (svc *Offers) inSet(p *catalog.Project, set *memberSet, g *catalogItem, now int64) bool {
	if g.Product == nil && g.Sku == nil {
		return false
	}
	if set.filter != nil {
		return svc.meetsFilter(p, set.filter, now, g.field)
	}
	return g.Sku != nil && set.members.has(uint64(g.Sku.Ordinal)) || g.Product != nil && set.members.has(uint64(g.Product.Ordinal))
}

// Is satisfies promo.Known.
func (k *resolvedLine) Is(sku bool, id string) bool {
	d := k.Product
	if sku {
		d = k.Sku
	}
	return d != nil && (d.ID == id || d.Key == id)
}

// inCollection tests a line against a collection, named by ID or name. known is false if that does
// not exist.
func (ev *Evaluation) inCollection(collection string, line int) (in, known bool) {
	it := &ev.cart.order.Items[line]
	if it.Known == nil {
		_, known = ev.View.DocumentByRef(ev.project.Ordinal, catalog.DocumentCollection, collection)
		return false, known
	}
	a := it.Known.In(collection)
	return a == promo.Yes, a != promo.Unknown
}

// isCollection reports whether text names a current or former collection. Products and SKUs take
// precedence.
func (in *input) isCollection(text string) bool {
	is := func(kind catalog.DocumentKind) bool {
		_, ok := in.View.DocumentByRef(in.project.Ordinal, kind, text)
		return ok
	}
	return in.View.HasDocuments() && (is(catalog.DocumentCollection) || is(catalog.DocumentFormer)) && !is(catalog.DocumentProduct) && !is(catalog.DocumentSKU)
}

func (ev *Evaluation) productOf(line int) (metadata wire.Raw, price int64, priced bool) {
	if len(ev.lines) == 0 {
		return nil, 0, false
	}
	k := &ev.lines[line]
	price, priced = k.price(ev.project, ev.cart.currency.String())
	return k.metadata(), price, priced
}

// inSegment tests the request's customer against a segment, named by ID or name. known is false if
// either is missing.
func (in *input) inSegment(segment string) (member, known bool) {
	d, ok := in.View.DocumentByRef(in.project.Ordinal, catalog.DocumentSegment, segment)
	if !ok {
		return false, false
	}
	who := in.customerProfile()
	if who == nil {
		return false, false
	}
	return in.E.inSegment(in.View, in.project, d, who, in.customer.guests)
}

// inSegment tests one customer, including guests about to be merged.
func (svc *Offers) inSegment(v catalog.View, p *catalog.Project, segment *catalog.Document, who *profile, guests []coupon.ID) (in, known bool) {
	set, ok := svc.sets.of(v, segment)
	if !ok {
		return false, false
	}
	if set.filter == nil {
		for _, guest := range guests {
			in = in || set.members.has(CustomerNumber(guest))
		}
		return in || who.id != (coupon.ID{}) && svc.isMember(set.members, who.id), true
	}
	facts := customerFacts{profile: who}
	if set.needsSummary() {
		if facts.summary, known = svc.summaryOf(p, who.id); !known {
			return false, false
		}
	}
	return svc.meetsFilter(p, set.filter, who.now, facts.field), true
}

// isMember tests all of a customer's merged IDs.
func (svc *Offers) isMember(list members, id coupon.ID) bool {
	if list.has(CustomerNumber(id)) {
		return true
	}
	for _, other := range svc.core.ShardOf(id.Slot).State.Persons(id) {
		if list.has(CustomerNumber(other)) {
			return true
		}
	}
	return false
}

// summaryOf returns a customer's summary from the views, which may lag.
func (svc *Offers) summaryOf(p *catalog.Project, id coupon.ID) (wire.Raw, bool) {
	var out wire.CustomerAnswer
	if id != (coupon.ID{}) {
		if err := svc.customerCounts(&core.Call{Caller: core.Caller{Project: p.Ordinal}}, id, &out); err != nil {
			svc.core.Log.Warn("customer activity needed by a segment is not computed yet", "error", err)
			return nil, false
		}
	}
	text, err := json.Marshal(&out.Summary)
	var summary wire.Raw
	if err == nil {
		err = json.Unmarshal(text, &summary)
	}
	return summary, err == nil
}

// catalogEvaluation returns an evaluation without a request, for matching lines against the catalog.
func (svc *Offers) catalogEvaluation(v catalog.View, p *catalog.Project) *Evaluation {
	ev := new(Evaluation)
	ev.input = &input{E: svc, View: v, project: p}
	return ev
}
