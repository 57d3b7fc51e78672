package plans

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
)

// An import makes each size a product of its own. A row for their parent names them all.

// variantsByParent returns the variants in the catalog, by lower-case productkeys.Keys.VariantOf.
func (s *shop) variantsByParent() map[string][]*catalog.Document {
	variants := map[string][]*catalog.Document{}

	s.view.EachDocument(s.project.Ordinal, catalog.DocumentProduct, func(product *catalog.Document) {
		if parent := strings.ToLower(keysOf(product).VariantOf); parent != "" {
			variants[parent] = append(variants[parent], product)
		}
	})

	return variants
}

// expandParents replaces the parents in a row by their variants. It returns the exact name of the parent if the row has
// no other product.
func (r *rowReader) expandParents(cells planfile.Cells) (onlyParent string) {
	if len(r.variants) == 0 {
		return ""
	}

	identifiers := cells.List(planfile.Products)

	var names []string

	for _, identifier := range identifiers {
		parent, variants := r.variantsOf(identifier)
		if len(variants) == 0 {
			names = append(names, identifier)
			continue
		}

		for _, variant := range variants {
			names = append(names, cmp.Or(variant.Key, variant.ID))
		}

		if len(identifiers) == 1 {
			onlyParent = planfile.FormatList([]string{parent})
		}
	}

	if !slices.Equal(names, identifiers) {
		cells[planfile.Products] = planfile.FormatList(names)
	}

	return onlyParent
}

// variantsOf takes a parent product, or a handle that has no product. A variant has no variants, even if its siblings
// are grouped under its ID.
func (r *rowReader) variantsOf(identifier string) (parent string, variants []*catalog.Document) {
	items := r.resolveItem(identifier)

	if len(items) == 0 {
		handle := strings.ToLower(identifier)
		return handle, r.variants[handle]
	}

	product, keys := items[0], keysOf(items[0])
	if len(items) > 1 || product.Kind != catalog.DocumentProduct || keys.VariantOf != "" {
		return "", nil
	}

	for _, name := range slices.Compact([]string{strings.ToLower(product.Key), strings.ToLower(keys.ItemNumber)}) {
		variants = append(variants, r.variants[name]...)
	}

	return cmp.Or(product.Key, product.ID), variants
}
