package campaigns

import (
	"cmp"
	"context"
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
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
func (svc *Service) ProductCollections(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.ProductCollection], error) {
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

// UpdateProductCollection changes a collection's name, filter or products. The change is in effect when
// it returns.
func (svc *Service) UpdateProductCollection(ctx context.Context, c core.Call, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error) {
	update := svc.editCollection
	if req.Products != nil {
		update = svc.replaceProducts
	}

	d, err := update(ctx, &c, ref, req)
	if err != nil {
		return nil, err
	}

	return svc.render.Collection(svc.core.Catalog.View(), d), nil
}

// editCollection applies the name and filter of an update.
func (svc *Service) editCollection(ctx context.Context, c *core.Call, ref string, req *wire.ProductCollectionUpdate) (*catalog.Document, error) {
	return svc.core.EditDocument(ctx, c, collectionKind, ref, req, func(old *catalog.Document) (name string, body json.RawMessage, err error) {
		now := svc.render.Collection(svc.core.Catalog.View(), old)
		if err := checkCollectionType(c, now.Type, req); err != nil {
			return "", nil, err
		}

		name, body = cmp.Or(req.Name, old.Key), old.Body
		if len(req.Filter) > 0 {
			body = json.RawMessage(domain.MustJSON(&domain.SetContent{Type: now.Type, Filter: req.Filter}))
			err = cmp.Or(domain.ProductFilter(c, req.Filter), core.CheckBytes(c, wire.KeyInvalidPayload, "filter", len(body), catalog.RawBytesMax))
		}

		if err == nil && name != old.Key {
			err = svc.storeFormerName(ctx, c, old)
		}

		return name, body, err
	})
}

// checkCollectionType rejects an update that needs a collection of the other type.
func checkCollectionType(c *core.Call, stored string, req *wire.ProductCollectionUpdate) error {
	switch {
	case req.Type != "" && req.Type != stored:
		return core.Field(c, wire.KeyNotSupported, "type", "cannot be changed: create a new collection")
	case len(req.Products) > 0 && stored != wire.CollectionStatic:
		return core.Field(c, wire.KeyNotSupported, "products", "is only for collections of type STATIC; this one has a filter")
	case len(req.Filter) > 0 && stored != wire.CollectionAutoUpdate:
		return core.Field(c, wire.KeyInvalidPayload, "filter", "is only for collections of type AUTO_UPDATE; this one lists its products")
	}

	return nil
}

// CollectionProducts lists the products and SKUs that a collection has at the moment.
func (svc *Service) CollectionProducts(ctx context.Context, c core.Call, ref string, p queries.Page) (*wire.List[wire.CollectionProduct], error) {
	d, err := svc.core.FindDocument(ctx, &c, collectionKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	set, ok := svc.domain.Sets.Of(v, d)
	if !ok {
		return nil, core.Fail(&c, wire.KeyUnavailable, "The collection's filter was written by a newer version and cannot be read")
	}

	project := domain.ProjectOf(&c, v)

	members, err := svc.lists.CollectionMembers(ctx, v, project, set)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}

	return lists.ListCatalog(ctx, svc.lists, &c, project, p, &lists.CatalogList[catalog.Document, wire.CollectionProduct]{
		Shape:   lists.ShapeOf[productOrSKU]("product", wire.ListData),
		Objects: members,
		Ordinal: func(d *catalog.Document) uint32 { return d.Ordinal },
		Render:  func(d *catalog.Document) wire.CollectionProduct { return *render.CollectionProduct(v, d) },
		Table:   svc.lists.ItemTable(v, project.Ordinal),
	})
}

// productOrSKU has the filterable fields of both products and SKUs.
type productOrSKU struct {
	wire.SKU
	Name string `json:"name"`
}
