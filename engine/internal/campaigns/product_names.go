package campaigns

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
)

// ProductNames finds a project's products by name.
type ProductNames struct {
	view    catalog.View
	project uint32
	lookup  lists.ProductLookup
}

// ProductNames returns the current names of a project's products.
func (svc *Service) ProductNames(ctx context.Context, project uint32) (ProductNames, error) {
	v := svc.core.Catalog.View()
	lookup, err := svc.lists.ProductLookup(ctx, v, project)

	return ProductNames{v, project, lookup}, err
}

// Find returns the source IDs of the products with a name. isID reports that the argument is itself
// an ID.
func (n ProductNames) Find(requested string) (ids []string, isID bool) {
	_, isProduct := n.view.DocumentByRef(n.project, catalog.DocumentProduct, requested)
	_, isSKU := n.view.DocumentByRef(n.project, catalog.DocumentSKU, requested)
	isShipping := requested == discount.ShippingUnit || requested == discount.ShippingSource

	if isProduct || isSKU || isShipping {
		return nil, true
	}

	for _, d := range n.lookup.Named(requested) {
		if d.Key != "" {
			ids = append(ids, d.Key)
		}
	}

	return ids, false
}

// None reports whether the project has no products.
func (n ProductNames) None() bool {
	return n.view.CountDocuments(n.project, catalog.DocumentProduct) == 0
}

// Has reports whether the argument is a product's ID or name.
func (n ProductNames) Has(requested string) bool {
	ids, isID := n.Find(requested)

	return isID || len(ids) > 0
}
