package offers

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
)

// ProductNames finds the products of a project by what people call them.
type ProductNames struct {
	ids    map[string]bool     // of products and SKUs, ours and the shop's
	byName map[string][]string // the shop's ids of products
}

// ProductNames reads all products of a project.
func (e *Offers) ProductNames(project uint32) ProductNames {
	n, v := ProductNames{ids: map[string]bool{}, byName: map[string][]string{}}, e.core.Catalog.View()
	v.EachDocument(project, catalog.DocumentSKU, func(d *catalog.Document) { n.ids[d.ID], n.ids[d.Key] = true, true })
	v.EachDocument(project, catalog.DocumentProduct, func(d *catalog.Document) {
		n.ids[d.ID], n.ids[d.Key] = true, true
		name, g := "", e.readGoods(goods{Product: d})
		if g.Product != nil && d.Key != "" && json.Unmarshal(g.field("name"), &name) == nil {
			n.byName[plainName(name)] = append(n.byName[plainName(name)], d.Key)
		}
	})
	return n
}

// Find returns the ids of the products with a name. isID reports an id instead.
func (n ProductNames) Find(said string) (ids []string, isID bool) {
	if n.ids[said] || said == promo.ShippingUnit || said == promo.ShippingSource {
		return nil, true
	}
	return n.byName[plainName(said)], false
}

// None reports a project without products.
func (n ProductNames) None() bool { return len(n.ids) == 0 }

// Has reports an id or a name of one of them.
func (n ProductNames) Has(said string) bool { return n.ids[said] || len(n.byName[plainName(said)]) > 0 }

func plainName(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), " ")) }
