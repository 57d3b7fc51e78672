package products

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// layout locates the columns of a catalog; absent ones are -1. Either a product's variants share a
// handle, as in Shopify and Loyverse, or each names a parent row, as in WooCommerce.
type layout struct {
	handle, parent       int
	id, sku, name, price int
	options              []int
	inherited            []int
}

// HasVariants reports whether a header has the columns that link variants to their product.
func HasVariants(header []string) bool {
	l := layoutOf(header)

	return l.handle >= 0 || l.parent >= 0
}

func layoutOf(header []string) layout {
	l := layout{
		handle: findName(header, vocabulary.HandleNames),
		parent: findName(header, vocabulary.ParentNames),
		id:     findName(header, "id sourceid productid"),
		sku:    findName(header, vocabulary.NamesOf(vocabulary.Products, "source_id")),
		name:   findField(header, "name"),
		price:  findField(header, "price"),
	}

	for at, name := range header {
		if withoutDigits(name) == "optionvalue" {
			l.options = append(l.options, at)
		}
	}

	if l.options == nil && !isShopifyExport(header) {
		l.handle = -1 // it may be the handle of a knife
	}

	for at, name := range header {
		if l.isInherited(name) {
			l.inherited = append(l.inherited, at)
		}
	}

	return l
}

func (l *layout) isInherited(header string) bool {
	header = strings.TrimPrefix(strings.ToLower(strings.TrimSpace(header)), "metadata.")
	name := strings.TrimPrefix(withoutDigits(header), "product")
	if vocabulary.IsName(vocabulary.ProductClassNames, name) {
		return true
	}

	// In WooCommerce, each variation has its own Type and Published.
	isShared := vocabulary.IsName(vocabulary.HandleSharedNames, name) || strings.Contains(header, "product.metafields.")

	return l.handle >= 0 && isShared && !isDescription(header)
}

// handleKey ignores case, since spreadsheets capitalize what is typed.
func (l *layout) handleKey(cells []string) string {
	return strings.ToLower(spelling.ASCII(cellAt(cells, l.handle)))
}

// optionsOf returns the values that distinguish a variant, such as its color and size.
func (l *layout) optionsOf(cells []string) (values []string) {
	for _, at := range l.options {
		if value := cellAt(cells, at); value != "" && value != "Default Title" {
			values = append(values, value)
		}
	}

	return values
}

func isShopifyExport(header []string) bool {
	return !slices.ContainsFunc([]string{"Handle", "Title", "Variant SKU", "Variant Price"}, func(name string) bool {
		return !slices.ContainsFunc(header, func(cell string) bool { return strings.EqualFold(strings.TrimSpace(cell), name) })
	})
}

func findName(header []string, names string) int {
	return slices.IndexFunc(header, func(cell string) bool { return vocabulary.IsName(names, spelling.Fold(cell)) })
}

func findField(header []string, field string) int {
	return slices.IndexFunc(fieldnames.Products.Of(header), func(c fieldnames.Column) bool { return c.Member == field })
}

func withoutDigits(header string) string { return strings.Join(vocabulary.Words(header), "") }

func cellAt(cells []string, at int) string {
	if at < 0 || at >= len(cells) {
		return ""
	}

	return strings.TrimSpace(cells[at])
}
