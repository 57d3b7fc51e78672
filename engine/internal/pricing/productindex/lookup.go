package productindex

import "github.com/scrip-engine/scrip/internal/catalog"

func (ix *Index) lookup(name string) named {
	if name == "" || ix.names == nil {
		return named{}
	}

	key := keyOf(name)
	if found := ix.names.get(key); found.has(name) {
		return found
	}

	found := named{product: ix.compileNamed(catalog.DocumentProduct, name), sku: ix.compileNamed(catalog.DocumentSKU, name)}
	if found.has(name) {
		ix.names.put(key, found)
	}

	return found
}

func (ix *Index) compileNamed(kind catalog.DocumentKind, name string) *compiled {
	d, ok := ix.view.DocumentByRef(ix.project, kind, name)
	if !ok {
		return nil
	}

	return ix.compileOnce(d)
}

// compileOnce returns the compiled form of a document, which its names and its SKUs share.
func (ix *Index) compileOnce(d *catalog.Document) *compiled {
	for _, name := range [...]string{d.ID, d.Key} {
		found := ix.names.get(keyOf(name))

		for _, known := range [...]*compiled{found.product, found.sku} {
			if known != nil && known.document == d {
				return known
			}
		}
	}

	product := ix.view.Document(d.Parent)
	if d.Kind != catalog.DocumentSKU || product == nil {
		return compile(d, nil)
	}

	// If a SKU has the product's ID as its source ID, looking that up could lead back here.
	if _, isAmbiguous := ix.view.DocumentByRef(ix.project, catalog.DocumentSKU, product.ID); isAmbiguous {
		return compile(d, compile(product, nil))
	}

	return compile(d, ix.lookup(product.ID).product)
}

// editsMax is the number of changed items above which it is faster to start with an empty table.
// Each item has a page copied for each of its names, while a cart waits.
const editsMax = 64

// namesIn returns the table for another view.
func (ix *Index) namesIn(v catalog.View) *names {
	if v.CountDocuments(ix.project, catalog.DocumentProduct) == 0 {
		return nil
	}

	if ix.names == nil {
		return newNames()
	}

	changed := ix.changed(v, catalog.DocumentProduct, catalog.DocumentSKU)

	switch {
	case len(changed) == 0:
		return ix.names
	case len(changed) > editsMax:
		return newNames()
	}

	var affected []*catalog.Document

	for _, ordinal := range changed {
		affected = append(affected, ix.view.Document(ordinal), v.Document(ordinal))
		affected = append(affected, v.DocumentsOfParent(ordinal)...) // SKUs inherit
	}

	return ix.names.without(affected)
}
