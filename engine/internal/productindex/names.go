package productindex

import (
	"maps"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/postings"
)

// namePages keeps a page at about 1,000 entries for 500,000 items with two names each.
const namePages = 1024

// names maps IDs and source IDs to compiled items. It holds only names that exist and that a request
// has used, so the catalog bounds its size.
//
// Two indexes share a page only if every name that belongs on it means the same in both of their
// views. Either of them may therefore add to it.
type names [namePages]*namePage

type namePage struct {
	mu      sync.RWMutex
	entries map[postings.Key]named
}

// named holds the items that have a name. Either may be nil.
type named struct{ product, sku *compiled }

// has rules out a missing entry and a hash collision.
func (n named) has(name string) bool {
	found := n.product
	if found == nil {
		found = n.sku
	}

	return found != nil && (found.document.Key == name || found.document.ID == name)
}

func newNames() *names {
	table := new(names)
	for i := range table {
		table[i] = new(namePage)
	}

	return table
}

func (p *namePage) get(key postings.Key) named {
	p.mu.RLock()
	defer p.mu.RUnlock()

	return p.entries[key]
}

func (p *namePage) put(key postings.Key, entry named) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.entries == nil {
		p.entries = map[postings.Key]named{}
	}

	p.entries[key] = entry
}

func (p *namePage) clone() *namePage {
	p.mu.RLock()
	defer p.mu.RUnlock()

	return &namePage{entries: maps.Clone(p.entries)}
}

func (ix *Index) lookup(name string) named {
	if name == "" || ix.names == nil {
		return named{}
	}

	key := postings.NameKey(name)
	page := ix.names[key%namePages]

	if found := page.get(key); found.has(name) {
		return found
	}

	found := named{product: ix.compileNamed(catalog.DocumentProduct, name), sku: ix.compileNamed(catalog.DocumentSKU, name)}
	if found.has(name) {
		page.put(key, found)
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
		key := postings.NameKey(name)
		found := ix.names[key%namePages].get(key)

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
const editsMax = 10_000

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

// without returns a table that lacks the names of the documents, and has its own pages for them. It
// ignores nil documents.
func (n *names) without(documents []*catalog.Document) *names {
	next := *n

	for _, d := range documents {
		if d == nil {
			continue
		}

		for _, name := range [...]string{d.ID, d.Key} {
			key := postings.NameKey(name)

			page := key % namePages
			if next[page] == n[page] {
				next[page] = n[page].clone()
			}

			delete(next[page].entries, key)
		}
	}

	return &next
}
