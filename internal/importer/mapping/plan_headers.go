package mapping

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Subjects of a header whose field depends on the other columns.
const (
	itemNumber  = "item number"
	itemBarcode = "item barcode"
	itemList    = "item list"
	itemTitle   = "item title"
	itemClass   = "item class" // such as its brand
	anyPrice    = "any price"
	formerPrice = "former price"
	remark      = "remark"
)

// amountSubjects are those whose header may state minor units.
var amountSubjects = []string{planfile.SalePrice, planfile.Value, planfile.RegularPrice, formerPrice, anyPrice}

// shopHeaders lists the words for each field or subject. The first match wins.
var shopHeaders = []vocabulary.Column{
	{Name: planfile.ID, Names: vocabulary.PromotionIDNames},
	{Name: planfile.Name, Names: vocabulary.PromotionNames},
	{Name: planfile.Type, Names: vocabulary.PromotionTypeNames + codeNames("discount_type")},
	{Name: planfile.SalePrice, Names: vocabulary.SalePriceNames},
	{Name: planfile.Value, Names: "value discount" + vocabulary.DiscountNames + codeNames("value")},
	{Name: planfile.Quantity, Names: vocabulary.NamesOf(vocabulary.Orders, "items.quantity")},
	{Name: planfile.Collections, Names: vocabulary.CollectionNames},
	{Name: planfile.Stores, Names: vocabulary.StoreNames},
	{Name: planfile.Start, Names: "startdate" + vocabulary.PromotionStartNames + codeNames("start_date")},
	{Name: planfile.End, Names: "expirationdate" + vocabulary.PromotionEndNames + codeNames("expiration_date")},
	{Name: planfile.Active, Names: codeNames("active")},
	{Name: planfile.Currency, Names: "currency" + codeNames("currency")},
	{Name: itemNumber, Names: vocabulary.ItemNumberNames + productNames("source_id")},
	{Name: itemBarcode, Names: vocabulary.BarcodeNames},
	{Name: itemList, Names: vocabulary.ProductListNames},
	{Name: itemTitle, Names: vocabulary.ItemTitleNames + productNames("name")},
	{Name: itemClass, Names: "description" + vocabulary.ProductClassNames},
	{Name: planfile.RegularPrice, Names: vocabulary.RegularPriceNames},
	{Name: formerPrice, Names: vocabulary.FormerPriceNames},
	{Name: anyPrice, Names: vocabulary.ItemPriceNames + productNames("price")},
}

// furtherHeaders lists the words that v1.6.0 lacks. See openPlan.
var furtherHeaders = []vocabulary.Column{
	{Name: planfile.SalePrice, Names: vocabulary.FurtherSalePriceNames},
	{Name: itemNumber, Names: vocabulary.FurtherItemNumberNames},
	{Name: remark, Names: vocabulary.PlanRemarkNames},
}

func codeNames(field string) string { return vocabulary.NamesOf(vocabulary.Codes, field) }

func productNames(field string) string { return vocabulary.NamesOf(vocabulary.Products, field) }

// subjectOf returns the field or subject that a shop's header names, or "".
func subjectOf(header string) string {
	return cmp.Or(commonSubjectOf(header), subjectIn(furtherHeaders, header))
}

// commonSubjectOf is subjectOf without furtherHeaders.
func commonSubjectOf(header string) string {
	subject := subjectIn(shopHeaders, header)

	if _, _, isInCents := codefile.ColumnUnit(header); subject == "" && !isInCents && planfile.GuessType(header) == planfile.PercentOff {
		return planfile.Value
	}

	return subject
}

func subjectIn(table []vocabulary.Column, header string) string {
	name, _, isInCents := codefile.ColumnUnit(header)
	folded := spelling.Fold(name)

	for _, words := range table {
		if vocabulary.IsName(words.Names, folded) && (!isInCents || slices.Contains(amountSubjects, words.Name)) {
			return words.Name
		}
	}

	return ""
}

// typeOfHeader returns the type that a header such as "Discount %" or "Discount (EUR)" states, or "".
func typeOfHeader(header string) string {
	switch _, unit, isInCents := codefile.ColumnUnit(header); {
	case unit == "" && !isInCents:
		return planfile.GuessType(header)
	case unit == "%":
		return planfile.PercentOff
	}

	return planfile.AmountOff
}

// detectPlanColumns returns the fields of the headers in Scrip's own layout, or in WooCommerce's.
func detectPlanColumns(header []string) []string {
	if fields := wooCommerceColumns(header); fields != nil {
		return fields
	}

	fields := make([]string, len(header))

	for i, name := range header {
		fields[i] = planfile.ColumnOf(name)
		if slices.Contains(planfile.ResultColumns(), fields[i]) {
			fields[i] = ignore
		}
	}

	return fields
}

func isPlanHeader(cells []string) bool {
	known := slices.DeleteFunc(detectPlanColumns(cells), func(field string) bool { return field == "" })

	return len(known) > 1 && slices.Contains(known, planfile.ID)
}

func isCommonShopHeader(cells []string) bool { return namesPrices(cells, commonSubjectOf) }

func isShopHeader(cells []string) bool { return namesPrices(cells, subjectOf) }

// namesPrices requires a discount, which sets a price list apart from a sheet with the catalog.
func namesPrices(cells []string, subjectOf func(header string) string) bool {
	var hasKey, hasValue bool

	for _, cell := range cells {
		switch cmp.Or(planfile.ColumnOf(cell), subjectOf(strings.TrimSpace(cell))) {
		case planfile.ID, planfile.Products, planfile.Collections, itemNumber, itemBarcode, itemList:
			hasKey = true
		case planfile.Value, planfile.SalePrice:
			hasValue = true
		}
	}

	return hasKey && hasValue
}

// statedFields returns the field that each column has by Scrip's own layout or by the mapping.
func (t *Talk) statedFields() []string {
	fields := detectPlanColumns(t.names)
	for i, name := range t.names {
		fields[i] = cmp.Or(t.resolve(name, fields[i]), fields[i])
	}

	return fields
}
