package offerindex

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Line is an order line as the evaluator resolves it.
type Line interface {
	// Resolved returns the line and its catalog product.
	Resolved() (*wire.OrderItem, *domain.CatalogItem)
	// FilterField returns the JSON value that a collection's filter sees.
	FilterField(name string) []byte
	// MayBeIn reports whether a collection contains the line under any evaluation version.
	MayBeIn(collectionID string) bool
}

// cartKeys is the set of keys that a cart has.
type cartKeys map[key]bool

func (c cartKeys) addNames(names ...string) {
	for _, name := range names {
		if name != "" {
			c[nameKey(name)] = true
		}
	}
}

func (c cartKeys) meets(needs []need) bool {
	for _, n := range needs {
		if !slices.ContainsFunc(n, func(k key) bool { return c[k] }) {
			return false
		}
	}

	return true
}

func (ix *Index) keysOf(lines []Line) cartKeys {
	cart := make(cartKeys, len(lines)+2)
	cart[everyCart] = true

	testsFields := ix.testsField(anyField)

	for _, line := range lines {
		item, product := line.Resolved()
		ix.addLineNames(cart, item)

		var keys []key
		if testsFields {
			keys = ix.fieldKeys(line)
		}

		for _, k := range keys {
			cart[k] = true
		}

		for _, d := range [...]*catalog.Document{product.Product, product.Sku} {
			if d != nil {
				cart.addNames(d.ID, d.Key)
				keys = append(keys, memberKey(d.Ordinal))
			}
		}

		for _, k := range keys {
			for ordinal := range ix.collections.matching.of(k) {
				cart.addCollection(ix.view.Document(ordinal), line)
			}
		}
	}

	for ordinal := range ix.collections.matching.of(everyCart) {
		cart.addCollection(ix.view.Document(ordinal), lines...)
	}

	return cart
}

func (ix *Index) addLineNames(cart cartKeys, item *wire.OrderItem) {
	named := domain.ToItem(item)
	cart.addNames(named.ProductID, named.SKUID, named.SourceID)

	// A register can send a collection in place of a product.
	if ref, ok := strings.CutPrefix(item.SourceID, wire.SourceOfCollection); ok {
		if d, ok := ix.view.DocumentByRef(ix.project, catalog.DocumentCollection, ref); ok {
			cart.addNames(d.ID, d.Key)
		}
	}
}

// addCollection adds the names of a collection if it contains one of the lines.
func (c cartKeys) addCollection(d *catalog.Document, lines ...Line) {
	if c[nameKey(d.ID)] && c[nameKey(d.Key)] {
		return
	}

	if slices.ContainsFunc(lines, func(line Line) bool { return line.MayBeIn(d.ID) }) {
		c.addNames(d.ID, d.Key)
	}
}

// testsField reports whether a rule or filter may need values of a field.
func (ix *Index) testsField(field key) bool {
	return ix.collections.fields.count(field, 1) > 0 || ix.links.count(field, 1) > 0
}

// fieldKeys returns the keys of a line's field values. Rules and filters differ in which metadata
// overrides which, so all of it counts.
func (ix *Index) fieldKeys(line Line) (keys []key) {
	var values []promo.LineKey
	for _, field := range ix.collections.plainFields {
		values = promo.AppendLineKeys(values, field, line.FilterField(field))
	}

	item, product := line.Resolved()
	sources := []wire.Raw{item.Metadata, item.SKU.Metadata, item.Product.Metadata}

	for _, content := range [...]*domain.ProductContent{product.Content, product.SKU} {
		if content != nil {
			sources = append(sources, content.Metadata)
		}
	}

	for _, metadata := range sources {
		var members map[string]json.RawMessage
		if len(metadata) == 0 || json.Unmarshal(metadata, &members) != nil {
			continue // only objects have members
		}

		for name, value := range members {
			if field := domain.MetadataField + name; ix.testsField(nameKey(field)) {
				values = promo.AppendLineKeys(values, field, value)
			}
		}
	}

	for _, value := range values {
		keys = append(keys, keyOf(value))
	}

	return keys
}
