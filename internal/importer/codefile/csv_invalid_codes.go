package codefile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Detection of rows that are not codes. Importing them would create guessable codes or lose the
// customer's real one.

var (
	strayQuote = regexp.MustCompile(`[,;\t]"`)
	// datedCode matches MAR-12 or MAR12 reformatted by a spreadsheet.
	datedCode = regexp.MustCompile(`^([0-9]{1,2}-(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)|(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)-[0-9]{2}|` +
		`[0-9]{1,2}\. (Jan|Feb|Mrz|Mär|Apr|Mai|Jun|Jul|Aug|Sep|Okt|Nov|Dez)|(Jan|Feb|Mrz|Mär|Apr|Mai|Jun|Jul|Aug|Sep|Okt|Nov|Dez) [0-9]{2})$`)
	// thousandsCode matches a number with thousands separators.
	thousandsCode = regexp.MustCompile(`^[1-9][0-9]{0,2}([,.'’][0-9]{3})+$`)
	// floatCode matches an integer formatted as a float. htmlCode matches HTML.
	floatCode = regexp.MustCompile(`^[0-9]{3,}\.0$`)
	htmlCode  = regexp.MustCompile(`</?[a-zA-Z][^<>]*>|&(#[0-9]+|[a-z]+);`)
	dated     = regexp.MustCompile(`[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]{1,2}[./][0-9]{1,2}[./][0-9]{2,4}`)
)

// checkCode returns why code is invalid, or "".
func checkCode(code string) string {
	if isPlainCode(code) {
		return "" // fast path
	}
	code = strings.TrimSpace(code)
	sign := func(c rune) bool {
		return unicode.IsPunct(c) || unicode.IsSpace(c) || c < unicode.MaxASCII && unicode.IsSymbol(c)
	}
	switch damage := checkDamaged(code); {
	case damage != "":
		return damage
	case spelling.IsPlaceholder(code), strings.EqualFold(code, "true"), strings.EqualFold(code, "false"), strings.TrimFunc(code, sign) == "":
		return placeholderMessage(code)
	case strings.HasPrefix(code, `="`) && strings.HasSuffix(code, `"`):
		return "has a code in a formula: write it without =\" and \""
	case strings.HasPrefix(code, "=") && strings.HasSuffix(code, ")"):
		return "has a formula instead of a code: enter its result"
	case strayQuote.MatchString(code):
		return "has an extra quote that merged the next cell into the code"
	case isQuoted(code):
		return "has extra quotes around the code: remove them"
	case len(code) > 1 && code[0] == '\'' && code[1] >= '0' && code[1] <= '9':
		return "has a spreadsheet's apostrophe before the code: remove it"
	}
	return ""
}

// checkDamaged returns a message if a spreadsheet destroyed the code, or "".
func checkDamaged(code string) string {
	switch {
	case spelling.IsSheetError(code):
		return placeholderMessage(code)
	case spelling.IsTruncated(code):
		return "has no code: a spreadsheet truncated it to " + spelling.Truncate(code) + ". Format the column as text before entering the codes"
	}
	return ""
}

func placeholderMessage(code string) string {
	return "has no code: " + strconv.Quote(spelling.Truncate(code)) + " is a placeholder for a missing value"
}

// checkReformatted returns a message if the code appears to have been reformatted, or "".
func checkReformatted(code string) string {
	switch {
	case isPlainCode(code):
		return ""
	case datedCode.MatchString(code):
		return "has the code " + code + ", probably converted by a spreadsheet from a value like MAR-12: format the column as text and re-enter the original. If the code is correct, write it in uppercase"
	case dated.FindString(code) == code && FormOf(code).Day != 0:
		return "has the date " + code + " as its code, probably converted by a spreadsheet from a value like MAR-12: format the column as text and re-enter the original"
	case thousandsCode.MatchString(code):
		return "has the code " + code + ", formatted as a number: remove the thousands separators"
	case floatCode.MatchString(code):
		return "has the code " + code + ", formatted as a decimal: remove the .0 and restore any leading zeros"
	case htmlCode.MatchString(code):
		return "has the code " + spelling.Truncate(code) + ", which contains HTML: enter it as plain text"
	}
	return ""
}

// isPlainCode reports whether code is alphanumeric with at least one digit, which rules out
// placeholders. Inner dashes are allowed if it is longer than a date like 12-Mar.
func isPlainCode(code string) bool {
	ok, digit := scanCodeChars(code)
	return ok && digit
}

// isOrdinary reports whether code needs no further checks: it is plain, or alphabetic and longer
// than any placeholder.
func isOrdinary(code string) bool {
	ok, digit := scanCodeChars(code)
	return ok && (digit || len(code) > len("undefined"))
}

