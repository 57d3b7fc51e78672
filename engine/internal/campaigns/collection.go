package campaigns

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/productindex"
	"github.com/scrip-engine/scrip/wire"
)

// Collection changes are fenced, because rules depend on them.
var collectionKind = core.DocumentKind{Kind: catalog.DocumentCollection, Name: "product collection", Op: core.OpCollection,
	Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}

// CreateProductCollection creates a static or filter-based collection of products and SKUs.
func (svc *Service) CreateProductCollection(ctx context.Context, c core.Call, req *wire.ProductCollectionCreate) (*wire.ProductCollection, error) {
	if err := svc.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if req.Name == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "is required")
	}
	content, list := domain.SetContent{Type: req.Type, Filter: req.Filter}, domain.Members(nil)
	if content.Type == "" {
		content.Type = wire.CollectionStatic
	}
	var err error
	switch {
	case content.Type == wire.CollectionAutoUpdate && len(req.Products) > 0:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "products", "is only for collections of type STATIC; this one has a filter")
	case content.Type == wire.CollectionAutoUpdate:
		err = domain.ProductFilter(&c, req.Filter)
	case len(req.Filter) > 0:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "filter", "is only for collections of type AUTO_UPDATE; this one lists its products")
	default:
		list, err = svc.resolveProducts(&c, req.Products)
	}
	if err != nil {
		return nil, err
	}
	d, err := svc.domain.CreateSet(ctx, &c, collectionKind, req, req.Name, &content, list)
	if err != nil {
		return nil, err
	}
	return svc.render.Collection(svc.core.Catalog.View(), d), nil
}

func (svc *Service) resolveProducts(c *core.Call, items []wire.CollectionItem) (list domain.Members, err error) {
	v := svc.core.Catalog.View()
	for i := range items {
		it, k := &items[i], productKind
		if it.Object == wire.ObjectSKU {
			k = SkuKind
		}
		d, ok := v.DocumentByRef(c.Caller.Project, k.Kind, it.ID)
		if !ok {
			return nil, core.MissingRef(c, k.Name, it.ID, "products["+strconv.Itoa(i)+"].id")
		}
		list = append(list, uint64(d.Ordinal))
	}
	return list, nil
}

// ProductCollection reads a collection by its id or name.
func (svc *Service) ProductCollection(ctx context.Context, c core.Call, ref string) (*wire.ProductCollection, error) {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.render.Collection(svc.core.Catalog.View(), d), nil
}

// ProductCollections lists collections.
func (svc *Service) ProductCollections(ctx context.Context, c core.Call, p lists.Page) (*wire.List[wire.ProductCollection], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, collectionKind, p, wire.ListData, nil,
		func(v catalog.View, d *catalog.Document) wire.ProductCollection { return *svc.render.Collection(v, d) })
}

// formerNameKind stores former collection names. A rule that still uses one would otherwise treat it as
// an unknown product, and a "none of" condition would pass every order.
var formerNameKind = core.DocumentKind{Kind: catalog.DocumentFormer, Name: "name of a product collection", Op: core.OpCollection, Invalid: wire.KeyInvalidPayload}

// DeleteProductCollection deletes a collection but not its products.
func (svc *Service) DeleteProductCollection(ctx context.Context, c core.Call, ref string) error {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleUser)
	if err != nil {
		return err
	}
	if err := svc.storeFormerName(ctx, &c, d); err != nil {
		return err
	}
	return svc.core.DeleteDocument(ctx, &c, collectionKind, ref)
}

func (svc *Service) storeFormerName(ctx context.Context, c *core.Call, d *catalog.Document) error {
	if _, known := svc.core.Catalog.View().DocumentByRef(d.Project, formerNameKind.Kind, d.Key); known || d.Key == "" {
		return nil
	}
	own := core.Call{Caller: c.Caller, RequestID: c.RequestID}
	_, err := svc.core.PutDocument(ctx, &own, formerNameKind, struct{ Former string }{d.Key}, &catalog.PutDocument{Key: d.Key, Body: []byte("{}")})
	if core.IsKey(err, wire.KeyDuplicateFound) {
		return nil
	}
	return err
}

