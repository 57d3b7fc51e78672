package productindex

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// MetadataField starts the name of a filter field that is a member of the metadata.
const MetadataField = "metadata."

// typicalFieldBytes is the length of a field's name that needs no allocation.
const typicalFieldBytes = 64

// Field returns the JSON value that a filter sees, or nil. The item must exist.
func (g *Item) Field(name string) []byte {
	if g.Sku == nil {
		return storedField(g.Product, g.Content, name)
	}

	if value := storedField(g.Sku, g.SKU, name); len(value) > 0 || g.Product == nil {
		return value
	}

	return storedField(g.Product, g.Content, name)
}

// metadataValue is Field for a member of the metadata.
func (g *Item) metadataValue(key []byte) (value []byte) {
	if g.Sku != nil {
		value, _ = g.SKU.Metadata.Field(string(key))
	}

	if len(value) == 0 && g.Product != nil {
		value, _ = g.Content.Metadata.Field(string(key))
	}

	return value
}

func storedField(d *catalog.Document, content *Content, name string) []byte {
	if key, ok := strings.CutPrefix(name, MetadataField); ok {
		value, _ := content.Metadata.Field(key)
		return value
	}

	switch name {
	case "name":
		return JSONText(content.Name)
	case "sku":
		return JSONText(content.SKU)
	case "image_url":
		return JSONText(content.ImageURL)
	case "currency":
		return JSONText(content.Currency)
	case "price":
		return content.price()
	case "attributes":
		return content.Attributes
	}

	return JSONText(documentField(d, name))
}

func documentField(d *catalog.Document, name string) string {
	switch name {
	case "id":
		return d.ID
	case "source_id":
		return d.Key
	case "object":
		return d.Kind.String()
	case "created_at":
		return coupon.FormatInstant(d.Created)
	case "updated_at":
		return coupon.FormatInstant(d.Updated)
	case "product_id":
		if d.Kind == catalog.DocumentProduct {
			return d.ID
		}
	}

	return ""
}

// Field is Item.Field, except that the line's metadata overrides the product's, and that an unknown
// product is described by the line.
func (l *Line) Field(name string) []byte {
	it := l.Requested

	if key, ok := strings.CutPrefix(name, MetadataField); ok {
		for _, metadata := range l.ownMetadata() {
			if value, ok := metadata.Field(key); ok {
				return value
			}
		}
	}

	if l.Exists() {
		return l.Item.Field(name)
	}

	switch productID, skuID := IDsOf(it); name {
	case "id":
		return JSONText(cmp.Or(skuID, productID, it.SourceID))
	case "source_id":
		return JSONText(cmp.Or(it.SourceID, skuID, productID))
	case "name":
		return JSONText(cmp.Or(it.SKU.SKU, it.Product.Name))
	case "price":
		if price, ok := PriceOf(it); ok {
			return strconv.AppendInt(nil, price, 10)
		}
	}

	return nil
}

// ownMetadata returns the metadata of the request, in order of precedence.
func (l *Line) ownMetadata() [3]wire.Raw {
	return [...]wire.Raw{l.Requested.Metadata, l.Requested.SKU.Metadata, l.Requested.Product.Metadata}
}

// AppendMetadataKeys appends the keys of the line's and its product's metadata, for the fields in
// tested. Rules and filters differ in which metadata overrides which, so all of it counts.
func (l *Line) AppendMetadataKeys(dst []invertedindex.Key, tested *invertedindex.Table) []invertedindex.Key {
	add := func(key, value []byte) { dst = invertedindex.AppendValueKeys(dst, MetadataField+string(key), value) }

	for _, metadata := range l.ownMetadata() {
		eachTestedMember(metadata, tested, add)
	}

	for _, content := range [...]*Content{l.Content, l.SKU} {
		if content != nil {
			eachTestedMember(content.Metadata, tested, add)
		}
	}

	return dst
}

func eachTestedMember(metadata wire.Raw, tested *invertedindex.Table, visit func(key, value []byte)) {
	if len(metadata) == 0 {
		return
	}

	prefix := append(make([]byte, 0, typicalFieldBytes), MetadataField...)

	for key, value := range metadata.All() {
		if tested.Has(invertedindex.BytesKey(append(prefix, key...))) {
			visit(key, value)
		}
	}
}

// JSONText encodes a JSON string, or returns nil if it is empty.
func JSONText(text string) []byte {
	if text == "" {
		return nil
	}

	needsEscape := func(c rune) bool {
		isPrintableASCII := c >= ' ' && c <= '~'
		isSyntax := c == '"' || c == '\\'
		isHTML := c == '<' || c == '>' || c == '&'

		return !isPrintableASCII || isSyntax || isHTML
	}
	if !strings.ContainsFunc(text, needsEscape) {
		return []byte(`"` + text + `"`)
	}

	value, err := json.Marshal(text)
	if err != nil {
		panic("encode string: " + err.Error())
	}

	return value
}
