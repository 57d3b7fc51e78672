package campaigns

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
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
func (svc *Service) ProductCategories(ctx context.Context, project uint32, names []string) ([]ProductCategory, error) {
	lookup, err := svc.lists.ProductLookup(ctx, svc.core.Catalog.View(), project)
	if err != nil {
		return nil, err
	}

	all := make([]ProductCategory, len(names))

	for i, name := range names {
		spellings := map[string][]string{} // by key

		for _, d := range lookup.Labeled(name) {
			if addSpellings(spellings, name, render.Product(d).Metadata) {
				all[i].Products++
			}
		}

		all[i].Keys = slices.Sorted(maps.Keys(spellings))
		all[i].ProductCollectionCreate = wire.ProductCollectionCreate{Name: name, Type: wire.CollectionAutoUpdate, Filter: namedFilter(name, spellings, "category", "Category")}
	}

	return all, nil
}

// addSpellings records the values of metadata that spell name, and reports whether there are any.
func addSpellings(spellings map[string][]string, name string, metadata wire.Raw) (found bool) {
	var members map[string]any
	if json.Unmarshal(metadata, &members) != nil { // not an object
		return false
	}

	for _, key := range slices.Sorted(maps.Keys(members)) {
		text, _ := members[key].(string)

		hasRoom := spellings[key] != nil || len(spellings) < categoryKeysMax
		if !hasRoom || !strings.EqualFold(strings.TrimSpace(text), name) {
			continue
		}

		found = true
		if !slices.Contains(spellings[key], text) {
			spellings[key] = append(spellings[key], text)
		}
	}

	return found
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