// UpdateProductCollection changes a collection's name or filter. The change is in effect when it
// returns.
func (svc *Service) UpdateProductCollection(ctx context.Context, c core.Call, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error) {
	d, err := svc.core.EditDocument(ctx, &c, collectionKind, ref, req, func(old *catalog.Document) (name string, body json.RawMessage, err error) {
		now := svc.render.Collection(svc.core.Catalog.View(), old)
		name, body = cmp.Or(req.Name, old.Key), old.Body
		switch same := func(a, b wire.CollectionItem) bool { return a.ID == b.ID }; {
		case req.Type != "" && req.Type != now.Type:
			err = core.Field(&c, wire.KeyNotSupported, "type", "cannot be changed: create a new collection")
		case len(req.Products) > 0 && !slices.EqualFunc(req.Products, now.Products, same):
			err = core.Field(&c, wire.KeyNotSupported, "products", "cannot be changed: delete the collection and recreate it with the same name")
		case len(req.Filter) > 0 && now.Type != wire.CollectionAutoUpdate:
			err = core.Field(&c, wire.KeyInvalidPayload, "filter", "is only for collections of type AUTO_UPDATE; this one lists its products")
		case len(req.Filter) > 0:
			body = json.RawMessage(domain.MustJSON(&domain.SetContent{Type: now.Type, Filter: req.Filter}))
			err = cmp.Or(domain.ProductFilter(&c, req.Filter), core.CheckBytes(&c, wire.KeyInvalidPayload, "filter", len(body), catalog.RawBytesMax))
		}
		if err == nil && name != old.Key {
			err = svc.storeFormerName(ctx, &c, old)
		}
		return name, body, err
	})
	if err != nil {
		return nil, err
	}
	return svc.render.Collection(svc.core.Catalog.View(), d), nil
}

// CollectionProducts lists the products and SKUs that a collection has at the moment.
func (svc *Service) CollectionProducts(ctx context.Context, c core.Call, ref string, p lists.Page) (*wire.List[wire.CollectionProduct], error) {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	set, ok := svc.domain.Sets.Of(v, d)
	if !ok {
		return nil, core.Fail(&c, wire.KeyUnavailable, "The collection's filter was written by a newer version and cannot be read")
	}
	project, now := domain.ProjectOf(&c, v), svc.core.Clock.UnixMilli()
	has := func(d *catalog.Document) bool {
		if set.Filter == nil {
			return set.Members.Has(uint64(d.Ordinal))
		}
		g := productindex.Item{Product: d}
		if d.Kind == catalog.DocumentSKU {
			g = productindex.Item{Product: v.Document(d.Parent), Sku: d}
		}
		g = svc.domain.DecodeProduct(g)
		return svc.redemption.InSet(project, set, &g, now)
	}
	return svc.listProducts(&c, p, v, has)
}

// productOrSKU has the filterable fields of both products and SKUs.
type productOrSKU struct {
	wire.SKU
	Name string `json:"name"`
}

// listProducts lists matching products and SKUs in creation order.
func (svc *Service) listProducts(c *core.Call, p lists.Page, v catalog.View, has func(*catalog.Document) bool) (*wire.List[wire.CollectionProduct], error) {
	shape := lists.ShapeOf[productOrSKU]("product", wire.ListData)
	return lists.ListCatalog(svc.lists, c, domain.ProjectOf(c, v), p, &lists.CatalogList[catalog.Document, wire.CollectionProduct]{Shape: shape,
		Query:   catalog.Query[catalog.Document]{Project: c.Caller.Project, Match: has},
		List:    func(q catalog.Query[catalog.Document]) catalog.Page[catalog.Document] { return pageOfProducts(v, &q) },
		Ordinal: func(d *catalog.Document) uint32 { return d.Ordinal },
		Render:  func(d *catalog.Document) wire.CollectionProduct { return svc.renderCollectionProduct(v, d) }})
}

func pageOfProducts(v catalog.View, q *catalog.Query[catalog.Document]) (page catalog.Page[catalog.Document]) {
	var found []*catalog.Document
	for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
		v.EachDocument(q.Project, kind, func(d *catalog.Document) {
			if q.Match(d) {
				found = append(found, d)
			}
		})
	}
	page.Total = len(found)
	found = slices.DeleteFunc(found, func(d *catalog.Document) bool {
		return q.After != 0 && (!q.Descending && d.Ordinal <= q.After || q.Descending && d.Ordinal >= q.After)
	})
	slices.SortFunc(found, func(a, b *catalog.Document) int {
		if q.Descending {
			a, b = b, a
		}
		return cmp.Compare(a.Ordinal, b.Ordinal)
	})
	found = found[min(q.Offset, len(found)):]
	page.More = len(found) > q.Limit
	page.Items = found[:min(q.Limit, len(found))]
	return page
}

func (svc *Service) renderCollectionProduct(v catalog.View, d *catalog.Document) wire.CollectionProduct {
	if d.Kind == catalog.DocumentProduct {
		return wire.CollectionProduct{Product: svc.renderProduct(v, d, false)}
	}
	sku := svc.RenderSKU(v, d)
	if parent := v.Document(d.Parent); parent != nil {
		sku.Product = svc.renderProduct(v, parent, false)
	}
	return wire.CollectionProduct{SKU: sku}
}
