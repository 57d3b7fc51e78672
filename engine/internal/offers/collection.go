package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Collection changes are fenced, because rules depend on them.
var collectionKind = core.DocumentKind{Kind: catalog.DocumentCollection, Name: "product collection", Op: core.OpCollection,
	Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}

// CreateProductCollection creates a static or filter-based collection of products and SKUs.
func (svc *Offers) CreateProductCollection(ctx context.Context, c core.Call, req *wire.ProductCollectionCreate) (*wire.ProductCollection, error) {
	if err := svc.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if req.Name == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "is required")
	}
	content, list := setContent{Type: req.Type, Filter: req.Filter}, members(nil)
	if content.Type == "" {
		content.Type = wire.CollectionStatic
	}
	var err error
	switch {
	case content.Type == wire.CollectionAutoUpdate && len(req.Products) > 0:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "products", "is only for collections of type STATIC; this one has a filter")
	case content.Type == wire.CollectionAutoUpdate:
		err = productFilter(&c, req.Filter)
	case len(req.Filter) > 0:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "filter", "is only for collections of type AUTO_UPDATE; this one lists its products")
	default:
		list, err = svc.resolveProducts(&c, req.Products)
	}
	if err != nil {
		return nil, err
	}
	d, err := svc.createSet(ctx, &c, collectionKind, req, req.Name, &content, list)
	if err != nil {
		return nil, err
	}
	return svc.renderCollection(svc.core.Catalog.View(), d), nil
}

func (svc *Offers) resolveProducts(c *core.Call, items []wire.CollectionItem) (list members, err error) {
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
func (svc *Offers) ProductCollection(ctx context.Context, c core.Call, ref string) (*wire.ProductCollection, error) {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.renderCollection(svc.core.Catalog.View(), d), nil
}

// ProductCollections lists collections.
func (svc *Offers) ProductCollections(ctx context.Context, c core.Call, p Page) (*wire.List[wire.ProductCollection], error) {
	return ListDocuments(ctx, svc, &c, collectionKind, p, wire.ListData, nil,
		func(v catalog.View, d *catalog.Document) wire.ProductCollection { return *svc.renderCollection(v, d) })
}

// formerNameKind stores former collection names. A rule that still uses one would otherwise treat it as
// an unknown product, and a "none of" condition would pass every order.
var formerNameKind = core.DocumentKind{Kind: catalog.DocumentFormer, Name: "name of a product collection", Op: core.OpCollection, Invalid: wire.KeyInvalidPayload}

// DeleteProductCollection deletes a collection but not its products.
func (svc *Offers) DeleteProductCollection(ctx context.Context, c core.Call, ref string) error {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleUser)
	if err != nil {
		return err
	}
	if err := svc.storeFormerName(ctx, &c, d); err != nil {
		return err
	}
	return svc.core.DeleteDocument(ctx, &c, collectionKind, ref)
}

func (svc *Offers) storeFormerName(ctx context.Context, c *core.Call, d *catalog.Document) error {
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
func (svc *Offers) UpdateProductCollection(ctx context.Context, c core.Call, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error) {
	d, err := svc.core.EditDocument(ctx, &c, collectionKind, ref, req, func(old *catalog.Document) (name string, body json.RawMessage, err error) {
		now := svc.renderCollection(svc.core.Catalog.View(), old)
		name, body = cmp.Or(req.Name, old.Key), old.Body
		switch same := func(a, b wire.CollectionItem) bool { return a.ID == b.ID }; {
		case req.Type != "" && req.Type != now.Type:
			err = core.Field(&c, wire.KeyNotSupported, "type", "cannot be changed: create a new collection")
		case len(req.Products) > 0 && !slices.EqualFunc(req.Products, now.Products, same):
			err = core.Field(&c, wire.KeyNotSupported, "products", "cannot be changed: delete the collection and recreate it with the same name")
		case len(req.Filter) > 0 && now.Type != wire.CollectionAutoUpdate:
			err = core.Field(&c, wire.KeyInvalidPayload, "filter", "is only for collections of type AUTO_UPDATE; this one lists its products")
		case len(req.Filter) > 0:
			body = json.RawMessage(mustJSON(&setContent{Type: now.Type, Filter: req.Filter}))
			err = cmp.Or(productFilter(&c, req.Filter), core.CheckBytes(&c, wire.KeyInvalidPayload, "filter", len(body), catalog.RawBytesMax))
		}
		if err == nil && name != old.Key {
			err = svc.storeFormerName(ctx, &c, old)
		}
		return name, body, err
	})
	if err != nil {
		return nil, err
	}
	return svc.renderCollection(svc.core.Catalog.View(), d), nil
}

// CollectionProducts lists the products and SKUs that a collection has at the moment.
func (svc *Offers) CollectionProducts(ctx context.Context, c core.Call, ref string, p Page) (*wire.List[wire.CollectionProduct], error) {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	set, ok := svc.sets.of(v, d)
	if !ok {
		return nil, core.Fail(&c, wire.KeyUnavailable, "The collection's filter was written by a newer version and cannot be read")
	}
	project, now := ProjectOf(&c, v), svc.core.Clock.UnixMilli()
	has := func(d *catalog.Document) bool {
		if set.filter == nil {
			return set.members.has(uint64(d.Ordinal))
		}
		g := catalogItem{Product: d}
		if d.Kind == catalog.DocumentSKU {
			g = catalogItem{Product: v.Document(d.Parent), Sku: d}
		}
		g = svc.decodeProduct(g)
		return svc.inSet(project, set, &g, now)
	}
	return svc.listProducts(&c, p, v, has)
}

// productOrSKU has the filterable fields of both products and SKUs.
type productOrSKU struct {
	wire.SKU
	Name string `json:"name"`
}

// listProducts lists matching products and SKUs in creation order.
func (svc *Offers) listProducts(c *core.Call, p Page, v catalog.View, has func(*catalog.Document) bool) (*wire.List[wire.CollectionProduct], error) {
	shape := ShapeOf[productOrSKU]("product", wire.ListData)
	return ListCatalog(svc, c, ProjectOf(c, v), p, &CatalogList[catalog.Document, wire.CollectionProduct]{Shape: shape,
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

func (svc *Offers) renderCollectionProduct(v catalog.View, d *catalog.Document) wire.CollectionProduct {
	if d.Kind == catalog.DocumentProduct {
		return wire.CollectionProduct{Product: svc.renderProduct(v, d, false)}
	}
	sku := svc.RenderSKU(v, d)
	if parent := v.Document(d.Parent); parent != nil {
		sku.Product = svc.renderProduct(v, parent, false)
	}
	return wire.CollectionProduct{SKU: sku}
}

func (svc *Offers) renderCollection(v catalog.View, d *catalog.Document) *wire.ProductCollection {
	out := &wire.ProductCollection{ID: d.ID, Name: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "products_collection"}
	var content setContent
	if err := ReadContent(d.Body, &content); err != nil {
		return out // written by a newer version
	}
	out.Type, out.Filter = content.Type, content.Filter
	if out.Type != wire.CollectionStatic {
		return out
	}
	set, _ := svc.sets.of(v, d)
	for _, n := range set.members {
		one := v.Document(uint32(n))
		if one == nil {
			continue // deleted since
		}
		it := wire.CollectionItem{ID: one.ID, Object: one.Kind.String()}
		if parent := v.Document(one.Parent); parent != nil {
			it.ProductID = parent.ID
		}
		out.Products = append(out.Products, it)
	}
	return out
}
