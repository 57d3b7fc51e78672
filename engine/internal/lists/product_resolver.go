package lists

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
)

// identifiedBy is the query of an identifierColumn that scans, the global search and plans share. It
// ignores case, and the leading zeros of a barcode.
func identifiedBy(identifiers ...string) termQuery {
	exact, barcodes := equalTo(termIdentifier, identifiers...), productkeys.Paddings(identifiers...)

	return func(found *listindex.Set, terms listindex.Column, classes listindex.Class) {
		exact(found, terms, classes)

		if len(barcodes) > 0 {
			terms.Lookup(found, termBarcode&classes, barcodes...)
		}
	}
}

// ItemResolver finds the products and SKUs of one view by their identifiers. It is not safe for
// concurrent use.
type ItemResolver struct {
	view           catalog.View
	project        uint32
	products, skus listindex.Column

	// shared caches identifiers with many matches, such as a placeholder for missing barcodes, because
	// the index visits all of them.
	shared map[string][]*catalog.Document
}

// ItemResolver returns the resolver for a project.
func (svc *Service) ItemResolver(ctx context.Context, v catalog.View, project uint32) (*ItemResolver, error) {
	products, err := svc.indexes.At(ctx, v, project, productIdentifiers())
	if err != nil {
		return nil, err
	}

	skus, err := svc.indexes.At(ctx, v, project, skuIdentifiers())
	if err != nil {
		return nil, err
	}

	return &ItemResolver{view: v, project: project, products: products, skus: skus, shared: map[string][]*catalog.Document{}}, nil
}

// Resolve returns the product or else the SKU with an exact ID or source ID. Without one, it is Scan.
func (r *ItemResolver) Resolve(identifier string) []*catalog.Document {
	for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
		if d, found := r.view.DocumentByRef(r.project, kind, identifier); found {
			return []*catalog.Document{d}
		}
	}

	return r.Scan(identifier)
}

// scanMatchesMax suffices to find an identifier ambiguous, even if the caller excludes one match.
const scanMatchesMax = 3

// Scan returns the first items with an identifier. A SKU takes precedence over its own product. The
// caller must not modify the result.
func (r *ItemResolver) Scan(identifier string) []*catalog.Document {
	if items, isKnown := r.shared[identifier]; isKnown {
		return items
	}

	var found listindex.Set

	query := identifiedBy(identifier)
	query(&found, r.products, allTerms)
	query(&found, r.skus, allTerms)

	isFound := func(sku *catalog.Document) bool { return found.Has(sku.Ordinal) }

	var items []*catalog.Document

	for ordinal := range found.All() {
		item := r.view.Document(ordinal)
		if item == nil || slices.ContainsFunc(r.view.DocumentsOfParent(ordinal), isFound) {
			continue
		}

		if items = append(items, item); len(items) == scanMatchesMax {
			r.shared[identifier] = items
			break
		}
	}

	return items
}
