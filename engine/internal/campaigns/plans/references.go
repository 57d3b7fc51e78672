package plans

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// A file names products, collections and stores as the shop does, so that it loads into another project.

const objectCollection = "products_collection"

// nameOf returns the source ID or name of a document, or ref if it has none.
func (s *shop) nameOf(kind catalog.DocumentKind, ref string) string {
	if d, found := s.view.DocumentByRef(s.project.Ordinal, kind, ref); found {
		return cmp.Or(d.Key, ref)
	}

	return ref
}

// targetName is an entry of the column Products or Collections.
type targetName struct{ column, name string }

func (s *shop) nameOfTarget(t wire.DiscountTarget) targetName {
	switch t.Object {
	case objectCollection:
		return targetName{planfile.Collections, s.nameOf(catalog.DocumentCollection, t.ID)}
	case wire.ObjectSKU:
		return targetName{planfile.Products, s.nameOfSKU(cmp.Or(t.SourceID, t.ID))}
	}

	return targetName{planfile.Products, s.nameOf(catalog.DocumentProduct, cmp.Or(t.SourceID, t.ID))}
}

// nameOfSKU avoids a source ID that would select a whole product.
func (s *shop) nameOfSKU(ref string) string {
	sku, found := s.view.DocumentByRef(s.project.Ordinal, catalog.DocumentSKU, ref)
	if !found {
		return ref
	}

	if _, isAmbiguous := s.view.DocumentByRef(s.project.Ordinal, catalog.DocumentProduct, sku.Key); isAmbiguous {
		return sku.ID
	}

	return cmp.Or(sku.Key, sku.ID)
}

func (s *shop) formatTargets(targets []wire.DiscountTarget) (products, collections string) {
	if len(targets) == 0 {
		return planfile.AllProducts, ""
	}

	names := map[string][]string{}

	for _, target := range targets {
		n := s.nameOfTarget(target)
		names[n.column] = append(names[n.column], n.name)
	}

	return planfile.FormatList(names[planfile.Products]), planfile.FormatList(names[planfile.Collections])
}

// parseTargets returns the targets that a row names. Current ones keep their order and form, even if
// the catalog lacks them.
func (r *rowReader) parseTargets(cells planfile.Cells, current []wire.DiscountTarget) ([]wire.DiscountTarget, error) {
	if cells[planfile.Products] == planfile.AllProducts && cells[planfile.Collections] == "" {
		return nil, nil
	}

	known, named := map[targetName]bool{}, map[targetName]bool{}
	for _, target := range current {
		known[r.nameOfTarget(target)] = true
	}

	targets := slices.Clone(current)

	for _, column := range [...]string{planfile.Products, planfile.Collections} {
		for _, text := range cells.List(column) {
			name := targetName{column, text}

			if !known[name] {
				target, err := r.findTarget(name)
				if err != nil {
					return nil, err
				}

				name = r.nameOfTarget(target) // the cell may hold its ID
				if !known[name] {
					targets = append(targets, target)
				}
			}

			known[name], named[name] = true, true
		}
	}

	if len(named) == 0 {
		return nil, planfile.Invalid(planfile.Products, "is required without collections: write * for all products")
	}

	return slices.DeleteFunc(targets, func(t wire.DiscountTarget) bool { return !named[r.nameOfTarget(t)] }), nil
}

func (r *rowReader) findTarget(n targetName) (wire.DiscountTarget, error) {
	if n.column == planfile.Products {
		return r.findItem(n.name)
	}

	d, found := r.view.DocumentByRef(r.project.Ordinal, catalog.DocumentCollection, n.name)
	if !found {
		return wire.DiscountTarget{}, errUnknown(n.column, n.name)
	}

	return wire.DiscountTarget{Object: objectCollection, ID: d.ID}, nil
}

// resolveItem returns the first products and SKUs that a cell can mean.
func (r *rowReader) resolveItem(identifier string) (items []*catalog.Document) {
	// Programs append .0 to numbers, and differ in how they encode accents.
	for _, form := range slices.Compact([]string{identifier, norm.NFC.String(identifier), norm.NFD.String(identifier), spelling.Whole(identifier)}) {
		if len(items) == 0 {
			items = r.items.Resolve(form)
		}
	}

	return items
}

func (r *rowReader) findItem(identifier string) (wire.DiscountTarget, error) {
	items := r.resolveItem(identifier)

	switch {
	case len(items) == 0:
		return wire.DiscountTarget{}, errUnknown(planfile.Products, identifier)
	case len(items) > 1:
		first, second := cmp.Or(items[0].Key, items[0].ID), cmp.Or(items[1].Key, items[1].ID)
		problem := fmt.Sprintf("has %s, which matches both %q and %q: use the source ID", planfile.Quote(identifier), first, second)

		return wire.DiscountTarget{}, planfile.Invalid(planfile.Products, problem)
	case items[0].Kind == catalog.DocumentSKU:
		return itemTarget(wire.ObjectSKU, items[0]), nil
	}

	r.noteParent(items[0])

	return itemTarget(wire.ObjectProduct, items[0]), nil
}

func itemTarget(object string, d *catalog.Document) wire.DiscountTarget {
	if d.Key == "" {
		return wire.DiscountTarget{Object: object, ID: d.ID}
	}

	return wire.DiscountTarget{Object: object, SourceID: d.Key}
}

func errUnknown(column, name string) error {
	problem := cmp.Or(fieldnames.CheckIdentifier("source_id", name), "does not exist")
	if strings.ContainsAny(name, ",;") {
		problem += ": separate several with |"
	}

	return &wire.FieldError{Key: wire.KeyResourceNotFound, Field: column, Message: "has " + planfile.Quote(name) + ", which " + problem}
}

func (s *shop) formatStores(ids []string) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = s.nameOf(catalog.DocumentBranch, id)
	}

	slices.Sort(names)

	return planfile.FormatList(names)
}

func (s *shop) parseStores(cells planfile.Cells) (ids []string, err error) {
	names := cells.List(planfile.Stores)
	if len(names) > redemption.CampaignBranchesMax {
		return nil, planfile.Invalid(planfile.Stores, fmt.Sprintf("has more than %d entries", redemption.CampaignBranchesMax))
	}

	for _, name := range names {
		store, found := s.view.DocumentByRef(s.project.Ordinal, catalog.DocumentBranch, name)
		if !found {
			return nil, errUnknown(planfile.Stores, name)
		}

		if !slices.Contains(ids, store.ID) {
			ids = append(ids, store.ID)
		}
	}

	return ids, nil
}
