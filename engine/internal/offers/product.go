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

// productContent is a stored product or SKU. Its source ID is the document key.
type productContent struct {
	Name       string                `json:"name,omitempty"`
	SKU        string                `json:"sku,omitempty"`
	Price      *int64                `json:"price,omitempty"`
	Currency   string                `json:"currency,omitempty"`
	Attributes json.RawMessage       `json:"attributes,omitempty"` // names for a product, values for a SKU
	ImageURL   string                `json:"image_url,omitempty"`
	Metadata   wire.Raw              `json:"metadata,omitempty"`
	GiftCard   *wire.ProductGiftCard `json:"gift_card,omitempty"`
}

func (g *productContent) price() []byte {
	if g.Price == nil {
		return nil
	}
	return strconv.AppendInt(nil, *g.Price, 10)
}

// price returns the SKU's unit price, or else the product's. It returns false for another currency.
func (g *catalogItem) price(p *catalog.Project, currency string) (int64, bool) {
	if g.Sku != nil && g.sku.Price != nil {
		return *g.sku.Price, cmp.Or(g.sku.Currency, p.Currency) == currency
	}
	if g.Product != nil && g.product.Price != nil {
		return *g.product.Price, p.Currency == currency
	}
	return 0, false
}

// metadata overlays the SKU's metadata on the product's.
func (g *catalogItem) metadata() wire.Raw {
	switch {
	case g.Product == nil && g.Sku == nil:
		return nil
	case g.Sku == nil:
		return g.product.Metadata
	case g.Product == nil || len(g.product.Metadata) == 0:
		return g.sku.Metadata
	}
	return g.product.Metadata.Fill(g.sku.Metadata)
}

// EditedText applies an optional update to a string.
func EditedText(now string, requested *wire.Opt[string]) string {
	if requested.Set {
		return requested.Value
	}
	return now
}

func editedPrice(now *int64, requested *wire.Opt[int64]) *int64 {
	switch price, ok := requested.Get(); {
	case ok:
		return &price
	case requested.Set:
		return nil
	}
	return now
}

func EditedMetadata(now wire.Raw, requested *wire.Opt[wire.Raw]) wire.Raw {
	if requested.Null {
		return nil
	}
	return now.Patch(requested.Value)
}

