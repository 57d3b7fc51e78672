package codefile

import (
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Handwritten headers: Balance (EUR), Discount %, Gift card number. Their meaning depends on the
// other columns: Amount is the code's value unless another column is.

// plainHeader strips a unit, format hint or footnote mark, as in "Balance (EUR)" or "Valid until
// (dd.mm.yyyy)*". The unit is returned verbatim.
func plainHeader(header string) (name, unit string) {
	name = strings.TrimRightFunc(header, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("*¹²³:", c) })
	if open := strings.LastIndexAny(name, "(["); open > 0 && strings.ContainsAny(name[len(name)-1:], ")]") {
		inside := strings.TrimSpace(name[open+1 : len(name)-1])
		switch unit = unitOf(inside); {
		case unit != "", vocabulary.Has(vocabulary.RemarkWords, spelling.Fold(inside)), strings.Trim(spelling.Fold(inside), "ymdtjag") == "":
			name = name[:open]
		case strings.HasSuffix(strings.TrimRight(name[:open], " "), "\n") && columnname.OfHeader(name[:open], false).Name == "code": // a remark in a line of its own
			name = name[:open]
		default: // "Limit (per customer)" is a different column
			return header, ""
		}
	} else if at := strings.LastIndexFunc(name, unicode.IsSpace); at > 0 {
		if unit = unitOf(strings.TrimSpace(name[at:])); unit != "" {
			name = strings.TrimSuffix(strings.TrimSuffix(strings.TrimSpace(name[:at]), " in"), " en")
		}
	} else if at := strings.LastIndexByte(name, '_'); at > 0 { // balance_eur
		if unit = unitOf(name[at+1:]); unit != "" {
			name = name[:at]
		}
	}
	return strings.TrimSpace(name), unit
}

// unitOf returns text if it is % or a currency (EUR, €, Ft, kr), and "" otherwise.
func unitOf(text string) string {
	if text == "%" || currenciesOf(text) != "" && (text == strings.ToUpper(text) || !vocabulary.Has(spelling.WordsLikeCurrencies, strings.ToLower(text))) {
		return text
	}
	return ""
}

// isAmountColumn reports whether a column can have a currency or % as its unit.
func isAmountColumn(name, folded string) bool {
	return vocabulary.Has(" value discount gift_amount gift_balance discount_amount_limit redeemed_amount minimum_order_amount maximum_order_amount ", name) ||
		vocabulary.IsName(vocabulary.AmountNames, folded) || vocabulary.IsName(vocabulary.DiscountNames, folded)
}

// inferCodeColumn finds the code column when none has a standard name, or returns -1.
func (v *VoucherCSV) inferCodeColumn() int {
	called := func(names string) int {
		return slices.IndexFunc(v.columns, func(c csvColumn) bool { return vocabulary.IsName(names, spelling.Fold(c.plain)) })
	}
	at := called(vocabulary.CodeNames)
	if at < 0 {
		at = slices.IndexFunc(v.columns, func(c csvColumn) bool { return isCodeNumberHeader(vocabulary.Words(c.plain)) })
	}
	if at < 0 && !slices.ContainsFunc(v.columns, func(c csvColumn) bool {
		return slices.ContainsFunc(vocabulary.Words(c.header), func(word string) bool { return vocabulary.Has(vocabulary.NumberWords, word) })
	}) {
		at = called(vocabulary.CardNames)
	}
	if at < 0 && v.has(" gift_balance ") { // a POS export of card numbers and balances
		at = called(vocabulary.NumberNames)
	}
	if at >= 0 {
		c := &v.columns[at]
		c.name, c.set, c.needed = "code", setterOf("code"), false
	}
	return at
}

// isCardName reports whether the code header suggests cards or certificates, which can be partially
// spent.
func isCardName(name string) bool {
	return vocabulary.IsName(vocabulary.CardNumberNames, spelling.Fold(name)) || slices.ContainsFunc(vocabulary.Words(name), func(word string) bool { return vocabulary.IsName(vocabulary.CardWords, word) })
}

func isGiftName(name string) bool {
	return vocabulary.IsName(vocabulary.GiftCardNames, spelling.Fold(name)) || slices.Contains(vocabulary.Words(name), "gift")
}

// isCodeNumberHeader matches headers such as "Gift voucher no."
func isCodeNumberHeader(tokens []string) bool {
	thing, number := false, false
	for _, word := range tokens {
		isThing, isNumber := vocabulary.Has(vocabulary.CodeThingWords, word), vocabulary.Has(vocabulary.CodeNumberWords, word)
		if !isThing && !isNumber {
			return false
		}
		thing, number = thing || isThing, number || isNumber
	}
	return thing && number
}

