package campaigns

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/productindex"
	"github.com/scrip-engine/scrip/promo"
)

// ProductNames indexes a project's products by name.
type ProductNames struct {
	ids    map[string]bool     // IDs and source IDs of products and SKUs
	byName map[string][]string // product source IDs
}

// ProductNames builds the name index of a project.
func (svc *Service) ProductNames(project uint32) ProductNames {
	n, v := ProductNames{ids: map[string]bool{}, byName: map[string][]string{}}, svc.core.Catalog.View()
	v.EachDocument(project, catalog.DocumentSKU, func(d *catalog.Document) { n.ids[d.ID], n.ids[d.Key] = true, true })
	v.EachDocument(project, catalog.DocumentProduct, func(d *catalog.Document) {
		n.ids[d.ID], n.ids[d.Key] = true, true
		name, g := "", svc.domain.DecodeProduct(productindex.Item{Product: d})
		if g.Product != nil && d.Key != "" && json.Unmarshal(g.Field("name"), &name) == nil {
			n.byName[plainName(name)] = append(n.byName[plainName(name)], d.Key)
		}
	})
	return n
}

// Find returns the source IDs of the products with a name. isID reports that the argument is itself
// an ID.
func (n ProductNames) Find(requested string) (ids []string, isID bool) {
	if n.ids[requested] || requested == promo.ShippingUnit || requested == promo.ShippingSource {
		return nil, true
	}
	return n.byName[plainName(requested)], false
}

// None reports whether the project has no products.
func (n ProductNames) None() bool { return len(n.ids) == 0 }

// Has reports whether the argument is a product's ID or name.
func (n ProductNames) Has(requested string) bool {
	return n.ids[requested] || len(n.byName[plainName(requested)]) > 0
}

func plainName(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), " ")) }
