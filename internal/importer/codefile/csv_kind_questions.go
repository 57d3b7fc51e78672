package codefile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Files that mix cards and discounts: questions about unrecognized type names, and columns used by
// only some types.

const (
	// unknownTypesMax limits the type questions per file.
	unknownTypesMax = 24
	// shippingUnit is the built-in shipping product.
	shippingUnit = "prod_5h1pp1ng"
)

// unknownType is a cell that may hold an unrecognized type name.
type unknownType struct {
	column *csvColumn
	cell   string
}

type unknownTypeStats struct {
	unknownType
	gapStats
}

// kindOf returns the answer for a type cell, or "".
func (a *analyzer) kindOf(c *csvColumn, cell string) string {
	if a == nil {
		return ""
	}
	for _, m := range a.Kinds {
		if m.Column == c.header && slices.Contains(m.Works, CellValue(spelling.Truncate(strings.TrimSpace(cell)))) {
			return m.Means
		}
	}
	return ""
}

// applyKind applies a type cell that is answered or needs no question, and reports whether it did.
func (v *VoucherCSV) applyKind(row *csvRow, c *csvColumn, cell string, cells []string) bool {
	means := row.analyzer.kindOf(c, cell)
	if means == "" && v.shipsFree(c, cell, cells) {
		means = wire.MeansShipping
	}
	switch means {
	case "":
		return false
	case wire.MeansSkip:
		row.skipReason = skipMessage(c, cell)
	case wire.MeansNote:
		row.metadata = append(row.metadata, csvMember{c.key, cell})
	default:
		row.kind = means
	}
	return true
}

// shipsFree reports whether the type is exactly "free shipping" and the row has no amount, which
// could be a cap or another discount.
func (v *VoucherCSV) shipsFree(c *csvColumn, cell string, cells []string) bool {
	if v.analyzer == nil || !c.isTypeColumn() || !strings.ContainsAny(cell, " _-") || strings.ContainsAny(cell, digits) {
		return false
	}
	tokens := vocabulary.Words(cell)
	isFree := func(word string) bool { return vocabulary.IsName(vocabulary.FreeWords, word) }
	if len(tokens) != 2 || !slices.ContainsFunc(tokens, isFree) || !mentionsShipping(cell) {
		return false
	}
	for i, other := range cells[:min(len(cells), len(v.columns))] {
		if vocabulary.Has(" value discount gift_amount gift_balance ", v.columns[i].name) && strings.Trim(other, "0.,- ") != "" {
			return false
		}
	}
	return true
}

func (c *csvColumn) isTypeColumn() bool {
	return c.name == "voucher_type" || c.name == "type" || c.name == "discount_type" || c.name == "unit"
}

func skipMessage(c *csvColumn, cell string) string {
	return fmt.Sprintf("%s is %q, so the row is skipped, based on your answer", c.header, spelling.Truncate(cell))
}

// recordUnparsed records a cell that failed to parse.
func (row *csvRow) recordUnparsed(c *csvColumn, cell string) {
	row.invalidBalance = row.invalidBalance || c.name == "gift_balance"
	if c.isTypeColumn() && CellValue(cell) != "" && row.unknownType.column == nil {
		row.unknownType = unknownType{c, cell}
	}
}

func (v *VoucherCSV) recordUnknownType(s unknownType) {
	if s.column == nil || v.analyzer == nil {
		return
	}
	s.cell = spelling.Truncate(strings.TrimSpace(s.cell))
	at := slices.IndexFunc(v.unknownTypes, func(o unknownTypeStats) bool { return o.column == s.column && strings.EqualFold(o.cell, s.cell) })
	if at < 0 && len(v.unknownTypes) < unknownTypesMax {
		at, v.unknownTypes = len(v.unknownTypes), append(v.unknownTypes, unknownTypeStats{unknownType: unknownType{s.column, strings.Clone(s.cell)}})
	}
	if at >= 0 {
		if s.cell == wire.DiscountFixed { // the only spelling that is imported without an answer
			v.unknownTypes[at].cell = wire.DiscountFixed
		}
		v.unknownTypes[at].add(v)
	}
}

