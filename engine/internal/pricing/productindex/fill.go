package productindex

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Size bounds the JSON bytes that Fill adds to a line.
func (g *Item) Size() (n int) {
	if g.Product != nil {
		n += productOverheadBytes + len(g.Content.Metadata) + jsonBytesMax*(len(g.Content.Name)+len(g.Product.Key))
	}
	if g.Sku != nil {
		n += productOverheadBytes + len(g.SKU.Metadata) + jsonBytesMax*(len(g.SKU.SKU)+len(g.Sku.Key))
	}
	return n
}

const (
	// productOverheadBytes allows for IDs and field names.
	productOverheadBytes = 160
	// jsonBytesMax is the longest form of one byte in a JSON string: \u0000.
	jsonBytesMax = 6
)

// IDsOf returns the IDs by which a line names its product and SKU.
func IDsOf(line *wire.OrderItem) (productID, skuID string) {
	productID, skuID = line.ProductID, line.SKUID
	if productID == "" {
		productID = line.Product.ID
	}

	if skuID == "" {
		skuID = line.SKU.ID
	}

	return productID, skuID
}

// PriceOf returns the unit price that a line states.
func PriceOf(line *wire.OrderItem) (int64, bool) {
	for _, stated := range &[...]*wire.Opt[int64]{&line.Price, &line.SKU.Price, &line.Product.Price} {
		if price, ok := stated.Get(); ok {
			return price, true
		}
	}

	return 0, false
}

// FillPrice sets the price of a line that has neither a price nor an amount.
func (g *Item) FillPrice(p *catalog.Project, it *wire.OrderItem, currency string) {
	_, hasPrice := PriceOf(it)
	if _, hasAmount := it.Amount.Get(); hasPrice || hasAmount {
		return
	}

	if price, ok := g.Price(p, currency); ok {
		it.Price = wire.Some(price)
	}
}

// Fill sets the IDs, names and metadata that a line lacks.
func (g *Item) Fill(it *wire.OrderItem) {
	g.FillIDs(it)
	if g.Product != nil {
		it.Product.Name = cmp.Or(it.Product.Name, g.Content.Name)
		fillProduct(&it.Product, g.Product, g.Content.Metadata)
	}
	if g.Sku != nil {
		it.SKU.SKU = cmp.Or(it.SKU.SKU, g.SKU.SKU)
		fillProduct(&it.SKU, g.Sku, g.SKU.Metadata)
	}
}

// FillIDs sets the IDs that a line lacks.
func (g *Item) FillIDs(it *wire.OrderItem) {
	if g.Product != nil {
		it.ProductID = cmp.Or(it.ProductID, it.Product.ID, g.Product.ID)
	}
	if g.Sku != nil {
		it.SKUID = cmp.Or(it.SKUID, it.SKU.ID, g.Sku.ID)
	}
}

func fillProduct(to *wire.ItemProduct, d *catalog.Document, metadata wire.Raw) {
	to.ID, to.SourceID = cmp.Or(to.ID, d.ID), cmp.Or(to.SourceID, d.Key)
	if len(to.Metadata) == 0 {
		to.Metadata = metadata
	}
}
