package carttest

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// interpretedLine is the oracle for a compiled line. It reads the catalog's documents and runs the
// collection's filter for every question.
type interpretedLine struct {
	productindex.Item
	shop      *randomShop
	view      catalog.View
	requested *wire.OrderItem

	isMerchandise bool
}

func toItem(line *wire.OrderItem) discount.Item {
	return discount.Item{
		ProductID: cmp.Or(line.ProductID, line.Product.ID), SKUID: cmp.Or(line.SKUID, line.SKU.ID), SourceID: line.SourceID,
		Quantity: line.Quantity.Value, Price: line.Price.Value, HasPrice: line.Price.Set,
	}
}

func (s *randomShop) interpret(v catalog.View, line *wire.OrderItem) *interpretedLine {
	it := toItem(line)
	found := s.find(v, it.ProductID, it.SKUID, line.SourceID, line.RelatedObject)

	hasNested := line.Product.SourceID+line.SKU.SourceID != ""
	if found.Product == nil && hasNested {
		found = s.find(v, line.Product.SourceID, line.SKU.SourceID, "", "")
	}

	return &interpretedLine{Item: found, shop: s, view: v, requested: line, isMerchandise: it.IsGoods()}
}

func (s *randomShop) find(v catalog.View, product, sku, source, object string) (found productindex.Item) {
	document := func(kind catalog.DocumentKind, name string) *catalog.Document {
		d, _ := v.DocumentByRef(s.project(), kind, name)
		return d
	}

	found.Sku, found.Product = document(catalog.DocumentSKU, sku), document(catalog.DocumentProduct, product)
	if !found.Exists() && object != wire.ObjectSKU {
		found.Product = document(catalog.DocumentProduct, source)
	}

	if !found.Exists() {
		found.Sku = document(catalog.DocumentSKU, source)
	}

	if found.Sku != nil {
		found.Product = v.Document(found.Sku.Parent)
	}

	if found.Product != nil {
		s.OK(json.Unmarshal(found.Product.Body, &found.Content))
	}
	if found.Sku != nil {
		s.OK(json.Unmarshal(found.Sku.Body, &found.SKU))
	}

	return found
}

func (l *interpretedLine) Is(sku bool, id string) bool {
	d := l.Product
	if sku {
		d = l.Sku
	}

	return d != nil && (d.ID == id || d.Key == id)
}

func (l *interpretedLine) In(collection string) discount.Answer {
	d, exists := l.view.DocumentByRef(l.shop.project(), catalog.DocumentCollection, collection)
	if !exists {
		return discount.Unknown
	}

	if sent, isCategory := strings.CutPrefix(l.requested.SourceID, wire.SourceOfCollection); isCategory || sent == wire.SourceOther {
		return discount.AnswerOf(isCategory && (sent == d.ID || sent == d.Key))
	}

	set, readable := l.shop.Domain.Sets.Of(l.view, d)
	if !readable {
		return discount.Unknown
	}

	return discount.AnswerOf(l.isMemberOf(productindex.Definition{Filter: set.Filter, Members: set.Members}))
}

func (l *interpretedLine) isMemberOf(set productindex.Definition) bool {
	if set.Filter == nil {
		isListed := func(d *catalog.Document) bool { return d != nil && slices.Contains(set.Members, uint64(d.Ordinal)) }
		return isListed(l.Sku) || isListed(l.Product)
	}

	filter := *set.Filter

	return l.isMerchandise && filter.Meets(l.shop.now, l.shop.zone, l.purchasedField)

}

func (l *interpretedLine) purchasedField(name string) []byte {
	line := l.requested

	if key, ok := strings.CutPrefix(name, productindex.MetadataField); ok {
		for _, metadata := range []wire.Raw{line.Metadata, line.SKU.Metadata, line.Product.Metadata} {
			if value, ok := metadata.Field(key); ok {
				return value
			}
		}
	}

	if l.Exists() {
		return l.Field(name)
	}

	it := toItem(line)
	if name == "price" && it.HasPrice {
		return strconv.AppendInt(nil, it.Price, 10)
	}

	return productindex.JSONText(map[string]string{
		"id":        cmp.Or(it.SKUID, it.ProductID, it.SourceID),
		"source_id": cmp.Or(it.SourceID, it.SKUID, it.ProductID),
		"name":      cmp.Or(line.SKU.SKU, line.Product.Name),
	}[name])
}
