package codefile

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Lenient parsing of cells written by people and spreadsheets. It applies only when csvRow.analyzer is
// set; jobs started by earlier versions keep strict parsing.

// csvMoney is an amount whose unit and currency are resolved after the whole row is read.
type csvMoney struct {
	column *csvColumn
	cell   string
	figure numeral
	at     func(*csvRow) *wire.Opt[int64]
}

func csvMoneyIn(at func(*csvRow) *wire.Opt[int64]) func(*csvRow, string) *wire.FieldError {
	legacy := csvAmount(at)
	return func(row *csvRow, cell string) *wire.FieldError {
		if row.analyzer == nil {
			return legacy(row, cell)
		}
		zero := isZeroAsDash(cell) || isZeroInCurrency(cell)
		if row.column.name == "gift_balance" && (zero || row.hasNothingLeft(cell)) {
			*at(row), row.dashed = wire.Some[int64](0), true
			return nil
		}
		if zero || spelling.IsPlaceholder(cell) || vocabulary.Has(optionalAmountColumns, row.column.name) && isNoBound(cell) {
			return nil
		}
		if row.column.name == "minimum_order_amount" {
			cell, _ = withoutWords(cell, vocabulary.LeastWords, "")
		}
		f, problem := parseNumeral(cell)
		// POS systems also put discounts in this column
		if problem == msgNegative && row.column.name == "gift_amount" && row.value == "" {
			if _, minus := withoutMinus(cell); minus {
				return csvValue(row, cell)
			}
		}
		if problem != "" {
			return cellError(cell, problem)
		}
		if f.currency == "" && row.column.unit != "%" {
			f.currency = row.column.unit
		}
		f.cents, f.major = row.column.cents, row.column.fromFix
		row.money = append(row.money, csvMoney{row.column, cell, f, at})
		return nil
	}
}

func cellError(cell, problem string) *wire.FieldError {
	return fieldErr(wire.KeyInvalidPayload, "", "is %q, which %s", spelling.Truncate(cell), problem)
}

// count parses a non-monetary integer.
func (row *csvRow) count(cell string) (int64, *wire.FieldError) {
	if row.analyzer == nil {
		return wire.ParseNonNegative(cell, 0)
	}
	f, problem := parseNumeral(cell)
	if problem != "" {
		return 0, cellError(cell, problem)
	}
	if row.analyzer.analyzing {
		row.analyzer.observeNumber(&f, row.column.header, cell, row.line, false)
	}
	return row.analyzer.count(&f, cell)
}

func (a *analyzer) count(f *numeral, cell string) (int64, *wire.FieldError) {
	d, ok := a.decimal(f)
	if !ok && f.point.places == 0 { // 1,000 is a thousand, but some programs write one as 1.000
		d, ok = f.point, true
	}
	v, whole := d.scaled(0)
	if !ok || !whole || f.currency != "" || f.percent {
		return 0, cellError(cell, "must be a whole number like 1250")
	}
	return v, nil
}

// resolveAmounts converts the row's amounts to minor units.
func (row *csvRow) resolveAmounts() (bad *wire.FieldError) {
	if row.analyzer == nil {
		return nil
	}
	currency := row.currencyOf()
	for i := range row.money {
		m := &row.money[i]
		m.column.recordCurrency(currency)
		m.figure.applyCurrency(currency)
		if row.analyzer.analyzing {
			row.analyzer.observeAmount(&m.figure, m.column, m.cell, row.line, currency)
		}
		v, problem := row.analyzer.money(&m.figure, currency)
		if vocabulary.Has(" minimum_order_amount maximum_order_amount ", m.column.name) && row.isForeign(&m.figure, currency) {
			problem = "is not in " + row.analyzer.Currency + ", the currency of order conditions: convert or remove it"
		}
		if problem != "" && bad == nil {
			bad = wire.PrefixField(m.column.header, cellError(m.cell, problem))
		}
		*m.at(row) = wire.Some(v)
	}
	if row.value != "" && bad == nil {
		bad = row.resolveValue(currency)
	}
	return bad
}

// isForeign reports whether an amount is not in the campaign's or project's currency.
func (row *csvRow) isForeign(f *numeral, currency string) bool {
	if f.point.digits == 0 && f.comma.digits == 0 || f.currency != "" && currenciesOf(f.currency) == "" {
		return false
	}
	return currency != row.analyzer.Currency || f.currency != "" && !vocabulary.Has(currenciesOf(f.currency), row.analyzer.Currency)
}

func (c *csvColumn) recordCurrency(currency string) {
	if c.currency == "" {
		c.currency = currency
	}
}

