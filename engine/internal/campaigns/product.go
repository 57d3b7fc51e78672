package campaigns

import (
	"context"
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

var (
	productKind = core.DocumentKind{Kind: catalog.DocumentProduct, Name: "product", Op: core.OpProduct, Invalid: wire.KeyInvalidPayload}
	SkuKind     = core.DocumentKind{Kind: catalog.DocumentSKU, Name: "sku", Op: core.OpSKU, Invalid: wire.KeyInvalidPayload}
)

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
func (svc *Service) PutProduct(ctx context.Context, c core.Call, ref string, req *wire.ProductPut) (*wire.Product, error) {
	card, err := svc.cardOfProduct(ctx, &c, &req.GiftCard)
	if err != nil {
		return nil, err
	}
	d, err := svc.domain.UpsertDocument(ctx, &c, productKind, svc.productUpsert(&c, ref, req, card))
	if err != nil {
		return nil, err
	}
	return render.ProductWithSKUs(svc.core.Catalog.View(), d), nil
}

func (svc *Service) productUpsert(c *core.Call, ref string, req *wire.ProductPut, card *wire.ProductGiftCard) domain.Upsert {
	return domain.Upsert{Ref: ref, ID: req.ID, Key: req.SourceID, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var g productindex.Content
			if err := domain.ReadContent(body, &g); err != nil {
				return nil, err
			}
			before := g.Metadata
			g.Name, g.ImageURL = EditedText(g.Name, &req.Name), EditedText(g.ImageURL, &req.ImageURL)
			g.Price, g.Metadata = editedPrice(g.Price, &req.Price), EditedMetadata(g.Metadata, &req.Metadata)
			if req.GiftCard.Set {
				g.GiftCard = card
			}
			if err := svc.editMinPrice(c, &g, req.MinPrice); err != nil {
				return nil, err
			}
			if g.Price != nil || g.MinPrice != 0 {
				if err := CheckPriceCurrency(c, req.Currency, domain.ProjectOf(c, svc.core.Catalog.View()).Currency); err != nil {
					return nil, err
				}
			}
			if err := svc.checkProduct(c, domain.SchemaProduct, before, &g); err != nil {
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
		}}
}

// CheckPriceCurrency rejects a product price that is not in the project's currency, home.
func CheckPriceCurrency(c *core.Call, currency, home string) error {
	if currency == "" || codefile.CurrencyOf(currency) == home {
		return nil
	}
	return core.Field(c, wire.KeyInvalidPayload, "currency", "is "+strconv.Quote(currency)+", but product prices are in "+home+": give the price in "+home)
}

// PutSKU is PutProduct for a variant of a product.
func (svc *Service) PutSKU(ctx context.Context, c core.Call, product, ref string, req *wire.SKUPut) (*wire.SKU, error) {
	parent, err := svc.core.FindDocument(ctx, &c, productKind, product, core.RoleUser)
	if err != nil {
		return nil, err
	}
	d, err := svc.domain.UpsertDocument(ctx, &c, SkuKind, svc.skuUpsert(&c, parent, ref, req))
	if err != nil {
		return nil, err
	}
	return render.SKU(svc.core.Catalog.View(), d), nil
}

func (svc *Service) skuUpsert(c *core.Call, parent *catalog.Document, ref string, req *wire.SKUPut) domain.Upsert {
	return domain.Upsert{Ref: ref, ID: req.ID, Key: req.SourceID, Parent: parent, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var g productindex.Content
			if err := domain.ReadContent(body, &g); err != nil {
				return nil, err
			}
			before := g.Metadata
			g.SKU, g.ImageURL, g.Currency = EditedText(g.SKU, &req.SKU), EditedText(g.ImageURL, &req.ImageURL), EditedText(g.Currency, &req.Currency)
			g.Price, g.Metadata = editedPrice(g.Price, &req.Price), EditedMetadata(g.Metadata, &req.Metadata)
			if err := svc.editMinPrice(c, &g, req.MinPrice); err != nil {
				return nil, err
			}
			if err := svc.checkProduct(c, domain.SchemaSKU, before, &g); err != nil {
				return nil, err
			}
			if req.Attributes.Set {
				g.Attributes = json.RawMessage(req.Attributes.Value)
			}
			if g.Currency != "" {
				if _, err := money.ParseCurrency(g.Currency); err != nil {
					return nil, core.Field(c, wire.KeyInvalidPayload, "currency", "is not an ISO 4217 currency code")
				}
			}
			return json.Marshal(&g)
		}}
}