// PutProduct updates the product named by ref. Without ref it upserts by ID or source ID.
func (svc *Offers) PutProduct(ctx context.Context, c core.Call, ref string, req *wire.ProductPut) (*wire.Product, error) {
	card, err := svc.cardOfProduct(ctx, &c, &req.GiftCard)
	if err != nil {
		return nil, err
	}
	d, err := svc.UpsertDocument(ctx, &c, productKind, Upsert{ref: ref, id: req.ID, Key: req.SourceID, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var g productContent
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
				if err := CheckPriceCurrency(&c, req.Currency, ProjectOf(&c, svc.core.Catalog.View()).Currency); err != nil {
					return nil, err
				}
			}
			if err := svc.checkProduct(&c, SchemaProduct, before, &g); err != nil {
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
	return svc.renderProduct(svc.core.Catalog.View(), d, true), nil
}

// CheckPriceCurrency rejects a product price that is not in the project's currency, home.
func CheckPriceCurrency(c *core.Call, currency, home string) error {
	if currency == "" || wire.CurrencyOf(currency) == home {
		return nil
	}
	return core.Field(c, wire.KeyInvalidPayload, "currency", "is "+strconv.Quote(currency)+", but product prices are in "+home+": give the price in "+home)
}

// PutSKU is PutProduct for a variant of a product.
func (svc *Offers) PutSKU(ctx context.Context, c core.Call, product, ref string, req *wire.SKUPut) (*wire.SKU, error) {
	parent, err := svc.core.FindDocument(ctx, &c, productKind, product, core.RoleUser)
	if err != nil {
		return nil, err
	}
	d, err := svc.UpsertDocument(ctx, &c, SkuKind, Upsert{ref: ref, id: req.ID, Key: req.SourceID, parent: parent, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var g productContent
			if err := ReadContent(body, &g); err != nil {
				return nil, err
			}
			before := g.Metadata
			g.SKU, g.ImageURL, g.Currency = EditedText(g.SKU, &req.SKU), EditedText(g.ImageURL, &req.ImageURL), EditedText(g.Currency, &req.Currency)
			g.Price, g.Metadata = editedPrice(g.Price, &req.Price), EditedMetadata(g.Metadata, &req.Metadata)
			if err := svc.checkProduct(&c, SchemaSKU, before, &g); err != nil {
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
	return svc.RenderSKU(svc.core.Catalog.View(), d), nil
}

func (svc *Offers) checkProduct(c *core.Call, object string, before wire.Raw, g *productContent) error {
	if err := core.CheckBytes(c, wire.KeyInvalidPayload, "metadata", len(g.Metadata), coupon.MetadataBytesMax); err != nil {
		return err
	}
	return svc.checkChangedMetadata(c, object, before, g.Metadata)
}

// ReadContent decodes a document body, which is empty for a new one.
func ReadContent(body []byte, into any) error {
	if len(body) == 0 {
		return nil
	}
	return json.Unmarshal(body, into)
}

// Product reads a product by its id or source id.
func (svc *Offers) Product(ctx context.Context, c core.Call, ref string) (*wire.Product, error) {
	d, err := svc.core.FindDocument(ctx, &c, productKind, ref, core.RoleViewer)
	if core.IsKey(err, wire.KeyNotFound) && (ref == promo.ShippingUnit || ref == promo.ShippingSource) {
		made := ProjectOf(&c, svc.core.Catalog.View()).Created
		return svc.renderProduct(svc.core.Catalog.View(), &catalog.Document{ID: promo.ShippingUnit, Key: promo.ShippingSource, Created: made, Updated: made,
			Kind: catalog.DocumentProduct, Body: []byte(`{"name":"` + promo.ShippingName + `"}`)}, true), nil
	}
	if err != nil {
		return nil, err
	}
	return svc.renderProduct(svc.core.Catalog.View(), d, true), nil
}

// Products lists products.
func (svc *Offers) Products(ctx context.Context, c core.Call, p Page) (*wire.List[wire.Product], error) {
	return ListDocuments(ctx, svc, &c, productKind, p, wire.ListProducts, nil,
		func(v catalog.View, d *catalog.Document) wire.Product { return *svc.renderProduct(v, d, true) })
}

// DeleteProduct deletes a product with its SKUs.
func (svc *Offers) DeleteProduct(ctx context.Context, c core.Call, ref string) error {
	return svc.core.DeleteDocument(ctx, &c, productKind, ref)
}

// SKU reads a SKU by its id or source id.
func (svc *Offers) SKU(ctx context.Context, c core.Call, ref string) (*wire.SKU, error) {
	d, err := svc.core.FindDocument(ctx, &c, SkuKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.RenderSKU(svc.core.Catalog.View(), d), nil
}

// SKUs lists the SKUs of a product.
func (svc *Offers) SKUs(ctx context.Context, c core.Call, product string, p Page) (*wire.List[wire.SKU], error) {
	parent, err := svc.core.FindDocument(ctx, &c, productKind, product, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ListDocuments(ctx, svc, &c, SkuKind, p, wire.ListSKUs, func(d *catalog.Document) bool { return d.Parent == parent.Ordinal },
		func(v catalog.View, d *catalog.Document) wire.SKU { return *svc.RenderSKU(v, d) })
}

// DeleteSKU deletes a SKU of a product.
func (svc *Offers) DeleteSKU(ctx context.Context, c core.Call, product, ref string) error {
	d, err := svc.core.FindDocument(ctx, &c, SkuKind, ref, core.RoleUser)
	if err != nil {
		return err
	}
	parent, err := svc.core.FindDocument(ctx, &c, productKind, product, core.RoleUser)
	if err != nil {
		return err
	}
	if d.Parent != parent.Ordinal {
		return core.Missing(&c, SkuKind.Name, ref)
	}
	return svc.core.DeleteDocument(ctx, &c, SkuKind, d.ID)
}

func (svc *Offers) renderProduct(v catalog.View, d *catalog.Document, skus bool) *wire.Product {
	g, ok := svc.products.Of(d)
	if !ok { // written by a newer version
		g = new(productContent)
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
			out.SKUs.Data = append(out.SKUs.Data, *svc.RenderSKU(v, child))
		}
	}
	return out
}

// skusShown bounds the SKUs embedded in a product.
const skusShown = 500

func (svc *Offers) RenderSKU(v catalog.View, d *catalog.Document) *wire.SKU {
	g, ok := svc.products.Of(d)
	if !ok {
		g = new(productContent)
	}
	out := &wire.SKU{ID: d.ID, SourceID: wire.Nullable(d.Key), SKU: wire.Nullable(g.SKU), Price: optPrice(g), Currency: wire.Nullable(g.Currency),
		Attributes: MetadataOr(g.Attributes), ImageURL: wire.Nullable(g.ImageURL), Metadata: MetadataOr(g.Metadata),
		CreatedAt: wire.Time(d.Created), UpdatedAt: wire.Time(d.Updated), Object: wire.ObjectSKU}
	// Scrip's released format always has updated_at
	if DefaultsOf(v.Project(d.Project)).VoucherifyFormat {
		out.UpdatedAt = ChangedAt(d)
	}
	if parent := v.Document(d.Parent); parent != nil {
		out.ProductID = parent.ID
	}
	return out
}

func optPrice(g *productContent) wire.Opt[int64] {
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