// recordUncorrectedTypes calls recordUnknownType for the uncorrected cells. Otherwise a correction could
// remove a question that the request answers, which would reject the file.
func (v *VoucherCSV) recordUncorrectedTypes(cells []string) {
	row := csvRow{out: new(wire.VoucherImport), zone: v.zone, analyzer: v.analyzer}
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		c := &v.columns[i]
		if row.column = c; !vocabulary.Has(" value voucher_type type discount_type unit ", c.name) || strings.TrimSpace(cell) == "" || v.applyKind(&row, c, cell, cells) {
			continue
		}
		if cell = FromSheet(cell); c.set(&row, cell) != nil {
			row.recordUnparsed(c, cell)
		}
	}
	v.recordUnknownType(row.unknownType)
}

// kindQuestions returns questions about unrecognized types. A generic column raises them only if it
// holds other rows' types or POS abbreviations.
func (v *VoucherCSV) kindQuestions() (all []Doubt) {
	const shortMax = 3
	for _, s := range v.unknownTypes {
		meanings := []string{wire.MeansCard, wire.MeansDiscount, wire.MeansPercent, wire.MeansAmount, wire.MeansShipping, wire.MeansNote, wire.MeansSkip}
		switch short := len(s.cell) <= shortMax && strings.ToLower(s.cell) != s.cell && strings.ToUpper(s.cell) == s.cell; {
		case s.cell == wire.DiscountFixed && s.column.name != "unit":
			if v.usesAPITypes() {
				continue
			}
			meanings = append(meanings, wire.MeansFixedPrice)
		case s.column.name == "value":
			meanings = []string{wire.MeansShipping, wire.MeansSkip}
		case s.column.name == "unit" && !s.column.hasTypeNames && !short && !mentionsShipping(s.cell) && !mentionsProducts(s.cell):
			continue
		}
		d := Doubt{Kind: wire.QuestionKind, Column: s.column.header, Cell: s.cell, Rows: s.rows, Values: s.first, Costly: slices.Contains(meanings, wire.MeansFixedPrice)}
		for _, means := range meanings {
			d.Ways = append(d.Ways, wire.ImportChoice{Means: means, Value: s.cell})
		}
		all = append(all, d)
	}
	return all
}

// usesAPITypes reports whether the file has the layout of Scrip or Voucherify, where FIXED sets the
// price of the order.
func (v *VoucherCSV) usesAPITypes() bool {
	hasHeader := func(name string) bool {
		return slices.ContainsFunc(v.columns, func(c csvColumn) bool { return spelling.Fold(c.header) == name })
	}
	return v.export || v.paths || hasHeader("vouchertype") && hasHeader("discounttype")
}

func mentionsShipping(cell string) bool {
	return !strings.ContainsAny(cell, digits) && slices.ContainsFunc(vocabulary.Words(cell), func(word string) bool { return vocabulary.IsName(vocabulary.ShippingWords, word) })
}

func mentionsProducts(cell string) bool {
	return slices.ContainsFunc(vocabulary.Words(cell), func(word string) bool { return vocabulary.IsName(vocabulary.ProductKinds, word) })
}

// mergeValueColumns makes the value columns alternatives if the user mapped one of them.
func (v *VoucherCSV) mergeValueColumns() {
	if !slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.mapped && c.name == "value" }) {
		return
	}
	for i := range v.columns {
		if c := &v.columns[i]; c.name == "value" {
			c.set, c.duplicateOf = csvEither, -1
		}
	}
}

