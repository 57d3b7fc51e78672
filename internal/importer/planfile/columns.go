package planfile

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// The columns that an import reads.
const (
	ID               = "id"
	Name             = "name"
	Type             = "type"
	Value            = "value"
	Quantity         = "quantity"
	Products         = "products"
	Collections      = "collections"
	Start            = "start_date"
	End              = "expiration_date"
	Active           = "active"
	Budget           = "budget"
	Priority         = "priority"
	Stores           = "stores"
	InStore          = "in_store"
	Sale             = "sale"
	ExcludeSaleItems = "exclude_sale_items"
	Same             = "same"

	// OtherTerms names the restrictions that no column expresses. A row with any cannot create a
	// promotion, which would lack them.
	OtherTerms = "other_terms"
)

// RegularPrice is a column that an import compares with the catalog. It sets nothing.
const RegularPrice = "regular_price"

// Currency is a column that an import compares with the project's currency.
const Currency = "currency"

// AllProducts is the cell of a discount on everything. An empty cell is more likely a mistake.
const AllProducts = "*"

// The limits of a file.
const (
	BytesMax = 16 << 20
	RowsMax  = 20_000
)

// Columns returns the columns that an import reads, in the order of an export.
func Columns() []string {
	return []string{
		ID, Name, Type, Value, Quantity, Products, Collections, Start, End, Active,
		Budget, Priority, Stores, InStore, Sale, ExcludeSaleItems, Same, OtherTerms,
	}
}

// ResultColumns returns the columns that an export appends, and an import ignores.
func ResultColumns() []string { return []string{"uses", "units", "item_sales", "cost"} }

// ColumnOf returns the column or result column that a header names, or "".
func ColumnOf(header string) string {
	folded := codefile.ColumnName(header)

	for _, column := range slices.Concat(Columns(), ResultColumns()) {
		if folded == codefile.ColumnName(column) || vocabulary.Has(vocabulary.NamesOf(vocabulary.Plans, column), folded) {
			return column
		}
	}

	return ""
}

// Cells holds the text of a row by column. It has no entry for a column that the file lacks.
type Cells map[string]string

// Row is one promotion of a file.
type Row struct {
	Line  int64
	Cells Cells

	// Parts holds the rows that Merge has combined, if there are several.
	Parts []Row
}
