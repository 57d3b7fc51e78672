package productkeys

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// The lengths of a GTIN. The shortest is an EAN-8 whose leading zero a spreadsheet removed.
const gtinDigitsMin, gtinDigitsMax = 7, 14

func isGTIN(text string) bool {
	return len(text) >= gtinDigitsMin && len(text) <= gtinDigitsMax && strings.Trim(text, spelling.Digits) == ""
}

// IsDamaged reports whether a spreadsheet has replaced an identifier, as in 4.00638E+12 or #N/A.
func IsDamaged(text string) bool { return spelling.IsTruncated(text) || spelling.IsSheetError(text) }

// appendBarcodes appends the GTINs that text lists, or else text itself.
func appendBarcodes(dst []string, text string) []string {
	codes := strings.FieldsFunc(text, func(c rune) bool { return c == ',' || c == ';' || c == '|' })

	for i, code := range codes {
		codes[i] = spelling.Whole(strings.Trim(code, " '"))
		if !isGTIN(codes[i]) {
			codes = []string{text}
			break
		}
	}

	for _, code := range codes {
		if !slices.Contains(dst, code) {
			dst = append(dst, code)
		}
	}

	return dst
}

// Paddings returns each GTIN among texts with every possible number of leading zeros. A scanner may send
// the UPC 012345678905 as 0012345678905, and a spreadsheet stores it as 12345678905.
func Paddings(texts ...string) (forms []string) {
	for _, text := range texts {
		if !isGTIN(text) {
			continue
		}

		for form := strings.TrimLeft(text, "0"); len(form) <= gtinDigitsMax; form = "0" + form {
			if len(form) >= gtinDigitsMin {
				forms = append(forms, form)
			}
		}
	}

	return forms
}