func scanCodeChars(code string) (ok, digit bool) {
	dash := false
	for i := range len(code) {
		switch c := code[i]; {
		case c >= '0' && c <= '9':
			digit = true
		case c >= 'A' && c <= 'Z', c >= 'a' && c <= 'z':
		case c == '-' && i > 0 && i < len(code)-1:
			dash = true
		default:
			return false, digit
		}
	}
	return !dash || len(code) > len("12-Mar"), digit
}

// isQuoted matches quoted codes such as 'A-1' or “A-1”.
func isQuoted(code string) bool {
	for _, pair := range [...]string{"''", "‘’", "“”", "„“", "«»"} {
		signs := []rune(pair)
		if inside, ok := strings.CutPrefix(code, string(signs[0])); ok && len(inside) > 1 && strings.HasSuffix(inside, string(signs[1])) {
			return true
		}
	}
	return false
}

// rowStats accumulates statistics about the preceding rows.
type rowStats struct {
	read   int64 // includes rejected rows and the current one
	rows   int64
	summed int64 // rows with money or points
	total  int64 // their sum; may overflow
	part   int64 // sum since the last totals row; may overflow
	parts  int64 // rows in that sum
	limits int64 // sum of usage limits; may overflow
	uses   int64 // sum of usage counts
	off    int64 // sum of amounts off; may overflow
	blanks bool  // a code contained a space
	bare   bool  // a row had nothing but its code
}

// notedRowsMin is the number of codes without spaces after which one with spaces counts as a note.
const notedRowsMin = 3

const (
	sumOfRows   = "is the total of the rows above, not a code"
	countOfRows = "is the count and total of the rows above, not a code"
	heading     = "is a heading or a note, not a code: to import it, fill in another cell of its row"
)

// isSum reports whether the row holds only a totals label and numbers, and is either rejected or
// equals the sum above. checkFooter handles rows that could be cards.
func (v *VoucherCSV) isSum(cells []string, row *wire.VoucherImport, rejected bool) (sum bool) {
	above := &v.above
	adds := row.Discount != nil && above.rows > 1 && row.Discount.AmountOff.Set && row.Discount.AmountOff.Value == above.off+above.total
	if v.analyzer == nil || above.read < 2 || !rejected && !adds || v.Corrected() {
		return false
	}
	if strings.TrimSpace(v.codeText) == "" && slices.ContainsFunc(cells, func(cell string) bool { // Subtotal GC (10)
		word, _, _ := strings.Cut(strings.TrimSpace(cell), " ")
		return vocabulary.Has(vocabulary.SumWords, spelling.Fold(word))
	}) && !slices.ContainsFunc(cells, func(cell string) bool { return FormOf(cell).Day != 0 }) {
		return true
	}
	for i, cell := range cells {
		if cell = strings.TrimSpace(cell); spelling.IsPlaceholder(cell) || cell == "" {
			continue
		}
		if found, only := matchTotalLabel(cell, false); found && (only || (i == v.code || strings.TrimSpace(v.codeText) == "") && strings.Contains(cell, " ") && isCaption(cell, row)) {
			sum = true
		} else if form := FormOf(cell); i == v.code || !form.Number || form.Percent {
			return false
		}
	}
	return sum
}

// isHeading reports whether the row holds only text without digits that cannot become a code,
// because it is rejected or no campaign supplies a value. Imports without answers report it as an
// ordinary rejected row.
func (v *VoucherCSV) isHeading(cells []string, rejected bool) bool {
	if v.analyzer == nil || !v.analyzer.Answered() || !rejected && v.analyzer.Type != "" || v.codesOnly || v.Corrected() || strings.ContainsAny(v.codeText, digits) || strings.TrimSpace(v.codeText) == "" {
		return false
	}
	for i, cell := range cells {
		if i != v.code && strings.TrimSpace(cell) != "" {
			return false
		}
	}
	return true
}

// outlierWarning returns a warning if the row is an outlier, or "". An undetected totals row would become a
// card.
func (a *rowStats) outlierWarning(amount int64, blank bool) string {
	const cardsMin = 5
	switch {
	case a.summed >= cardsMin && amount > 0 && amount >= a.total-a.total/5 && amount <= a.total+a.total/2:
		return "its balance is close to the total of all cards above: skip it if it is a totals row"
	case blank && !a.blanks && a.rows >= notedRowsMin:
		return "its code contains a space, which must also be entered at checkout"
	}
	return ""
}

