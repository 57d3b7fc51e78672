package lists

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// ProductLookup finds products by their own exact values, ignoring case. Results are oldest first.
type ProductLookup struct {
	view  catalog.View
	terms listindex.Column
}

// ProductLookup returns the lookup for a project's products in a view.
func (svc *Service) ProductLookup(ctx context.Context, v catalog.View, project uint32) (ProductLookup, error) {
	terms, err := svc.indexes.At(ctx, v, project, productTerms())

	return ProductLookup{v, terms}, err
}

// Named returns the products with a name, ignoring extra spaces.
func (l ProductLookup) Named(name string) []*catalog.Document {
	return l.find(equalTo(termName, plainName(name)))
}

// Labeled returns the products that have label as a value of their metadata.
func (l ProductLookup) Labeled(label string) []*catalog.Document {
	return l.find(equalTo(termLabel, labelOf(label)))
}

func (l ProductLookup) find(query termQuery) []*catalog.Document {
	var found listindex.Set
	query(&found, l.terms, allTerms)

	return objectsOf(found, l.view.Document)
}

// FindProducts returns the products that text identifies, directly or by a SKU, and those whose name
// contains it. Both lists have the best match last.
func (svc *Service) FindProducts(ctx context.Context, v catalog.View, project uint32, text string) (identified, named []*catalog.Document, err error) {
	found, err := scope{svc, v, project}.identifyProducts(ctx, text)
	if err != nil {
		return nil, nil, err
	}

	lookup, err := svc.ProductLookup(ctx, v, project)
	if err != nil {
		return nil, nil, err
	}

	var similar listindex.Set
	newSearch(text).containing(&similar, lookup.terms, termBareName|termExpandedName)

	return objectsOf(found, v.Document), append(objectsOf(similar, v.Document), lookup.Named(text)...), nil
}
