package codefile

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// normalizeCode normalizes the row's code, or returns why it is invalid.
func (v *VoucherCSV) normalizeCode(out *wire.VoucherImport) (reason string) {
	switch {
	case out.Code == "":
		return "has no code"
	case isOrdinary(out.Code):
		return ""
	}
	code, marked := escapedCode(v.codeText)
	if marked = marked && (v.analyzer != nil || v.guarded); marked {
		out.Code = code
	}
	if v.analyzer != nil && !v.export {
		if typed := codeAsTyped(out.Code); typed != out.Code {
			out.Written, out.Code = out.Code, typed
		}
	}
	switch {
	case marked:
		return "" // an escaped code is taken literally
	case v.export:
		return checkDamaged(out.Code)
	}
	return cmp.Or(checkCode(out.Code), checkReformatted(out.Code))
}

// escapedCode returns the code in a cell escaped by SheetText or NewSheetWriter.
func escapedCode(cell string) (code string, ok bool) {
	if code = FromSheet(cell); code != cell {
		return code, true
	}
	code, ok = strings.CutPrefix(cell, "'")
	return code, ok && code != "" && !strings.HasSuffix(code, "'") && checkCode(code) != ""
}

// codeAsTyped removes invisible characters and grouping spaces and converts dashes to ASCII.
// Lookups by the original spelling still match.
func codeAsTyped(code string) string {
	code = strings.TrimSpace(code)
	if isPlainCode(code) || strings.ContainsFunc(code, func(c rune) bool { return unicode.In(c, unicode.Cc, unicode.Zl, unicode.Zp) }) {
		return code // do not join two codes in one cell
	}
	typed := strings.TrimSpace(coupon.AsTyped(code))
	if number, ok := coupon.Ungrouped(typed); ok {
		return number
	}
	return ungrouped(typed)
}

// ungrouped removes spaces between groups of four, as in "ab12 cd34 ef56". Lookups with spaces
// still match.
func ungrouped(code string) string {
	groups := strings.Fields(code)
	if len(groups) < 3 || !strings.ContainsAny(code, digits) {
		return code
	}
	for _, group := range groups {
		if len(group) != 4 || strings.ContainsFunc(group, func(c rune) bool { return c > unicode.MaxASCII || !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
			return code
		}
	}
	return strings.Join(groups, "")
}