// currencyOf returns the row's currency, which may be written next to an amount.
func (row *csvRow) currencyOf() string {
	if row.gift.Currency != "" {
		return row.gift.Currency
	}
	sign := ""
	for i := range row.money {
		if m := &row.money[i]; m.figure.currency != "" && (m.column.name == "gift_balance" || m.column.name == "gift_amount") {
			sign = m.figure.currency
		}
	}
	if _, plain := spelling.PlainDigits([]byte(row.value)); row.value != "" && !plain && sign == "" {
		f, _ := parseNumeral(row.value) // errors are reported when the value is parsed
		if sign = f.currency; sign == "" && !f.percent && row.valueColumn.unit != "%" {
			sign = row.valueColumn.unit
		}
	}
	if sign == "" {
		sign = row.unit
	}
	if only := currenciesOf(sign); len(only) == 3 && only != row.analyzer.Currency {
		row.gift.Currency = only
		return only
	}
	return row.analyzer.Currency
}

// digits is exponent with a one-entry cache.
func (a *analyzer) digits(currency string) int {
	if a.exponentCache.currency != currency || currency == "" {
		a.exponentCache.currency, a.exponentCache.digits = currency, exponent(currency)
	}
	return a.exponentCache.digits
}

func exponent(currency string) int {
	c, _ := money.ParseCurrency(currency) // the zero currency has exponent 0
	return c.Exponent()
}

// money converts f to minor units.
func (a *analyzer) money(f *numeral, currency string) (v int64, problem string) {
	if f.percent {
		return 0, "is not a valid amount"
	}
	if f.currency != "" {
		switch all := currenciesOf(f.currency); {
		case all == "" && datetext.MonthOf(strings.ToLower(strings.Trim(f.currency, ".- "))) > 0:
			return 0, "is a date, probably converted by a spreadsheet from a value like 12.50: enter the original number"
		case all == "":
			return 0, "has an unrecognized currency: use a currency code, such as " + cmp.Or(currency, "EUR")
		case currency != "" && !vocabulary.Has(all, currency):
			return 0, "is not in " + currency + ": convert it to " + currency + ", or set the card's currency in the column currency"
		}
	}
	d, ok := a.decimal(f)
	if !ok {
		return 0, "has an ambiguous separator: remove thousands separators"
	}
	major := (f.major || a.Amounts == wire.AmountsMajor && !f.cents) && !f.hasMinorSymbol()
	if major {
		v, ok = d.scaled(a.digits(currency))
	} else {
		v, ok = a.toMinorUnits(d, currency)
	}
	if !ok && major {
		return 0, fmt.Sprintf("has more decimals than %s allows, or is too large", currency)
	} else if !ok {
		return 0, "is not a whole number in minor units of " + currency
	}
	return v, ""
}

// resolveValue parses the value column as an amount, a percentage, points or a unit count.
func (row *csvRow) resolveValue(currency string) *wire.FieldError {
	f, problem := parseNumeral(row.value)
	switch {
	case isInWords(row.value, &f, problem):
		problem = msgNonNumericValue
	case row.isOverdrawn(&f):
		problem = msgNegative
	}
	if problem != "" {
		return wire.PrefixField(row.valueColumn.header, cellError(cmp.Or(row.negative, row.value), problem))
	}
	u, kind := row.analyzer, row.out.Type
	if kind == "" && row.discountType == "" && row.gift.Balance.Set && !f.percent && !(row.dashed && row.looksLikeDiscount()) {
		kind = wire.VoucherGift // the value is the initial balance
	}
	if kind == "" && row.discountType == "" {
		if kind = u.Type; kind == "" && row.isCardValue(&f) {
			kind = wire.VoucherGift
		}
	}
	if kind == wire.VoucherDiscount || kind == "" {
		row.inferred = kind == "" && row.discountType == "" && f.currency != ""
		row.implyDiscount(&f)
	}
	if f.currency == "" && !f.percent && row.valueColumn.unit != "%" {
		f.currency = row.valueColumn.unit
	}
	if f.currency == "" && !f.percent && row.discountType != wire.DiscountPercent {
		f.currency = row.unit
	}
	if row.discountType == "" && (kind == wire.VoucherDiscount || kind == "") {
		return wire.PrefixField(row.valueColumn.header, fieldErr(wire.KeyInvalidPayload, "", "is %q, without a unit: write 10 %% or 10 %s, or rename the column to gift_amount for gift cards", spelling.Truncate(row.value), cmp.Or(currency, "EUR")))
	}
	f.applyCurrency(currency)
	f.cents, f.major, f.handwritten = row.valueColumn.cents, row.valueColumn.fromFix, row.inWords || row.negative != ""
	var bad *wire.FieldError
	switch {
	case kind == wire.VoucherLoyalty, kind != wire.VoucherGift && row.discountType == wire.DiscountUnit:
		row.parsedValue, bad = u.count(&f, row.value)
	case kind != wire.VoucherGift && row.discountType == wire.DiscountPercent:
		row.parsedValue, problem = u.percent(&f, row.valueColumn.header, row.value, row.line)
	default:
		row.valueColumn.recordCurrency(currency)
		if u.analyzing {
			u.observeAmount(&f, row.valueColumn, row.value, row.line, currency)
		}
		row.parsedValue, problem = u.money(&f, currency)
	}
	if problem != "" {
		bad = cellError(row.value, problem)
	}
	if kind == wire.VoucherGift || kind == wire.VoucherLoyalty {
		row.out.Type = kind // inherited from the campaign
	}
	return wire.PrefixField(row.valueColumn.header, bad)
}

