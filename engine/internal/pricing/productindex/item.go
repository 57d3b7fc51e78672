package productindex

import (
	"cmp"
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Content is a stored product or SKU. Its source ID is the document key.
type Content struct {
	Name       string                `json:"name,omitempty"`
	SKU        string                `json:"sku,omitempty"`
	Price      *int64                `json:"price,omitempty"`
	MinPrice   int64                 `json:"min_price,omitempty"`
	Currency   string                `json:"currency,omitempty"`
	Attributes json.RawMessage       `json:"attributes,omitempty"` // names for a product, values for a SKU
	ImageURL   string                `json:"image_url,omitempty"`
	Metadata   wire.Raw              `json:"metadata,omitempty"`
	GiftCard   *wire.ProductGiftCard `json:"gift_card,omitempty"`
}

func (g *Content) price() []byte {
	if g.Price == nil {
		return nil
	}
	return strconv.AppendInt(nil, *g.Price, 10)
}

// Card returns a copy of the gift card settings, or nil.
func (g *Content) Card() *wire.ProductGiftCard {
	if g.GiftCard == nil {
		return nil
	}
	card := *g.GiftCard
	return &card
}

// Item is a catalog product or SKU. A SKU inherits missing fields from its product. Its contents are
// shared, and must not be modified.
type Item struct {
	Product, Sku *catalog.Document // either may be nil
	Content      *Content
	SKU          *Content

	compiled *compiled // nil unless an Index found the item
}

// Exists reports whether the catalog has the product or SKU.
func (g *Item) Exists() bool { return g.Product != nil || g.Sku != nil }

// Price returns the SKU's unit price, or else the product's. It returns false for another currency.
func (g *Item) Price(p *catalog.Project, currency string) (int64, bool) {
	if g.Sku != nil && g.SKU.Price != nil {
		return *g.SKU.Price, cmp.Or(g.SKU.Currency, p.Currency) == currency
	}
	if g.Product != nil && g.Content.Price != nil {
		return *g.Content.Price, p.Currency == currency
	}
	return 0, false
}

// HasMinPrice reports whether the product or SKU has a minimum price in any currency.
func (g *Item) HasMinPrice() bool {
	return g.Product != nil && g.Content.MinPrice != 0 || g.hasSKUMinPrice()
}

func (g *Item) hasSKUMinPrice() bool { return g.Sku != nil && g.SKU.MinPrice != 0 }

// MinPrice returns the minimum price of a unit in a currency, or 0. The SKU's takes precedence.
func (g *Item) MinPrice(p *catalog.Project, currency string) int64 {
	switch {
	case g.hasSKUMinPrice() && cmp.Or(g.SKU.Currency, p.Currency) == currency:
		return g.SKU.MinPrice
	case g.Product != nil && p.Currency == currency:
		return g.Content.MinPrice
	}

	return 0
}

// Metadata overlays the SKU's metadata on the product's.
func (g *Item) Metadata() wire.Raw {
	switch {
	case g.Product == nil && g.Sku == nil:
		return nil
	case g.Sku == nil:
		return g.Content.Metadata
	case g.Product == nil || len(g.Content.Metadata) == 0:
		return g.SKU.Metadata
	}
	return g.Content.Metadata.Fill(g.SKU.Metadata)
}

// IsCard reports whether the product is a gift card.
func (g *Item) IsCard() bool { return g.Product != nil && g.Content.GiftCard != nil }

// Is reports whether id is the ID or source ID of the product or, if sku is set, the SKU.
func (g *Item) Is(sku bool, id string) bool {
	d := g.Product
	if sku {
		d = g.Sku
	}

	return d != nil && (d.ID == id || d.Key == id)
}
