package csvout

import "strings"

// Precision is how many digits of a number a spreadsheet keeps.
const Precision = 15

// Escape prefixes a formula with an apostrophe. Negative numbers stay unchanged, so they can be summed.
func Escape(text string) string {
	if IsFormula(text) && !IsNumber(text) {
		return "'" + text
	}

	return text
}

// IsFormula reports whether text starts like a formula, or with the apostrophe that escapes one.
func IsFormula(text string) bool {
	return text != "" && strings.IndexByte("=+-@\t\r'", text[0]) >= 0
}

// IsNumber matches numbers that a spreadsheet preserves: -3000 and 12.50, but not 007 or +5.
func IsNumber(text string) bool {
	whole, fraction, hasPoint := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	if !isDigits(whole) || hasPoint && !isDigits(fraction) {
		return false
	}

	hasLeadingZero := whole != "0" && whole[0] == '0'
	return !hasLeadingZero && len(whole)+len(fraction) <= Precision
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }
