package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

var (
	productKind = core.DocumentKind{Kind: catalog.DocumentProduct, Name: "product", Op: core.OpProduct, Invalid: wire.KeyInvalidPayload}
	SkuKind     = core.DocumentKind{Kind: catalog.DocumentSKU, Name: "sku", Op: core.OpSKU, Invalid: wire.KeyInvalidPayload}
)

// goodsContent is a stored product or SKU. Its source ID is the document key.
type goodsContent struct {
	Name       string                `json:"name,omitempty"`
	SKU        string                `json:"sku,omitempty"`
	Price      *int64                `json:"price,omitempty"`
	Currency   string                `json:"currency,omitempty"`
	Attributes json.RawMessage       `json:"attributes,omitempty"` // names for a product, values for a SKU
	ImageURL   string                `json:"image_url,omitempty"`
	Metadata   wire.Raw              `json:"metadata,omitempty"`
	GiftCard   *wire.ProductGiftCard `json:"gift_card,omitempty"`
}

func (g *goodsContent) price() []byte {
	if g.Price == nil {
		return nil
	}
	return strconv.AppendInt(nil, *g.Price, 10)
}

// price returns the SKU's unit price, or else the product's. It returns false for another currency.
func (g *goods) price(p *catalog.Project, currency string) (int64, bool) {
	if g.Sku != nil && g.own.Price != nil {
		return *g.own.Price, cmp.Or(g.own.Currency, p.Currency) == currency
	}
	if g.Product != nil && g.of.Price != nil {
		return *g.of.Price, p.Currency == currency
	}
	return 0, false
}

// metadata overlays the SKU's metadata on the product's.
func (g *goods) metadata() wire.Raw {
	switch {
	case g.Product == nil && g.Sku == nil:
		return nil
	case g.Sku == nil:
		return g.of.Metadata
	case g.Product == nil || len(g.of.Metadata) == 0:
		return g.own.Metadata
	}
	return g.of.Metadata.Fill(g.own.Metadata)
}

// EditedText applies an optional update to a string.
func EditedText(now string, said *wire.Opt[string]) string {
	if said.Set {
		return said.Value
	}
	return now
}

func editedPrice(now *int64, said *wire.Opt[int64]) *int64 {
	switch price, ok := said.Get(); {
	case ok:
		return &price
	case said.Set:
		return nil
	}
	return now
}

func EditedMetadata(now wire.Raw, said *wire.Opt[wire.Raw]) wire.Raw {
	if said.Null {
		return nil
	}
	return now.Patch(said.Value)
}

// PutProduct updates the product named by ref. Without ref it upserts by ID or source ID.
func (e *Offers) PutProduct(ctx context.Context, c core.Call, ref string, req *wire.ProductPut) (*wire.Product, error) {
	card, err := e.cardOfProduct(ctx, &c, &req.GiftCard)
	if err != nil {
		return nil, err
	}
	d, err := e.UpsertDocument(ctx, &c, productKind, Upsert{ref: ref, id: req.ID, Key: req.SourceID, Said: req,
		Edit: func(body []byte) ([]byte, error) {
			var g goodsContent
			if err := ReadContent(body, &g); err != nil {
				return nil, err
			}
			before := g.Metadata
			g.Name, g.ImageURL = EditedText(g.Name, &req.Name), EditedText(g.ImageURL, &req.ImageURL)
			g.Price, g.Metadata = editedPrice(g.Price, &req.Price), EditedMetadata(g.Metadata, &req.Metadata)
			if req.GiftCard.Set {
				g.GiftCard = card
			}
			if g.Price != nil {
				if err := PricedHere(&c, req.Currency, ProjectOf(&c, e.core.Catalog.View()).Currency); err != nil {
					return nil, err
				}
			}
			if err := e.checkGoods(&c, SchemaProduct, before, &g); err != nil {
				return nil, err
			}
			if req.Attributes.Set {
				text, err := json.Marshal(req.Attributes.Value)
				if err != nil {
					return nil, err
				}
				g.Attributes = text
			}
			return json.Marshal(&g)
		}})
	if err != nil {
		return nil, err
	}
	return e.renderProduct(e.core.Catalog.View(), d, true), nil
}

// PricedHere rejects a product price that is not in the project's currency, home.
func PricedHere(c *core.Call, currency, home string) error {
	if currency == "" || wire.CurrencyOf(currency) == home {
		return nil
	}
	return core.Field(c, wire.KeyInvalidPayload, "currency", "is "+strconv.Quote(currency)+", but product prices are in "+home+": give the price in "+home)
}

// PutSKU is PutProduct for a variant of a product.
func (e *Offers) PutSKU(ctx context.Context, c core.Call, product, ref string, req *wire.SKUPut) (*wire.SKU, error) {
	parent, err := e.core.FindDocument(ctx, &c, productKind, product, core.RoleUser)
	if err != nil {
		return nil, err
	}
	d, err := e.UpsertDocument(ctx, &c, SkuKind, Upsert{ref: ref, id: req.ID, Key: req.SourceID, parent: parent, Said: req,
		Edit: func(body []byte) ([]byte, error) {
			var g goodsContent
			if err := ReadContent(body, &g); err != nil {
				return nil, err
			}
			before := g.Metadata
			g.SKU, g.ImageURL, g.Currency = EditedText(g.SKU, &req.SKU), EditedText(g.ImageURL, &req.ImageURL), EditedText(g.Currency, &req.Currency)
			g.Price, g.Metadata = editedPrice(g.Price, &req.Price), EditedMetadata(g.Metadata, &req.Metadata)
			if err := e.checkGoods(&c, SchemaSKU, before, &g); err != nil {
				return nil, err
			}
			if req.Attributes.Set {
				g.Attributes = json.RawMessage(req.Attributes.Value)
			}
			if g.Currency != "" {
				if _, err := coupon.ParseCurrency(g.Currency); err != nil {
					return nil, core.Field(&c, wire.KeyInvalidPayload, "currency", "is not an ISO 4217 currency code")
				}
			}
			return json.Marshal(&g)
		}})
	if err != nil {
		return nil, err
	}
	return e.RenderSKU(e.core.Catalog.View(), d), nil
}

func (e *Offers) checkGoods(c *core.Call, object string, before wire.Raw, g *goodsContent) error {
	if err := core.CheckBytes(c, wire.KeyInvalidPayload, "metadata", len(g.Metadata), coupon.MetadataBytesMax); err != nil {
		return err
	}
	return e.checkChanged(c, object, before, g.Metadata)
}

// ReadContent decodes a document body, which is empty for a new one.
func ReadContent(body []byte, into any) error {
	if len(body) == 0 {
		return nil
	}
	return json.Unmarshal(body, into)
}

// Product returns a product by ID or source ID.
func (e *Offers) Product(ctx context.Context, c core.Call, ref string) (*wire.Product, error) {
	d, err := e.core.FindDocument(ctx, &c, productKind, ref, core.RoleViewer)
	if core.IsKey(err, wire.KeyNotFound) && (ref == promo.ShippingUnit || ref == promo.ShippingSource) {
		made := ProjectOf(&c, e.core.Catalog.View()).Created
		return e.renderProduct(e.core.Catalog.View(), &catalog.Document{ID: promo.ShippingUnit, Key: promo.ShippingSource, Created: made, Updated: made,
			Kind: catalog.DocumentProduct, Body: []byte(`{"name":"` + promo.ShippingName + `"}`)}, true), nil
	}
	if err != nil {
		return nil, err
	}
	return e.renderProduct(e.core.Catalog.View(), d, true), nil
}

// Products lists products.
func (e *Offers) Products(ctx context.Context, c core.Call, p Page) (*wire.List[wire.Product], error) {
	return ListDocuments(ctx, e, &c, productKind, p, wire.ListProducts, nil,
		func(v catalog.View, d *catalog.Document) wire.Product { return *e.renderProduct(v, d, true) })
}

// DeleteProduct deletes a product with its SKUs.
func (e *Offers) DeleteProduct(ctx context.Context, c core.Call, ref string) error {
	return e.core.DeleteDocument(ctx, &c, productKind, ref)
}

// SKU returns a SKU by ID or source ID.
func (e *Offers) SKU(ctx context.Context, c core.Call, ref string) (*wire.SKU, error) {
	d, err := e.core.FindDocument(ctx, &c, SkuKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.RenderSKU(e.core.Catalog.View(), d), nil
}

// SKUs lists the SKUs of a product.
func (e *Offers) SKUs(ctx context.Context, c core.Call, product string, p Page) (*wire.List[wire.SKU], error) {
	parent, err := e.core.FindDocument(ctx, &c, productKind, product, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ListDocuments(ctx, e, &c, SkuKind, p, wire.ListSKUs, func(d *catalog.Document) bool { return d.Parent == parent.Ordinal },
		func(v catalog.View, d *catalog.Document) wire.SKU { return *e.RenderSKU(v, d) })
}

// DeleteSKU deletes a SKU of a product.
func (e *Offers) DeleteSKU(ctx context.Context, c core.Call, product, ref string) error {
	d, err := e.core.FindDocument(ctx, &c, SkuKind, ref, core.RoleUser)
	if err != nil {
		return err
	}
	parent, err := e.core.FindDocument(ctx, &c, productKind, product, core.RoleUser)
	if err != nil {
		return err
	}
	if d.Parent != parent.Ordinal {
		return core.Missing(&c, SkuKind.Name, ref)
	}
	return e.core.DeleteDocument(ctx, &c, SkuKind, d.ID)
}

func (e *Offers) renderProduct(v catalog.View, d *catalog.Document, skus bool) *wire.Product {
	g, ok := e.goods.Of(d)
	if !ok { // written by a newer version
		g = new(goodsContent)
	}
	out := &wire.Product{ID: d.ID, SourceID: wire.Nullable(d.Key), Name: wire.Nullable(g.Name), Price: optPrice(g), Attributes: []string{},
		Metadata: MetadataOr(g.Metadata), ImageURL: wire.Nullable(g.ImageURL), CreatedAt: wire.Time(d.Created), Object: wire.ObjectProduct, GiftCard: g.card()}
	if err := ReadContent(g.Attributes, &out.Attributes); err != nil || out.Attributes == nil {
		out.Attributes = []string{}
	}
	out.UpdatedAt = ChangedAt(d)
	if !skus {
		return out
	}
	out.SKUs = &wire.SKUsOfProduct{Object: "list", DataRef: wire.ListData, Data: []wire.SKU{}}
	for _, child := range v.DocumentsOfParent(d.Ordinal) {
		out.SKUs.Total++
		if len(out.SKUs.Data) < skusShown {
			out.SKUs.Data = append(out.SKUs.Data, *e.RenderSKU(v, child))
		}
	}
	return out
}

// skusShown bounds the SKUs embedded in a product.
const skusShown = 500

func (e *Offers) RenderSKU(v catalog.View, d *catalog.Document) *wire.SKU {
	g, ok := e.goods.Of(d)
	if !ok {
		g = new(goodsContent)
	}
	out := &wire.SKU{ID: d.ID, SourceID: wire.Nullable(d.Key), SKU: wire.Nullable(g.SKU), Price: optPrice(g), Currency: wire.Nullable(g.Currency),
		Attributes: MetadataOr(g.Attributes), ImageURL: wire.Nullable(g.ImageURL), Metadata: MetadataOr(g.Metadata),
		CreatedAt: wire.Time(d.Created), UpdatedAt: wire.Time(d.Updated), Object: wire.ObjectSKU}
	// Scrip's released format always has updated_at
	if DefaultsOf(v.Project(d.Project)).TheirShapes {
		out.UpdatedAt = ChangedAt(d)
	}
	if parent := v.Document(d.Parent); parent != nil {
		out.ProductID = parent.ID
	}
	return out
}

func optPrice(g *goodsContent) wire.Opt[int64] {
	if g.Price == nil {
		return wire.Opt[int64]{}
	}
	return wire.Some(*g.Price)
}

// ChangedAt returns a document's update time, or zero if it was never updated.
func ChangedAt(d *catalog.Document) wire.Time {
	if d.Updated == d.Created {
		return 0
	}
	return wire.Time(d.Updated)
}