// checkFooter returns a reason if the row is a total, count or note. Otherwise it adds the row to
// the statistics.
func (v *VoucherCSV) checkFooter(row *wire.VoucherImport, bare bool) string {
	amount, has := cardValue(row)
	above := &v.above
	if !has && isPlainCode(row.Code) && !isPlainCode(v.columns[v.code].header) { // fast path
		above.add(row, bare)
		return ""
	}
	code := strings.TrimSpace(row.Code)
	plain := isPlainCode(code)
	typed := v.guarded && row.Type != "" // exported rows have a type; notes do not
	blank := !plain && !typed && strings.ContainsFunc(code, unicode.IsSpace)
	sum, only := false, false
	if !plain && (blank || !strings.ContainsAny(code, digits)) {
		sum, only = matchTotalLabel(code, has)
		only = only || sum && has && strings.Contains(code, ":") // TOTAL ISSUED: 30
	}
	below := bare && !above.bare && above.rows > 0 // all rows above have more than a code
	same := has && (above.summed > 0 && amount == above.total || above.parts > 0 && amount == above.part)
	switch {
	case sum && above.read > 1 && (same || only && (has || blank || above.countedBy(row)) || blank && has && isCaption(code, row)):
		above.part, above.parts = 0, 0
		return sumOfRows
	case same && above.summed > 1 && (blank && only || code == strconv.FormatInt(above.rows, 10)):
		return countOfRows
	case below && (sum && only || blank && only), below && blank && !above.blanks && above.rows >= notedRowsMin:
		return heading
	case blank && !above.blanks && above.rows > 0 && dated.MatchString(code), blank && !has && above.summed > 0 && above.summed == above.rows:
		return "is a note below the table, not a code"
	case strings.EqualFold(code, v.columns[v.code].header):
		return "repeats the header row"
	}
	v.outlier = above.outlierWarning(amount, blank)
	above.add(row, bare)
	above.blanks = above.blanks || blank
	if has {
		above.summed, above.total = above.summed+1, above.total+amount
		above.parts, above.part = above.parts+1, above.part+amount
	}
	return ""
}

func (a *rowStats) add(row *wire.VoucherImport, bare bool) {
	a.rows++
	if row.Discount != nil {
		a.off += row.Discount.AmountOff.Or(0)
	}
	a.bare = a.bare || bare
	a.limits, a.uses = a.limits+row.Redemption.Quantity.Or(0), a.uses+row.Redemption.RedeemedQuantity.Or(0)
}

// countedBy reports whether row may total the limits or uses above. It can exceed the sum if a row
// was rejected.
func (a *rowStats) countedBy(row *wire.VoucherImport) bool {
	limit, uses := row.Redemption.Quantity.Or(0), row.Redemption.RedeemedQuantity.Or(0)
	switch {
	case row.StartDate != 0 || row.ExpirationDate != 0:
		return false
	case row.Discount != nil: // could be a real code, so require an exact match
		return a.rows > 1 && (limit > 0 && limit == a.limits || uses > 0 && uses == a.uses)
	}
	return a.limits > 0 && limit >= a.limits || a.uses > 0 && uses >= a.uses
}

// isCaption matches labels such as "Total outstanding", without digits or dates. Their amount may
// differ from the sum if it was typed or a row was rejected.
func isCaption(code string, row *wire.VoucherImport) bool {
	return !strings.ContainsAny(code, digits) && row.StartDate == 0 && row.ExpirationDate == 0 &&
		slices.ContainsFunc(strings.Fields(strings.ToLower(code)), func(word string) bool { return vocabulary.Has(vocabulary.SumWords, strings.Trim(word, ":=.()")) })
}

// matchTotalLabel reports whether code contains a word for a total, and whether it has only such words.
func matchTotalLabel(code string, money bool) (sum, only bool) {
	known := func(word string) bool {
		return vocabulary.Has(vocabulary.SumWords, word) || money && vocabulary.Has(vocabulary.BalanceWords, word)
	}
	if known(spelling.Fold(code)) {
		return true, true
	}
	only = true
	for _, word := range strings.Fields(strings.ToLower(code)) {
		word = strings.Trim(word, ":=.()")
		_, err := strconv.Atoi(word)
		sum = sum || known(word)
		only = only && (err == nil || known(word) || vocabulary.Has(vocabulary.BesideSumWords, word))
	}
	return sum, only
}

func cardValue(row *wire.VoucherImport) (amount int64, has bool) {
	var first, second wire.Opt[int64]
	switch {
	case row.Gift != nil:
		first, second = row.Gift.Amount, row.Gift.Balance
	case row.LoyaltyCard != nil:
		first, second = row.LoyaltyCard.Points, row.LoyaltyCard.Balance
	}
	return first.Or(second.Value), first.Set || second.Set
}

// Computed reports whether text starts like a spreadsheet formula, or with the apostrophe that
// escapes one.
func Computed(text string) bool {
	return csvout.IsFormula(text)
}
