package codefile

import (
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// An unrecognized column whose name suggests an amount, limit, expiration or status is rejected if
// it holds mostly numbers or dates. Mostly yes/no or currency cells are rejected under any name:
// "Regulars" may restrict a code. Text and other numbers, such as sizes, become metadata.

// columnStats counts a column's non-empty cells, its scalars, and the booleans and currency amounts
// among those.
type columnStats struct{ all, scalars, booleans, money int }

// observeColumns updates the statistics of unrecognized columns.
func (v *VoucherCSV) observeColumns(cells []string) {
	for i := range min(len(cells), len(v.columns)) {
		c := &v.columns[i]
		if c.name == "" && c.set == nil {
			c.stats.count(cells[i])
		}
	}
}

func (f *columnStats) count(cell string) {
	if spelling.IsPlaceholder(cell) {
		return
	}
	if f.all++; !isScalar(cell) {
		return
	}
	f.scalars++
	if !strings.ContainsAny(cell, digits) {
		f.booleans++
	} else if amount, _ := parseNumeral(cell); currenciesOf(amount.currency) != "" {
		f.money++
	}
}

// isSignificant reports whether the column is too significant to import as metadata.
func (f *columnStats) isSignificant(c *csvColumn) bool {
	return f.scalars*2 > f.all && (columnname.MayBeSignificant(c.plain) || hasUnit(c.header) || max(f.booleans, f.money)*2 > f.all)
}

// Unclear returns an error if unrecognized columns hold mostly numbers, dates or booleans. Call it
// after Count.
func (v *VoucherCSV) Unclear() error {
	if reason := v.ambiguousColumnsMessage(); reason != "" {
		return &CSVError{Line: v.line, Message: reason}
	}
	return nil
}

func (v *VoucherCSV) ambiguousColumnsMessage() string {
	var names []string
	for i := range v.columns {
		if c := &v.columns[i]; c.stats.isSignificant(c) {
			names = append(names, c.header)
		}
	}
	if names == nil {
		return ""
	}
	return fmt.Sprintf("the unrecognized column %s may contain amounts, limits, expiration dates or statuses. Rename it to a supported name, "+
		"such as gift_balance, redemption_quantity, redeemed_quantity, expiration_date or active, or keep it as metadata with the name %s%s", formatHeaders(names), metadataPrefix, spelling.Truncate(names[0]))
}

func hasUnit(header string) bool {
	_, unit := plainHeader(header)
	return unit != ""
}

// currencies lists the words that mark a number as an amount.
const (
	digits     = "0123456789"
	currencies = " eur euro euros usd gbp chf pln zł sek nok dkk kr czk kč huf ft ron jpy cny inr rs cad aud nzd brl r mxn try "
)

// isScalar reports whether cell is a number, amount, date or boolean. Digits count as an identifier
// if they start with 0 or #, or are too long for an amount.
func isScalar(cell string) bool {
	cell = strings.TrimSpace(cell)
	if !strings.ContainsAny(cell, digits) {
		return len(cell) < lettersMax && vocabulary.Has(vocabulary.AnswerCells, strings.ToLower(cell))
	}
	if cell[0] == '#' {
		return false
	}
	if strings.Trim(cell, digits) == "" {
		const longestAmount = 12
		return len(cell) <= longestAmount && (cell[0] != '0' || len(cell) == 1)
	}
	letters := make([]byte, 0, lettersMax)
	for _, c := range cell {
		if !unicode.IsLetter(c) {
			continue
		}
		if len(letters) > lettersMax-utf8.UTFMax {
			return false
		}
		letters = utf8.AppendRune(letters, unicode.ToLower(c))
	}
	return len(letters) == 0 || vocabulary.Has(currencies, string(letters)) || isDate(strings.ToLower(cell), string(letters))
}

// lettersMax exceeds the letters in any date, currency or word for yes.
const lettersMax = 16

// isDate reports whether cell, which contains the given letters, is a date.
func isDate(cell, letters string) bool {
	if letters != "t" && letters != "z" && letters != "tz" && !isMonth(letters) {
		return false
	}
	if _, err := wire.ParseTime(strings.ToUpper(cell)); err == nil {
		return true
	}
	for _, layout := range []string{"2 Jan 2006", "2-Jan-2006", "2-Jan-06", "Jan 2, 2006", "2 January 2006", "January 2, 2006"} {
		if _, err := time.Parse(layout, cell); err == nil {
			return true
		}
	}
	return false
}
