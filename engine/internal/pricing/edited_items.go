package pricing

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// NewDocumentList is NewItemList for versions of products and SKUs that the catalog need not have.
func NewDocumentList(source Catalog, documents []*catalog.Document, at int64) *Cart {
	items := make([]wire.OrderItem, len(documents))
	for i, d := range documents {
		items[i].SourceID = d.Key
	}

	c := NewItemList(source, items, at)

	var decoder productindex.Decoder
	for i, d := range documents {
		c.lines[i].Item = decoder.Decode(source.View, d)
	}

	return c
}
