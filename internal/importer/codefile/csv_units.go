package codefile

import (
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// countedHeader maps a header that starts or ends with a word such as "count".
func countedHeader(header string) (plain string, m columnname.Meaning, ok bool) {
	tokens := vocabulary.Words(header)
	n := len(tokens)
	switch {
	case n < 2:
		return "", m, false
	case vocabulary.Has(vocabulary.CountWords, tokens[n-1]):
		tokens = tokens[:n-1]
	case vocabulary.Has(vocabulary.CountWords, tokens[0]):
		tokens = tokens[1:]
	default:
		return "", m, false
	}
	plain = strings.Join(tokens, " ")
	m = columnname.OfHeader(plain, false)
	switch {
	case m.Name == "spent":
		m.Name = "redeemed_quantity"
	case m.Name == "" && (vocabulary.IsName(vocabulary.LeftNames, spelling.Fold(plain)) || lookupHeaderAlias(spelling.Fold(plain)) == "usable"):
		m.Name = "uses_left"
	}
	return plain, m, vocabulary.Has(" redeemed_quantity uses_left redemption_quantity redemption_per_customer ", m.Name)
}

// meaningWithUnit maps a header followed by a unit or a bracketed remark.
func meaningWithUnit(plain, unit string) (m columnname.Meaning, ok bool) {
	m = columnname.OfHeader(plain, false)
	folded := spelling.Fold(plain)
	switch {
	case unit == "":
		return m, m.Name != ""
	case unit == "%":
	case m.Name == "spent":
		m.Name = "redeemed_amount"
	case m.Name == "uses_left", m.Name == "" && (vocabulary.IsName(vocabulary.LeftNames, folded) || lookupHeaderAlias(folded) == "usable"):
		m.Name = "gift_balance"
	}
	return m, isAmountColumn(m.Name, folded)
}

// unitQuestion records a question about the unit and returns its message.
func (a *analyzer) unitQuestion(at cellRef, currency string) string {
	major, minor, _ := a.formatBothUnits(at, currency)
	a.questions = append(a.questions, Doubt{Kind: wire.QuestionAmounts, Column: at.column, Cell: at.cell, Line: at.line,
		Ways: []wire.ImportChoice{{Means: wire.AmountsMajor, Value: major}, {Means: wire.AmountsMinor, Value: minor}}})
	return fmt.Sprintf("%s, and the unit of amounts is ambiguous. Use --amounts major for %s, or --amounts minor for %s", at, major, minor)
}

// formatBothUnits formats an amount in both units. both is false if it overflows in major units.
func (a *analyzer) formatBothUnits(at cellRef, currency string) (major, minor string, both bool) {
	f, _ := parseNumeral(at.cell)
	d, _ := a.decimal(&f)
	large, both := d.scaled(exponent(currency))
	small, _ := a.toMinorUnits(d, currency)
	return wire.Money(large, currency), wire.Money(small, currency), both
}

// assumedUnitNote returns a note if the unit was assumed, or "". Programs write integers in minor units,
// but people use major units.
func (a *analyzer) assumedUnitNote() string {
	s := a.amounts.supposed
	if s.known.line == 0 {
		return ""
	}
	major, minor, both := a.formatBothUnits(s.known, s.currency)
	if !both {
		return ""
	}
	return fmt.Sprintf("%s, and is read as %s: the unit of amounts is ambiguous. Use --amounts major for %s, or --amounts minor for %s", s.known, minor, major, minor)
}

// toMinorUnits converts the source system's minor units to Scrip's.
func (a *analyzer) toMinorUnits(d decimal, currency string) (minor int64, whole bool) {
	source, differ := a.sourceExponents[currency]
	if !differ {
		return d.scaled(0)
	}
	d.places += source
	return d.scaled(a.digits(currency))
}

// hasUnits reports whether a currency's major and minor units differ.
func (a *analyzer) hasUnits(currency string) bool {
	return a.digits(currency) > 0 || a.sourceExponents[currency] > 0
}

// withoutCents lists currencies whose ISO 4217 minor unit is unused, so three decimals never occur.
const withoutCents = " HUF IDR COP TWD IRR LBP LAK MMK ALL AMD TZS UZS CRC "

// thousandsSeparator returns the thousands separator in an amount like 2.000 Ft: 0 for point, 1 for comma. It
// returns -1 if the amount is unambiguous or may have three decimals.
func (f *numeral) thousandsSeparator(currency string) int {
	switch {
	case !f.point.ok || !f.comma.ok || f.point.same(f.comma) || currency == "" || exponent(currency) > 0 && !vocabulary.Has(withoutCents, currency):
	case f.point.places == 3 && f.comma.places == 0:
		return 0
	case f.comma.places == 3 && f.point.places == 0:
		return 1
	}
	return -1
}

// resolveThousands infers the decimal separator from thousands separators.
func (a *analyzer) resolveThousands() {
	s := &a.amounts
	point, comma := s.thousands[0].line > 0, s.thousands[1].line > 0
	switch {
	case a.Decimal != "" || s.open.line > 0:
	case point && comma:
		s.open = s.thousands[0]
	case point:
		a.Decimal = ","
	case comma:
		a.Decimal = "."
	}
}

// needsReread reports whether any amount needed the decimal separator before it was inferred.
func (s *amountStats) needsReread() bool {
	return s.open.line+s.thousands[0].line+s.thousands[1].line > 0
}