// editMinPrice applies the request's field. Null and 0 remove the minimum price.
func (svc *Service) editMinPrice(c *core.Call, g *productindex.Content, requested wire.Opt[int64]) error {
	if !requested.Set {
		return nil
	}

	if g.MinPrice = requested.Or(0); g.MinPrice == 0 {
		return nil
	}

	// Older nodes would ignore it. Activation concerns the whole log, so no request cancels it.
	if err := svc.core.Require(context.Background(), feature.MinPrices); err != nil {
		return core.Replication(c, err)
	}

	return nil
}

func (svc *Service) checkProduct(c *core.Call, object string, before wire.Raw, g *productindex.Content) error {
	if err := core.CheckBytes(c, wire.KeyInvalidPayload, "metadata", len(g.Metadata), coupon.MetadataBytesMax); err != nil {
		return err
	}
	return svc.domain.CheckChangedMetadata(c, object, before, g.Metadata)
}

// Product reads a product by its id or source id.
func (svc *Service) Product(ctx context.Context, c core.Call, ref string) (*wire.Product, error) {
	d, err := svc.core.FindDocument(ctx, &c, productKind, ref, core.RoleViewer)
	if core.IsKey(err, wire.KeyNotFound) && (ref == discount.ShippingUnit || ref == discount.ShippingSource) {
		createdAt := domain.ProjectOf(&c, svc.core.Catalog.View()).Created
		return render.ProductWithSKUs(svc.core.Catalog.View(), &catalog.Document{ID: discount.ShippingUnit, Key: discount.ShippingSource, Created: createdAt, Updated: createdAt,
			Kind: catalog.DocumentProduct, Body: []byte(`{"name":"` + discount.ShippingName + `"}`)}), nil
	}
	if err != nil {
		return nil, err
	}
	return render.ProductWithSKUs(svc.core.Catalog.View(), d), nil
}

// Products lists products.
func (svc *Service) Products(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Product], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, productKind, p, wire.ListProducts, nil,
		func(v catalog.View, d *catalog.Document) wire.Product { return *render.ProductWithSKUs(v, d) })
}

// DeleteProduct deletes a product with its SKUs.
func (svc *Service) DeleteProduct(ctx context.Context, c core.Call, ref string) error {
	return svc.core.DeleteDocument(ctx, &c, productKind, ref)
}

// SKU reads a SKU by its id or source id.
func (svc *Service) SKU(ctx context.Context, c core.Call, ref string) (*wire.SKU, error) {
	d, err := svc.core.FindDocument(ctx, &c, SkuKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return render.SKU(svc.core.Catalog.View(), d), nil
}

// SKUs lists the SKUs of a product.
func (svc *Service) SKUs(ctx context.Context, c core.Call, product string, p queries.Page) (*wire.List[wire.SKU], error) {
	parent, err := svc.core.FindDocument(ctx, &c, productKind, product, core.RoleViewer)
	if err != nil {
		return nil, err
	}

	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	l := lists.DocumentList(svc.lists, v, project.Ordinal, SkuKind, wire.ListSKUs,
		func(v catalog.View, d *catalog.Document) wire.SKU { return *render.SKU(v, d) })
	l.Only(v.DocumentsOfParent(parent.Ordinal))

	return lists.ListCatalog(ctx, svc.lists, &c, project, p, l)
}

// DeleteSKU deletes a SKU of a product.
func (svc *Service) DeleteSKU(ctx context.Context, c core.Call, product, ref string) error {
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
