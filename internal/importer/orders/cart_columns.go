package orders

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Fields that only carts have.
const (
	goods    field = "goods_amount" // before discounts
	shipping field = "shipping_amount"
	tax      field = "tax_amount" // charged on top of the prices
	fee      field = "fee_amount" // charged to the customer
)

var cartFields = []field{goods, shipping, tax, fee}

// CartFields returns the fields that a column can be mapped to only with Options.Carts.
func CartFields() []string {
	return []string{string(goods), string(shipping), string(tax), string(fee)}
}

// IsCartHeader is like IsHeader, but requires no customer.
func IsCartHeader(cells []string) bool {
	indexes := genericIndexes(cells)

	return formatOf(cells) != nil || indexes[number] != nil && indexes[placed] != nil
}

// detectColumns returns the columns of each field.
func (f *format) detectColumns(header []string, carts bool) map[field][]int {
	detect := f.columnIndexes
	if f.generic {
		detect = genericIndexes
	}

	indexes := detect(header)
	if !carts {
		return indexes
	}

	// "Order value" is the total, unless the file has another one.
	if at := findName(header, vocabulary.OrderGoodsNames+f.goodsNames); at != nil {
		others := slices.Clone(header)
		others[at[0]] = ""

		if rest := detect(others); rest[total] != nil {
			indexes = rest
			indexes[goods] = at
		} else if len(slices.Concat(indexes[total], indexes[gross], indexes[quantity], indexes[lineTotal])) == 0 {
			indexes[goods] = at
		}
	}

	indexes[shipping] = findName(header, vocabulary.OrderShippingNames)
	indexes[tax] = findName(header, vocabulary.OrderTaxNames)
	indexes[fee] = findName(header, vocabulary.OrderFeeNames)
	dropRefunds(indexes)

	return indexes
}

// dropRefunds removes the columns that describe what happened after the checkout.
func dropRefunds(indexes map[field][]int) {
	delete(indexes, refunded)
	delete(indexes, refundList)
}

// findName returns the index of the first amount column with one of the names, or nil.
func findName(header []string, names string) []int {
	for at, cell := range header {
		name, unit, _ := codefile.ColumnUnit(cell)
		if unit != "%" && vocabulary.IsName(names, spelling.Fold(name)) {
			return []int{at}
		}
	}

	return nil
}

// unitColumns returns the columns whose headers can state the unit of all amounts.
func (f *File) unitColumns() []int {
	columns := slices.Concat(f.indexes[total], f.indexes[gross])
	if len(columns) > 0 || !f.options.Carts {
		return columns
	}

	for _, fld := range [...]field{lineTotal, price, goods} {
		if f.has(fld) {
			return f.indexes[fld]
		}
	}

	return nil
}

// checkCartAmounts requires a column from which the goods can be calculated.
func (f *File) checkCartAmounts() error {
	hasLines := f.has(lineTotal, lineList) || f.has(price) && f.has(quantity)
	if f.has(total, gross, goods) || hasLines && f.options.SumLines {
		return nil
	}

	unmapped := slices.Clone(f.header)
	for _, at := range f.mapped {
		unmapped[at] = ""
	}
	unmapped = slices.DeleteFunc(unmapped, func(name string) bool { return name == "" })

	if len(unmapped) == 0 {
		return fileErrorf("The file has no amounts. Add or map a column Total, or Quantity and Unit price")
	}

	if f.has(price) && !f.has(quantity) {
		return fileErrorf("The file has unit prices, but no quantities or totals. Map one of these columns to items.quantity, total_amount or items.amount: %s", strings.Join(unmapped, ", "))
	}

	return fileErrorf("The file has no recognized amounts. Map one of these columns to total_amount or items.amount: %s", strings.Join(unmapped, ", "))
}

// columnName returns the header of the first field that the file has.
func (f *File) columnName(some ...field) string {
	for _, fld := range some {
		if f.has(fld) {
			return f.header[f.indexes[fld][0]]
		}
	}

	return string(some[0])
}