// implyDiscount infers the discount type from the value's symbol or the campaign.
func (row *csvRow) implyDiscount(f *numeral) {
	switch {
	case row.discountType != "":
	case f.percent, row.valueColumn.unit == "%" && (f.currency == "" || !row.valueColumn.mapped):
		row.discountType = wire.DiscountPercent
	case f.currency != "", vocabulary.Has(vocabulary.AmountOffNames, spelling.Fold(row.valueColumn.plain)):
		row.discountType = wire.DiscountAmount
	default:
		row.discountType = row.analyzer.Discount
	}
}

// percent converts f to basis points.
func (a *analyzer) percent(f *numeral, column, cell string, line int) (v int64, problem string) {
	if f.currency != "" && currenciesOf(f.currency) == "" {
		return 0, "contains non-numeric characters"
	}
	if f.currency != "" {
		return 0, "is an amount, but the discount is a percentage"
	}
	if a.analyzing {
		a.observeNumber(f, column, cell, line, false)
	}
	d, ok := a.decimal(f)
	if !ok { // a percentage has no thousands separator
		if d = f.point; d.places == 0 {
			d = f.comma
		}
	}
	v, ok = d.scaled(2)
	if !ok {
		return 0, "has more than two decimals"
	}
	if a.analyzing && v > 0 && !f.percent {
		if v < 100 {
			a.amounts.small.note(column, cell, line)
		} else if v > 100 { // 1 may be 100 %
			a.amounts.large = true
		}
	}
	return v, ""
}

func csvValue(row *csvRow, cell string) *wire.FieldError {
	if row.valueColumn = row.column; row.analyzer != nil && !row.column.fromFix && mentionsShipping(cell) {
		row.unknownType = unknownType{row.column, cell}
	}
	if rest, minus := withoutMinus(cell); row.analyzer != nil {
		if row.negative = ""; minus {
			row.negative = cell
		}
		cell = rest
	}
	return csvText(wire.IDBytesMax, func(r *csvRow) *string { return &r.value })(row, row.withoutTerms(cell))
}

func (row *csvRow) numericValue(scale int) (int64, *wire.FieldError) {
	if row.analyzer == nil {
		return wire.ParseNonNegative(row.value, scale)
	}
	return row.parsedValue, nil
}

func (row *csvRow) flag(cell string, at func(*csvRow) *wire.Opt[bool]) *wire.FieldError {
	flag, ok := cell == "true", cell == "true" || cell == "false"
	if !ok {
		flag, ok = spelling.YesNo(cell)
	}
	switch {
	case ok:
		*at(row) = wire.Some(flag)
	case !spelling.IsPlaceholder(cell):
		return cellError(cell, "must be true or false")
	}
	return nil
}

// status parses a status cell.
func (row *csvRow) status(cell string) *wire.FieldError {
	word := strings.ToLower(strings.TrimSpace(cell))
	switch {
	case vocabulary.Has(vocabulary.WorkingStates, word), spelling.IsPlaceholder(cell), vocabulary.Has(vocabulary.InUseStates, spelling.Fold(cell)):
	case vocabulary.Has(vocabulary.PartlyUsedStates, spelling.Fold(cell)):
		row.usedPart = cell
	case vocabulary.Has(vocabulary.UsedStates, spelling.Fold(cell)):
		row.usedUp = cell
	case vocabulary.Has(vocabulary.EndedStates, word), word == "0":
		row.disabled = true
	case vocabulary.Has(vocabulary.NotYetStates, spelling.Fold(cell)):
		row.notYet = true
	case vocabulary.Has(vocabulary.MovedStates, word):
		return cellError(cell, "indicates that the balance or uses were transferred to another card: remove the row")
	default:
		return cellError(cell, "is not recognized: use true or false in the column active")
	}
	return nil
}

// agree reports whether cells of duplicate columns have the same value.
func (v *VoucherCSV) agree(a, b string) bool {
	a, b = strings.TrimSpace(a), strings.TrimSpace(b)
	if strings.EqualFold(a, b) {
		return true
	}
	if v.analyzer == nil {
		return false
	}
	x, problem := parseNumeral(a)
	y, also := parseNumeral(b)
	return problem == "" && also == "" && x.point.ok == y.point.ok && x.comma.ok == y.comma.ok && (!x.point.ok || x.point.same(y.point)) && (!x.comma.ok || x.comma.same(y.comma))
}

// legacyUsageColumns lists the usage columns for which jobs started by earlier versions reject used codes.
const legacyUsageColumns = " redeemed_quantity redeemed_amount redeemed_points spent "

func csvLegacyUses(_ *csvRow, cell string) *wire.FieldError {
	if spelling.IsNeutral(cell, true) {
		return nil
	}
	return notSupported("", "indicates that the code was used (%s), but a new code must be unused", spelling.Truncate(cell))
}