// resolveHeader maps columns whose meaning depends on the others.
func (v *VoucherCSV) resolveHeader() {
	is := func(names ...string) func(csvColumn) bool {
		return func(c csvColumn) bool { return slices.Contains(names, c.name) }
	}
	if v.code < 0 {
		v.code = v.inferCodeColumn()
	}
	if v.analyzer.Type == "" && v.code >= 0 && !slices.ContainsFunc(v.columns, is("discount", "discount_type", "type", "voucher_type")) {
		if isGiftName(v.columns[v.code].plain) {
			v.analyzer.Type = wire.VoucherGift // the value is a balance
		}
		v.analyzer.cardFile = isCardName(v.columns[v.code].plain)
	}
	v.resolvePIN()
	v.resolveRemaining()
	if at := slices.IndexFunc(v.columns, func(c csvColumn) bool { return c.mapped && c.name == "spent" }); at >= 0 {
		v.columns[at].set = csvSpentOf(v.has(" gift_balance "))
	}
	v.resolveLoyaltyColumns(slices.ContainsFunc(v.columns, is("value", "discount", "discount_type", "gift_amount", "gift_balance", "loyalty_points", "loyalty_balance")))
	if uses := slices.IndexFunc(v.columns, is("spent")); uses >= 0 && slices.ContainsFunc(v.columns, is("redemption_quantity", "redemption_per_customer", "once_per_customer", "single_use", "uses_left")) && v.analyzer.Type != wire.VoucherGift &&
		!slices.ContainsFunc(v.columns, is("redeemed_quantity", "gift_balance", "gift_amount", "loyalty_balance", "loyalty_points")) {
		c := &v.columns[uses] // next to a usage limit
		c.name, c.set, c.needed, c.spends = "redeemed_quantity", setterOf("redeemed_quantity"), false, true
	}
	if slices.ContainsFunc(v.columns, func(c csvColumn) bool { return !c.mapped && is("value", "gift_amount")(c) }) {
		return
	}
	v.inferValueColumn()
}

// inferValueColumn finds the value column when none has that name. Percentages and amounts may have
// separate columns.
func (v *VoucherCSV) inferValueColumn() {
	// On its own, "amount" may be a usage count.
	ofMoney := v.analyzer.Type == wire.VoucherGift || slices.ContainsFunc(v.columns, func(c csvColumn) bool {
		return slices.Contains([]string{"discount_type", "type", "unit", "voucher_type", "gift_balance"}, c.name)
	})
	var first *csvColumn
	for i := range v.columns {
		c := &v.columns[i]
		folded := spelling.Fold(c.plain)
		isAmount, isDiscount := vocabulary.IsName(vocabulary.AmountNames, folded), c.name == "discount" || vocabulary.IsName(vocabulary.DiscountNames, folded)
		if !(isAmount && ofMoney) && (!isDiscount || v.analyzer.Type == wire.VoucherGift || v.analyzer.Type == wire.VoucherLoyalty) ||
			first != nil && !(vocabulary.Has(vocabulary.EitherNames, folded) && vocabulary.Has(vocabulary.EitherNames, spelling.Fold(first.plain))) {
			continue
		}
		if isDiscount && (strings.HasPrefix(folded, "percent") || slices.ContainsFunc(vocabulary.Words(c.header), func(word string) bool { return vocabulary.Has(vocabulary.PercentWords, word) })) {
			c.unit = "%"
		}
		c.name, c.needed, c.set = "value", false, csvValue
		if isDiscount {
			c.set = csvValueOrDiscount
		}
		if first != nil {
			c.set, first.set = csvEither, csvEither
			return
		}
		first = c
	}
}

func csvValueOrDiscount(row *csvRow, cell string) *wire.FieldError {
	if strings.HasPrefix(strings.TrimSpace(cell), "{") {
		return csvDiscount(row, cell)
	}
	return csvValue(row, cell)
}

// csvEither parses one of two mutually exclusive discount columns.
func csvEither(row *csvRow, cell string) *wire.FieldError {
	if f, problem := parseNumeral(cell); spelling.IsPlaceholder(cell) || problem == "" && f.point.digits == 0 && f.comma.digits == 0 {
		return nil
	}
	if row.value != "" && !row.column.fromFix {
		return fieldErr(wire.KeyInvalidPayload, "", "is %q, but another column has %q: a code can have only one discount", spelling.Truncate(cell), spelling.Truncate(row.value))
	}
	return csvValue(row, cell)
}

// customerImportHint returns a hint if the header looks like a customer file.
func customerImportHint(header []string) string {
	if slices.ContainsFunc(header, func(name string) bool {
		return spelling.Fold(name) == "email" || vocabulary.Has(vocabulary.NamesOf(vocabulary.Customers, "email"), spelling.Fold(name))
	}) {
		return ". To import customers, use scrip customers import"
	}
	return ""
}

const (
	// tierColumn is imported as metadata except for loyalty cards.
	tierColumn = "tier"
)

// resolveLoyaltyColumns maps loyalty card columns. The argument reports whether another column holds the
// codes' value.
func (v *VoucherCSV) resolveLoyaltyColumns(valued bool) {
	for i := range v.columns {
		c := &v.columns[i]
		if c.name != "" {
			continue
		}
		switch folded := spelling.Fold(c.plain); {
		case c.set == nil && vocabulary.IsName(vocabulary.TierNames, folded):
			c.name = tierColumn
		case vocabulary.IsName(vocabulary.PointNames, folded) && !valued && (v.analyzer.Type == "" || v.analyzer.Type == wire.VoucherLoyalty):
			c.name, c.set, c.needed, valued = "loyalty_balance", setterOf("loyalty_balance"), false, true
		}
	}
}

func formatHeaders(header []string) string {
	const limit = 12
	var names []string
	for _, name := range header[:min(len(header), limit)] {
		names = append(names, spelling.Truncate(name))
	}
	if len(header) > limit {
		names = append(names, "…")
	}
	return strings.Join(names, ", ")
}