// applyAnswers applies the answers about the row's type and columns, before amounts are resolved.
func (v *VoucherCSV) applyAnswers(row *csvRow) {
	if v.analyzer == nil || row.kind == "" && row.freeItem == nil && len(v.analyzer.Meanings) == 0 {
		return
	}
	switch row.kind {
	case wire.MeansCard:
		row.out.Type = wire.VoucherGift
	case wire.MeansDiscount:
		row.out.Type = wire.VoucherDiscount
	case wire.MeansPercent:
		row.out.Type, row.discountType = wire.VoucherDiscount, wire.DiscountPercent
	case wire.MeansAmount:
		row.out.Type, row.discountType = wire.VoucherDiscount, wire.DiscountAmount
	case wire.MeansShipping:
		row.freeItem = cmp.Or(row.freeItem, freeUnit(shippingUnit))
	}
	if row.freeItem != nil {
		row.out.Type, row.discountType, row.value, row.money = wire.VoucherDiscount, "", "", slices.DeleteFunc(row.money, isCardAmount)
		row.discount = row.freeItem
	}
	row.inWords = row.inWords || row.kind != ""
	if row.out.Type == wire.VoucherDiscount || row.out.Type == "" && row.value != "" && (row.valueColumn.isDiscount() || row.valueColumn.unit == "%") {
		row.withoutCard()
	}
	if r := &row.out.Redemption; (r.PerCustomer.Set || row.once.Value) &&
		slices.ContainsFunc(v.columns, func(c csvColumn) bool {
			return c.mapped && vocabulary.Has(" redemption_quantity redemption_per_customer once_per_customer ", c.name)
		}) {
		row.anonymousUses = true // mapping the column accepts that past users are unknown
	}
}

func isCardAmount(m csvMoney) bool {
	return m.column.name == "gift_amount" || m.column.name == "gift_balance"
}

// withoutCard reinterprets card columns in a discount row, where POS systems write 0.00 or the
// amount off.
func (row *csvRow) withoutCard() {
	row.money = slices.DeleteFunc(row.money, func(m csvMoney) bool {
		return isCardAmount(m) && m.figure.point.digits == 0 && m.figure.comma.digits == 0 && (row.out.Type != "" || m.column.name == "gift_amount")
	})
	at := slices.IndexFunc(row.money, isCardAmount)
	if at < 0 || row.out.Type == "" || row.discount != nil {
		return
	}
	switch first := row.money[at]; {
	case row.value != "" && row.valueColumn.fromFix:
	case row.value != "" && first.column.name == "gift_balance" && !first.figure.hasSeparator && first.figure.currency == "" && first.cell != row.value && !row.usesLeft.Set:
		// "Left" is a balance for cards and a count for discounts
		row.usesLeft, row.inPhrase = wire.Some(first.figure.point.digits), true
		row.money = slices.Delete(row.money, at, at+1)
		return
	case row.value != "", slices.ContainsFunc(row.money, func(m csvMoney) bool { return isCardAmount(m) && m.cell != first.cell }):
		return // conflicting values, rejected later
	default:
		if row.value, row.valueColumn, row.inWords = first.cell, first.column, true; row.discountType == "" {
			row.discountType = wire.DiscountAmount
		}
	}
	row.money = slices.DeleteFunc(row.money, isCardAmount)
}

// checkExcessBalance handles a balance above the initial value. If the user mapped either column, it counts
// as a top-up.
func (v *VoucherCSV) checkExcessBalance(row *csvRow) string {
	g := row.out.Gift
	if g == nil || v.analyzer == nil || !g.Amount.Set || g.Balance.Or(0) <= g.Amount.Value || !v.analyzer.Answered() {
		return ""
	}
	if slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.mapped && vocabulary.Has(" gift_balance gift_amount ", c.name) }) {
		g.Amount = g.Balance
		return ""
	}
	currency := row.currencyOf()
	return wire.PrefixField(v.Header("gift_balance"), fieldErr(wire.KeyInvalidPayload, "", "would be %s of %s: set %s to the total ever loaded onto the card",
		wire.Money(g.Balance.Value, currency), wire.Money(g.Amount.Value, currency), "gift_amount")).Error()
}

// withoutWords strips leading words found in either list, and reports whether any was in the first.
func withoutWords(text, list, besides string) (rest string, found bool) {
	for {
		word, after, more := strings.Cut(strings.TrimLeft(text, " ("), " ")
		folded := spelling.Fold(word)
		if !more || !vocabulary.IsName(list, folded) && !vocabulary.IsName(besides, folded) {
			return text, found
		}
		text, found = after, found || vocabulary.IsName(list, folded)
	}
}

// IsLimit reports whether cell can be a usage limit: 100, once, unlimited, 1 per customer.
func IsLimit(cell string) bool {
	return isNoLimit(cell) || (&csvRow{out: new(wire.VoucherImport)}).parseLimitPhrase(cell)
}
