package wire

import (
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// A column whose name nobody knows, and may be that of money, a limit, an end or a state, is judged by its cells:
// figures may be just that. So may yes and no, and money with its currency, whatever the name: Regulars may say who can use a code. Text is
// metadata, and so are the figures of other columns: a season, a size, the number of a shelf.

// figures counts the cells of a column that say something, and of those the figures with yes and no, and amounts with
// their currency, among them.
type figures struct{ all, figures, answers, money int }

// weigh counts a row for the columns that nobody knows.
func (v *VoucherCSV) weigh(cells []string) {
	for i := range min(len(cells), len(v.columns)) {
		c := &v.columns[i]
		if c.name == "" && c.set == nil {
			c.figures.count(cells[i])
		}
	}
}

func (f *figures) count(cell string) {
	if isPlaceholder(cell) {
		return
	}
	if f.all++; !isFigure(cell) {
		return
	}
	f.figures++
	if !strings.ContainsAny(cell, digits) {
		f.answers++
	} else if amount, _ := parseFigure(cell); currenciesOf(amount.currency) != "" {
		f.money++
	}
}

// weigh reports cells that are no notes under the name of this column.
func (f *figures) weigh(c *csvColumn) bool {
	return f.figures*2 > f.all && (mayWeigh(c.plain) || hasUnit(c.header) || max(f.answers, f.money)*2 > f.all)
}

// Unclear refuses a file that Count has read for the columns that nobody knows and that hold
// mostly figures; nil if there are none.
func (v *VoucherCSV) Unclear() error {
	if why := v.unclear(); why != "" {
		return &CSVError{Line: v.line, Message: why}
	}
	return nil
}

func (v *VoucherCSV) unclear() string {
	var names []string
	for i := range v.columns {
		if c := &v.columns[i]; c.figures.weigh(c) {
			names = append(names, c.header)
		}
	}
	if names == nil {
		return ""
	}
	return fmt.Sprintf("the unrecognized column %s may contain amounts, limits, expiration dates or statuses. Rename it to a supported name, "+
		"such as gift_balance, redemption_quantity, redeemed_quantity, expiration_date or active, or keep it as metadata with the name %s%s", listed(names), metadataPrefix, shown(names[0]))
}

// hasUnit reports a name that says that money stands below it.
func hasUnit(header string) bool {
	_, unit := plainHeader(header)
	return unit != ""
}

// currencies are the signs that make a number an amount.
const (
	digits     = "0123456789"
	currencies = " eur euro euros usd gbp chf pln zł sek nok dkk kr czk kč huf ft ron jpy cny inr rs cad aud nzd brl r mxn try "
)

// isFigure reports a number, an amount of money, a date, or yes or no. Digits alone are the
// name of something where they begin with a zero or are more than an amount has, and so are
// those after a #.
func isFigure(cell string) bool {
	cell = strings.TrimSpace(cell)
	if !strings.ContainsAny(cell, digits) {
		return len(cell) < lettersMax && hasWord(vocabulary.AnswerCells, strings.ToLower(cell))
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
	return len(letters) == 0 || hasWord(currencies, string(letters)) || isDate(strings.ToLower(cell), string(letters))
}

// lettersMax is more than a date, a currency, or a yes in any language has.
const lettersMax = 16

// isDate reports a date with these letters in it.
func isDate(cell, letters string) bool {
	if letters != "t" && letters != "z" && letters != "tz" && !isMonth(letters) {
		return false
	}
	if _, err := ParseTime(strings.ToUpper(cell)); err == nil {
		return true
	}
	for _, layout := range []string{"2 Jan 2006", "2-Jan-2006", "2-Jan-06", "Jan 2, 2006", "2 January 2006", "January 2, 2006"} {
		if _, err := time.Parse(layout, cell); err == nil {
			return true
		}
	}
	return false
}
