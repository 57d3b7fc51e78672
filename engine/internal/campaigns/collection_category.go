package campaigns

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/productindex"
	"github.com/scrip-engine/scrip/wire"
)

// ProductCategory is a proposed collection of the products whose metadata contains its name.
type ProductCategory struct {
	wire.ProductCollectionCreate
	Keys     []string // metadata keys that hold the name
	Products int
}

// categoryKeysMax keeps a filter within its condition limit.
const categoryKeysMax = 16

// ProductCategories searches product metadata for names, ignoring case.
func (svc *Service) ProductCategories(project uint32, names []string) []ProductCategory {
	all := make([]ProductCategory, len(names))
	spelt := make([]map[string][]string, len(names)) // by key
	for i := range names {
		spelt[i] = map[string][]string{}
	}
	svc.core.Catalog.View().EachDocument(project, catalog.DocumentProduct, func(d *catalog.Document) {
		g := svc.domain.DecodeProduct(productindex.Item{Product: d})
		var metadata map[string]any
		if json.Unmarshal(g.Metadata(), &metadata) != nil { // no metadata
			return
		}
		for i, name := range names {
			has := false
			for _, key := range slices.Sorted(maps.Keys(metadata)) {
				if text, _ := metadata[key].(string); strings.EqualFold(strings.TrimSpace(text), name) && (spelt[i][key] != nil || len(spelt[i]) < categoryKeysMax) {
					if has = true; !slices.Contains(spelt[i][key], text) {
						spelt[i][key] = append(spelt[i][key], text)
					}
				}
			}
			if has {
				all[i].Products++
			}
		}
	})
	for i, name := range names {
		all[i].Keys = slices.Sorted(maps.Keys(spelt[i]))
		all[i].ProductCollectionCreate = wire.ProductCollectionCreate{Name: name, Type: wire.CollectionAutoUpdate, Filter: namedFilter(name, spelt[i], "category", "Category")}
	}
	return all
}

// SegmentOfGroup returns a segment of the customers whose metadata has name as their group.
func SegmentOfGroup(name string) wire.SegmentCreate {
	return wire.SegmentCreate{Name: name, Type: wire.SegmentAutoUpdate, Filter: namedFilter(name, map[string][]string{}, "group", "Group")}
}

// namedFilter builds a metadata filter for the observed spellings of name, plus its common
// capitalizations under keys.
func namedFilter(name string, spelt map[string][]string, keys ...string) wire.Raw {
	first := len(string([]rune(name)[:1]))
	for _, key := range keys {
		spelt[key] = append(spelt[key], name, strings.ToLower(name), strings.ToUpper(name), strings.ToUpper(name[:first])+strings.ToLower(name[first:]))
	}
	filter := map[string]any{"junction": "or"}
	for key, texts := range spelt {
		slices.Sort(texts)
		filter[domain.MetadataField+key] = map[string]any{"conditions": map[string]any{"$in": slices.Compact(texts)}}
	}
	return wire.Raw(domain.MustJSON(filter))
}
