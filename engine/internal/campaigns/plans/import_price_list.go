package plans

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// priceIDBytesMax is the length above which an ID is replaced by its digest. Changing how IDs are derived would duplicate
// the promotions of a list that is uploaded again.
const priceIDBytesMax = 100

// priceNameBytesMax keeps the name of a product within the limit of a display name.
const priceNameBytesMax = 100

// identifyPrice gives a row without an ID one such as price:TEA:2027-01-04:berlin. It depends on the
// products, start and stores, but not on their spelling, so a repeated row finds its promotion.
func (r *rowReader) identifyPrice(cells planfile.Cells) error {
	zone := r.domain.ZoneOf(r.project, new(catalog.Campaign))
	parent := r.expandParents(cells)

	subject, targets, subjectErr := r.parseSubject(cells)
	start, startErr := cells.Time(planfile.Start, r.dateOrder, zone)
	stores, storesErr := r.parseStores(cells)

	if err := cmp.Or(subjectErr, startErr, storesErr); err != nil {
		return err
	}

	// The names are exact from here on, which saves resolving a barcode again.
	cells[planfile.Products], cells[planfile.Collections] = subject.products, subject.collections
	subject.products = cmp.Or(parent, subject.products)

	parts := []string{subject.products, planfile.FormatTime(planfile.Start, start, zone), r.formatStores(stores), subject.collections}

	id := offerterms.PriceIDPrefix + strings.TrimRight(strings.Join(parts, ":"), ":")
	if len(id) > priceIDBytesMax {
		id = offerterms.PriceIDPrefix + digestOf(parts)
	}

	cells[planfile.ID], r.subjects[id] = id, subject.key(r.formatStores(stores))

	if cells[planfile.Name] == "" {
		if name := r.defaultName(parent, targets); name != "" {
			cells[planfile.Name] = name
		}
	}

	return nil
}

// defaultName returns the name of a row's only product, or "".
func (r *rowReader) defaultName(parent string, targets []wire.DiscountTarget) (title string) {
	switch {
	case parent != "":
		title = r.titleOf(targetName{planfile.Products, parent})
	case len(targets) == 1:
		title = r.titleOf(r.nameOfTarget(targets[0]))
	}

	return strings.ToValidUTF8(title[:min(len(title), priceNameBytesMax)], "")
}

// parseSubject returns the exact, sorted names of a row's targets.
func (r *rowReader) parseSubject(cells planfile.Cells) (priceSubject, []wire.DiscountTarget, error) {
	targets, err := r.parseTargets(cells, nil)
	if err != nil {
		return priceSubject{}, nil, err
	}

	slices.SortFunc(targets, func(a, b wire.DiscountTarget) int {
		return strings.Compare(r.nameOfTarget(a).name, r.nameOfTarget(b).name)
	})

	products, collections := r.formatTargets(targets)

	return priceSubject{products, collections}, targets, nil
}

// titleOf returns the name by which customers know an existing target.
func (r *rowReader) titleOf(target targetName) string {
	if target.column == planfile.Collections {
		return target.name
	}

	for _, d := range r.items.Resolve(target.name) {
		if item := new(productindex.Decoder).Decode(r.view, d); item.Product != nil {
			return cmp.Or(item.Content.Name, target.name)
		}
	}

	return target.name
}
